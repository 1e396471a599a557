"""Documents, which describe the GraphQL API of one server version.

This module builds them from introspections, stores them as JSON, and merges those of several versions.
"""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import accumulate, groupby
from pathlib import Path
from typing import Any, cast

from graphql import get_introspection_query

from weaviate_codegen import omissions
from weaviate_codegen.errors import CodegenError, StatusError
from weaviate_codegen.graphql.introspection import (
    CONDITIONS,
    JSON,
    MODULES,
    Facts,
    Introspection,
    condition_of,
    conditional_root,
    is_unknown_scalar,
    parent,
    parse,
    shared_shape,
    steps,
    united,
    version_in,
)
from weaviate_codegen.installed import version_numbers
from weaviate_codegen.source import Access, endpoint, fetch_json, post_json, read_json

_ENUM = re.compile(r"<(.*)>")
_ROOTS_OF_ARGUMENTS = frozenset({"Aggregate", "Explore", "Get"})


@dataclass(frozen=True)
class Document:
    """The GraphQL API of one server version, as facts: types by path. `introspection.py` explains the notation.

    `classes` is the number of classes that the facts were derived from. `where` is the file or URL, for error messages.
    """

    version: str
    classes: int
    facts: Facts
    where: str
    names: dict[str, str] = field(default_factory=dict[str, str])
    """The server's names of the types by path. A stored document may lack them."""

    def to_bytes(self) -> bytes:
        """Return the document as it is stored. The same facts give the same bytes."""
        content = {"weaviate": self.version, "classes": self.classes, "facts": self.facts}
        names = {"names": self.names} if self.names else {}
        return (json.dumps({**content, **names}, indent=1, ensure_ascii=False) + "\n").encode()


class NoIntrospectionError(CodegenError):
    """A server that can't describe its GraphQL schema: it has no classes, GraphQL is off, or its form is unknown."""

    def __init__(self, message: str, where: str, version: str) -> None:
        super().__init__(message, where)
        self.version = version


def fetch(url: str, access: Access) -> Document:
    """Ask a running server for its version and its GraphQL schema."""
    meta = fetch_json(endpoint(url, "/v1/meta"), access)
    version = version_in(str(cast("dict[str, Any]", meta).get("version"))) if isinstance(meta, dict) else None
    if version is None:
        raise CodegenError("/v1/meta names no version: is this a Weaviate server?", url)
    address = endpoint(url, "/v1/graphql")
    try:
        answer = post_json(address, {"query": get_introspection_query(descriptions=False)}, access)
    except StatusError as error:
        if error.status == 404:
            raise NoIntrospectionError("this server has no GraphQL", address, version) from error
        # Clusters with namespaces answer 410.
        if error.status in {410, 422}:
            if "graphql api is " in error.message:
                raise NoIntrospectionError("GraphQL is off on this server", address, version) from error
            if "no graphql provider" in error.message or "without classes" in error.message:  # the second: local mode
                raise NoIntrospectionError("the server has no classes", address, version) from error
        raise
    source = parse(answer, address, version)
    try:
        return from_introspection(source)
    except CodegenError as error:
        omissions.omit("Ignored the server's GraphQL schema", error)
        raise NoIntrospectionError("the server's GraphQL schema has an unknown form", address, version) from error


def from_introspection(source: Introspection) -> Document:
    """Build a document from an introspection. Raises an error if it is incomplete or its server version is unknown."""
    if source.version is None:
        raise CodegenError(
            "the server version is not known: put it into the file's name, such as introspection-1.39.json",
            source.where,
        )
    try:
        facts, names, classes = shared_shape(source)
    except (KeyError, TypeError, AttributeError, RecursionError) as error:
        raise CodegenError(f"incomplete introspection: {error!r}", source.where) from error
    return Document(source.version, classes, facts, source.where, names)


def read(path: Path) -> Document:
    """Read a stored document, or an introspection. The server version of an introspection is in the file's name."""
    content = read_json(path)
    if isinstance(content, dict) and {"weaviate", "classes", "facts"} <= content.keys():
        return _stored(cast("dict[str, Any]", content), str(path))
    return from_introspection(parse(cast("object", content), str(path), version_in(path.name)))


