"""The API reference describes every option of `Config` and of `with_options`."""

import inspect
from dataclasses import fields

import pytest

import weaviate


@pytest.mark.parametrize("settings", [weaviate.Config, weaviate.Retry, weaviate.ConnectionConfig])
def test_the_docstring_has_every_option(settings):
    assert [field.name for field in fields(settings) if f"`{field.name}`" not in settings.__doc__] == []


def test_the_docstring_has_every_argument_of_with_options():
    method = weaviate.Client.with_options

    assert [name for name in inspect.signature(method).parameters if f"`{name}`" not in method.__doc__] == ["self"]
