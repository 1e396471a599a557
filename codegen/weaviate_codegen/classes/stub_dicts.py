"""The part of the stub that describes the dicts of each class: filters, rows and the data of writes."""

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import NamedTuple

from weaviate_codegen.classes.class_settings import stored_name
from weaviate_codegen.classes.module import literal
from weaviate_codegen.classes.schema import Class, Property, is_plain, unused_name


class _DataType(NamedTuple):
    read: str
    written: str
    filter: str = ""
    metrics: str = "dicts.Metrics"


_DATA_TYPES = {
    "blob": _DataType("str", "str"),
    "blobHash": _DataType("str", "str"),
    "boolean": _DataType("bool", "bool", "Boolean", "_api_.BooleanMetrics"),
    "date": _DataType("str", "str | datetime.date", "Date", "_api_.DateMetrics"),
    "geoCoordinates": _DataType("dicts.GeoCoordinates", "dicts.GeoCoordinates | wv.GeoCoordinates", "Geo"),
    "int": _DataType("int", "int", "Int", "_api_.NumberMetrics"),
    "number": _DataType("float", "float", "Number", "_api_.NumberMetrics"),
    "phoneNumber": _DataType("dicts.PhoneNumber", "dicts.PhoneInput | dicts.PhoneNumber | wv.PhoneNumber"),
    "text": _DataType("str", "str", "Text", "_api_.TextMetrics"),
    "uuid": _DataType("str", "_UUID_", "Text"),
    "object": _DataType("", ""),
    "reference": _DataType(
        "list[dicts.Beacon]", "_Sequence_[dicts.Beacon | dict[str, str]]", "Int", "_api_.ReferenceMetrics"
    ),
}
_FOR_TYPED_CLASSES = {"blob": "str | bytes", "number": "dicts.Number", "reference": "_SequenceNotStr_[dicts.Target]"}
"""The written types that are wider if a call names a typed class, which converts values as its constructor does."""
_FILTERS = {
    "Text": ("TextFilter", "StringFilter", "TextListFilter"),
    "Int": ("IntFilter", "IntListFilter"),
    "Number": ("NumberFilter", "NumberListFilter"),
    "Date": ("DateFilter", "DateListFilter"),
    "Boolean": ("BooleanFilter", "BooleanListFilter"),
    "Geo": ("GeoFilter",),
    "Null": ("NullFilter",),
}
_TIMES = ("_creationTimeUnix", "_lastUpdateTimeUnix")
_COMMON_PATHS = {"Text": ("id", "_id", *_TIMES), "Date": _TIMES}
_BOOSTS = (2, 3, 4, 5, 10)
_REFERENCE_DEPTH = 2
_MOST_KEYS = 500
"""The limit for a dict with the properties of all classes. mypy copies that dict many times for each call."""
_WRITTEN = ("Data", "Input", "Known")
"""The dicts of writes: for variables, and for parameters, which are read-only so that they take what was read too.
"Known" is for typed classes, and has the names in Python too.
"""
_PUBLIC = frozenset(
    {
        "Aggregate",
        "Data",
        "Get",
        "NearImage",
        "NearObject",
        "NearText",
        "NearVector",
        "Property",
        "Row",
        "Sort",
        "Where",
    }
)
"""The types that programs import. `weaviate.classes.client_name` knows them too."""

_FOR_MYPY = "if checker.MYPY:\n    if not checker.TYPE_CHECKING_WITH_PYREFLY:"
"""pyrefly reads the branch of `MYPY` too."""

_LENIENT = """\
_AnyWhere: typing.TypeAlias = {} | dicts.AnyOperands | dicts.ComputedFilter
class _LenientArguments(_api_.Arguments[str], typing.Generic[_Vector]):
    vector_name: _Vector
"""
"""The types of clauses that typed classes without `--strict` share. Vector names inside a dict take any `str`."""


def kind_of(item: Property) -> str:
    """Return the data type without brackets, or "reference"."""
    name = item.data_types[0].removesuffix("[]")
    return "text" if name == "string" else name if name in _DATA_TYPES else "reference"


