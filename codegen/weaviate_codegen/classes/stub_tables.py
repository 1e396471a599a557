"""The part of a stub that checks calls with a class name in a string. `_typing/tables.pyi` explains the tables."""

import re
import textwrap
from collections.abc import Iterable, Iterator, Sequence

from weaviate_codegen.classes.module import literal
from weaviate_codegen.classes.schema import Class
from weaviate_codegen.classes.stub_dicts import Dicts

_OPTIONS = "**options: _Any_"
_REST = f"*args: _Any_, {_OPTIONS}"
_ANY_CALL = "*args: checker.AnyArgument, **options: checker.AnyArgument"
_TYPED = "class_name: type[wv.Model]"
_UNKNOWN = "class_name: checker.UnknownClassOrWrongProperties"
_REPORTED = "class_name: checker.ByChecker[_Never_, _KnownName | checker.Rough]"
_NO_CALL = "*, _: _Never_"
_NOT_TY = 'checker.MYPY or checker.TYPE_CHECKING_WITH_PYREFLY or "ty" != "ty"'
"""`by_checker.pyi` explains this condition. pyright reads both of its branches."""
_BUILT = "checker.BuiltDict[_Computed_]"
_BEFORE_CLASS = "additional_properties: _Any_ = ..., with_vector: _Any_ = ..."
"""The parameters of `get` and `get_by_id` between the uuid and the class."""


def _guards(variable: str) -> str:
    """Return the keywords of a row for a computed argument. `for_pyright.pyi` explains them."""
    return ", ".join(f"_{number}: _{variable}_ = _COMPUTED_" for number in (1, 2, 3))


_UNLISTED = "class_name: _Unlisted_"
_UNLISTED_REST = f"*args: _Any_, {_guards('Unlisted')}, {_OPTIONS}"
_COMPUTED_OPTIONS = f"{_guards('Computed')}, {_OPTIONS}"
_COMPUTED_SELECTION = f"properties: checker.BuiltNames[_Computed_] | _Computed_, *, {_COMPUTED_OPTIONS}"


