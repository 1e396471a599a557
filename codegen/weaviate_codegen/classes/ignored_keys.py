"""Warns of settings in a schema that the server ignores, as the client does when it creates a class."""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING, Any

from weaviate._core.unknown_keys import unknown_keys
from weaviate_codegen.installed import newest_snapshot
from weaviate_codegen.rest.dict_types import setting_keys
from weaviate_codegen.source import read_json

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping


def ignored_keys(schema: Mapping[str, Any]) -> Iterator[str]:
    """Yield a warning for each setting that is misspelled, at the wrong level, or under the name of version 4.

    `schema` is one that `read_schema` has accepted. Other unknown keys pass, because a newer server may know them.
    """
    keys = _known_keys()
    for definition in [schema] if "class" in schema else schema["classes"]:
        for each in unknown_keys(definition, "Class", f"class {definition['class']}", keys, only_mistaken=True):
            yield f"warning: unknown key {each}"


@cache
def _known_keys() -> dict[str, dict[str, str]]:
    return setting_keys(read_json(newest_snapshot("openapi"))["components"]["schemas"])
