"""Warns before a write of a blank text that makes the server lose the keywords of other objects (`BLANK_TEXT`).

No request is sent for this. The class is known from an import's own look-up, from a typed class, or from the catalog.
"""

from __future__ import annotations

from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any

from weaviate._core.server_faults import BLANK_TEXT
from weaviate._core.tokenization import field_properties, has_blank_text
from weaviate._server.catalog import Catalog
from weaviate.types import TypedClass, is_mapping
from weaviate.warnings import warn_caller

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.types import JsonObject


def warn_of_blank_texts(
    connection: BaseConnection, name: str, properties: object, data_object: object, class_name: object
) -> None:
    """Warn if the `properties` of a write of one object to the class `name` have a harmful blank text.

    The typed class is that of `data_object`, or else `class_name`.
    """
    model = type(data_object) if isinstance(data_object, TypedClass) else class_name
    suspects = _declared_properties(model) if isinstance(model, type) else ()
    suspects = suspects or connection.apis.field_properties.get(name)
    if suspects and is_mapping(properties) and blank_properties(properties, suspects):
        known = Catalog.of(connection).recall(name)
        exposed = exposed_properties(connection, known.value if known.is_current else None, model)
        for found in blank_properties(properties, exposed):
            warn_once(connection, name, found, partial(warn_caller, category=UserWarning))


def exposed_properties(connection: BaseConnection, definition: JsonObject | None, model: object) -> Sequence[str]:
    """Return the properties in which a blank text does harm on this server.

    `definition` is the class as the server has it. If that is unknown, `model` counts, provided it is a typed class.
    """
    if not BLANK_TEXT.is_in(connection.apis.release):
        return ()
    if definition is not None:
        return field_properties(definition)
    return _declared_properties(model) if isinstance(model, type) else ()


@lru_cache(maxsize=1000)
def _declared_properties(model: Any) -> Sequence[str]:
    """Return the searchable `field` properties of a typed class."""
    from weaviate.classes.class_definition import definition_of

    if not issubclass(model, TypedClass):
        return ()
    # A typed class doesn't record the format of its indexes, so it is assumed to have that of a new class.
    return field_properties(definition_of(model) | {"invertedIndexConfig": {"usingBlockMaxWAND": True}})


def blank_properties(values: Mapping[str, Any], names: Iterable[str]) -> list[str]:
    """Return those of the properties `names` for which `values` has a blank text."""
    found: list[str] = []
    for name in names:
        key = name if name in values else name[0].upper() + name[1:]  # servers store the key "Sku" as `sku`
        if has_blank_text(values.get(key)):
            found.append(name)
    return found


def warn_once(
    connection: BaseConnection, class_name: str, name: str, warn: Callable[[str], None], *, is_dry: bool = False
) -> None:
    """Pass the warning about a blank text in the property `name` to `warn`, unless this client has already done so.

    A warning that is raised as an error does not count, so the next such write is stopped too. Nor does that of a dry
    run, so the real run still warns.
    """
    warned = Catalog.of(connection).warned
    key = BLANK_TEXT, class_name, name
    if key not in warned:
        warn(f"Weaviate {BLANK_TEXT.about(class_name, name)}")
        if not is_dry:
            warned.add(key)