def read_all(folder: Path) -> list[Document]:
    """Read the graphql-*.json documents of a folder, oldest version first.

    A server only shows the types that its classes and modules use. Each document inherits the rest from the one before.
    """
    found = sorted((read(path) for path in folder.glob("graphql-*.json")), key=_order)
    if not found:
        raise CodegenError("there is no graphql-*.json", folder)
    return list(accumulate(found, _completed))


def _completed(older: Document, newer: Document) -> Document:
    facts = with_unseen(older.facts, newer.facts)
    names = {path: name for path, name in older.names.items() if path in facts and path not in newer.facts}
    return replace(newer, facts=facts, names=dict(sorted((names | newer.names).items())))


def with_unseen(older: Facts, newer: Facts) -> Facts:
    """Return `newer`, plus the facts of `older` that the newer server could only show with other classes or modules."""
    unseen = {path: type_ for path, type_ in older.items() if not _would_show(newer, path)}
    return dict(sorted((unseen | newer).items()))


def _would_show(facts: Facts, path: str) -> bool:
    """Return True if a server with these facts would show `path`, provided that its version supports the path.

    If so, a missing path means that the version lacks it, and not just that a module or a kind of class was absent.
    """
    if condition_of(path) == MODULES:
        return False
    root = conditional_root(path)
    return root is None or (root != path and root in facts)


def _stored(content: dict[str, Any], where: str) -> Document:
    version, classes = content["weaviate"], content["classes"]
    facts, names = content["facts"], content.get("names", {})
    if not (facts and _has_texts(facts) and _has_texts(names) and type(classes) is int and isinstance(version, str)):
        raise CodegenError("not a stored document: expected a version, a number of classes, and facts", where)
    omissions.recall(content, where)
    return Document(version, classes, facts, where, names)


def _has_texts(value: object) -> bool:
    return isinstance(value, dict) and all(isinstance(text, str) for text in cast("dict[str, Any]", value).values())


def unite(documents: Sequence[Document]) -> Document:
    """Combine the documents of one server version into one.

    A difference in a fact that does not depend on a server's classes or modules is reported to `omissions`.
    """
    first, *others = documents
    facts = dict(first.facts)
    for document in others:
        facts = united(
            facts, document.facts, f"this server differs from {first.where}", document.where, modules_differ=True
        )
    classes = sum(document.classes for document in documents)
    names = dict(sorted(item for document in documents for item in document.names.items()))
    return Document(first.version, classes, dict(sorted(facts.items())), first.where, names)


@dataclass(frozen=True)
class Fact:
    """The newest type of a path, and the server versions that have it."""

    type: str
    since: str
    until: str | None = None
    values: dict[str, str] = field(default_factory=dict[str, str])
    """The values of an enum, each with the first version that has it."""
    types: dict[str, str] = field(default_factory=dict[str, str])
    """The history of the type: each type by the first version that has it. Empty if the type never changed.

    A change in the values of an enum does not count as a change of the type.
    """
    condition: str | None = None
    """The feature that a class or server needs to have this path and those below it, such as "multi-tenancy"."""


@dataclass(frozen=True)
class Merged:
    """All facts by path, and the server versions that they come from, the oldest first."""

    facts: dict[str, Fact]
    versions: tuple[str, ...]


def merge(documents: Sequence[Document], known: Sequence[Document] = ()) -> Merged:
    """Merge the documents of one or several server versions.

    A server describes only what its classes and modules use at that moment. `known` documents of the same or older
    versions add the rest, such as the argument `tenant` before the first class with tenants exists.
    """
    by_version = {
        version: unite(list(group)).facts
        for version, group in groupby(sorted(documents, key=_order), key=lambda document: document.version)
    }
    newest = max(map(_order, documents))
    for version, facts in by_version.items():
        older = [document.facts for document in known if _order(document) <= version_numbers(version)]
        by_version[version] = with_known_types(facts, older[-1] if older else {})
    for document in known:
        if _order(document) <= newest:
            by_version[document.version] = document.facts | by_version.get(document.version, {})
    versions = sorted(by_version, key=version_numbers)
    by_version = {version: by_version[version] for version in versions}
    paths = sorted(set[str]().union(*by_version.values()))
    return Merged({path: _fact(path, by_version) for path in paths}, tuple(versions))


