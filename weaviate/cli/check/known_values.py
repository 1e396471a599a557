"""The values that static analysis finds in a program: plain Python values if known, and `Computed` if unknown."""

import ast
import json
import operator
import re
import textwrap
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from string import Formatter
from typing import Any

from weaviate.cli.check.bounds import STEP_LENGTH, spend
from weaviate.cli.check.project_files import ParsedFile, Scope
from weaviate.gql.selection import AdditionalProperties, LinkTo
from weaviate.types import is_list, is_list_or_tuple, is_object

HOLE = "\ue000"
"""The placeholder for an unknown value, or an unknown part of a string. It is a private-use Unicode character."""

type Cause = ast.AST | str
"""The reason why a value is unknown: a statement or call that was not evaluated, or a name that was not looked up."""


class Computed(str):
    """A value that is not known without running the program.

    A completely unknown value equals `HOLE`. A partly known string has `HOLE` in place of each unknown part. In a list,
    an unknown value stands for any number of items.
    """

    __slots__ = ("causes", "default")
    causes: set[Cause]
    default: str | None
    """The default value if the unknown value is a setting, such as "Note" for `os.getenv("INDEX", "Note")`."""


@dataclass(frozen=True, eq=False)
class BuilderCall:
    """A recorded call that starts, changes or sends a query, such as `with_limit(3)`.

    An empty `name` stands for code that was not evaluated and may have changed the query in any way.
    """

    name: str
    args: list[Any]
    keywords: dict[str, Any]
    place: tuple[ParsedFile, ast.Call] | None = None


@dataclass(eq=False)
class Trace:
    """A query builder in the checked program, represented by the list of calls that built it."""

    steps: list[BuilderCall] = field(default_factory=list[BuilderCall])


@dataclass(frozen=True)
class Defined:
    """A module, function or class of the project, or with `is_instance` an object of that class."""

    scope: Scope
    is_instance: bool = False
    receiver: Defined | None = None


@dataclass(frozen=True)
class Imported:
    """A reference to an imported module, or to a name in the module. The module's file is read only when needed."""

    importer: ParsedFile
    module: str
    level: int = 0
    name: str | None = None


def computed(*parts: Any, cause: Cause | None = None, text: str = HOLE, default: Any = None) -> Computed:
    """Return a `Computed`, the placeholder for a value that is unknown without running the program.

    `parts` are the values that it was derived from, whose causes it inherits. `text` is the known text with holes.
    """
    if not text.strip(HOLE):  # several holes say no more than one
        text = HOLE
    value = Computed(text)
    value.causes = causes_of(parts) if parts else set()
    value.default = default if type(default) is str else getattr(default, "default", None)
    if isinstance(default, Computed):
        value.causes |= default.causes
    if cause is not None:
        value.causes.add(cause)
    return value