class Tables:
    """Writes the tables for the classes of a schema. A row is a signature without its name and a plain `self`."""

    def __init__(self, classes: Sequence[Class], dicts: Dicts) -> None:
        self._classes, self._name = classes, dicts.name

    def sections(self) -> Iterator[str]:
        """Yield the classes of all tables. Those without a result serve both clients."""
        # pyright solves this variable with the names of the given class. A variable needs at least two choices.
        choices = [f"{literal([item.name])} | {self._name(item, 'Property')}" for item in self._classes]
        yield f'_ClassAndProperties = _TypeVar_("_ClassAndProperties", {", ".join([*choices, "bytes", "int"])})\n'
        # pyright explains only the errors of a union's last member, and puts those without a type parameter first.
        yield _table("_Selections", self._selections(), "_State", has_result=False)
        yield _table("_Writes", self._writes(), has_result=False)
        yield _table("_Deletes", self._deletes(), has_result=False)
        yield _table("_Updates", self._updates(), has_result=False)
        for prefix in "", "Async":
            yield _table(f"_{prefix}Gets", self._gets(prefix), "_State")
            yield _table(f"_{prefix}Aggregates", self._aggregates(prefix), "_State")
            yield _table(f"_{prefix}Objects", self._objects(prefix), "_Pages")
            yield _table(f"_{prefix}Iterations", self._readers(f"tables.{prefix}Iterator", with_vectors=False))
            yield _table(f"_{prefix}Exports", self._readers(f"tables.{prefix}Export", with_vectors=True))

    def _gets(self, prefix: str) -> Iterator[str]:
        plain = f"tables.{prefix}GetBuilder"
        yield f"({_UNLISTED}, {_UNLISTED_REST}) -> {plain}"
        yield f"({_TYPED}, {_REST}) -> _NoResult_"
        for item in self._classes:
            names = f"checker.WrittenNames[{self._name(item, 'Property')}]"
            yield f"({_named(item)}, properties: {names} = ..., {_OPTIONS}) -> {self._query(item, f'{prefix}Get')}"
        yield f"({_REPORTED}, properties: _KnownSelection | None = None, {_OPTIONS}) -> {_unknown(plain)}"
        yield f"(class_name: _MultiTenantName, {_COMPUTED_SELECTION}) -> queries.{prefix}UncheckedGet[_State]"
        yield f"(class_name: str, {_COMPUTED_SELECTION}) -> {plain}"
        yield f"({_ANY_CALL}) -> {plain}"

    def _selections(self) -> Iterator[str]:
        """Yield the rows with which pyright checks and completes the properties of `get`."""
        # If the type of a list has an `Any` inside, as in `Article[Any]`, pyright goes on to try all other rows.
        items = "properties: tables.Items[tables.Owner, tables.Tag]"
        yield f"(class_name: type[tables.HasOwner[tables.Owner]], {items}, {_OPTIONS}) -> _NoResult_"
        yield f"({_TYPED}, {_REST}) -> _NoResult_"
        yield f"({_UNLISTED}, {_UNLISTED_REST}) -> _NoResult_"
        yield f"(class_name: str, properties: None = ..., {_OPTIONS}) -> _NoResult_"
        selected = {_named(item): f"{self._name(item, 'Property')} | dicts.Selected" for item in self._classes}
        for named, names in selected.items():
            yield f"({named}, properties: checker.NameSelection[{names}], {_OPTIONS}) -> _NoResult_"
        # At a positional parameter, pyright completes the names of all rows together. It skips an unpacked tuple.
        for named, names in selected.items():
            yield f"({named}, *properties: *tuple[{names}], {_OPTIONS}) -> _NoResult_"
            yield f"({named}, *, properties: {names}, {_OPTIONS}) -> _NoResult_"
        yield f"(class_name: str, {_COMPUTED_SELECTION}) -> _NoResult_"
        # No right call reaches this row. pyright takes its completions and its error message from it.
        properties = "properties: _Sequence_[_ClassAndProperties] | _ClassAndProperties"
        yield f"(class_name: _ClassAndProperties, {properties}) -> _NoResult_"

    def _query(self, item: Class, kind: str) -> str:
        return f"{self._name(item, kind)}[{'_State' if item.multi_tenant else 'queries.Ready'}]"

    def _aggregates(self, prefix: str) -> Iterator[str]:
        plain = f"tables.{prefix}AggregateBuilder"
        yield f"({_UNLISTED}, {_UNLISTED_REST}) -> {plain}"
        yield f"({_TYPED}, {_OPTIONS}) -> _NoResult_"
        for item in self._classes:
            yield f"({_named(item)}, {_OPTIONS}) -> {self._query(item, f'{prefix}Aggregate')}"
        yield f"({_ANY_CALL}) -> {plain}"
        yield f"({_UNKNOWN}, {_OPTIONS}) -> {_unknown(plain)}"

    def _writes(self) -> Iterator[str]:
        def rest(vectors: str) -> str:
            return f"uuid: _Any_ = ..., vector: dicts.Vectors[{vectors}] | None = ..., {_REST}"

        known = rest("_KnownVector")
        yield f"(data_object: tables.NoDict, class_name: _KnownClass = ..., {known}) -> _NoResult_"
        yield f"(data_object: _Any_, {_UNLISTED}, {_UNLISTED_REST}) -> _NoResult_"
        for item in self._classes:
            # In a class that has both kinds, "" is the vector without a name.
            unnamed = [""] if item.settings.get("vectorIndexType") or not item.vectors else []
            vectors = literal([*item.vectors, *unnamed])
            yield f"(data_object: {self._name(item, 'Input')}, {_named(item)}, {rest(vectors)}) -> _NoResult_"
        yield f"(data_object: _KnownProperties, {_TYPED}, {known}) -> _NoResult_"
        reported = "checker.ByChecker[_KnownProperties, _KnownProperties | checker.Either | checker.Or]"
        yield f"(data_object: {reported}, {_UNKNOWN}, {known}) -> _NoResult_"
        # An empty dict fits this row, though it is not computed. So the row checks the vectors.
        built = known.replace(_OPTIONS, _COMPUTED_OPTIONS)
        yield f"(data_object: {_BUILT}, class_name: _Any_, {built}) -> _NoResult_"
        yield f"(*args: _Any_, vector: {_BUILT}, {_COMPUTED_OPTIONS}) -> _NoResult_"
        yield f"({_ANY_CALL}) -> _NoResult_"

    def _deletes(self) -> Iterator[str]:
        yield f"({_TYPED}, {_REST}) -> _NoResult_"
        yield f"({_UNLISTED}, {_UNLISTED_REST}) -> _NoResult_"
        for item in self._classes:
            yield f"({_named(item)}, where: {self._name(item, 'Where')}, {_REST}) -> _NoResult_"
        yield f"({_UNKNOWN}, {_REST}) -> _NoResult_"
        yield f"(class_name: str, where: {_BUILT}, *args: _Any_, {_COMPUTED_OPTIONS}) -> _NoResult_"
        yield f"({_ANY_CALL}) -> _NoResult_"

    def _updates(self) -> Iterator[str]:
        yield f"({_TYPED}, {_REST}) -> _NoResult_"
        yield f"({_UNLISTED}, {_UNLISTED_REST}) -> _NoResult_"
        for item in self._classes:
            where = f"where: {self._name(item, 'Where')} | None = ..."
            yield f"({_named(item)}, *args: _Any_, {where}, {_OPTIONS}) -> _NoResult_"
        yield f"({_UNKNOWN}, {_REST}) -> _NoResult_"
        yield f"(class_name: str, *args: _Any_, where: {_BUILT} | None, {_COMPUTED_OPTIONS}) -> _NoResult_"
        yield f"({_ANY_CALL}) -> _NoResult_"

    def _objects(self, prefix: str) -> Iterator[str]:
        """Yield the rows of `get` and `get_by_id`."""

        def result(type_: str) -> str:
            return f"tables.Awaited[{type_} | None]" if prefix else f"{type_} | None"

        def row(uuid: str, class_name: str, type_: str, rest: str = _REST) -> str:
            return f"({uuid}, {_BEFORE_CLASS}, {class_name} = ..., {rest}) -> {result(type_)}"

        # With these rows in `get_by_id`, a uuid of the type `Any` would fit two rows, and the result would be `Any`.
        of_get = f"self: _{prefix}Objects[tables.WithPages]"
        any_uuid, plain = "uuid: _Any_ = ...", "tables.JsonObject"
        yield row(any_uuid, "class_name: None", plain)
        yield row(any_uuid, _UNLISTED, plain, _UNLISTED_REST)
        yield f"(*args: _Any_, {_TYPED}, {_OPTIONS}) -> _NoResult_"
        for item in self._classes:
            yield row("uuid: _UUID_", _named(item), self._name(item, "Object"))
            yield row(f"{of_get}, uuid: None = ...", _named(item), f"dicts.Page[{self._name(item, 'Object')}]")
        yield row(any_uuid, _UNKNOWN, plain)
        yield f"({_ANY_CALL}) -> {result(plain)}"

    def _readers(self, reader: str, *, with_vectors: bool) -> Iterator[str]:
        """Yield the rows of `iterate` or `export`."""
        yield f"({_UNLISTED}, {_UNLISTED_REST}) -> {reader}[tables.JsonObject]"
        yield f"({_TYPED}, {_OPTIONS}) -> _NoResult_"
        for item in self._classes:
            keywords = [
                f"where: {self._name(item, 'Where')} | None = ...",
                f"properties: _Sequence_[{self._name(item, 'Names')}] | None = ...",
                *[f"vectors: bool | _Sequence_[{literal(item.vectors)}] = ..."] * with_vectors,
            ]
            yield f"({_named(item)}, *, {', '.join(keywords)}, {_OPTIONS}) -> {reader}[{self._name(item, 'Object')}]"
        yield f"({_UNKNOWN}, {_OPTIONS}) -> {reader}[_Any_]"
        for computed in f"where: {_BUILT} | None", "properties: checker.BuiltNames[_Computed_]":
            yield f"(class_name: str, *, {computed}, {_COMPUTED_OPTIONS}) -> {reader}[_Any_]"
        yield f"({_ANY_CALL}) -> {reader}[tables.JsonObject]"


