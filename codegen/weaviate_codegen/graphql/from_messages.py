"""Query types for servers without GraphQL: the last introspection, and what the search messages have gained since.

What exists keeps its GraphQL name, because programs use it. What is new gets the name that it has in the messages.
"""

from __future__ import annotations

import re
from os.path import commonprefix
from typing import TYPE_CHECKING

from weaviate_codegen import messages
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.graphql.document import Document, enum_values, read_all, version_numbers, with_values
from weaviate_codegen.graphql.history import document_at
from weaviate_codegen.graphql.introspection import JSON

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from pathlib import Path

    from weaviate_codegen.graphql.introspection import Facts
    from weaviate_codegen.messages import Description

_ROOTS = (
    ("SearchRequest", "Get"),
    ("AggregateRequest", "Aggregate"),
    ("MetadataResult", "_additional"),
    ("GenerativeProvider", "_additional.generate(singleResult)"),
    ("GenerativeProvider", "_additional.generate(groupedResult)"),
    *(
        (f"AggregateReplyAggregationsAggregation{kind.title()}", f"AggregateProperty.{kind}")
        for kind in ("boolean", "date", "number", "reference", "text")
    ),
)
"""Messages, and the paths that have their fields."""

_RENAMED = {
    "AggregateRequest.filters": "where",
    "AggregateRequest.nearImu": "nearIMU",
    "Filters.filters": "operands",
    "Filters.valueGeo": "valueGeoRange",
    "Hybrid.nearText": "searches.nearText",
    "Hybrid.nearVector": "searches.nearVector",
    "NearTextSearch.moveAway": "moveAwayFrom",
    "SearchRequest.bm25Search": "bm25",
    "SearchRequest.filters": "where",
    "SearchRequest.hybridSearch": "hybrid",
    "SearchRequest.nearImu": "nearIMU",
    "SearchRequest.sortBy": "sort",
    "Targets.combination": "combinationMethod",
}
"""Fields with a message or an enum that GraphQL calls otherwise."""

_LEAVES = {
    **dict.fromkeys(("int32", "int64", "uint32", "uint64"), "Int"),
    **dict.fromkeys(("double", "float"), "Float"),
    **dict.fromkeys(("bytes", "string"), "String"),
    "bool": "Boolean",
    "BooleanArray": "[Boolean]",
    "IntArray": "[Int]",
    "NumberArray": "[Float]",
    "TextArray": "[String]",
    "Vectors": "[Float]",
}
_OF_THE_PROTOCOL = re.compile(r"uses\d+Api|.+(Present|Bytes)")
"""Fields that say how a message is encoded, not what is asked."""


def all_documents(folder: Path) -> list[Document]:
    """Return the documents of a folder of snapshots, with those of the versions that only have messages."""
    documents = {each.version: each for each in read_all(folder)}
    last = max(map(version_numbers, documents))
    for description in _descriptions(folder):
        if version_numbers(description.version) > last:
            document = from_messages(description, folder)
            documents[document.version] = document
    return list(documents.values())


def from_messages(description: Description, folder: Path) -> Document:
    """Return the document of the server version that has these messages. `folder` has the snapshots."""
    if not any(place.startswith("SearchRequest.") for place in description.facts):
        raise CodegenError(
            "not a description of search messages: write one with `weaviate-codegen messages --document`"
        )
    version = ".".join(description.version.split(".")[:2])
    documents, known = read_all(folder), _descriptions(folder)
    last = documents[-1]
    if version_numbers(version) < version_numbers(last.version):
        return document_at(version, documents)
    then = next((each for each in known if each.version.startswith(f"{last.version}.")), None)
    if then is None:
        raise CodegenError(f"graphql-{last.version}.json needs messages-{last.version}.0.json beside it", folder)
    facts = _Additions(last.facts, then.facts, description.facts).facts
    return Document(version, 0, dict(sorted(facts.items())), last.where, last.names)


def _descriptions(folder: Path) -> list[Description]:
    return sorted(map(messages.read, folder.glob("messages-*.json")), key=lambda each: version_numbers(each.version))


class _Additions:
    """Adds to GraphQL facts what the `new` messages have and the `old` ones lack."""

    def __init__(self, facts: Facts, old: Mapping[str, str], new: Mapping[str, str]) -> None:
        self.facts = dict(facts)
        self._old = old
        self._fields: dict[str, dict[str, str]] = {}
        self._enums: dict[str, list[str]] = {}
        self._paths: dict[str, str] = {}
        self._new: list[tuple[str, str]] = []
        for place, fact in new.items():
            owner, _, name = place.partition(".")
            if fact.isdigit():
                self._enums.setdefault(owner, []).append(name)
            elif name and not _OF_THE_PROTOCOL.fullmatch(name):
                self._fields.setdefault(owner, {})[name] = fact.split()[1].removesuffix("?")
        for message, path in _ROOTS:
            self._compare(message, path)
        # Only now all messages have their paths, so that a filter in a new argument is written like `where`.
        for path, kind in self._new:
            self._add(path, kind, self._paths)

    def _compare(self, message: str, path: str) -> None:
        for name, kind in self._fields.get(message, {}).items():
            place, inner = f"{message}.{name}", kind.strip("[]")
            below = f"{path}.{_RENAMED.get(place, name)}"
            type_ = self.facts.get(below)
            if type_ is None:
                if place not in self._old:
                    self._new.append((below, kind))
            elif "{}" in type_:
                self._paths[inner] = min(self._paths.get(inner, below), below, key=len)
                self._compare(inner, below)
            elif (values := enum_values(type_)) and inner in self._enums:
                added = [value for value in self._enums[inner] if f"{inner}.{value}" not in self._old]
                self.facts[below] = with_values(type_, values + self._spelled(inner, added, like=values[0]))

    def _add(self, path: str, kind: str, known: Mapping[str, str]) -> None:
        """Add a field with all that is below it. `known` has the paths of the messages that have a type."""
        inner = kind.strip("[]")
        if inner in _LEAVES:
            type_ = _LEAVES[inner]
        elif inner in self._enums:
            type_ = with_values("<>", self._spelled(inner, self._enums[inner], like="camelCase"))
        elif inner in known:
            type_ = f"^{known[inner]}"
        elif inner in self._fields:
            type_ = "{}"
            for name, below in self._fields[inner].items():
                self._add(f"{path}.{name}", below, {**known, inner: path})
        elif inner[0].isupper():
            type_ = "Boolean"  # a message without fields is there or not
        else:
            type_ = JSON
        self.facts[path] = kind.replace(inner, type_)

    def _spelled(self, enum: str, values: Sequence[str], *, like: str) -> list[str]:
        """Spell values of an enum as GraphQL does: OPERATOR_CONTAINS_NONE is ContainsNone, if another one is And."""
        # The values that GraphQL has may share more than the others: COMBINATION_METHOD_TYPE_.
        old = [each for each in self._enums[enum] if f"{enum}.{each}" in self._old and "UNSPECIFIED" not in each]
        start = commonprefix([*old, *values]).rfind("_") + 1  # noqa: RUF071 - these are no paths
        names = [value[start:] for value in values if not value.endswith("UNSPECIFIED")]
        if like.isupper():
            return names
        names = [name.title().replace("_", "") for name in names]
        return names if like[0].isupper() else [name[0].lower() + name[1:] for name in names]
