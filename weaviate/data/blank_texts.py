"""Warns before a write of a blank text that makes the server lose the keywords of other objects (`BLANK_TEXT`).

No request is sent for this. The class is known from a job's own look-up, from a typed class, or from the catalog.
"""

from __future__ import annotations

from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import section
from weaviate._core.server_faults import BLANK_TEXT, BLANK_TEXT_IN_OLD_INDEX
from weaviate._core.tokenization import field_properties, has_blank_text
from weaviate._server.catalog import Catalog
from weaviate.types import TypedClass, is_mapping
from weaviate.warnings import warn_caller

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate._core.objects import ObjectContent
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.types import JsonObject

_FIRST_WITH_BLOCKMAX = (1, 30)


def warn_of_blank_texts(
    connection: BaseConnection, name: str, properties: object, data_object: object, class_name: object
) -> None:
    """Warn if the `properties` of a write of one object to the class `name` have a harmful blank text.

    The typed class is that of `data_object`, or else `class_name`.
    """
    model = type(data_object) if isinstance(data_object, TypedClass) else class_name
    suspects = _declared_properties(model) if isinstance(model, type) else ()
    suspects = suspects or connection.apis.field_properties.get(name, ())
    if suspects and is_mapping(properties) and blank_properties(properties, suspects):
        known = Catalog.of(connection).recall(name)
        exposed = exposed_properties(connection, known.value if known.is_current else None, model)
        for found in blank_properties(properties, exposed):
            warn_once(connection, name, found, partial(warn_caller, category=UserWarning))


def report_blank_texts(
    connection: BaseConnection, definition: JsonObject, objects: Iterable[ObjectContent], say: Callable[[str], None]
) -> None:
    """Pass a warning to `say` for each property of a class to which a copy writes a harmful blank text."""
    exposed = exposed_properties(connection, definition, None)
    for content in objects if exposed else ():
        for found in blank_properties(content.properties, exposed):
            warn_once(connection, definition["class"], found, say)


def exposed_properties(connection: BaseConnection, definition: JsonObject | None, model: object) -> Sequence[str]:
    """Return the properties in which a blank text does harm on this server.

    `definition` is the class as the server has it. If that is unknown, `model` counts, provided it is a typed class.
    """
    release = connection.apis.release
    if definition is None:
        names = _declared_properties(model) if isinstance(model, type) else ()
        has_new_index = release >= _FIRST_WITH_BLOCKMAX  # a typed class doesn't record that, so assume a new class
    else:
        names = field_properties(definition)
        has_new_index = bool(section(definition, "invertedIndexConfig").get("usingBlockMaxWAND"))
    fault = BLANK_TEXT if has_new_index else BLANK_TEXT_IN_OLD_INDEX
    return names if fault.is_in(release) else ()


@lru_cache(maxsize=1000)
def _declared_properties(model: type) -> Sequence[str]:
    """Return the searchable `field` properties of a typed class."""
    from weaviate.classes.class_definition import definition_of
    from weaviate.classes.record import Model

    return field_properties(definition_of(model)) if issubclass(model, Model) else ()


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