def _named(item: Class) -> str:
    return f"class_name: {literal([item.name])}"


def _unknown(plain: str) -> str:
    """Return the result of a row that only mypy reports. Behind a decorator, ty joins the results of all rows."""
    return f"checker.ByChecker[{plain}, queries.UnknownClassOrProperty]"


def _table(name: str, rows: Iterable[str], parameter: str = "", *, has_result: bool = True) -> str:
    # This row takes no call. Behind a decorator, mypy gives its result to all calls.
    for_decorators = f"({_NO_CALL}) -> {'_Any_' if has_result else '_NoResult_'}"
    rows = [for_decorators, *rows]
    signatures = (row if row.startswith("(self") else f"(self, {row.removeprefix('(')}" for row in rows)
    methods = map(_listed_overload if has_result else _overload, signatures)
    bases = "checks.Method" + f", typing.Generic[{parameter}]" * bool(parameter)
    return f"class {name}({bases}):\n{''.join(methods)}"


def _overload(signature: str, depth: int = 1) -> str:
    return textwrap.indent(f"@_overload_\ndef __call__{signature}: ...\n", "    " * depth)


def _listed_overload(signature: str) -> str:
    """Return a row that ty lists in signature help. It sees no row or keyword that only serves other checkers."""
    hidden = f"    if {_NOT_TY}:\n{_overload(signature, 2)}"
    if any(part in signature for part in (_NO_CALL, _UNKNOWN, _REPORTED)):
        return hidden
    plain = re.sub(rf"(\*, )?({_guards('Computed')}|{_guards('Unlisted')}), ", "", signature)
    if plain != signature:
        plain = plain.replace("(self,", "(self: checker.AnyArgument,")  # so pyright drops it
        return f"{hidden}    else:\n{_overload(plain, 2)}"
    return _overload(signature)