def leaves(value: Any) -> Iterator[Any]:
    """Yield the scalar values nested in lists, tuples and dicts, including dict keys.

    For a recorded query, yield the `Trace` itself and then the values in its arguments.
    """
    length = len(value) if isinstance(value, (str, bytes)) else 0
    spend(1 + length // STEP_LENGTH)
    if is_object(value):
        value = [*value, *value.values()]
    if isinstance(value, Trace):
        yield value
        value = [(step.args, step.keywords) for step in value.steps]
    if is_list_or_tuple(value):
        for item in value:
            yield from leaves(item)
    else:
        yield value


def causes_of(value: Any) -> set[Cause]:
    """Return the statements, calls and names that must be evaluated to resolve the unknown parts of a value."""
    return {cause for leaf in leaves(value) if isinstance(leaf, Computed) for cause in leaf.causes}


def is_unknown(value: Any) -> bool:
    """Return True if not even a value's type is known, and also for recorded queries, definitions and imports."""
    return isinstance(value, (Trace, Defined, Imported)) or (isinstance(value, Computed) and value == HOLE)


def is_known(value: Any) -> bool:
    """Return True if a value is plain data without any unknown part, at any depth."""
    return not any(isinstance(leaf, (Computed, Trace, Defined, Imported)) for leaf in leaves(value))


def is_unfinished(value: Any) -> bool:
    """Return True for a query builder, or for a value that is or contains an empty list or dict.

    Other code that can reach such a value probably adds to it.
    """
    spend()
    if is_list_or_tuple(value) or is_object(value):
        return not value or any(map(is_unfinished, _contents(value)))
    return isinstance(value, Trace)


def _contents(container: Any) -> list[Any]:
    """Return the values of a dict, or the items of a list or tuple."""
    if is_object(container):
        return list(container.values())
    return list(container)


def can_be_changed(value: Any) -> bool:
    """Return True if a mutation could invalidate what is known about a value.

    This holds for a query builder, and for a container that is empty or has any known content.
    """
    if is_list_or_tuple(value) or is_object(value):
        return is_unfinished(value) or any(not isinstance(leaf, Computed) or leaf != HOLE for leaf in leaves(value))
    return isinstance(value, Trace)


def truth(value: Any) -> bool | None:
    """Return `bool(value)`, or None if the result is unknown without running the program."""
    if is_list_or_tuple(value) or is_object(value):
        if value and all(map(is_unknown, value)):  # an unknown item may stand for no item at all
            return None
    elif is_unknown(value):
        return None
    return bool(value)


def forget(value: Any, cause: Cause) -> None:
    """Mark the content of lists, dicts and queries as unknown, in place, because unevaluated code may change them."""
    spend()
    if isinstance(value, Trace):
        value.steps.append(BuilderCall("", [computed(cause=cause)], {}))
    elif is_list_or_tuple(value) or is_object(value):
        for item in _contents(value):
            forget(item, cause)
        if is_list(value):
            value[:] = [computed(cause=cause)]
        elif is_object(value):
            value.clear()
            value[computed(cause=cause)] = computed()


def snapshot(value: Any) -> Any:
    """Return a deep copy of the lists, tuples, dicts and recorded queries in a value."""
    spend()
    if is_object(value):
        return {key: snapshot(item) for key, item in value.items()}
    if is_list(value):
        return list(map(snapshot, value))
    if is_list_or_tuple(value):
        return tuple(map(snapshot, value))
    if isinstance(value, Trace):
        return Trace([*value.steps])
    return value


def attempt(function: Callable[..., Any], *args: Any, **keywords: Any) -> Any:
    """Call a function of Python or of this package, and return its result, or an unknown value if the call fails."""
    with suppress(ArithmeticError, AttributeError, LookupError, MemoryError, TypeError, ValueError):
        result = function(*args, **keywords)
        _count(result)
        if type(result) is str and HOLE in result:  # string functions return a plain `str`, without the causes
            return computed(args, keywords, text=result)
        return result
    return computed(args, keywords)


def _count(value: Any) -> None:
    """Charge the size of a value to the file's work budget, so that no value can grow without limit."""
    _size(value)


def _size(value: Any) -> int:
    return sum(1 + len(leaf) if isinstance(leaf, (str, bytes)) else 1 for leaf in leaves(value))


def _attempt_text(function: Callable[..., Any], *args: Any, **keywords: Any) -> Any:
    """Call a string function such as `join` or `replace`. Return an unknown value if the result could be huge."""
    if _size(args[:1]) * _size([args[1:], keywords]) > _LONGEST_TEXT:
        return computed(args, keywords)
    return attempt(function, *args, **keywords)


def joined(parts: list[Any]) -> Any:
    """Concatenate the evaluated parts of an f-string. Unknown parts remain as holes in the result."""
    _count(parts)
    return attempt("".join, parts)


def as_text(value: Any) -> Any:
    """Prepare a value for string formatting. Strings and known values are kept, and other values become unknown."""
    return value if isinstance(value, str) or is_known(value) else computed(value)


def operate(kind: ast.operator | ast.cmpop, left: Any, right: Any) -> Any:
    """Evaluate a binary operator or a comparison. Return an unknown value if the result can't be determined."""
    if isinstance(kind, ast.Mod) and isinstance(left, str) and not is_unknown(right):
        return _formatted(left, right)
    if isinstance(kind, ast.Mod) and isinstance(left, str) and not is_unknown(left):
        return _formatted(left, (right,) * len(re.findall("%[^%]", left.replace("%%", ""))))
    if isinstance(kind, ast.Add):
        # What is added to a list is a list too, so an unknown value stands for its items.
        if is_unknown(left) and is_list(right):
            left = [left]
        elif is_unknown(right) and is_list(left):
            right = [right]
        return attempt(operator.add, left, right)
    if isinstance(kind, (ast.Is, ast.IsNot)) and right is None and not is_unknown(left):
        return (left is None) == isinstance(kind, ast.Is)
    function = _OPERATORS.get(type(kind))
    if function and is_known([left, right]):
        return attempt(function, left, right)
    return computed(left, right)


def _formatted(template: Any, values: Any) -> Any:
    """Evaluate `template % values`."""
    if is_object(values):
        given: Any = {key: as_text(item) for key, item in values.items()}
    elif type(values) is tuple:
        given = tuple(map(as_text, values))  # pyright: ignore[reportUnknownArgumentType]
    else:
        given = as_text(values)
    if not is_known(values):  # a hole is not a number
        template = computed(template, text=re.sub(r"(?<!%)%(\(\w+\))?[\d.]*[dfir]", r"%\1s", template))
    if _WIDE_FIELD.search(template):
        return computed(template, given)
    return _attempt_text(operator.mod, template, given)


def item_of(container: Any, key: Any) -> Any:
    """Return `container[key]`, or `NotImplemented` if unknown parts of the container or key hide the item."""
    if not is_known(key) or is_unknown(container) or isinstance(container, Computed):
        return NotImplemented
    if (is_list_or_tuple(container) or is_object(container)) and any(map(is_unknown, container)):
        return NotImplemented
    return attempt(operator.getitem, container, key)


def call_method(receiver: Any, name: str, args: list[Any], keywords: dict[str, Any]) -> Any:
    """Evaluate a method call on a string, list or dict. Return `NotImplemented` if the call is not supported."""
    if isinstance(receiver, str) and not is_unknown(receiver) and name in _TEXT_METHODS:
        return _call_text_method(receiver, name, args, keywords)
    if args and is_unknown(args[0]):  # it stands for any number of items or entries
        if name == "extend":
            args = [[args[0]]]
        elif name == "update":
            args = [{computed(args[0]): computed()}]
    if is_list(receiver) and name in {"append", "copy", "extend", "insert"} and is_known(args[:-1]):
        _count(args)
        return attempt(getattr(receiver, name), *args)
    if is_object(receiver) and name in {"copy", "items", "keys", "update", "values"}:
        result = attempt(getattr(receiver, name), *args, **keywords)
        if name in {"copy", "update"} or is_unknown(result):
            return result
        return list(result)  # the interpreter knows lists, but no views of a dict
    if is_object(receiver) and name in {"get", "setdefault"} and is_known([*receiver, *args[:1]]):
        return attempt(getattr(receiver, name), *args)
    return NotImplemented


def _call_text_method(receiver: str, name: str, args: list[Any], keywords: dict[str, Any]) -> Any:
    if name == "format":
        args = [as_text(value) for value in args]
        keywords = {key: as_text(value) for key, value in keywords.items()}
        return _attempt_text(_format_without_attributes, receiver, *args, **keywords)
    if name != "join" and not is_known(args[:1]):
        return NotImplemented
    return _attempt_text(getattr(str, name), receiver, *args, **keywords)


def default_of(name: str, args: Sequence[Any], keywords: Mapping[str, Any]) -> Any:
    """Return the default value in a call of the function `name`, such as "Note" in `os.getenv("INDEX", "Note")`.

    Return None if the call has no default.
    """
    is_reader = name in {"get", "getattr", "getenv", "pop"} and len(args) > 1
    return args[-1] if is_reader else keywords.get("default")


class _FormatterWithoutAttributes(Formatter):
    """A `str.format` without attribute access, which would let a checked file read this process's environment."""

    def get_field(self, field_name: str, args: Sequence[Any], kwargs: Mapping[str, Any]) -> Any:
        if "." in re.sub(r"\[[^]]*\]", "", field_name):
            raise AttributeError(field_name)
        return super().get_field(field_name, args, kwargs)

    def format_field(self, value: Any, format_spec: str) -> Any:
        if re.search(r"\d{3}", format_spec):
            raise ValueError(format_spec)
        return super().format_field(value, format_spec)


def _format_without_attributes(template: str, /, *args: Any, **keywords: Any) -> str:
    return _FormatterWithoutAttributes().vformat(template, args, keywords)


def call_function(name: str, args: list[Any], keywords: dict[str, Any]) -> Any:
    """Evaluate a call of a well-known function, such as `dict`, `len` or `json.dumps`.

    Return `NotImplemented` for any other function, because it may change its arguments.
    """
    if name == "deepcopy" and args:
        return snapshot(args[0])
    if name in {"dict", "list", "tuple", "dedent"} and not any(map(is_unknown, args)):
        return attempt(_FUNCTIONS[name], *args, **keywords)
    if name in _FUNCTIONS and is_known([args, keywords]):
        # An indent can be huge, and means nothing in a query.
        return _attempt_text(_FUNCTIONS[name], *args, **{key: keywords[key] for key in keywords if key != "indent"})
    if name in _FUNCTIONS or name in READERS:  # the result is unknown, but the arguments stay as they are
        return computed(args, keywords)
    return NotImplemented


_LONGEST_TEXT = 20_000_000
_WIDE_FIELD = re.compile(r"%(?:\([^)]*\))?[-+ #\d.]{0,9}(?:\d{3}|\*)")
_TEXT_METHODS = frozenset({"capitalize", "format", "join", "lower", "replace", "strip", "upper"})
READERS = frozenset({"debug", "error", "info", "isinstance", "pprint", "print", "repr", "warning"})
_FUNCTIONS: dict[str, Callable[..., Any]] = {
    function.__name__: function
    for function in (dict, len, list, str, tuple, json.dumps, textwrap.dedent, AdditionalProperties, LinkTo)
}
_OPERATORS: dict[type[ast.AST], Callable[[Any, Any], Any]] = {
    ast.BitOr: lambda left, right: left | right,
    ast.Eq: operator.eq,
    ast.Gt: operator.gt,
    ast.GtE: operator.ge,
    ast.In: lambda item, items: item in items,
    ast.Lt: operator.lt,
    ast.LtE: operator.le,
    ast.NotEq: operator.ne,
    ast.NotIn: lambda item, items: item not in items,
}
