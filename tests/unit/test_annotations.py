"""Python evaluates an annotation when a tool asks for it. That must work, because editors, mocks and `help` ask.

A module that imports a name only for type checkers therefore needs `from __future__ import annotations`.
"""

import inspect
import pkgutil
from annotationlib import get_annotations
from functools import cached_property
from importlib import import_module
from typing import get_overloads

import pytest

from tests.support.architecture import PACKAGES

NEED_LARGE_PACKAGES = {
    "weaviate.ray",
    *(f"weaviate.frameworks.{it}" for it in ("haystack", "langchain", "llama_index")),
}


def modules_of(package):
    yield (root := import_module(package))
    for found in pkgutil.walk_packages(root.__path__, f"{package}."):
        if found.name.endswith("__main__") or found.name in NEED_LARGE_PACKAGES:
            continue
        try:
            yield import_module(found.name)
        except ImportError as error:
            assert "is part of weaviate-client 4" in str(error)


def definitions_in(scope, module):
    """Yield the functions and classes that a module or a class defines, with the overloads and the members of each."""
    for member in list(vars(scope).values()):
        match member:
            case property(fget=value) | cached_property(func=value):
                pass
            case classmethod() | staticmethod():
                value = member.__func__
            case _:
                value = member
        if getattr(value, "__module__", None) != module.__name__:
            continue
        if inspect.isclass(value):
            if scope is module or value.__qualname__.startswith(f"{scope.__qualname__}."):
                yield value
                yield from definitions_in(value, module)
        elif inspect.isfunction(inspect.unwrap(value)):
            yield value
            yield from get_overloads(value)


def error_of(definition):
    try:
        get_annotations(definition) if inspect.isclass(definition) else inspect.signature(definition)
    except Exception as error:
        return f"{definition.__module__}.{definition.__qualname__}: {error}"
    return None


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("package", PACKAGES)
def test_every_function_has_a_signature_and_every_class_its_annotations(package):
    definitions = [each for module in modules_of(package) for each in definitions_in(module, module)]

    assert definitions
    assert [error for each in definitions if (error := error_of(each))] == []
