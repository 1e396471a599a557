"""The rule that gives a typed write the class that it declares, where auto-schema would guess one."""

from collections.abc import Iterable, Sequence

from weaviate._core.definitions import is_reference, properties_by_name
from weaviate._server.catalog import Catalog
from weaviate._write import marks
from weaviate._write.write import ALL, PATCHES, Rule, Target, Write, declared, way_to_accept
from weaviate.connect.flow import Flow
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.types import JsonObject


def create_declared(target: Target, names: Iterable[str]) -> Flow[bool]:
    """Create what auto-schema would create for values of these properties. Return True if something was missing.

    A class that the client may not read is taken to exist. A patch creates no class, because it has no object.
    """
    if target.model is None or target.is_dry:
        return False
    found = yield from target.look_up()
    wanted = declared(target.model)
    stored = properties_by_name(found.definition or {})
    missing = [name for name in names if name not in stored and name in properties_by_name(wanted)]
    lacks_class = not (found.may_exist or target.kind in PATCHES)
    if not (lacks_class or (found.definition and missing)):
        return False
    return (yield from create_missing(target, wanted, missing, lacks_class=lacks_class))


def create_missing(
    target: Target, wanted: JsonObject, names: Sequence[str], *, lacks_class: bool = False
) -> Flow[bool]:
    """Create the class `wanted`, or else its properties `names`. Return False where auto-schema would not either."""
    if target.may_not_create:
        return False
    try:
        is_created = yield from _create(target, wanted, names, lacks_class=lacks_class)
    except UnexpectedStatusCodeException as error:
        if error.status_code not in {403, 404, 405}:
            error.add_note(f"To leave the class to auto-schema, use {way_to_accept(DECLARED_CLASS.name)}.")
            raise
        is_created = False  # auto-schema needs the same permission, and a proxy may hide a class that exists
    if is_created:
        target.forget_class()
    else:
        Catalog.of(target.connection).keep(("may not create", target.class_name), value=True)
    return is_created


def _create(target: Target, wanted: JsonObject, names: Sequence[str], *, lacks_class: bool) -> Flow[bool]:
    """Create the class, or else its properties `names`. Return False if auto-schema is off.

    An operator who has turned auto-schema off wants no write to change the schema. The server then rejects the write.
    """
    from weaviate._server import class_creation, schema_calls  # most programs never need these

    class_name = wanted["class"]
    if (yield from schema_calls.lacks_auto_schema(class_name, target.tenant)):
        return False
    properties = properties_by_name(wanted)
    if lacks_class and (yield from class_creation.is_freed_by_migration(class_name)):
        return True
    is_new = lacks_class and (yield from class_creation.create_without_references(target.connection, wanted))
    if is_new:
        names = [name for name, item in properties.items() if is_reference(item)]
    for name in names:
        try:
            yield from schema_calls.add_missing_properties(class_name, [properties[name]])
        except UnexpectedStatusCodeException as error:
            lacks_target = is_reference(properties[name]) and error.status_code == 422  # a later write adds it
            if not lacks_target:
                raise
    if is_new:  # last, because each change of the schema outdates what the client remembers
        class_creation.remember_created(target.connection, [wanted])
    return True


def _create_declared(target: Target, write: Write) -> Flow[None]:
    yield from create_declared(target, (name for name, value in write.values.items() if value is not None))


# An import calls `create_declared` itself, once for its columns.
DECLARED_CLASS = Rule("auto-schema", ALL - {"import"}, marks.TYPED, _create_declared)
