"""Loads the server's OpenAPI document and normalizes it: converts Swagger 2.0 to OpenAPI 3.0, corrects and sorts it.

The same API always gives the same bytes.
"""

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any, cast

from weaviate_codegen import omissions
from weaviate_codegen.errors import CodegenError, pointer
from weaviate_codegen.rest import patches
from weaviate_codegen.rest.swagger import METHODS, convert, ignore_rule, name_at
from weaviate_codegen.source import Access, endpoint, fetch_json, is_url, read_json

Json = dict[str, Any]

SWAGGER = "/v1/swagger.json"


def load(source: str, access: Access = Access()) -> dict[str, Any]:  # noqa: B008 - immutable
    """Load the OpenAPI document of a server or a file and normalize it."""
    return load_both(source, access)[0]


def load_both(source: str, access: Access) -> tuple[Json, Json]:
    """Load an OpenAPI document, and return it both normalized and unchanged."""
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
        return canonical(served), served
    except CodegenError as error:
        raise CodegenError(error.message, f"{where}#{error.where}") from error


MARK = "x-weaviate-codegen"
_WHOLE = re.compile(r"u?int(8|16|32|64)?")


def canonical(source: Mapping[str, Any]) -> Json:
    """Normalize a Swagger 2.0 document. A document that is normalized already is returned as it is."""
    if source.get(MARK) == "rest":
        omissions.recall(source, "/")
        try:
            _references_resolve(source)
        except (AttributeError, KeyError, TypeError) as error:
            raise CodegenError(f"the stored document is damaged: {error!r}", "/") from error
        return dict(source)
    document = convert(source)
    document[MARK] = "rest"
    patches.apply(document, strict=not omissions.are_allowed())
    _references_resolve(document)
    for at, schema in schemas(document):
        _whole_numbers(schema)
        _text_enums(schema, at)
        _free_objects(schema)
        _types_unsaid(schema)
        _order(schema)
    for at, path, method, operation in operations(document):
        _identify(path, method, operation)
        _one_tag(path, operation)
        _head_has_no_body(method, operation)
        _sort_parameters(document, operation, at)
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


def contents(operation: Json, at: str) -> Iterator[tuple[str, Json]]:
    """Yield (JSON pointer, schema) for the body of an operation's request, and of each response."""
    holders = {pointer(at, "responses", status): answer for status, answer in operation["responses"].items()}
    for place, holder in {pointer(at, "requestBody"): operation.get("requestBody", {}), **holders}.items():
        for media_type, content in holder.get("content", {}).items():
            yield pointer(place, "content", media_type, "schema"), content["schema"]


def schemas(document: Mapping[str, Any]) -> Iterator[tuple[str, Json]]:
    """Yield (JSON pointer, schema) for each schema of a document, inner schemas first."""
    for name, schema in document["components"]["schemas"].items():
        yield from _inside(schema, pointer("/components/schemas", name))
    for name, parameter in document["components"]["parameters"].items():
        yield from _inside(parameter["schema"], pointer("/components/parameters", name, "schema"))
    for at, _, _, operation in operations(document):
        for index, parameter in enumerate(operation.get("parameters", ())):
            if "schema" in parameter:
                yield from _inside(parameter["schema"], pointer(at, "parameters", index, "schema"))
        for place, schema in contents(operation, at):
            yield from _inside(schema, place)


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


def _text_enums(schema: Json, at: str) -> None:
    """Keep an enum only if it has strings. A null in it becomes `nullable`."""
    if "enum" not in schema:
        return
    given = schema.pop("enum")
    values = [value for value in given if value is not None]
    if len(values) < len(given):
        schema["nullable"] = True
    are_texts = all(isinstance(value, str) and value.isprintable() for value in values)
    if values and are_texts and schema.get("type", "string") == "string":
        schema["enum"] = sorted(set(values))
    else:
        reason = "unsupported: an enum with values that are no printable strings"
        ignore_rule(schema, at, CodegenError(reason, pointer(at, "enum")))


def _order(schema: Json) -> None:
    """Remove the default of a schema, which the server fills in, and sort its `required` list."""
    schema.pop("default", None)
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
            try:
                resolve(document, schema["$ref"], at)
            except CodegenError as error:
                omissions.omit(f"Typed {name_at(at)} as Any", error)
                schema.clear()
