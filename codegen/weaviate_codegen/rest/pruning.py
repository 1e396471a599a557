"""Finds the parts of an OpenAPI document that can't be generated, and returns the document without them.

openapi-python-client rejects many things, often without saying where, and two parts may only fail together. So nothing
here predicts its rules: the parts are put in an order, and a bisection finds the first one with which a trial fails.
"""

from bisect import bisect_left
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Literal, cast

from weaviate_codegen.errors import CodegenError, pointer
from weaviate_codegen.omissions import omit
from weaviate_codegen.rest.openapi import contents, operations
from weaviate_codegen.rest.swagger import name_at

Json = dict[str, Any]


@dataclass(frozen=True, slots=True)
class _Part:
    """An entry, which is an operation, a model or a field, or the type of a schema. `at` is its JSON pointer."""

    kind: Literal["entry", "type"]
    at: str


type _Needs = dict[_Part, list[_Part]]
"""The parts that each part needs: the one around it, and then the models that it refers to."""


def pruned(document: Json, installed: Json, trial: Callable[[Json], object]) -> Json:
    """Return a document for which `trial` raises no error. Each part that it lacks is reported to `omissions`.

    Of two parts that conflict, the one that the `installed` document has too is kept. So a new operation never takes
    the name of one that programs already call.
    """
    if _failure(trial, document) is None:
        return document
    needs = dict(_parts(document))
    known = dict(_parts(installed))
    kept = _in_order(sorted(needs, key=lambda part: part not in known), needs)

    def failure(count: int) -> CodegenError | None:
        return _failure(trial, _without(document, "", needs.keys() - kept[:count]))

    if error := failure(0):
        raise error
    passed = 0
    while failure(len(kept)):
        passed = bisect_left(range(len(kept)), True, lo=passed + 1, key=lambda count: bool(failure(count))) - 1
        part, error = kept[passed], cast("CodegenError", failure(passed + 1))
        outcome = f"Left out {name_at(part.at)}" if part.kind == "entry" else f"Typed {name_at(part.at)} as Any"
        omit(outcome, CodegenError(error.message, part.at))
        kept = [each for each in kept if not _is_within(each, part)]
    return cast("Json", _without(document, "", needs.keys() - kept))


def _failure(trial: Callable[[Json], object], document: Json) -> CodegenError | None:
    try:
        trial(document)
    except CodegenError as error:
        return error
    except RecursionError:
        return CodegenError("unsupported: a type that contains itself in this way")
    except Exception as error:  # noqa: BLE001 - openapi-python-client crashes on some documents
        return CodegenError(f"unsupported: it causes {error!r}")
    return None


def _parts(document: Mapping[str, Any]) -> Iterator[tuple[_Part, list[_Part]]]:
    for name, schema in sorted(document["components"]["schemas"].items()):
        entry = _Part("entry", pointer("/components/schemas", name))
        yield entry, []
        yield from _schema_parts(schema, entry.at, entry)
    for at, _, _, operation in operations(document):
        entry = _Part("entry", at)
        yield entry, []
        for place, schema in contents(operation, at):
            yield from _schema_parts(schema, place, entry)


def _schema_parts(schema: Json, at: str, outer: _Part) -> Iterator[tuple[_Part, list[_Part]]]:
    own, members = _Part("type", at), list(_members(schema, at))
    yield own, [outer, *(_Part("type", each["$ref"].removeprefix("#")) for _, each in members if "$ref" in each)]
    for place, member in members:
        for key in ("items", "additionalProperties"):
            if isinstance(member.get(key), dict):
                yield from _schema_parts(member[key], pointer(place, key), own)
        for name, inner in sorted(member.get("properties", {}).items()):
            entry = _Part("entry", pointer(place, "properties", name))
            yield entry, [own]
            yield from _schema_parts(inner, entry.at, entry)


def _members(schema: Json, at: str) -> Iterator[tuple[str, Json]]:
    """Yield a schema and the members of its `allOf`, which together are one type."""
    yield at, schema
    for index, member in enumerate(schema.get("allOf", ())):
        yield from _members(member, pointer(at, "allOf", index))


def _in_order(parts: list[_Part], needs: _Needs) -> list[_Part]:
    """Return the parts, each behind those that it needs."""
    ordered: list[_Part] = []
    seen: set[_Part] = set()

    def add(part: _Part) -> None:
        if part in needs and part not in seen:
            seen.add(part)
            for needed in needs[part]:
                add(needed)
            ordered.append(part)

    for part in parts:
        add(part)
    return ordered


def _is_within(part: _Part, outer: _Part) -> bool:
    return part in {outer, _Part("type", outer.at)} or part.at.startswith(f"{outer.at}/")


def _without(node: Any, at: str, parts: Collection[_Part]) -> Any:
    """Return a copy of a document without these entries, and with the empty schema in the place of these types."""
    if isinstance(node, list):
        return [_without(item, pointer(at, index), parts) for index, item in enumerate(cast("list[Any]", node))]
    if not isinstance(node, dict):
        return node
    if _Part("type", at) in parts:
        return {}
    places = {key: pointer(at, key) for key in cast("Json", node)}
    return {
        key: _without(node[key], place, parts) for key, place in places.items() if _Part("entry", place) not in parts
    }
