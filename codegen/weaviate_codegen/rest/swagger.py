"""Converts the Swagger 2.0 document of a server to OpenAPI 3.0, without its descriptions and examples.

A part that can't be converted is reported to `omissions`. Its JSON pointer is `at` in these functions.
"""

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any, cast

from weaviate_codegen.errors import CodegenError, pointer
from weaviate_codegen.omissions import omit

Json = dict[str, Any]

METHODS = ("get", "put", "post", "delete", "options", "head", "patch")
SCALARS = frozenset({"string", "number", "integer", "boolean"})
LIMITS = ("maximum", "exclusiveMaximum", "minimum", "exclusiveMinimum", "maxLength", "minLength", "pattern",
          "maxItems", "minItems", "uniqueItems", "multipleOf")  # fmt: skip

# Keys that change nothing in the generated code.
_IDLE = frozenset({"description", "summary", "example", "examples", "externalDocs", "title", "xml", "readOnly",
                   "minProperties", "maxProperties", "allowEmptyValue"})  # fmt: skip
_VALUE = frozenset({"type", "format", "enum", "default", "items", *LIMITS})
_SCHEMA = _VALUE | {"$ref", "allOf", "properties", "additionalProperties", "required"}
_DOCUMENT = frozenset({"swagger", "info", "basePath", "host", "schemes", "consumes", "produces", "paths", "definitions",
                       "parameters", "responses", "security", "securityDefinitions", "tags"})  # fmt: skip
_OPERATION = frozenset(
    {"operationId", "tags", "parameters", "responses", "deprecated", "consumes", "produces", "schemes", "security"}
)
_STATUS = re.compile(r"[1-5]([0-9]{2}|XX)|default")


def convert(swagger: Mapping[str, Any]) -> Json:
    """Convert a Swagger 2.0 document to OpenAPI 3.0. Raises an error if it is not the document of a Weaviate server."""
    if swagger.get("swagger") != "2.0":
        found = f"OpenAPI {swagger['openapi']}" if "openapi" in swagger else "no `swagger` version"
        raise CodegenError(f"expected a Swagger 2.0 document, found {found}", "/")
    info = _object(swagger.get("info"), "/info")
    version = info.get("version")
    if not isinstance(version, str) or not re.fullmatch(r"\d+\.\d+[\w.+-]*", version):
        raise CodegenError(f"expected the server's version, found {version!r}", "/info/version")
    base = swagger.get("basePath", "/")
    if base != "/v1":
        raise CodegenError(f"expected the base path /v1, found {base!r}", "/basePath")
    for error in _unknown_keys(swagger, _DOCUMENT, ""):
        omit("Ignored a part of the document", error)
    paths, definitions = _object(swagger.get("paths"), "/paths"), _section(swagger, "definitions")
    title = info.get("title")
    if "/meta" not in paths and "weaviate" not in str(title).lower():  # a newer server may change one of them
        raise CodegenError(f"expected Weaviate's API, found {title!r}", "/info/title")
    if not definitions:
        raise CodegenError("expected the models of Weaviate's API, found none", "/definitions")
    shared = _shared_parameters(swagger)
    return {
        "openapi": "3.0.3",
        "info": {"title": "Weaviate", "version": version},
        "servers": [{"url": base}],
        "security": swagger.get("security", []),
        "paths": {
            path: _path_item(item, pointer("/paths", path), swagger, shared)
            for path, item in paths.items()
            if not path.startswith("x-")
        },
        "components": {
            "schemas": {name: schema(value, pointer("/definitions", name)) for name, value in definitions.items()},
            "parameters": shared,
            "securitySchemes": _security_schemes(swagger),
        },
    }


def name_at(at: str) -> str:
    """Return a name for the part at a JSON pointer, such as "Tenant.name" or "GET /meta response 200"."""
    keys = [key.replace("~1", "/").replace("~0", "~") for key in at.removeprefix("/components").split("/")[1:]]
    name, inner = keys[1], iter(keys[2:])
    if keys[0] == "paths":
        name = f"{next(inner, '').upper()} {name}".lstrip()
    for key in inner:
        match key:
            case "properties":
                name += f".{next(inner, '')}"
            case "items" | "additionalProperties":
                name += "[]"
            case "responses":
                name += f" response {next(inner, '')}"
            case "parameters" | "requestBody":
                name += " request"
            case _:
                pass
    return name if name.isprintable() else repr(name)


