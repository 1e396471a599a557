"""Rules that give a typed write the class that it declares."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from weaviate._core.definitions import properties_by_name
from weaviate._server.catalog import Catalog
from weaviate._write import marks
from weaviate._write.write import ALL, PATCHES, Rule, declared
from weaviate.exceptions import UnexpectedStatusCodeException

if TYPE_CHECKING:
    from weaviate._write.write import Target, Write
    from weaviate.connect.flow import Flow


def create_declared(target: Target, names: Iterable[str]) -> Flow[bool]:
    """Create what auto-schema would create for values of these properties. Return True if something was missing.

    A class that the client may not read is taken to exist. A patch creates no class, because it has no object.
    """
    found = yield from target.look_up()
    if target.model is None or (found.definition is None and (found.may_exist or target.kind in PATCHES)):
        return False
    wanted = declared(target.model)
    if found.definition:
        stored = {item["name"] for item in found.definition.get("properties") or ()}
        names = [name for name in names if name not in stored and name in properties_by_name(wanted)]
        if not names:
            return False
    from weaviate.migration.additions import create_for_write

    catalog, key = Catalog.of(target.connection), ("not created", target.class_name)
    if catalog.recall(key).is_current:
        return False
    try:
        is_created = yield from create_for_write(target.connection, wanted, found.definition, names, target.tenant)
    except UnexpectedStatusCodeException as error:
        if error.status_code not in {403, 404, 405}:
            error.add_note('To leave the class to auto-schema, use client.with_options(accept=["auto-schema"]).')
            raise
        is_created = False  # auto-schema needs the same permission, and a proxy may hide a class that exists
    if not is_created:
        catalog.keep(key, value=True)
    target.found = None
    return is_created


def _create_declared(target: Target, write: Write) -> Flow[None]:
    yield from create_declared(target, (name for name, value in write.values.items() if value is not None))


DECLARED_CLASS = Rule("auto-schema", ALL - {"import"}, marks.TYPED, _create_declared)
