"""The part of a stub that joins the schema to the client of the package. `_typing/entries.pyi` explains the pages."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate_codegen.classes.class_settings import stored_name
from weaviate_codegen.classes.module import literal
from weaviate_codegen.classes.stub_dicts import is_plain, kind_of
from weaviate_codegen.stubs.methods import PLACES

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from weaviate_codegen.classes.schema import Class
    from weaviate_codegen.classes.stub_dicts import Dicts

CLIENTS = ("AsyncTenantClient", "AsyncTypedClient", "TenantClient", "TypedClient")

_DEFINITIONS = ("ClassDefinition", "PropertyDefinition", "SchemaDefinition")
_LONGEST_LIST = 1500
"""The characters that fit into a message beside the rest, on a screen of 24 lines."""

_RESOURCES = {"backup": "Backup", "cluster": "Cluster", "schema": "Schema"}
_RESOURCES_WITH_PAGES = {"batch": "Batch", "data_object": "DataObject", "query": "Query"}


def client_sections(classes: Sequence[Class], dicts: Dicts) -> Iterator[str]:
    """Yield the names of the whole schema, the entries of its classes, their pages, and the clients."""
    pages = [classes[start : start + len(PLACES)] for start in range(0, len(classes) or 1, len(PLACES))]
    names = [f"_Page{number}_Names: typing.TypeAlias = {_names(page)}" for number, page in enumerate(pages, 1)]
    sections = [
        [*names, *_schema_names(classes, len(pages)), dicts.any_input()],
        [_entry(item, dicts) for item in classes],
        *(_page(number, page, len(pages), dicts) for number, page in enumerate(pages, 1)),
        *(_clients(prefix, classes, len(pages)) for prefix in ("", "Async")),
    ]
    yield from ("\n".join(lines) + "\n" for lines in sections)


def _names(classes: Sequence[Class]) -> str:
    return literal(item.name for item in classes)


def _names_on(pages: Sequence[int]) -> str:
    return " | ".join(f"_Page{number}_Names" for number in pages)


def _schema_names(classes: Sequence[Class], pages: int) -> Iterator[str]:
    references = (
        stored_name(each.name) for item in classes for each in item.properties if kind_of(each) == "reference"
    )
    aliases = {
        "_KnownName": _names_on(range(1, pages + 1)),
        "_KnownClass": "_KnownName | type[wv.Model]",
        "_MultiTenantName": _names([item for item in classes if item.multi_tenant]),
        "_ClassWithoutTenants": (
            f"{_names([item for item in classes if not item.multi_tenant])} | type[queries.NeedsNoTenant]"
        ),
        "_ReferenceName": literal(references),
        "_KnownVector": literal(["", *(name for item in classes for name in item.vectors)]),
        "_KnownSelection": _known_selection(classes),
    }
    taken = {each.identifier for item in classes for each in item.parts}
    aliases |= {name: f"dicts.{name}[_KnownName]" for name in _DEFINITIONS if name not in taken}
    yield from (f"{name}: typing.TypeAlias = {type_}" for name, type_ in aliases.items())
    yield "verify: wv.Verifier"


def _known_selection(classes: Sequence[Class]) -> str:
    """Return the type with which mypy reports a wrong selection. To name the wrong item, it lists all right ones."""
    names = literal(stored_name(each.name) for item in classes for each in item.properties if is_plain(each))
    if len(names) > _LONGEST_LIST:
        return "_Sequence_[queries.UnknownClassOrProperty] | _Sequence_[_LinkTo_]"
    return f"_Sequence_[{names} | _LinkTo_]"


def _entry(item: Class, dicts: Dicts) -> str:
    def named(*kinds: str) -> str:
        return ", ".join(dicts.name(item, kind) for kind in kinds)

    start = f"{'_State' if item.multi_tenant else 'queries.Ready'}, {literal([item.name])}"
    # In a class that has both kinds, "" is the vector without a name.
    unnamed = [""] if item.settings.get("vectorIndexType") or not item.vectors else []
    bases = [
        f"entries.Queried[{start}, {named('Property', 'Row', 'Metrics', 'Checks')}]",
        f"entries.Read[{start}, {named('Where', 'Names')}, {literal(item.vectors)}, {named('Object')}]",
        f"entries.Written[{start}, {named('Input')}, {literal([*item.vectors, *unnamed])}]",
    ]
    return f"class {named('Entry')}({', '.join(bases)}): ..."


def _page(number: int, classes: Sequence[Class], pages: int, dicts: Dicts) -> Iterator[str]:
    bases = [
        "entries.Schema[_KnownName, _MultiTenantName, _ReferenceName, _KnownVector, _KnownProperties, _KnownSelection]",
        *(
            f"entries.{place}[{dicts.name(item, 'Entry')}{'[_State]' * item.multi_tenant}]"
            for place, item in zip(PLACES, classes, strict=False)
        ),
    ]
    if others := [each for each in range(1, pages + 1) if each != number]:
        bases.append(f"entries.Elsewhere[{_names_on(others)}]")
    # pyright solves this variable with the names of the given class. A variable needs at least two choices.
    choices = [*(f"{literal([item.name])} | {dicts.name(item, 'Property')}" for item in classes), "bytes", "int"]
    name = f"_Page{number}_Selection"
    yield f'{name} = _TypeVar_("{name}", {", ".join(choices)})'
    yield f"class _Page{number}({', '.join(bases)}, typing.Generic[_State]):"
    yield f"    def __get_by_name__(self, class_name: {name}, properties: _Sequence_[{name}] | {name}) -> None: ..."


def _clients(prefix: str, classes: Sequence[Class], pages: int) -> Iterator[str]:
    rest = f"[_{prefix}RestT_co_]"
    state = "queries.TenantMissing" if any(item.multi_tenant for item in classes) else "queries.Ready"
    yield f"class {prefix}TypedClient(clients.{prefix}CheckedClient{rest}):"
    yield f'    """`weaviate.{prefix}Client`, whose calls are checked against the schema."""'
    yield from _resources(prefix, state, "_ClassWithoutTenants", pages)
    yield f"    rest: _{prefix}Rest_"
    yield f"    def __with_tenant__(self) -> {prefix}TenantClient{rest}: ..."
    yield f"    def __without_tenant__(self) -> {prefix}TypedClient{rest}: ..."
    yield f"\nclass {prefix}TenantClient({prefix}TypedClient{rest}):"
    yield '    """The result of `client.with_options(tenant=...)`, for annotations."""'
    yield from _resources(prefix, "queries.Ready", "_KnownClass", pages)


def _resources(prefix: str, state: str, ready: str, pages: int) -> Iterator[str]:
    """Yield the attributes of a client. `ready` has the classes that it takes without `tenant=`."""
    for attribute, name in (_RESOURCES | _RESOURCES_WITH_PAGES).items():
        numbers = range(1, pages + 1) if attribute in _RESOURCES_WITH_PAGES else [1]
        members = (f"clients.{prefix}Checked{name}[{state}, {ready}, _Page{number}[{state}]]" for number in numbers)
        yield f"    {attribute}: {' | '.join(members)}"
