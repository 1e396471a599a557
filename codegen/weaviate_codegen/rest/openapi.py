"""Loads the server's OpenAPI document and normalizes it: converts Swagger 2.0 to OpenAPI 3.0, corrects and sorts it.

Descriptions and examples are dropped. An unknown key raises an error with its JSON pointer, so a new server version is
converted correctly or not at all. The same API always gives the same bytes.
"""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any, cast

from weaviate_codegen.errors import CodegenError, pointer
from weaviate_codegen.rest import patches
from weaviate_codegen.source import Access, endpoint, fetch_json, is_url, read_json

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping, Sequence

SWAGGER = "/v1/swagger.json"


def load(source: str, access: Access = Access()) -> dict[str, Any]:  # noqa: B008 - immutable
    """Load the OpenAPI document of a server or a file and normalize it."""
    return load_both(source, access)[0]


def load_both(source: str, access: Access, *, strict: bool = True) -> tuple[Json, Json]:
    """Load an OpenAPI document, and return it both normalized and unchanged. See `patches.apply` for `strict`."""
    if is_url(source):
        where = endpoint(source, SWAGGER)
        found = fetch_json(where, access)
    else:
        where = source
        found = read_json(source)
    if not isinstance(found, dict):
        raise CodegenError(f"expected an OpenAPI document, found a JSON {type(found).__name__}", where)
    served = cast("Json", found)
    try:
        return canonical(served, strict=strict), served
    except CodegenError as error:
        raise CodegenError(error.message, f"{where}#{error.where}") from error


Json = dict[str, Any]

METHODS = ("get", "put", "post", "delete", "options", "head", "patch")
SCALARS = frozenset({"string", "number", "integer", "boolean"})

_PROSE = frozenset({"description", "summary", "example", "externalDocs", "title"})
_LIMITS = ("maximum", "exclusiveMaximum", "minimum", "exclusiveMinimum", "maxLength", "minLength", "pattern",
           "maxItems", "minItems", "uniqueItems", "multipleOf")  # fmt: skip
_VALUE = frozenset({"type", "format", "enum", "default", "items", *_LIMITS})
_SCHEMA = _VALUE | {"$ref", "allOf", "properties", "additionalProperties", "required"}
_DOCUMENT = frozenset({"swagger", "info", "basePath", "host", "schemes", "consumes", "produces", "paths", "definitions",
                       "parameters", "security", "securityDefinitions", "tags"})  # fmt: skip
_OPERATION = frozenset(
    {"operationId", "tags", "parameters", "responses", "deprecated", "consumes", "produces", "schemes", "security"}
)


def convert(swagger: Mapping[str, Any]) -> Json:
    """Convert a Swagger 2.0 document to OpenAPI 3.0."""
    if swagger.get("swagger") != "2.0":
        found = f"OpenAPI {swagger['openapi']}" if "openapi" in swagger else "no `swagger` version"
        raise CodegenError(f"expected a Swagger 2.0 document, found {found}", "/")
    _known(swagger, _DOCUMENT, "")
    info = _object(swagger.get("info"), "/info")
    version = info.get("version")
    if not isinstance(version, str) or not re.fullmatch(r"\d+\.\d+[\w.+-]*", version):
        raise CodegenError(f"expected the server's version, found {version!r}", "/info/version")
    base = swagger.get("basePath", "/")
    if base != "/v1":
        raise CodegenError(f"expected the base path /v1, found {base!r}", "/basePath")
    return {
        "openapi": "3.0.3",
        "info": {"title": "Weaviate", "version": version},
        "servers": [{"url": base}],
        "security": swagger.get("security", []),
        "paths": {
            path: _path_item(item, pointer("/paths", path)) for path, item in _items(swagger.get("paths"), "/paths")
        },
        "components": {
            "schemas": {
                name: schema(value, pointer("/definitions", name))
                for name, value in _items(swagger.get("definitions", {}), "/definitions")
            },
            "parameters": {
                name: _parameter(value, pointer("/parameters", name))
                for name, value in _items(swagger.get("parameters", {}), "/parameters")
            },
            "securitySchemes": {
                name: _security_scheme(value, pointer("/securityDefinitions", name))
                for name, value in _items(swagger.get("securityDefinitions", {}), "/securityDefinitions")
            },
        },
    }


