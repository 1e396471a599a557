"""The clauses of queries as one type checker sees them, from the table of clauses and the real methods."""

import re
from collections.abc import Iterator
from dataclasses import replace

from weaviate_codegen.errors import CodegenError
from weaviate_codegen.stubs.clause_table import CLAUSES, EXEMPT, SEARCHES, Clause, Form
from weaviate_codegen.stubs.signatures import Checker, Parameter, Signature, Sources, overloads
from weaviate_codegen.wrapping import wrap

VARIABLES = """\
_Self = TypeVar("_Self")
_Same = TypeVar("_Same")
_Unchecked = TypeVar("_Unchecked", bound=queries.WithoutChecks)
_Plain = TypeVar("_Plain", bound=queries.OfPlainClient)
_Vector = TypeVar("_Vector", bound=str)
_Text = TypeVar("_Text", bound=str)
""" + "".join(
    f'_{name} = TypeVar("_{name}")\n'
    for name in "Checks Dict Fusion Name Object Operator Provider Row Search State String Targets Unfit".split()  # noqa: SIM905
)

_PARAMETERS = {"Get": "A, VectorName, Row, OtherText", "Aggregate": "A, VectorName"}
_RESULTS = {"Get": ("same", "added", "generated", "reranked", "by_keywords", "grouped"), "Aggregate": ("same",)}
"""The methods through which the protocols of `checks.pyi` read the result of a clause."""


def clause_classes(sources: Sources, checker: Checker) -> Iterator[str]:
    """Yield the lines of the classes with the clauses: for typed classes, and for class names in strings."""
    by_name, typed = _real_methods(sources, "Get")
    yield "\nclass _TypedSearches(Generic[A, VectorName]):"
    yield from _typed_clauses(SEARCHES, typed, checker)
    yield f"\nclass _Searches{'(Generic[_Same])' * (checker is Checker.MYPY)}:"
    yield from list(_clauses_by_name(SEARCHES, by_name, checker)) or ["    ..."]
    for kind in CLAUSES:
        by_name, typed = _real_methods(sources, kind)
        yield from _typed_class(kind, typed, checker)
        yield from _class_by_name(kind, by_name, checker)


def _real_methods(sources: Sources, kind: str) -> tuple[dict[str, Signature], dict[str, Signature]]:
    """Return the methods of a query by name, and those of a typed query. Raises an error for an unknown clause."""
    module = f"gql.{kind.lower()}"
    shared = sources.methods("gql.builder", "ClassQuery") | sources.methods(module, f"{kind}Query")
    by_name = shared | sources.methods(module, f"{kind}Builder")
    typed = shared | sources.methods("classes.queries.typed_class_query", "TypedClassQuery")
    typed |= sources.methods(f"classes.queries.typed_{kind.lower()}", f"Typed{kind}Query")
    listed = {*SEARCHES, *CLAUSES[kind], *(name for names in EXEMPT.values() for name in names)}
    for name, definitions in (by_name | typed).items():
        if definitions[-1].returns == "Self" and name not in listed and not _takes_only_numbers(definitions[-1]):
            raise CodegenError(f"{kind}Query.{name} has no types: add it to CLAUSES or to EXEMPT in the clause table")
    return (
        {name: definitions[-1].replaced("VectorName", "str") for name, definitions in by_name.items()},
        {name: _documented(definitions[-1], by_name.get(name)) for name, definitions in typed.items()},
    )


def _takes_only_numbers(method: Signature) -> bool:
    """Return True if a clause takes no name or dict that a checker could compare with the class."""
    return all({*item.type.split(" | ")} <= {"None", "bool", "float", "int"} for item in method.parameters)


def _documented(method: Signature, overridden: list[Signature] | None) -> Signature:
    """Give an override without a docstring that of its base class, as `help` does."""
    if method.docstring or not overridden:
        return method
    return replace(method, docstring=overridden[-1].docstring)


def _typed_class(kind: str, methods: dict[str, Signature], checker: Checker) -> Iterator[str]:
    bases = f"_TypedSearches[A, VectorName], Typed{kind}Query[{_PARAMETERS[kind]}], Generic[{_PARAMETERS[kind]}]"
    yield "\n" + wrap(f"class Typed{kind}Clauses({bases}):")
    yield from (f"    def __{result}__(self) -> Self: ..." for result in _RESULTS[kind])
    yield from _typed_clauses(CLAUSES[kind], methods, checker)


def _typed_clauses(clauses: dict[str, Clause], methods: dict[str, Signature], checker: Checker) -> Iterator[str]:
    for name, clause in clauses.items():
        yield from overloads(
            list(_typed_overloads(methods[name], clause, checker)), checker, is_override=name not in SEARCHES
        )


def _typed_overloads(method: Signature, clause: Clause, checker: Checker) -> Iterator[Signature]:
    """Yield the overloads that select more, then those for a query without checks, then those that check."""
    if clause.fix and checker is not Checker.PYRIGHT:  # pyright repeats each member of a union up to five times
        expected, fix = clause.fix
        method = method.replaced(expected, f"{expected} | {fix}")
    if checker is Checker.OTHERS:
        # Beside `OtherText`, ty would not complete the fixed values.
        method = _or_any(method, "str").replaced("OtherText | str", "str")
        yield from _overloads(method, clause.selecting, clause.typed, checker)
        yield method.typed("_Self").on("_Self")  # jedi matches no protocol, and reads `Self` as the defining class
        return
    unchecked = _overloads(method, clause.selecting, clause.typed, checker)
    if checker is Checker.PYRIGHT and clause.joined:
        unchecked = [method.typed("_Self").on(f"checks.{clause.joined}[_Self, checks.Nothing, checks.Nothing]")]
    elif all(form.self_type for form in clause.forms):
        unchecked.append(method.typed(clause.unchecked).on(clause.unchecked))
    for signature in unchecked:
        yield from _with_variables(signature, checker)
    yield from _overloads(method, clause.forms, clause.typed, checker)


