"""`help(weaviate.Client)` is enough to create a client."""

import inspect
import re

import weaviate

HELP = inspect.getdoc(weaviate.Client) or ""


def test_each_argument_has_a_line_of_its_own():
    explained = re.findall(r"^`(\w+)`: \w", HELP, re.MULTILINE)

    assert sorted(explained) == sorted(inspect.signature(weaviate.Client).parameters)


def test_it_names_only_what_is_public():
    public = {f"weaviate.{name}" for name in weaviate.__all__} | {"weaviate.connect.Transport"}

    assert set(re.findall(r"weaviate(?:\.\w+)+", HELP)) <= public