def schema(value: Any, at: str) -> Json:
    """Convert a Swagger 2.0 schema to OpenAPI 3.0. `at` is its JSON pointer, for error messages.

    `x-nullable` becomes `nullable`. A nullable `$ref` is wrapped in `allOf`, because a `$ref` can't have other keys.
    """
    source = _object(value, at)
    _known(source, _SCHEMA, at)
    nullable = source.get("x-nullable") is True
    if "$ref" in source:
        reference: Json = {"$ref": _reference(source["$ref"], "definitions", "schemas", at)}
        return {"allOf": [reference], "nullable": True} if nullable else reference
    result = {key: source[key] for key in ("format", "enum", "default", "required", *_LIMITS) if key in source}
    kind, nullable = _type(source.get("type"), at, nullable=nullable)
    if kind is not None:
        result["type"] = kind
    if nullable:
        result["nullable"] = True
    if source.get("x-deprecated") is True:
        result["deprecated"] = True
    if kind == "array" and "items" not in source:
        raise CodegenError("an array needs `items`", at)
    if "items" in source:
        result["items"] = schema(source["items"], pointer(at, "items"))
    if "properties" in source:
        result["properties"] = {
            name: schema(item, pointer(at, "properties", name))
            for name, item in _items(source["properties"], pointer(at, "properties"))
        }
    if "additionalProperties" in source:
        more = source["additionalProperties"]
        place = pointer(at, "additionalProperties")
        result["additionalProperties"] = more if isinstance(more, bool) else schema(more, place)
    if "allOf" in source:
        parts = _array(source["allOf"], pointer(at, "allOf"))
        result["allOf"] = [schema(part, pointer(at, "allOf", index)) for index, part in enumerate(parts)]
    return result


def _path_item(value: Any, at: str) -> Json:
    item = _object(value, at)
    _known(item, METHODS, at)
    return {method: _operation(item[method], pointer(at, method)) for method in METHODS if method in item}


def _operation(value: Any, at: str) -> Json:
    source = _object(value, at)
    _known(source, _OPERATION, at)
    result: Json = {key: source[key] for key in ("operationId", "tags", "security") if key in source}
    if source.get("deprecated") is True:
        result["deprecated"] = True
    parameters: list[Json] = []
    for index, item in enumerate(_array(source.get("parameters", []), pointer(at, "parameters"))):
        place = pointer(at, "parameters", index)
        parameter = _object(item, place)
        if parameter.get("in") != "body":
            parameters.append(_parameter(parameter, place))
        elif "requestBody" in result:
            raise CodegenError("unsupported: a second request body", place)
        else:
            result["requestBody"] = _request_body(parameter, place)
    if parameters:
        result["parameters"] = parameters
    result["responses"] = {
        status: _response(answer, pointer(at, "responses", status))
        for status, answer in _items(source.get("responses"), pointer(at, "responses"))
    }
    return result


def _request_body(source: Json, at: str) -> Json:
    _known(source, {"in", "name", "required", "schema"}, at)
    if "schema" not in source:
        raise CodegenError("a request body needs `schema`", at)
    content = {"application/json": {"schema": schema(source["schema"], pointer(at, "schema"))}}
    return {"content": content, **_required(source)}


def _parameter(value: Any, at: str) -> Json:
    source = _object(value, at)
    if "$ref" in source:
        return {"$ref": _reference(source["$ref"], "parameters", "parameters", at)}
    _known(source, _VALUE | {"in", "name", "required"}, at)
    place, name, kind = source.get("in"), source.get("name"), source.get("type")
    if place not in {"path", "query", "header"}:
        raise CodegenError(f"unsupported: a parameter in {place!r}", at)
    if not isinstance(name, str) or not name:
        raise CodegenError("a parameter needs a name", at)
    result: Json = {"in": place, "name": name, **_required(source)}
    own = {key: source[key] for key in _VALUE if key in source}
    result["schema"] = schema(own, at)
    if kind == "array" and place == "query":
        item = result["schema"]["items"]
        if item.get("type") not in SCALARS - {"boolean"}:
            raise CodegenError("unsupported: a query parameter with a list that has no strings or numbers", at)
        result["explode"] = False
    elif kind not in SCALARS:
        raise CodegenError(f"unsupported: a {place} parameter of type {kind!r}", at)
    return result


def _response(value: Any, at: str) -> Json:
    source = _object(value, at)
    _known(source, {"schema", "headers"}, at)
    result: Json = {"description": ""}
    if "schema" in source:
        result["content"] = {"application/json": {"schema": schema(source["schema"], pointer(at, "schema"))}}
    return result


