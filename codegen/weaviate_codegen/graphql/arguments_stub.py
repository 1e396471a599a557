"""`arguments.pyi`: the types of a server's queries, as the stubs of `weaviate-codegen classes --client` use them.

Unlike those of `types.py`, they are generic in the names of a class, and a filter has a type for each kind of value.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from keyword import iskeyword

from weaviate_codegen.graphql.document import Tree
from weaviate_codegen.graphql.naming import Named, Naming
from weaviate_codegen.graphql.types_module import BUILT_IN, python_type
from weaviate_codegen.output import base_for_keywords

_TOP = '''"""The arguments and results of queries for `TypedClient`. `_Name` stands for the names that a class has."""

# pyright: reportUnusedImport=false
# ruff: noqa: E501, PYI021
# fmt: off

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any, Generic, Literal, Never, NotRequired, Protocol, TypeAlias, TypedDict, TypeVar
from uuid import UUID

from . import types

_Name = TypeVar("_Name", bound=str)
_T = TypeVar("_T")
_T_co = TypeVar("_T_co", covariant=True)

class _SequenceNotStr(Protocol[_T_co]):
    def __contains__(self, item: object, /) -> bool: ...
    def __iter__(self) -> Iterator[_T_co]: ...
'''

_JOINS = ("And", "Not", "Or")
_CONTAINS = ("ContainsAll", "ContainsAny", "ContainsNone")
_EQUALS = ("Equal", "NotEqual", *_CONTAINS)
_COMPARES = ("GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual", *_EQUALS)
_FITTING = {
    "Text": (*_COMPARES, "Like"),
    "String": (*_COMPARES, "Like"),
    "Int": _COMPARES,
    "Number": _COMPARES,
    "Date": _COMPARES,
    "Boolean": _EQUALS,
}
"""The filter operators that are valid for each value type. An introspection does not have this information.

An operator that is not listed in this module, such as one from a newer server, is allowed for every value type.
"""

_SPECIAL = {"Null": ("IsNull", "valueBoolean", "bool"), "Geo": ("WithinGeoRange", "valueGeoRange", "types.GeoRange")}
_ITEMS = {
    "Text": "str | UUID",
    "String": "str | UUID",
    "Int": "int",
    "Number": "float",
    "Date": "str | date",
    "Boolean": "bool",
}
"""The Python type of the items of `valueTextArray`, `valueIntList` and the other list keys from the v3 API."""

_SEARCH_KEYS = {
    "certainty": "float | None",
    "distance": "float | None",
    "id": "str | UUID",
    "image": "object",
    "targetVectors": "Sequence[_Name]",
    "targets": "Targets[_Name]",
    "vectorPerTarget": "Mapping[_Name, types.Vector]",
    "weights": "Mapping[_Name, float | Sequence[float]]",
}
"""Annotations that override the server's types for keys of search arguments.