# Schemas


def schema(value: Any, at: str) -> Json:
    """Convert a schema. If that fails, return the empty schema, which becomes `Any`."""
    try:
        result = _schema(_object(value, at), at)
    except CodegenError as error:
        omit(f"Typed {name_at(at)} as Any", error)
        return {}
    for unknown in _unknown_keys(value, _SCHEMA, at):
        ignore_rule(result, at, unknown)
    return result


def ignore_rule(converted: Json, at: str, error: CodegenError) -> None:
    """Report a rule that a schema has lost, such as `oneOf`. A rule only excludes values, so the rest stays true."""
    is_object = bool({"$ref", "additionalProperties", "allOf", "properties"} & converted.keys())
    has_type = is_object or converted.get("type", "object") != "object"
    omit(f"Ignored a rule of {name_at(at)}" if has_type else f"Typed {name_at(at)} as Any", error)


def _schema(source: Json, at: str) -> Json:
    """`x-nullable` becomes `nullable`. A nullable `$ref` is wrapped in `allOf`, because it can't have other keys."""
    nullable = source.get("x-nullable") is True
    if "$ref" in source:
        reference: Json = {"$ref": f"#/components/schemas/{_referred_name(source, 'definitions', at)}"}
        return {"allOf": [reference], "nullable": True} if nullable else reference
    result = {key: source[key] for key in ("default", *LIMITS) if key in source}
    kind, nullable = _type(source.get("type"), at, nullable=nullable)
    if kind is not None:
        result["type"] = kind
    if nullable:
        result["nullable"] = True
    if source.get("x-deprecated") is True:
        result["deprecated"] = True
    if kind == "array" and "items" not in source:
        raise CodegenError("an array needs `items`", at)
    for key, convert_value in _SCHEMA_VALUES.items():
        if key in source:
            result[key] = convert_value(source[key], pointer(at, key))
    return result


def _type(value: Any, at: str, *, nullable: bool) -> tuple[str | None, bool]:
    """Return the type, and True if null is allowed. Weaviate uses `["string", "null"]`, which 2.0 does not allow."""
    if isinstance(value, list):
        kinds = [kind for kind in cast("Sequence[Any]", value) if kind != "null"]
        if len(kinds) != 1 or "null" not in value:
            raise CodegenError(f"unsupported type {value!r}", pointer(at, "type"))
        value, nullable = kinds[0], True
    if value not in (None, "object", "array", *SCALARS):
        raise CodegenError(f"unsupported type {value!r}", pointer(at, "type"))
    return cast("str | None", value), nullable


def _properties(value: Any, at: str) -> Json:
    return {name: schema(item, pointer(at, name)) for name, item in _object(value, at).items()}


def _additional_properties(value: Any, at: str) -> Json | bool:
    return value if isinstance(value, bool) else schema(value, at)


def _all_of(value: Any, at: str) -> list[Json]:
    members = [schema(member, pointer(at, index)) for index, member in enumerate(_array(value, at))]
    if not members or any(member.get("type", "object") != "object" or "enum" in member for member in members):
        raise CodegenError("unsupported: `allOf` with anything but objects", at)
    return members


# Operations


def _path_item(value: Any, at: str, swagger: Mapping[str, Any], shared: Json) -> Json:
    try:
        item = _object(value, at)
    except CodegenError as error:
        omit(f"Left out {name_at(at)}", error)
        return {}
    for unknown in _unknown_keys(item, {*METHODS, "parameters"}, at):
        omit(f"Left out a part of {name_at(at)}", unknown)
    result: Json = {}
    for method in filter(item.__contains__, METHODS):
        place = pointer(at, method)
        try:
            source = _object(item[method], place)
            result[method] = _operation(source, place, swagger)
            result[method] |= _request([*_parameters(item, at), *_parameters(source, place)], place, swagger, shared)
            _require_json(result[method], {**swagger, **source}, place)
        except CodegenError as error:
            omit(f"Left out {name_at(place)}", error)
            result.pop(method, None)
    return result


