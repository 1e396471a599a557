"""The part of a stub that joins the schema to the client of the package."""

from collections.abc import Iterator, Sequence

from weaviate_codegen.classes.class_settings import stored_name
from weaviate_codegen.classes.module import literal
from weaviate_codegen.classes.schema import Class, is_plain
from weaviate_codegen.classes.stub_dicts import Dicts, kind_of
from weaviate_codegen.classes.stub_tables import Tables
from weaviate_codegen.client_docstrings import client_docstring

_DEFINITIONS = ("ClassDefinition", "PropertyDefinition", "SchemaDefinition")
_READS = ("Objects[None]", "Objects[tables.WithPages]", "Iterations", "Exports")
_LONGEST_LIST = 1500
"""The characters that fit into a message beside the rest, on a screen of 24 lines."""


def client_sections(classes: Sequence[Class], dicts: Dicts) -> Iterator[str]:
    """Yield the names of the whole schema, the tables, and the clients."""
    yield "\n".join([*_schema_names(classes), dicts.any_input()]) + "\n"
    yield from Tables(classes, dicts).sections()
    yield from ("\n".join(_clients(prefix, classes)) + "\n" for prefix in ("", "Async"))


def _schema_names(classes: Sequence[Class]) -> Iterator[str]:
    references = (
        stored_name(each.name) for item in classes for each in item.properties if kind_of(each) == "reference"
    )
    aliases = {
        "_KnownName": literal(item.name for item in classes),
        "_KnownClass": "_KnownName | type[wv.Model]",
        "_MultiTenantName": literal(item.name for item in classes if item.multi_tenant),
        "_NameWithoutTenants": literal(item.name for item in classes if not item.multi_tenant),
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


def _clients(prefix: str, classes: Sequence[Class]) -> Iterator[str]:
    rest = f"[_{prefix}RestT_co_]"
    yield f"class {prefix}TypedClient(resources.{prefix}CheckedClient{rest}):"
    yield client_docstring(f"{prefix}TypedClient", "whose calls are checked against the schema")
    for attribute in "backup", "cluster", "schema":
        yield f"    {attribute}: resources.{prefix}Checked{attribute.title()}[_KnownName]"
    yield from _resources_for_objects(prefix, is_ready=not any(item.multi_tenant for item in classes))
    yield f"    rest: _{prefix}Rest_"
    yield f"    def __with_tenant__(self) -> {prefix}TenantClient{rest}: ..."
    yield f"    def __without_tenant__(self) -> {prefix}TypedClient{rest}: ..."
    yield f"\nclass {prefix}TenantClient({prefix}TypedClient{rest}):"
    yield client_docstring(f"{prefix}TenantClient")
    yield from _resources_for_objects(prefix, is_ready=True)


def _resources_for_objects(prefix: str, *, is_ready: bool) -> Iterator[str]:
    """Yield the resources that have tables. A client is ready if it has a tenant, or if no class needs one."""
    kind, state = ("Ready", "queries.Ready") if is_ready else ("Checked", "queries.TenantMissing")
    names = "_KnownName, _NameWithoutTenants, _ReferenceName"
    reads = ", ".join(f"_{prefix}{table}" for table in _READS)
    yield f"    batch: resources.{prefix}{kind}Batch[{names}, _Writes, _Deletes, _Updates]"
    yield f"    data_object: resources.{prefix}{kind}DataObject[{names}, _Writes, {reads}]"
    queries = f"_{prefix}Gets[{state}], _{prefix}Aggregates[{state}]"
    yield f"    query: resources.{prefix}CheckedQuery[{state}, {queries}, _Selections[{state}]]"