def with_known_types(facts: Facts, known: Facts) -> Facts:
    """Return `facts` with the known types of the paths that could not be translated. The client relies on them."""
    result = dict(facts)
    for path, type_ in facts.items():
        if _is_untyped(path, type_) and not _is_untyped(path, known.get(path, JSON)):
            omissions.keep_installed_type(path)
            result |= {below: known[below] for below in known if f"{below}.".startswith(f"{path}.")}
    return result


def _is_untyped(path: str, type_: str) -> bool:
    return type_ == JSON or is_unknown_scalar(path, type_)


def _order(document: Document) -> tuple[int, ...]:
    return version_numbers(document.version)


def _fact(path: str, by_version: Mapping[str, Facts]) -> Fact:
    present = {version: facts[path] for version, facts in by_version.items() if path in facts}
    values: dict[str, str] = {}
    types: dict[str, str] = {}
    last = ""
    for version, type_ in present.items():
        for value in enum_values(type_):
            values.setdefault(value, version)
        if _ENUM.sub("<>", type_) != last:
            types[version] = type_
            last = _ENUM.sub("<>", type_)
    newest = list(types.values())[-1]
    values = values if _ENUM.search(newest) else {}
    newest = with_values(newest, values)
    return Fact(
        newest,
        since=next(iter(present)),
        until=_until(path, by_version, list(present)[-1]),
        values=dict(sorted(values.items())),
        types=types if len(types) > 1 else {},
        condition=CONDITIONS.get(path),
    )


def _until(path: str, by_version: Mapping[str, Facts], last: str) -> str | None:
    """Return the last version with `path`, or None if a newer version has it or may have it with other modules."""
    versions = list(by_version)
    later = versions[versions.index(last) + 1 :]
    return last if any(_would_show(by_version[version], path) for version in later) else None


def enum_values(type_: str) -> list[str]:
    """Return the values of an enum type such as "<asc|desc>", or an empty list for any other type."""
    found = _ENUM.search(type_)
    return found[1].split("|") if found else []


def with_values(type_: str, values: Iterable[str]) -> str:
    """Return an enum type with its values replaced by `values`, sorted and without duplicates."""
    return _ENUM.sub(f"<{'|'.join(sorted(set(values)))}>", type_)


class Tree:
    """A tree view of merged facts, for looking up the fields and arguments below a path."""

    def __init__(self, merged: Merged) -> None:
        self.facts: dict[str, Fact] = merged.facts
        self.versions = merged.versions
        self._below: dict[str, dict[str, str]] = {}
        for path in sorted(merged.facts):
            self._below.setdefault(parent(path), {})[steps(path)[-1]] = path

    def fields(self, path: str) -> dict[str, str]:
        """Return the paths of an object's fields by name. Below "Get", these are the arguments of a class."""
        return {step: below for step, below in self._below.get(path, {}).items() if not step.startswith("(")}

    def arguments(self, path: str) -> dict[str, str]:
        """Return the paths of a field's arguments by name."""
        return {step[1:-1]: below for step, below in self._below.get(path, {}).items() if step.startswith("(")}

    def inputs(self) -> list[str]:
        """Return the paths of all arguments and of everything below them."""
        return [path for path in self.facts if is_input(path)]

    def is_conditional(self, path: str) -> bool:
        """Return True if only some classes or servers have this path or one above it."""
        fact = self.facts.get(path)
        return bool(path) and ((fact is not None and fact.condition is not None) or self.is_conditional(parent(path)))


def is_input(path: str) -> bool:
    """Return True if the path is an argument, or below one."""
    return "(" in path or path.partition(".")[0] in _ROOTS_OF_ARGUMENTS - {path}