def _operation(source: Json, at: str, swagger: Mapping[str, Any]) -> Json:
    _known(source, _OPERATION, at)
    _text(source.get("operationId", ""), pointer(at, "operationId"))
    _texts(source.get("tags", []), pointer(at, "tags"))
    result: Json = {key: source[key] for key in ("operationId", "tags", "security") if key in source}
    if source.get("deprecated") is True:
        result["deprecated"] = True
    result["responses"] = {
        status: _response(status, answer, pointer(at, "responses", status), swagger)
        for status, answer in _object(source.get("responses"), pointer(at, "responses")).items()
        if not status.startswith("x-")
    }
    return result


def _require_json(converted: Json, source: Json, at: str) -> None:
    """Raise an error if a request or a successful response has a body that can't be JSON."""
    answers = [answer for status, answer in converted["responses"].items() if status.startswith("2")]
    bodies = {"consumes": "requestBody" in converted, "produces": any("content" in answer for answer in answers)}
    for key, has_body in bodies.items():
        media_types = _texts(source.get(key, []), pointer(at, key))
        if has_body and media_types and not any(re.match(r"application/json(;|$)|\*/\*", each) for each in media_types):
            raise CodegenError(f"unsupported: a body in {', '.join(media_types)}", pointer(at, key))


def _parameters(holder: Json, at: str) -> Iterator[tuple[Json, str]]:
    """Yield the parameters of a path or an operation, each with its JSON pointer."""
    for index, item in enumerate(_array(holder.get("parameters", []), pointer(at, "parameters"))):
        place = pointer(at, "parameters", index)
        yield _object(item, place), place


def _request(given: Sequence[tuple[Json, str]], at: str, swagger: Mapping[str, Any], shared: Json) -> Json:
    """Return `parameters` and `requestBody` of an operation. A later parameter replaces one with the same name."""
    result: Json = {}
    parameters: dict[tuple[str, str], Json] = {}
    for item, place in given:
        source = _resolved(item, "parameters", place, swagger)
        if source.get("in") == "body":
            if "requestBody" in result:
                raise CodegenError("unsupported: a second request body", place)
            result["requestBody"] = _request_body(source, place)
            continue
        try:
            parameter = _parameter(source, place)
        except CodegenError as error:
            if source.get("required") is True or source.get("in") not in ("query", "header"):
                raise
            omit(f"Left out the parameter {source.get('name')!r} of {name_at(at)}", error)
            continue
        name = item.get("$ref", "").removeprefix("#/parameters/")
        reference = {"$ref": pointer("#/components/parameters", name)}
        parameters[parameter["in"], parameter["name"]] = reference if name in shared else parameter
    return result | ({"parameters": list(parameters.values())} if parameters else {})


def _shared_parameters(swagger: Mapping[str, Any]) -> Json:
    result: Json = {}
    for name, value in _section(swagger, "parameters").items():
        at = pointer("/parameters", name)
        with suppress(CodegenError):  # the operations that use it report it
            result[name] = _parameter(_object(value, at), at)
    return result


def _request_body(source: Json, at: str) -> Json:
    _known(source, {"in", "name", "required", "schema"}, at)
    if "schema" not in source:
        raise CodegenError("a request body needs `schema`", at)
    return {"content": _content(source, at), **_required(source)}


def _parameter(source: Json, at: str) -> Json:
    place, name, kind = source.get("in"), source.get("name"), source.get("type")
    if place not in ("path", "query", "header"):
        raise CodegenError(f"unsupported: a parameter in {place!r}", at)
    _known(source, _VALUE | {"in", "name", "required", "collectionFormat"}, at)
    if not isinstance(name, str) or not name:
        raise CodegenError("a parameter needs a name", at)
    if (style := source.get("collectionFormat", "csv")) != "csv":
        raise CodegenError(f"unsupported: a list in the format {style!r}", pointer(at, "collectionFormat"))
    result: Json = {"in": place, "name": name, **_required(source)}
    result["schema"] = _schema({key: source[key] for key in _VALUE if key in source}, at)
    if kind == "array" and place == "query":
        if result["schema"]["items"].get("type") not in SCALARS - {"boolean"}:
            raise CodegenError("unsupported: a query parameter with a list that has no strings or numbers", at)
        result["explode"] = False
    elif result["schema"].get("type") not in SCALARS:
        raise CodegenError(f"unsupported: a {place} parameter of type {kind!r}", at)
    return result


