"""Modules for code that handles the JSON of the REST API as dicts: types of class definitions, and shapes of bodies."""

import json
from collections.abc import Mapping
from typing import Any

from weaviate_codegen.output import Files, braces, constant, header
from weaviate_codegen.rest.dict_types import dict_type_modules, type_name

Json = dict[str, Any]

_DEFINITIONS_TOP = '''"""The types of class definitions as dicts."""

from collections.abc import Mapping, Sequence
from typing import Any, Literal, Required, TypedDict
'''

_SHAPES_TOP = '''"""The JSON types in the bodies of requests.

A shape is "string", "integer", "number", "boolean", "any", a key of `SCHEMAS`, a list with the shape of its items, or a
dict with the shapes of its members. The member "*" stands for all names.
"""

from collections.abc import Mapping
from typing import Final

type Shape = str | list[Shape] | dict[str, Shape]
'''

_RENAMED = {"Class": "ClassDefinition", "NestedProperty": "NestedPropertyDefinition", "Property": "PropertyDefinition"}
_REQUIRED = {"Class": ("class",), "NestedProperty": ("dataType", "name"), "Property": ("dataType", "name")}
"""Keys that the server requires, although the OpenAPI document lists them as optional."""

_PYTHON = {"boolean": "bool", "integer": "int", "number": "float", "string": "str"}


def plain_json_modules(document: Mapping[str, Any]) -> Files:
    """Return `definitions.py`, `shapes.py` and the modules of `dict_types` for a normalized OpenAPI document."""
    document = json.loads(json.dumps(document, sort_keys=True))  # a server has another order than its snapshot
    modules = {"definitions.py": _definitions(document["components"]["schemas"]), "shapes.py": _shapes(document)}
    modules |= dict_type_modules(document["components"]["schemas"])
    return {name: (header("rest") + text).encode() for name, text in modules.items()}


def _definitions(schemas: Json) -> str:
    parts, names = [_DEFINITIONS_TOP], ["Class"] if "properties" in schemas.get("Class", ()) else []
    for name in names:  # grows while it is read
        keys: dict[str, str] = {}
        for key, schema in schemas[name]["properties"].items():
            annotation = _annotation(schema, schemas, names)
            keys[key] = f"Required[{annotation}]" if key in _REQUIRED.get(name, ()) else annotation
        ours = _RENAMED.get(name) or type_name(name)
        parts.append(f'{ours} = TypedDict(\n    "{ours}",\n    {braces(keys, 1)},\n    total=False,\n)\n')
    return "\n".join(parts)


def _annotation(schema: Json, schemas: Json, names: list[str]) -> str:
    """Return the Python type of a schema, and add the objects that it refers to to `names`."""
    if name := _reference(schema):
        if "properties" not in schemas[name]:
            return _annotation(schemas[name], schemas, names)
        if name not in names:
            names.append(name)
        # With the second type, a property may also be a plain dict in a variable.
        return json.dumps(
            (_RENAMED.get(name) or type_name(name)) + (" | Mapping[Any, Any]" if name == "Property" else "")
        )
    if "enum" in schema:
        return f"Literal{json.dumps(schema['enum'])}"
    if "items" in schema:
        return f"Sequence[{_annotation(schema['items'], schemas, names)}]"
    if isinstance(schema.get("additionalProperties"), dict):
        return f"Mapping[str, {_annotation(schema['additionalProperties'], schemas, names)}]"
    return _PYTHON.get(schema.get("type", ""), "Mapping[str, Any]")


def _shapes(document: Mapping[str, Any]) -> str:
    names: list[str] = []
    bodies = {
        f"{method.upper()} {path.rstrip('/')}": _shape(content["schema"], names, 1)
        for path, operations in document["paths"].items()
        for method, operation in operations.items()
        for content in operation.get("requestBody", {}).get("content", {}).values()
    }
    schemas = {name: _shape(document["components"]["schemas"][name], names, 1) for name in names}  # `names` grows
    return "\n".join(
        [
            _SHAPES_TOP,
            constant("BODIES", "Mapping[str, Shape]", braces(bodies), "The body of each operation that has one."),
            constant("SCHEMAS", "Mapping[str, Shape]", braces(dict(sorted(schemas.items()))), "Shapes with a name."),
        ]
    )


def _shape(schema: Json, names: list[str], depth: int) -> str:
    """Return the shape of a schema as source code, and add the schemas that it refers to to `names`."""
    if name := _reference(schema):
        if name not in names:
            names.append(name)
        return json.dumps(name)
    if "items" in schema:
        return f"[{_shape(schema['items'], names, depth)}]"
    members: Json = dict(schema.get("properties", {}))
    if isinstance(schema.get("additionalProperties"), dict):
        members["*"] = schema["additionalProperties"]
    if members:
        return braces({key: _shape(member, names, depth + 1) for key, member in members.items()}, depth)
    return json.dumps(schema["type"] if schema.get("type") in _PYTHON else "any")


def _reference(schema: Json) -> str:
    """Return the name of the schema that `schema` refers to, or "". A nullable `$ref` is wrapped in `allOf`."""
    target, *others = schema.get("allOf", [schema])
    return "" if others else str(target.get("$ref", "")).rpartition("/")[2]