class Dicts:
    """Writes the types of dicts for the classes of a schema."""

    def __init__(self, classes: Sequence[Class]) -> None:
        self._classes = {item.name: item for item in classes}
        self._taken = {each.identifier for item in classes for each in item.parts}
        self._linked = {each.data_types[0] for item in classes for each in item.properties}
        self._paths = {item.name: _paths(item) for item in classes}

    def name(self, item: Class, what: str) -> str:
        """Return the name of a type, such as "ArticleRow". It gets underscores until no class has it."""
        prefix, kind = ("Async", what[5:]) if what.startswith("Async") else ("", what)
        name = f"{prefix}{item.identifier}{kind}" if kind in _PUBLIC else f"_{item.identifier}_{what}"
        return unused_name(name, self._taken)

    def sections(self) -> Iterator[str]:
        """Yield the definitions for all classes.

        mypy analyzes the whole file once more if one of them uses itself or a name further down.
        """
        yield from self._for_each_class(self._shared)
        yield from self._for_each_class(self._names)
        if self._classes:
            yield "\n".join([_FOR_MYPY, *self._for_each_class(self._for_mypy, indent="        ")])
            yield "\n".join(["else:", *self._for_each_class(self._for_pyright, indent="    ")])
        if not all(item.is_strict for item in self._classes.values()):
            yield _LENIENT.format(" | ".join(f"_api_.{name}[str]" for names in _FILTERS.values() for name in names))
        yield from self._for_each_class(self._objects)
        yield from self._for_each_class(self._queries)

    def _for_each_class(self, write: Callable[[Class], Iterator[str]], indent: str = "") -> Iterator[str]:
        return ("".join(f"{indent}{line}\n" for line in write(item)) for item in self._classes.values())

    def _names(self, item: Class) -> Iterator[str]:
        kinds = {stored_name(each.name): kind_of(each) for each in item.properties}
        texts = [name for name, kind in kinds.items() if kind == "text"]
        aliases = {
            "Property": literal(stored_name(each.name) for each in item.properties if is_plain(each)),
            "Names": literal(kinds),
            "Texts": literal(texts),
            "Keywords": literal([*texts, *(f"{name}^{factor}" for name in texts for factor in _BOOSTS)]),
            **{
                search: f"_api_.{search}[{literal(item.vectors)}]"
                for search in ("NearImage", "NearObject", "NearText", "NearVector")
            },
            "Steps": literal(self._reachable(item)[0]),
            "NullPaths": literal(()),
        }
        aliases |= {f"{kind}Paths": paths for kind, paths in self._filter_paths(item).items()}
        yield from (f"{self.name(item, what)}: typing.TypeAlias = {type_}" for what, type_ in aliases.items())
        # pyright completes names in no generic TypedDict.
        yield f"class {self.name(item, 'Sort')}(_api_.Sort[{self.name(item, 'Names')}]): ..."
        filters = {
            name: f"_api_.{name}[{self.name(item, f'{kind}Paths')}]"
            for kind in (*self._filter_paths(item), "Null")
            for name in _FILTERS[kind]
        }
        # For a filter without a value, mypy would list the paths of all filters for lists.
        for name in [each for each in filters if each.endswith(("ListFilter", "NullFilter"))]:
            yield f"class {self.name(item, name)}({filters[name]}): ..."
            filters[name] = self.name(item, name)
        comparisons = " | ".join(filters.values())
        yield f"{self.name(item, 'Comparison')}: typing.TypeAlias = {comparisons}"

    def any_input(self) -> str:
        """Return the definition of a dict that takes the properties of all classes, also by their names in Python."""
        lines: list[str] = []
        types: dict[str, set[str]] = {}
        for item in self._classes.values():
            for nested in item.nested:
                inner = {
                    name: self._value(each, "Known")
                    for each in nested.properties
                    for name in (each.name, each.attribute)
                }
                lines.append(_typed_dict(f"_{nested.identifier}_Known", inner, total=False))
            for each in item.properties:
                for name in each.name, stored_name(each.name), each.attribute:
                    types.setdefault(name, set()).add(self._value(each, "Known"))
        if len(types) > _MOST_KEYS:
            return "_KnownProperties: typing.TypeAlias = typing.Mapping[str, object]"
        keys = {name: f"_ReadOnly_[{' | '.join(sorted(found))}]" for name, found in types.items()}
        return "\n".join([*lines, _typed_dict("_KnownProperties", keys, total=False)])

    def _queries(self, item: Class) -> Iterator[str]:
        """Yield the types of queries. Without a parameter, they take a query with or without its tenant."""
        where = f"{self.name(item, 'Comparison')} | {self.name(item, 'Operands')} | dicts.ComputedFilter"
        yield f"{self.name(item, 'Where')}: typing.TypeAlias = {where}"
        names = ", ".join(self.name(item, each) for each in ("Where", "Filter", "Names", "Sort", "Texts", "Keywords"))
        checks, arguments = self.name(item, "Checks"), f"_api_.Arguments[{literal(item.vectors)}]"
        if item.is_strict:
            yield from self._boost(item)
            names = f"checks.StrictNames[{names}, {self.name(item, 'Boost')}]"
        else:
            names = f"checks.LenientNames[{names}]"
        yield f"class {checks}(checks.Checks[{names}, {arguments}], typing.Protocol): ..."
        if not item.is_strict:
            yield self._class_checks(item)
        for kind, row in ("Get", "Row"), ("Aggregate", "Metrics"):
            types = f"_AnyState, {literal([item.name])}, {self.name(item, row)}, {checks}"
            for what in kind, f"Async{kind}":
                yield f"{self.name(item, what)}: typing.TypeAlias = queries.{what}ByName[{types}]"
        stored = f"dicts.Stored[{self.name(item, 'Stored')}, {self.name(item, 'Vectors')}]"
        yield f"{self.name(item, 'Object')}: typing.TypeAlias = {stored}"

    def _boost(self, item: Class) -> Iterator[str]:
        """Yield the dicts of `with_boost`. pyright refuses a generic TypedDict if no given key has its variable."""
        condition, where, names = (self.name(item, each) for each in ("BoostCondition", "Where", "Names"))
        yield f"class {condition}(dicts.BoostCondition[{where}, {names}]): ..."
        yield f"class {self.name(item, 'Boost')}(dicts.Boost[{condition}]): ..."

    def _class_checks(self, item: Class) -> str:
        """Return the checks of a typed class without `--strict`. They take any name where a checker needs that."""
        where = "_AnyWhere"
        if self._has_listed_paths(item):
            where = f"dicts.ByChecker[{self.name(item, 'Where')} | dicts.AnyOperands, _AnyWhere]"
        in_lists = f"dicts.ByChecker[{self.name(item, 'Names')}, str]"
        others = [self.name(item, each) for each in ("Sort", "Texts", "Keywords")]
        names = ", ".join([where, self.name(item, "Filter"), in_lists, *others])
        checks = f"checks.Checks[checks.LenientClassNames[{names}], _LenientArguments[{literal(item.vectors)}]]"
        return f"class {self.name(item, 'ClassChecks')}({checks}, typing.Protocol): ..."

    def _has_listed_paths(self, item: Class) -> bool:
        """Return True if the literals in the stub cover every path that a filter of this class can have.

        They don't for classes behind a third reference, or for nested objects, whose paths may have indexes.
        """
        steps, reached = self._reachable(item)
        properties = [each for name in reached for each in self._classes[name].properties]
        links = [each for each in properties if kind_of(each) == "reference"]
        has_all_steps = all(stored_name(link.name) in steps and {*link.data_types} <= {*reached} for link in links)
        return has_all_steps and not any(kind_of(each) == "object" for each in properties)

    def _for_mypy(self, item: Class) -> Iterator[str]:
        """Yield the types that differ by checker. Filters recurse in the package, which pyright infers badly."""
        yield f"class {self.name(item, 'Operands')}(_api_.Combined[{self.name(item, 'Comparison')}]): ..."
        yield f"class {self.name(item, 'Filter')}(dicts.Unfit): ..."

    def _for_pyright(self, item: Class) -> Iterator[str]:
        any_filter, paths = self.name(item, "AnyFilter"), self.name(item, "Paths")
        kinds = dict.fromkeys(["Null", *self._filter_paths(item)])
        yield f"class {self.name(item, 'Operands')}(_api_.Operands):"
        yield f"    operands: _Sequence_[{self.name(item, 'Where')} | dicts.Untyped]"
        yield f"{paths}: typing.TypeAlias = {' | '.join(self.name(item, f'{kind}Paths') for kind in kinds)}"
        yield f"class {any_filter}(_api_.AnyFilter, total=False):"
        yield f"    path: list[{paths}]"
        yield f"    operands: list[{any_filter}]"
        yield f"class {self.name(item, 'Filter')}({any_filter}, dicts.Unfit): ..."

    def _filter_paths(self, item: Class) -> dict[str, str]:
        """A list has one type for all its items, so the steps of a path through references are valid in any order."""
        steps, reached = self._reachable(item)
        paths: dict[str, str] = {}
        for kind in _FILTERS:
            ends = [self.name(self._classes[each], f"{kind}Ends") for each in reached if self._paths[each][kind]]
            if kind in _COMMON_PATHS:
                ends.append(literal(_COMMON_PATHS[kind]))
            if ends:
                paths[kind] = " | ".join([*ends, self.name(item, "Steps")] if steps else ends)
        return paths

    def _reachable(self, item: Class) -> tuple[list[str], list[str]]:
        """Return the references and classes that paths of filters go through, and the classes that they end in."""
        steps: list[str] = []
        reached = [item.name]
        for _ in range(_REFERENCE_DEPTH):
            links = [
                each for name in reached for each in self._classes[name].properties if kind_of(each) == "reference"
            ]
            steps = [step for link in links for step in (stored_name(link.name), *link.data_types)]
            reached = list(dict.fromkeys([item.name, *(step for step in steps if step in self._classes)]))
        return steps, reached

    def _shared(self, item: Class) -> Iterator[str]:
        """Yield what the filters and rows of other classes use too."""
        for kind, paths in self._paths[item.name].items():
            if paths:
                yield f"{self.name(item, f'{kind}Ends')}: typing.TypeAlias = {literal(paths)}"
        vectors = {name: "list[list[float]]" if name in item.multi_vectors else "list[float]" for name in item.vectors}
        yield _typed_dict(self.name(item, "Vectors"), vectors)
        for form in "Data", "Input", "Row", "Stored":
            for nested in item.nested:
                inner = {each.name: self._value(each, form) for each in nested.properties}
                yield _typed_dict(f"_{nested.identifier}_{form}", inner, total=form not in _WRITTEN)
        if item.name in self._linked:  # pyright's stack overflows in a long chain of references
            links = {stored_name(each.name): "typing.Any" for each in item.properties if kind_of(each) == "reference"}
            yield _typed_dict(self.name(item, "Linked"), self._keys(item, "Row") | links)

    def _keys(self, item: Class, form: str) -> dict[str, str]:
        keys = {stored_name(each.name): self._value(each, form) for each in item.properties}
        if form in _WRITTEN:  # the server takes both spellings
            keys |= {each.name: keys[stored_name(each.name)] for each in item.properties}
        if form == "Row":
            keys |= {"_additional": f"_api_.Additional[{self.name(item, 'Vectors')}]", "__typename": "str"}
        return keys

    def _objects(self, item: Class) -> Iterator[str]:
        for form in "Data", "Input", "Row", "Stored":
            yield _typed_dict(self.name(item, form), self._keys(item, form), total=form not in _WRITTEN)
        metrics = {stored_name(each.name): _DATA_TYPES[kind_of(each)].metrics for each in item.properties}
        yield _typed_dict(self.name(item, "Metrics"), metrics | {"meta": "dicts.Count", "groupedBy": "_api_.GroupedBy"})

    def _value(self, item: Property, form: str) -> str:
        """Return the type of a value in a write, a query ("Row") or a response of the REST API ("Stored")."""
        kind = kind_of(item)
        type_ = _DATA_TYPES[kind].written if form in _WRITTEN else _DATA_TYPES[kind].read
        if form == "Known":
            type_ = _FOR_TYPED_CLASSES.get(kind, type_)
        if kind == "object":
            type_ = f"_{item.arguments[0]}_{form}"
        elif kind == "reference" and form == "Row":
            only = self._classes.get(item.data_types[0]) if len(item.data_types) == 1 else None
            type_ = f"list[{self.name(only, 'Linked') if only else 'dict[str, typing.Any]'}]"
        if item.data_types[0].endswith("[]"):
            is_text = type_.startswith(("str", "_UUID_"))
            container = "list" if form not in _WRITTEN else "_SequenceNotStr_" if is_text else "_Sequence_"
            type_ = f"{container}[{type_}]"
        if form == "Row" or (form in _WRITTEN and not item.is_required):
            type_ += " | None"
        return f"_ReadOnly_[{type_}]" if form == "Input" else type_


def _paths(item: Class) -> dict[str, list[str]]:
    """Return what each kind of filter can compare in a class."""
    paths: dict[str, list[str]] = {kind: [] for kind in _FILTERS}
    for each in item.properties:
        name, kind = stored_name(each.name), kind_of(each)
        if key := _DATA_TYPES[kind].filter:
            paths[key].append(name)
            paths["Null"].append(name)
            if kind == "text" or each.data_types[0].endswith("[]"):
                paths["Int"].append(f"len({name})")
    return paths


def _typed_dict(name: str, keys: Mapping[str, str], *, total: bool = True) -> str:
    """With this syntax, keys may be keywords of Python."""
    entries = ", ".join(f"{json.dumps(key)}: {type_}" for key, type_ in keys.items())
    return f'{name} = _TypedDict_("{name}", {{{entries}}}{"" if total else ", total=False"})'