def _response(status: str, value: Any, at: str, swagger: Mapping[str, Any]) -> Json:
    if not _STATUS.fullmatch(status):
        raise CodegenError(f"unknown status {status!r}", at)
    source = _resolved(_object(value, at), "responses", at, swagger)
    _known(source, {"schema", "headers"}, at)
    if isinstance(source.get("schema"), dict) and source["schema"].get("type") == "file":
        raise CodegenError("unsupported: a file as the response", at)
    return {"description": ""} | ({"content": _content(source, at)} if "schema" in source else {})


def _content(source: Json, at: str) -> Json:
    return {"application/json": {"schema": schema(source["schema"], pointer(at, "schema"))}}


def _required(source: Json) -> Json:
    return {"required": True} if source.get("required") is True else {}


def _security_schemes(swagger: Mapping[str, Any]) -> Json:
    result: Json = {}
    for name, value in _section(swagger, "securityDefinitions").items():
        at = pointer("/securityDefinitions", name)
        try:
            result[name] = _security_scheme(_object(value, at), at)
        except CodegenError as error:
            omit(f"Ignored the security scheme {name_at(at)}", error)
    return result


def _security_scheme(source: Json, at: str) -> Json:
    if source.get("type") != "oauth2" or source.get("flow") != "implicit":
        raise CodegenError(f"unsupported: a security scheme of type {source.get('type')!r}", at)
    _known(source, {"type", "flow", "authorizationUrl", "scopes"}, at)
    flow = {"authorizationUrl": source.get("authorizationUrl", ""), "scopes": source.get("scopes", {})}
    return {"type": "oauth2", "flows": {"implicit": flow}}


# JSON values


def _section(swagger: Mapping[str, Any], key: str) -> Json:
    return _object(swagger.get(key, {}), f"/{key}")


def _resolved(source: Json, section: str, at: str, swagger: Mapping[str, Any]) -> Json:
    """Return a parameter or a response itself, or the one that it refers to."""
    if "$ref" not in source:
        return source
    name = _referred_name(source, section, at).replace("~1", "/").replace("~0", "~")
    if name not in _section(swagger, section):
        raise CodegenError(f"the reference {source['$ref']} has no target", pointer(at, "$ref"))
    return _object(swagger[section][name], pointer(f"/{section}", name))


def _referred_name(source: Json, section: str, at: str) -> str:
    start, value = f"#/{section}/", source["$ref"]
    if not isinstance(value, str) or not value.startswith(start) or "/" in value.removeprefix(start):
        raise CodegenError(f"expected a reference to {start}, found {value!r}", pointer(at, "$ref"))
    return value.removeprefix(start)


def _unknown_keys(source: Mapping[str, Any], known: Collection[str], at: str) -> Iterator[CodegenError]:
    for key in source:
        if key not in known and key not in _IDLE and not key.startswith("x-"):
            yield CodegenError(f"unknown key {key!r}", pointer(at, key))


def _known(source: Mapping[str, Any], known: Collection[str], at: str) -> None:
    for error in _unknown_keys(source, known, at):
        raise error


def _object(value: Any, at: str) -> Json:
    if not isinstance(value, dict):
        raise CodegenError(f"expected an object, found {type(value).__name__}", at)
    return cast("Json", value)


def _array(value: Any, at: str) -> Sequence[Any]:
    if not isinstance(value, list):
        raise CodegenError(f"expected an array, found {type(value).__name__}", at)
    return cast("Sequence[Any]", value)


def _text(value: Any, at: str) -> str:
    if not isinstance(value, str):
        raise CodegenError(f"expected a string, found {type(value).__name__}", at)
    return value


def _texts(value: Any, at: str) -> list[str]:
    return [_text(item, pointer(at, index)) for index, item in enumerate(_array(value, at))]


_SCHEMA_VALUES: dict[str, Callable[[Any, str], Any]] = {
    "format": _text,
    "enum": _array,
    "required": _texts,
    "items": schema,
    "properties": _properties,
    "additionalProperties": _additional_properties,
    "allOf": _all_of,
}
"""The function that checks and converts the value of each key of a schema."""