These keys hold names of vectors, or the client accepts more types for them than the server does.
"""

_SORT_PATH = 'Sequence[_Name | Literal["id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"]] | _Name'

_SELECTED_ALONE = ("certainty", "distance", "score", "vector", "id")
_SELECTED_TOGETHER = (
    "id certainty",
    "certainty id",
    "id distance",
    "distance id",
    "certainty distance",
    "distance score",
)

_RESULTS = {
    "_additional.generate": "Generated",
    "_additional.group": "Group",
    "_additional.group.groupedBy": "GroupedBy",
    "_additional.rerank": "Reranked",
    "AggregateProperty.boolean": "BooleanMetrics",
    "AggregateProperty.date": "DateMetrics",
    "AggregateProperty.number": "NumberMetrics",
    "AggregateProperty.reference": "ReferenceMetrics",
    "AggregateProperty.text": "TextMetrics",
    "AggregateProperty.text.topOccurrences": "Occurrence",
}
"""The TypedDict names of result objects, by path. Other result objects are typed as plain dicts."""

_RESULT_TYPES = {
    "_additional.generate.error": "str | None",
    "_additional.generate.groupedResult": "str | None",
    "_additional.generate.singleResult": "str | None",
    "_additional.queryProfile": "Any",
    "_additional.vectors": "_T",
}
"""Annotations of result fields, by path, that override the types from the introspection."""


def arguments_stub(tree: Tree, naming: Naming) -> str:
    """Return the source code of the stub."""
    named = naming.named()
    parts = [_TOP, *_filters(named), *_searches(named), *_providers(named), *_results(tree), _arguments(tree, named)]
    return "\n".join(parts)


def _filters(named: Named) -> Iterator[str]:
    """Yield the TypedDicts of `where` filters, one for each value type.

    Each has its own value key, such as `valueInt`. Type checkers pick the TypedDict by that key, and then report the
    mistakes in it.
    """
    operators, keys = named.enums.get("WhereOperator", ()), _keys(named, "Where")
    listed = {*_JOINS, *_FITTING["Text"], *(operator for operator, _, _ in _SPECIAL.values())}

    def among(fitting: Iterable[str]) -> str:
        return _literal(each for each in operators if each in {*fitting} or each not in listed)

    def value(kind: str) -> str:
        return _bare(keys.get(f"value{kind}", "Never"))

    values = {key: type_ for key, type_ in keys.items() if key.startswith("value")}
    options = {key: type_ for key, type_ in keys.items() if key not in {"operands", "operator", "path", *values}}
    yield _typed_dict("_Options", options)
    yield _typed_dict("Operands", {"operator": among(_JOINS)}, "_Options")
    yield _typed_dict("Combined", {"operands": "Sequence[_T | Combined[_T]]"}, "Operands, Generic[_T]")
    yield _typed_dict("_Filter", {"path": "Sequence[_Name] | _Name"}, "_Options, Generic[_Name]")
    for kind, fitting in _FITTING.items():
        yield _typed_dict(f"{kind}Filter", {"operator": among(fitting), f"value{kind}": value(kind)}, "_Filter[_Name]")
    for kind, (operator, key, type_) in _SPECIAL.items():
        own = {"operator": _literal([operator]), key: type_ if key in keys else "Never"}
        yield _typed_dict(f"{kind}Filter", own, "_Filter[_Name]")
    for kind in "Text", "Int", "Number", "Date", "Boolean":
        container = "_SequenceNotStr" if "str" in _ITEMS[kind] else "Sequence"
        lists = _list_keys(container, [kind, "String"] if kind == "Text" else [kind])
        yield _typed_dict(f"{kind}ListFilter", {"operator": among(_CONTAINS), **lists}, "_Filter[_Name]")
    yield _typed_dict("Values", values | _list_keys("list", _ITEMS), "_Options")
    yield _typed_dict("AnyFilter", {"operator": f"NotRequired[{_literal(operators)}]"}, "Values")


def _list_keys(container: str, kinds: Iterable[str]) -> dict[str, str]:
    return {
        f"value{kind}{ending}": f"NotRequired[{container}[{_ITEMS[kind]}]]"
        for kind in kinds
        for ending in ("Array", "List")
    }


def _searches(named: Named) -> Iterator[str]:
    yield _typed_dict("Sort", _keys(named, "Sort") | {"path": _SORT_PATH}, "TypedDict, Generic[_Name]")
    for name in "Targets", "NearImage", "NearObject", "NearText", "NearVector":
        yield _typed_dict(name, _keys(named, name, _SEARCH_KEYS), "TypedDict, Generic[_Name]")


def _providers(named: Named) -> Iterator[str]:
    """Yield `Provider`, the names of the generative providers, and the TypedDict `ProviderOptions`.

    `ProviderOptions` has the options of all providers, because the type of one argument can't depend on another.
    """
    prompt = named.inputs.get("GenerateSingleResult", {})
    providers = {name: type_ for name, type_ in prompt.items() if type_ in named.inputs}
    options: dict[str, set[str]] = {}
    for provider in providers.values():
        for key, type_ in _keys(named, provider).items():
            options.setdefault(key, set()).add(_bare(type_))
    yield f"Provider: TypeAlias = {_literal(providers)}\n"
    # The client leaves out an option that is None.
    keys = {key: f"NotRequired[{' | '.join([*sorted(types), 'None'])}]" for key, types in sorted(options.items())}
    yield _typed_dict("ProviderOptions", keys)


def _results(tree: Tree) -> Iterator[str]:
    fields = tree.fields("_additional")
    objects = [name for name, path in fields.items() if tree.fields(path)]
    texts = [
        *(f"_additional {{{name}}} " for name in _SELECTED_ALONE),
        *(
            text
            for names in (*_SELECTED_ALONE, *_SELECTED_TOGETHER)
            for text in (f"_additional{{{names}}}", f"_additional {{{names}}}", f"_additional {{ {names} }}")
        ),
    ]
    yield f"AdditionalName: TypeAlias = {_literal(name for name in fields if name not in objects)}"
    yield f"AdditionalObject: TypeAlias = {_literal(objects)}"
    yield f"AdditionalText: TypeAlias = {_literal(texts)}"
    yield '"""No type tells GraphQL text from a misspelled name, so these are the usual texts."""\n'
    typos = {typo for name in fields for typo in _typos(name)} - fields.keys()
    yield f"AdditionalTypo: TypeAlias = {_literal(sorted(typos))}"
    yield '"""A clause that takes any GraphQL text can still reject these misspelled names."""\n'
    for path in sorted(_RESULTS, reverse=True):  # inner objects first
        yield _typed_dict(_RESULTS[path], _result_keys(tree, path))
    yield _typed_dict("Additional", _result_keys(tree, "_additional"), "TypedDict, Generic[_T]")


def _typos(name: str) -> Iterator[str]:
    """Yield a name in snake case, in lowercase, with each letter left out, and with each pair of neighbors swapped."""
    yield re.sub("[A-Z]", r"_\g<0>", name).lower()
    yield name.lower()
    for index in range(len(name)):
        yield name[:index] + name[index + 1 :]
        yield name[:index] + name[index : index + 2][::-1] + name[index + 2 :]


def _result_keys(tree: Tree, path: str) -> dict[str, str]:
    return {name: _result_type(tree, below) for name, below in tree.fields(path).items()}


def _result_type(tree: Tree, path: str) -> str:
    if path in _RESULT_TYPES:
        return _RESULT_TYPES[path]
    type_ = tree.facts[path].type
    item = "str" if tree.facts[path].values else BUILT_IN.get(type_.strip("[]!"), "Any")
    if path in _RESULTS:
        item = _RESULTS[path]
    elif inner := set(_result_keys(tree, path).values()):
        is_alike = len(inner) == 1 and not any("dict" in each for each in inner)
        item = f"dict[str, {inner.pop() if is_alike else 'Any'}]"
    depth = len(type_) - len(type_.lstrip("["))
    return f"{'list[' * depth}{item}{']' * depth}"


def _arguments(tree: Tree, named: Named) -> str:
    """Return the class from which the clauses of `weaviate/classes/_typing` read their types."""

    def known(name: str) -> str:
        return f"types.{name}" if name in named.members else "Never"

    members = {
        "additional_name": "AdditionalName",
        "additional_object": "AdditionalObject",
        "aggregate_argument": _literal(tree.fields("Aggregate")),
        "ask": known("Ask"),
        "fusion_type": known("FusionType"),
        "get_argument": _literal(tree.fields("Get")),
        "hybrid_search": known("HybridSearch"),
        "near_image": "NearImage[_Name]",
        "near_object": "NearObject[_Name]",
        "near_text": "NearText[_Name]",
        "near_vector": "NearVector[_Name]",
        "provider": "Provider",
        "provider_options": "ProviderOptions",
        "search_operator": known("SearchOperator"),
        "targets": "Targets[_Name]",
        "vector_name": "_Name",
    }
    return _typed_dict("Arguments", members, "Generic[_Name]")


def _keys(named: Named, name: str, changed: Mapping[str, str] | None = None) -> dict[str, str]:
    """Return the annotation of each key of the input type `name`, or an empty dict if the server lacks the type.

    `changed` has annotations that override the server's types, by key.
    """
    keys: dict[str, str] = {}
    for key, reference in named.inputs.get(name, {}).items():
        type_ = (changed or {}).get(key) or python_type(reference.removesuffix("!"), module="types.")
        keys[key] = type_ if reference.endswith("!") else f"NotRequired[{type_}]"
    return keys


def _bare(annotation: str) -> str:
    return annotation[len("NotRequired[") : -1] if annotation.startswith("NotRequired[") else annotation


def _typed_dict(name: str, keys: Mapping[str, str], bases: str = "TypedDict") -> str:
    base, definition = base_for_keywords(name, keys, total=True)
    if definition:
        bases = ", ".join([base, *(each for each in bases.split(", ") if each != "TypedDict")])
    lines = [f"    {key}: {type_}" for key, type_ in keys.items() if key.isidentifier() and not iskeyword(key)]
    return "\n".join([f"{definition}class {name}({bases}):{'' if lines else ' ...'}", *lines, ""])


def _literal(values: Iterable[str]) -> str:
    listed = ", ".join(map(json.dumps, values))
    return f"Literal[{listed}]" if listed else "Never"