def _with_variables(method: Signature, checker: Checker) -> Iterator[Signature]:
    """Yield the overloads with which a method also takes a `str` variable in place of a fixed value."""
    if checker is Checker.MYPY:
        names = [each.name for each in method.parameters if "| OtherText" in each.type]
        method = method.typed(**{name: f"{method.type_of(name)} | Variable[_String]" for name in names})
        yield method.replaced("OtherValue", "Variable[_String]")
        return
    yield method.replaced("OtherValue", "Never")
    if (computed := _or_any(method, "Computed")) != method:
        yield _for_computed(computed, checker, "Computed")


def _for_computed(method: Signature, checker: Checker, variable: str) -> Signature:
    """Mark an overload for computed arguments, and let pyright try the known names of vectors first.

    Otherwise, a right dict of names would solve `Computed` as `str`, and hide the mistakes in later arguments.
    A TypedDict can't name both types of dicts, so `weights` is repeated before `**options`.
    """
    if checker is not Checker.PYRIGHT:
        return method
    if names := re.search(r"Options\[(\w+ \| Computed),", method.type_of("**options")):
        weights = Parameter("weights", f"ByName[{names[1]}, float | Sequence[float]] | None", "None", is_keyword=True)
        method = replace(method, parameters=(*method.parameters, weights))
    by_name = re.compile(r"ByName\[(\w+) \| Computed, (.*)\]")
    types = {each.name: by_name.sub(r"ByName[\1, \2] | \g<0>", each.type) for each in method.parameters}
    return method.typed(**types).for_computed(checker, variable)


def _or_any(method: Signature, type_: str) -> Signature:
    """Let a method take this type wherever it takes the name of a vector or an enum value."""
    method = method.replaced("OtherValue", type_)
    return method.replaced("VectorName", f"VectorName | {type_}").replaced("OtherText", f"OtherText | {type_}")


def _class_by_name(kind: str, methods: dict[str, Signature], checker: Checker) -> Iterator[str]:
    if checker is Checker.MYPY:
        yield from _class_by_name_for_mypy(kind, methods)
        return
    yield f"\nclass {kind}ClausesByName(_Searches, {kind}Query[JsonObject, str]):"
    yield from (f"    def __{result}__(self) -> Self: ..." for result in _RESULTS[kind])
    yield from _clauses_by_name(CLAUSES[kind], methods, checker)


def _class_by_name_for_mypy(kind: str, methods: dict[str, Signature]) -> Iterator[str]:
    """Yield clauses that return the type of `self` even if that is a `TypeVar`.

    A clause reads its types through a protocol as the type of `self`, and there mypy replaces a `TypeVar` with its
    bound. mypy does keep the `TypeVar` where a variable of a class has `Self` in its type. So each clause is such a
    variable. It returns `_Self | _Same`, in which `_Self` is `Never` and `_Same` is `Self`.
    """
    reading = [name for name, clause in (SEARCHES | CLAUSES[kind]).items() if clause.forms[0].self_type]
    yield f"\nclass _{kind}Clauses(_Searches[_Same], {kind}Query[JsonObject, str], Generic[_Same]):"
    yield from _clauses_by_name(CLAUSES[kind], methods, Checker.MYPY)
    yield f"\nclass {kind}ClausesByName(_{kind}Clauses[Never]):"
    yield from (f"    def __{result}__(self) -> Never: ..." for result in _RESULTS[kind])
    yield "    def copy(self) -> Self: ...  # mypy knows `Self` only in a class that has it in a signature"
    yield from (f"    {name} = _{kind}Clauses[Self].{name}" for name in reading)


def _clauses_by_name(clauses: dict[str, Clause], methods: dict[str, Signature], checker: Checker) -> Iterator[str]:
    for name, clause in clauses.items():
        signatures = _overloads(methods[name], clause.forms, "Never", checker)
        if checker is Checker.MYPY:
            signatures = [each.replaced("_Self", "_Self | _Same") for each in signatures]
        yield from overloads(signatures, checker, is_override=name not in SEARCHES)


def _overloads(method: Signature, forms: list[Form], typed: str, checker: Checker) -> list[Signature]:
    """Return the overloads for those forms that a checker reads, and that take a value."""
    signatures: list[Signature] = []
    for form in forms:
        types = {name: _filled(type_, typed) for name, type_ in form.types.items()}
        if checker in form.checkers and "Never" not in types.values():
            signature = method.typed(form.returns, **types).on(form.self_type)
            signatures.append(_for_computed(signature, checker, form.computed) if form.computed else signature)
    return signatures


def _filled(type_: str, typed: str) -> str:
    """Put `typed` into a type, and remove `Never` from its unions."""
    return re.sub(r" \| Never\b|\bNever \| ", "", re.sub(r"\bTyped\b", typed, type_))
