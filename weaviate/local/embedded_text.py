"""The text of an object that its vector is made from.

Rule 2 is that of the server:
https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modulecomponents/vectorizer/object_texts.go
Rule 1 is for classes that versions up to 0.3 created: only text properties, and all in lower case.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from weaviate._core.tokenization import lower_case
from weaviate.local.jsonvalues import mapping
from weaviate.local.modules import MODULE
from weaviate.local.value_texts import json_text, value_text
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from weaviate.local.storage.collection import Collection

CAMEL_CASE_WORDS = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+|[^A-Za-z\d]+")
WITHOUT_CLASS_NAME = re.compile(r"text2vec-(aws|google|jinaai|model2vec|morph|nvidia|ollama|palm)|multi2.*")
"""The modules whose `vectorizeClassName` is false by default."""


def vectorizer_settings(collection: Collection, vector: str) -> Mapping[str, Any]:
    """Return the settings of the module that makes a vector."""
    modules = collection.vector_indexes[vector]["vectorizer"] if vector else collection.document.get("moduleConfig")
    return mapping(mapping(modules).get(collection.vectorized.get(vector, MODULE)))


def text_of(collection: Collection, vector: str, properties: Mapping[str, Any]) -> str:
    """Return the class name and the values of the text properties, ordered by name. Empty if there is nothing to embed.

    These keys of `moduleConfig` change it: `vectorizeClassName`, `properties`, `skip`, `vectorizePropertyName`.
    """
    module, settings = collection.vectorized.get(vector, MODULE), vectorizer_settings(collection, vector)
    is_first_rule = collection.history.text_rule == 1
    chosen = settings.get("textFields" if module.startswith("multi2") else "properties")
    parts = list(_property_texts(collection, module, chosen, properties))
    has_name = settings.get("vectorizeClassName", is_first_rule or not WITHOUT_CLASS_NAME.fullmatch(module))
    if has_name is not False or not (parts or chosen):
        parts.insert(0, _words(collection.name))
    text = " ".join(parts)
    if is_first_rule:
        return (text or _words(collection.name)).lower()
    return lower_case(text) if module == "text2vec-contextionary" else text


def _property_texts(collection: Collection, module: str, chosen: Any, properties: Mapping[str, Any]) -> Iterator[str]:
    for name in sorted(properties):
        definition = collection.properties[name]
        given = mapping(definition.get("moduleConfig")).get(module)
        config: Mapping[str, Any] = given if is_object(given) else {}
        if name not in chosen if chosen else config.get("skip") is True:
            continue
        data_type: str = definition["dataType"][0]
        if data_type.startswith("text") or (collection.history.text_rule > 1 and (chosen or data_type == "blob")):
            prefix = f"{_words(name)} " if config.get("vectorizePropertyName") is True else ""
            yield from (prefix + text for text in _value_texts(properties[name], data_type))


def _value_texts(value: Any, data_type: str) -> list[str]:
    items = value if is_list(value) else [value]
    match data_type:
        case "text" | "text[]" | "blob" | "int" | "int[]" | "number" | "number[]" | "boolean" | "boolean[]":
            return list(map(value_text, items))
        case "date":
            return [re.sub(r"\.\d+", "", str(value))]
        case "object" | "object[]" if items:
            return [json_text(value)]
        case _:
            return []


def _words(name: str) -> str:
    """Split a name in camel case into words."""
    return " ".join(CAMEL_CASE_WORDS.findall(name))