def _security_scheme(value: Any, at: str) -> Json:
    source = _object(value, at)
    if source.get("type") != "oauth2" or source.get("flow") != "implicit":
        raise CodegenError(f"unsupported: a security scheme of type {source.get('type')!r}", at)
    _known(source, {"type", "flow", "authorizationUrl", "scopes"}, at)
    flow = {"authorizationUrl": source.get("authorizationUrl", ""), "scopes": source.get("scopes", {})}
    return {"type": "oauth2", "flows": {"implicit": flow}}


def _type(value: Any, at: str, *, nullable: bool) -> tuple[str | None, bool]:
    """Return the type, and True if null is allowed. Weaviate uses `["string", "null"]`, which 2.0 does not allow."""
    if isinstance(value, list):
        kinds = [kind for kind in cast("Sequence[Any]", value) if kind != "null"]
        if len(kinds) != 1 or "null" not in value:
            raise CodegenError(f"unsupported type {value!r}", pointer(at, "type"))
        value, nullable = kinds[0], True
    if value is not None and value not in SCALARS | {"object", "array"}:
        raise CodegenError(f"unsupported type {value!r}", pointer(at, "type"))
    return cast("str | None", value), nullable


def _required(source: Json) -> Json:
    return {"required": True} if source.get("required") is True else {}


def _reference(value: Any, source: str, target: str, at: str) -> str:
    start = f"#/{source}/"
    if not isinstance(value, str) or not value.startswith(start):
        raise CodegenError(f"expected a reference to {start}, found {value!r}", pointer(at, "$ref"))
    return f"#/components/{target}/" + value.removeprefix(start)


def _known(source: Mapping[str, Any], known: Collection[str], at: str) -> None:
    for key in source:
        if key not in known and key not in _PROSE and not key.startswith("x-"):
            raise CodegenError(f"unknown key {key!r}", pointer(at, key))


def _object(value: Any, at: str) -> Json:
    if not isinstance(value, dict):
        raise CodegenError(f"expected an object, found {type(value).__name__}", at or "/")
    return cast("Json", value)


def _array(value: Any, at: str) -> Sequence[Any]:
    if not isinstance(value, list):
        raise CodegenError(f"expected an array, found {type(value).__name__}", at)
    return cast("Sequence[Any]", value)


def _items(value: Any, at: str) -> list[tuple[str, Any]]:
    return list(_object(value, at).items())


MARK = "x-weaviate-codegen"
_WHOLE = re.compile(r"u?int(8|16|32|64)?")


def canonical(source: Mapping[str, Any], *, strict: bool = True) -> Json:
    """Normalize a Swagger 2.0 document. A document that is normalized already is returned as it is."""
    if source.get(MARK) == "rest":
        _references_resolve(source)
        return dict(source)
    document = convert(source)
    document[MARK] = "rest"
    patches.apply(document, strict=strict)
    for at, schema in schemas(document):
        _whole_numbers(schema)
        _free_objects(schema)
        _types_unsaid(schema)
        _order(schema, at)
    for at, path, method, operation in operations(document):
        _identify(path, method, operation)
        _one_tag(path, operation)
        _head_has_no_body(method, operation)
        _sort_parameters(document, operation, at)
    _references_resolve(document)
    return document


def dumps(document: Mapping[str, Any]) -> str:
    """Return a normalized document as text."""
    return json.dumps(document, indent=1, sort_keys=True, ensure_ascii=False) + "\n"


def operations(document: Mapping[str, Any]) -> Iterator[tuple[str, str, str, Json]]:
    """Yield (JSON pointer, path, method, operation) for each operation, sorted by path."""
    for path, item in sorted(document["paths"].items()):
        for method in METHODS:
            if method in item:
                yield pointer("/paths", path, method), path, method, item[method]


def resolve(document: Mapping[str, Any], reference: str, at: str) -> Json:
    """Return the value that a `$ref` points to."""
    target: Any = document
    for key in reference.removeprefix("#/").split("/"):
        name = key.replace("~1", "/").replace("~0", "~")
        if not isinstance(target, dict) or name not in target:
            raise CodegenError(f"the reference {reference} has no target", pointer(at, "$ref"))
        target = cast("Json", target)[name]
    return cast("Json", target)


