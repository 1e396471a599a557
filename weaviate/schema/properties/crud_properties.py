"""`client.schema.property`: add properties to existing classes."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from os import PathLike
from typing import Any, cast

from weaviate._core.arguments import class_name_of
from weaviate._server.aliases import through_alias
from weaviate._server.catalog import read_classes
from weaviate._server.definition_checks import DefinitionChecks
from weaviate._server.schema_calls import add_property
from weaviate.connect.connection import Connection
from weaviate.connect.flow import Flow
from weaviate.connect.json_source import json_object
from weaviate.exceptions import SchemaValidationException
from weaviate.schema.types import PropertySettings
from weaviate.types import AnyDict, ClassName

_OTHER_LANGUAGES = {
    f"{name}{brackets}": f"{correct}{brackets}"
    for name, correct in {
        "str": "text",
        "float": "number",
        "double": "number",
        "integer": "int",
        "bool": "boolean",
        "datetime": "date",
        "dict": "object",
    }.items()
    for brackets in ("", "[]")
}
"""Type names from Python and other databases, each with the Weaviate data type to suggest instead."""


class Property:
    """Add properties to existing classes."""

    def __init__(self, connection: Connection, *, check_keys: bool = True) -> None:
        self._check_keys = check_keys
        self._connection = connection

    def create(
        self, schema_class_name: ClassName, schema_property: PropertySettings | AnyDict | str | PathLike[str]
    ) -> None:
        """Add a property to a class. The definition is sent unchanged: a cross-reference to "author" must say "Author".

        >>> client.schema.property.create(Article, {"name": "summary", "dataType": ["text"]})

        `schema_property` is a dict, the path of a JSON file, or a URL.
        """
        name = class_name_of(schema_class_name, "schema_class_name")
        definition = json_object(schema_property, "schema_property")
        checks = DefinitionChecks(self._connection, warns=self._check_keys)
        respelled = checks.respelled(definition, "Property")
        checks.warn(respelled, "Property", f"{name}.{respelled.get('name')}", only_mistaken=True)
        self._connection.run(checks.check_new_property(name, respelled))
        self._connection.run(check_data_types([definition]))
        self._connection.run(through_alias(add_property, name, definition))


def check_data_types(properties: Iterable[Mapping[str, Any]], new_classes: Collection[str] = ()) -> Flow[None]:
    """Raise `SchemaValidationException` if a property's data type is a name from another language, such as "str".

    The name is accepted if a class on the server or in `new_classes` has it.
    """
    mistakes = [
        (item.get("name"), name, _OTHER_LANGUAGES[name.lower()])
        for item in properties
        if isinstance(names := item.get("dataType"), (list, tuple))
        for name in cast("Sequence[object]", names)
        if isinstance(name, str) and name.lower() in _OTHER_LANGUAGES and name not in new_classes
    ]
    if not mistakes:
        return
    stored = yield from read_classes()
    for owner, name, correct in mistakes:
        if name not in stored:
            raise SchemaValidationException(
                f"property {owner}: there is no data type or class {name!r}, use {correct!r}"
            )
