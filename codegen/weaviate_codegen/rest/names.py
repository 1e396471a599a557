"""Names of operations in the REST package."""

import builtins
import keyword
import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from weaviate_codegen.errors import CodegenError
from weaviate_codegen.rest.openapi import operations

_WORD = re.compile(r"[A-Z]{2,}s(?![a-z])|[A-Z]+(?![a-z])[0-9]*|[A-Z]?[a-z][a-z0-9]*|[0-9]+")
"""Matches one word of a name. Trailing digits and a plural "s" are part of the word: BM25, text2vec, UUIDs."""
_ID = re.compile(r"[\w.-]+", re.ASCII)
_PATH = re.compile(r"/([\w.~:-]+|\{\w+\}|/)*", re.ASCII)
# Names that methods must not hide from the rest of their class. `list` is handled by the template.
_TAKEN = frozenset({"str", "int", "float", "bool", "dict", "cached_property", "overload"})


@dataclass(frozen=True, slots=True)
class OperationName:
    """The names of an operation in the OpenAPI document and in the generated package.

    `method` is the HTTP method. The operation is generated as the module `api.<tag>.<module>`, and users call it as
    `client.rest.<tag>.<function>()`.
    """

    pointer: str
    operation_id: str
    method: str
    path: str
    tag: str
    module: str
    function: str
    deprecated: bool


def snake_case(text: str) -> str:
    """Return a Python identifier in snake case for `schema.objects.create`, `getOwnInfo` or `well-known`."""
    name = "_".join(word.lower() for word in _WORD.findall(text))
    if not name.isidentifier():
        name = f"_{name}"
    return f"{name}_" if keyword.iskeyword(name) or name in _TAKEN else name


def pascal_case(text: str) -> str:
    """Return the class name of a tag: `distributed_tasks` becomes DistributedTasks."""
    name = "".join(word.capitalize() for word in _WORD.findall(text))
    return name if name.isidentifier() else f"Tag{name}"


def name_operations(document: Mapping[str, Any]) -> tuple[OperationName, ...]:
    """Return the names of all operations. Raises an error if two operations have the same name."""
    found = [
        (at, path, method, operation["operationId"], operation["tags"][0], operation.get("deprecated") is True)
        for at, path, method, operation in operations(document)
    ]
    for at, path, _, identifier, _, _ in found:
        if not _ID.fullmatch(identifier) or not _PATH.fullmatch(path):
            raise CodegenError(f"unexpected characters in the operation {identifier!r} or its path {path!r}", at)
    short = Counter((snake_case(tag), _short(identifier, tag)) for _, _, _, identifier, tag, _ in found)
    names = [
        OperationName(
            pointer=at,
            operation_id=identifier,
            method=method.upper(),
            path=path,
            tag=snake_case(tag),
            module=_module(identifier),
            function=_short(identifier, tag)
            if short[snake_case(tag), _short(identifier, tag)] == 1
            else snake_case(identifier),
            deprecated=deprecated,
        )
        for at, path, method, identifier, tag, deprecated in found
    ]
    _unique(names, ((name.tag, name.module) for name in names))
    _unique(names, ((name.tag, name.function) for name in names))
    return tuple(names)


def _short(identifier: str, tag: str) -> str:
    """Return the id in snake case, without a leading `weaviate` or tag."""
    words = identifier.split(".")
    for prefix in ("weaviate", tag):
        if len(words) > 1 and _plain(words[0]) == _plain(prefix):
            del words[0]
    return snake_case(".".join(words))


def _plain(word: str) -> str:
    return re.sub(r"[^a-z0-9]", "", word.lower())


def _module(identifier: str) -> str:
    name = snake_case(identifier)
    return f"{name}_" if hasattr(builtins, name) else name


def _unique(names: Iterable[OperationName], keys: Iterable[tuple[str, str]]) -> None:
    seen: dict[tuple[str, str], OperationName] = {}
    for name, key in zip(names, keys, strict=True):
        other = seen.setdefault(key, name)
        if other is not name:
            raise CodegenError(
                f"two operations would both be called {'.'.join(key)}: "
                f"{other.operation_id!r} and {name.operation_id!r} (the former at {other.pointer})",
                name.pointer,
            )