def schemas(node: Any, at: str = "") -> Iterator[tuple[str, Json]]:
    """Yield (JSON pointer, schema) for each schema of a document, inner schemas first."""
    if isinstance(node, list):
        for index, item in enumerate(cast("Sequence[Any]", node)):
            yield from schemas(item, pointer(at, index))
        return
    if not isinstance(node, dict):
        return
    for key, value in cast("Json", node).items():
        if key in {"schema", "items", "additionalProperties"} and isinstance(value, dict):
            yield from _inside(cast("Json", value), pointer(at, key))
        elif key == "schemas" and at == "/components":
            for name, schema in value.items():
                yield from _inside(schema, pointer(at, key, name))
        else:
            yield from schemas(value, pointer(at, key))


def _inside(schema: Json, at: str) -> Iterator[tuple[str, Json]]:
    for key in ("items", "additionalProperties"):
        if isinstance(schema.get(key), dict):
            yield from _inside(schema[key], pointer(at, key))
    for name, value in schema.get("properties", {}).items():
        yield from _inside(value, pointer(at, "properties", name))
    for index, value in enumerate(schema.get("allOf", ())):
        yield from _inside(value, pointer(at, "allOf", index))
    yield at, schema


def _whole_numbers(schema: Json) -> None:
    """Change `number` with an integer format to `integer`: the server never sends a fraction."""
    if schema.get("type") == "number" and _WHOLE.fullmatch(schema.get("format", "")):
        schema["type"] = "integer"


def _free_objects(schema: Json) -> None:
    """Remove the type of an object without properties: the server also sends null, lists and scalars there."""
    if schema.get("type") == "object" and not {"properties", "additionalProperties", "allOf"} & schema.keys():
        schema.pop("type")
        schema.pop("nullable", None)


def _types_unsaid(schema: Json) -> None:
    """Add the missing type of objects with properties, and remove formats without a type."""
    if "type" in schema or "$ref" in schema or "allOf" in schema:
        return
    if {"properties", "additionalProperties"} & schema.keys():
        schema["type"] = "object"
    schema.pop("format", None)


def _order(schema: Json, at: str) -> None:
    """Remove the default of a schema, which the server fills in, and sort its `enum` and `required` lists.

    A null in `enum` becomes `nullable`. Raises an error if another value of the enum is not a string.
    """
    schema.pop("default", None)
    if "enum" in schema:
        values = [value for value in schema["enum"] if value is not None]
        if not values or not all(isinstance(value, str) for value in values):
            raise CodegenError("unsupported: an enum with values that are no strings", pointer(at, "enum"))
        if len(values) < len(schema["enum"]):
            schema["nullable"] = True
        schema["enum"] = sorted(set(values))
    if "required" in schema:
        schema["required"] = sorted(set(schema["required"]))
        if not schema["required"]:
            del schema["required"]


def _identify(path: str, method: str, operation: Json) -> None:
    """Name an operation without an id after its path, and after its method if that is not GET."""
    if "operationId" not in operation:
        words = [word.strip(".{}") for word in path.split("/") if word]
        operation["operationId"] = ".".join([*words, *([] if method == "get" else [method])]) or method


def _one_tag(path: str, operation: Json) -> None:
    """Reduce the tags of an operation to one: the first tag, or the first word of its path.

    The path is used if there is no tag, or if the operation's id starts with the same word: `aliases.get` on /aliases
    gets the tag `aliases`, although the document has `schema`.
    """
    word = next((word.strip(".") for word in path.split("/") if word), "meta")
    tags = operation.get("tags") or [word]
    operation["tags"] = [word if operation["operationId"].split(".")[0] == word else tags[0]]


def _head_has_no_body(method: str, operation: Json) -> None:
    if method == "head":
        for answer in operation["responses"].values():
            answer.pop("content", None)


def _sort_parameters(document: Json, operation: Json, at: str) -> None:
    def key(item: tuple[int, Json]) -> tuple[str, str]:
        index, parameter = item
        if "$ref" in parameter:
            parameter = resolve(document, parameter["$ref"], pointer(at, "parameters", index))
        return parameter["in"], parameter["name"]

    found: list[Json] = operation.get("parameters", [])
    if found:
        operation["parameters"] = [parameter for _, parameter in sorted(enumerate(found), key=key)]


def _references_resolve(document: Mapping[str, Any]) -> None:
    for at, schema in schemas(document):
        if "$ref" in schema:
            resolve(document, schema["$ref"], at)
