"""Finds the parts of a schema that have no effect: settings that the server ignores, and repeated definitions."""

from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from typing import Any

from weaviate._core.unknown_keys import unknown_keys
from weaviate_codegen.classes.schema import stored_class_name
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.installed import newest_snapshot
from weaviate_codegen.rest.dict_types import setting_keys
from weaviate_codegen.source import read_json


def ignored_keys(schema: Mapping[str, Any]) -> Iterator[str]:
    """Yield a warning for each setting that is misspelled, at the wrong level, or under the name of version 4.

    Raises `CodegenError` if a class or property has two different definitions.

    `schema` is one that `read_schema` has accepted. Other unknown keys pass, because a newer server may know them.
    """
    keys = _known_keys()
    classes = [schema] if "class" in schema else schema["classes"]
    _refuse_repeated((stored_class_name(item["class"]), item) for item in classes)
    for definition in classes:
        for each in unknown_keys(definition, "Class", f"class {definition['class']}", keys, only_mistaken=True):
            yield f"warning: unknown key {each}"


def _refuse_repeated(definitions: Iterable[tuple[str, Mapping[str, Any]]]) -> None:
    """Raise `CodegenError` if a place, such as "Article.title", has two different definitions."""
    last: dict[str, Mapping[str, Any]] = {}
    for place, item in definitions:
        if last.get(place, item) != item:
            raise CodegenError(f"{place} is defined twice, in different ways: remove or rename one definition")
        last[place] = item
    for place, item in last.items():
        if "." not in place or item.get("dataType") in (["object"], ["object[]"]):
            inner = item.get("nestedProperties" if "." in place else "properties") or ()
            _refuse_repeated((f"{place}.{each['name']}", each) for each in inner)


@cache
def _known_keys() -> dict[str, dict[str, str]]:
    return setting_keys(read_json(newest_snapshot("openapi"))["components"]["schemas"])
