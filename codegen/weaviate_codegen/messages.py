"""`weaviate-codegen messages`: types and tables of the server's search and batch messages, from its .proto files.

Protobuf's compiler reads the files. The result is stored as a description with one line per fact, in the names of the
JSON form that the server accepts over HTTP:

    "Search": "SearchRequest SearchReply"                  a method, its request and its reply
    "BatchStream": "[BatchStreamRequest] [...]"            a method with streams of requests and replies
    "SearchRequest.sortBy": "34 [SortBy]"                  a field, its number and its type, here a list
    "SearchRequest.tenant": "10 string?"                   a field that may be missing, which is not the same as ""
    "FilterTarget.property": "1 string target"             a field that excludes the others of the group "target"
    "SearchRequest.wait": "90 any"                         a field whose type the client can't encode
    "ConsistencyLevel.CONSISTENCY_LEVEL_ONE": "1"          a value of an enum, and its number
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from importlib import import_module
from keyword import iskeyword
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

from weaviate.version import install_command
from weaviate_codegen import omissions
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.installed import newest_snapshot
from weaviate_codegen.official_client import descriptors_in, is_official_client
from weaviate_codegen.output import Files, base_for_keywords, braces, constant, header, strings, table
from weaviate_codegen.source import read_json

if TYPE_CHECKING:
    Json = dict[str, Any]

MAIN_FILE = "v1/weaviate.proto"

SCALARS = {
    "TYPE_BOOL": "bool",
    "TYPE_BYTES": "bytes",
    "TYPE_DOUBLE": "double",
    "TYPE_FLOAT": "float",
    "TYPE_INT32": "int32",
    "TYPE_INT64": "int64",
    "TYPE_STRING": "string",
    "TYPE_UINT32": "uint32",
    "TYPE_UINT64": "uint64",
}
WELL_KNOWN = {".google.protobuf.NullValue": "null", ".google.protobuf.Struct": "json"}
_UNTYPED = "any"
_TAKEN = frozenset({"Any", "Bool", "Bytes", "Double", "False", "Int", "Int64", "Json", "Literal", "Mapping", "None",
                    "Sequence", "Text", "True", "TypeAlias", "TypedDict"})  # fmt: skip
"""The names that `types.py` uses itself."""


@dataclass(frozen=True, slots=True)
class Description:
    """The messages of one server version."""

    version: str
    facts: Mapping[str, str]

    def to_bytes(self) -> bytes:
        """Return the description as it is stored."""
        return (json.dumps({"weaviate": self.version, "facts": self.facts}, indent=1) + "\n").encode()


# From .proto files to a description


def compile_files(folder: Path, version: str) -> Description:
    """Compile the .proto files of a server version, or read them from a wheel of weaviate-client 4."""
    if not re.fullmatch(r"\d+\.\d+\.\d+", version):
        raise CodegenError(f"--version {version}: expected three numbers, such as 1.39.0")
    if is_official_client(folder):
        return Description(version, describe(_used_by_main([_descriptor(data) for data in descriptors_in(folder)])))
    if (folder / "grpc" / "proto").is_dir():
        folder = folder / "grpc" / "proto"
    if not (folder / MAIN_FILE).is_file():
        raise CodegenError(f"expected the folder grpc/proto of Weaviate's source code, with {MAIN_FILE} in it", folder)
    _tool("grpc_tools")
    with tempfile.TemporaryDirectory(prefix="weaviate-codegen-") as temporary:
        target = Path(temporary) / "descriptors"
        options = [f"--proto_path={folder}", f"--descriptor_set_out={target}", "--include_imports", MAIN_FILE]
        command = [sys.executable, "-m", "grpc_tools.protoc", *options]
        done = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 - no shell
        if done.returncode:
            raise CodegenError(f"protoc: {' '.join(done.stderr.split())}", folder)
        found = _tool("google.protobuf.descriptor_pb2").FileDescriptorSet.FromString(target.read_bytes())
    return Description(version, describe(_tool("google.protobuf.json_format").MessageToDict(found)["file"]))


def _tool(name: str) -> Any:
    try:
        return import_module(name)
    except ModuleNotFoundError as error:
        raise CodegenError(f"the package {error.name} is missing: {install_command('messages')}") from error


def _descriptor(data: bytes) -> Json:
    """Return the descriptor of a .proto file in protobuf's JSON form."""
    invalid = _tool("google.protobuf.message").DecodeError
    try:
        found = _tool("google.protobuf.descriptor_pb2").FileDescriptorProto.FromString(data)
    except invalid as error:
        raise CodegenError(f"a message definition of weaviate-client is damaged: {error}") from error
    return cast("Json", _tool("google.protobuf.json_format").MessageToDict(found))


def _used_by_main(files: Sequence[Json]) -> list[Json]:
    """Return the files without those that define other services, such as the health check."""
    return [file for file in files if file["name"] == MAIN_FILE or "service" not in file]


def describe(files: Sequence[Json]) -> dict[str, str]:
    """Return the facts about all methods, and about the messages that they use.

    `files` are the descriptors of .proto files, in protobuf's JSON form.
    """
    types = {name: type_ for file in files for name, type_ in _types(file, _package(file))}
    methods = [method for file in files for service in file.get("service", ()) for method in service.get("method", ())]
    owners = _owners(types, [method[key] for method in methods for key in ("inputType", "outputType")])
    facts: dict[str, str] = {}
    waiting: list[str] = []
    for method in methods:
        try:
            waiting += [_checked(method[key], owners) for key in ("inputType", "outputType")]
        except CodegenError as error:
            omissions.omit(f"Left out the method {method['name']}", error)
            continue
        facts[method["name"]] = f"{_stream(method, 'inputType', 'client')} {_stream(method, 'outputType', 'server')}"
    while waiting:
        place = waiting.pop()
        for key, fact, used in _facts_of(place, types, owners):
            if f"{_name(place)}.{key}" not in facts:
                facts[f"{_name(place)}.{key}"] = fact
                waiting += used
    return dict(sorted(facts.items()))


def is_untyped(fact: str) -> bool:
    """Return True for the fact about a field whose type the client can't encode."""
    return fact.split()[1:2] == [_UNTYPED]


def _package(file: Json) -> str:
    return f".{file['package']}" if "package" in file else ""


def _owners(types: Mapping[str, Json], roots: Sequence[str]) -> dict[str, str]:
    """Return the full name of the type that gets each Python name, among the `roots` and the types inside of them.

    If two types would have the same name, the one with more of the fields that the client knows gets it.
    """
    places = list(dict.fromkeys(roots))
    for place in places:  # grows while it is read
        inner = (item.get("typeName") for item in types.get(place, {}).get("field", ()))
        places.extend(each for each in inner if each and each not in places)
    installed = read(newest_snapshot("messages")).facts

    def known_members(place: str) -> int:
        fields, values = types[place].get("field", ()), types[place].get("value", ())
        names = [*map(_json_name, fields), *(value["name"] for value in values)]
        return sum(f"{_name(place)}.{name}" in installed for name in names)

    own = [place for place in reversed(places) if place in types and not place.startswith(".google.")]
    return {_name(place): place for place in sorted(own, key=known_members) if not _is_map(types[place])}


def _checked(place: str, owners: Mapping[str, str]) -> str:
    """Return the full name of a message or enum. Raises an error if it has no Python name."""
    name = _name(place)
    if not name or place.startswith(".google.") or name not in owners:
        raise CodegenError(f"the type {place} is not supported")
    if owners[name] != place:
        raise CodegenError(f"{owners[name]} and {place} would have the same name {name}")
    return place


def _stream(method: Json, key: str, side: str) -> str:
    """Return the name of a request or reply, in brackets if there is a stream of them."""
    name = _name(method[key])
    return f"[{name}]" if method.get(f"{side}Streaming") else name


def _types(container: Json, place: str) -> Iterator[tuple[str, Json]]:
    """Yield all messages and enums of a file or message by their full names."""
    for key in ("enumType", "messageType", "nestedType"):
        for type_ in container.get(key, ()):
            yield f"{place}.{type_['name']}", type_
            yield from _types(type_, f"{place}.{type_['name']}")


def _name(place: str) -> str:
    """Return the Python name of a type: ".weaviate.v1.BatchObject.Properties" becomes BatchObjectProperties."""
    name = "".join(part for part in place.split(".") if part[:1].isupper())
    return f"{name}Message" if name in _TAKEN else name


def _facts_of(place: str, types: Mapping[str, Json], owners: Mapping[str, str]) -> Iterator[tuple[str, str, list[str]]]:
    """Yield (name, fact, types used) for each field of a message or value of an enum. `place` is its full name."""
    type_ = types[place]
    for value in type_.get("value", ()):
        yield value["name"], str(value["number"]), []
    for item in type_.get("field", ()):
        name = _json_name(item)
        if not (name.isidentifier() and name.isascii()):
            reason = CodegenError(f"the field {item['name']} has the unsupported JSON name {name!r}")
            omissions.omit(f"Left out {_name(place)}.{item['name']}", reason)
            continue
        try:
            kind, used = _kind(item, types, owners)
        except CodegenError as error:
            omissions.omit(f"Typed {_name(place)}.{name} as Any, and the client can't send or read it", error)
            yield name, f"{item['number']} {_UNTYPED}", []
            continue
        group = ""
        if item.get("proto3Optional"):
            kind += "" if item["type"] == "TYPE_MESSAGE" else "?"
        elif "oneofIndex" in item:
            group = f" {type_['oneofDecl'][item['oneofIndex']]['name']}"
        yield name, f"{item['number']} {kind}{group}", used


def _json_name(field: Json) -> str:
    """Descriptors in Python modules have a JSON name only if it is not the default."""
    return field.get("jsonName") or re.sub("_+(.?)", lambda match: match[1].upper(), field["name"])


def _is_map(type_: Json) -> bool:
    return bool(type_.get("options", {}).get("mapEntry"))


def _kind(field: Json, types: Mapping[str, Json], owners: Mapping[str, str]) -> tuple[str, list[str]]:
    """Return the type of a field as text, and a list with the full name of the message or enum that it uses, if any.

    A list is written as "[X]" and a map as "{X}".
    """
    place = field.get("typeName", "")
    entry = types.get(place, {})
    if _is_map(entry):
        key, value = entry["field"]
        if key["type"] != "TYPE_STRING":
            raise CodegenError(f"the keys of the map {field['name']} are {key['type']}, only strings are supported")
        kind, used = _kind(value, types, owners)
        return f"{{{kind}}}", used
    if place in WELL_KNOWN:
        kind, used = WELL_KNOWN[place], []
    elif place in types and not place.startswith(".google.") and field["type"] != "TYPE_GROUP":
        kind, used = _name(place), [_checked(place, owners)]
    elif field["type"] in SCALARS:
        kind, used = SCALARS[field["type"]], []
    else:
        raise CodegenError(f"the field {field['name']} has the unsupported type {place or field['type']}")
    return (f"[{kind}]" if field["label"] == "LABEL_REPEATED" else kind), used


def read(path: Path) -> Description:
    """Read a stored description."""
    content = read_json(path)
    found = cast("Json", content) if isinstance(content, dict) else {}
    facts: Any = found.get("facts")
    if not isinstance(found.get("weaviate"), str) or not isinstance(facts, dict) or not facts:
        raise CodegenError("not a description of messages: expected a server version and facts", path)
    omissions.recall(found, path)
    return Description(found["weaviate"], cast("dict[str, str]", facts))


# From descriptions to a package


@dataclass(slots=True)
class Tables:
    """The merged facts of several server versions: the input for `tables.py`, `types.py` and `numbers.py`."""

    versions: list[str]
    methods: dict[str, list[str]] = field(default_factory=dict[str, "list[str]"])
    messages: dict[str, dict[str, str]] = field(default_factory=dict[str, "dict[str, str]"])
    groups: dict[str, dict[str, str]] = field(default_factory=dict[str, "dict[str, str]"])
    enums: dict[str, list[str]] = field(default_factory=dict[str, "list[str]"])
    numbers: dict[str, dict[str, int]] = field(default_factory=dict[str, "dict[str, int]"])
    since: dict[str, str] = field(default_factory=dict[str, str])
    untyped: dict[str, list[str]] = field(default_factory=dict[str, "list[str]"])
    """The fields that only `types.py` has. The client encodes all fields of the other tables."""


def generate(descriptions: Sequence[Description]) -> Files:
    """Return the files of the package for one or several server versions. The newest type of a field is used."""
    if not descriptions:
        raise CodegenError("there is no description of messages to generate from")
    tables = _tables(sorted(descriptions, key=lambda description: tuple(map(int, description.version.split(".")))))
    modules = {
        "__init__.py": _INIT,
        "numbers.py": _numbers_module(tables),
        "tables.py": _tables_module(tables),
        "types.py": _types_module(tables),
        "validation.py": Path(__file__).with_name("message_validation.py.in").read_text("utf-8"),
    }
    return {"py.typed": b""} | {name: (header("messages") + text).encode() for name, text in modules.items()}


def _tables(ordered: Sequence[Description]) -> Tables:
    """Merge descriptions that are sorted oldest first. If a fact has changed, the newest version wins."""
    tables = Tables(list(dict.fromkeys(description.version for description in ordered)))
    since = {name: description.version for description in reversed(ordered) for name in description.facts}
    facts = {name: fact for description in ordered for name, fact in description.facts.items()}
    for place, fact in sorted(facts.items()):
        owner, _, name = place.partition(".")
        if is_untyped(fact):
            tables.untyped.setdefault(owner, []).append(name)
            continue
        words = fact.split()
        if since[place] != ordered[0].version:
            tables.since[place] = since[place]
        if not name:
            tables.methods[owner] = words
            continue
        tables.numbers.setdefault(owner, {})[name] = int(words[0])
        if len(words) == 1:
            tables.enums.setdefault(owner, []).append(name)
        else:
            tables.messages.setdefault(owner, {})[name] = words[1]
            if len(words) > 2:
                tables.groups.setdefault(owner, {})[name] = words[2]
    kinds = (word for fact in facts.values() for word in fact.split()[:2])
    used = {name for kind in kinds for name in re.findall(r"\b[A-Z]\w*", kind)}
    tables.messages = {name: tables.messages.get(name, {}) for name in sorted(used - tables.enums.keys())}
    _mark_nulls(tables)
    return tables


def _mark_nulls(tables: Tables) -> None:
    """Append "?" to the type of each field in a reply that holds a message, in place.

    Servers send null for such a field if it is not set. Fields of a oneof group are omitted instead, so they get no
    "?".
    """
    waiting = [reply.strip("[]") for _, reply in tables.methods.values()]
    replies: set[str] = set()
    while waiting:
        name = waiting.pop()
        if name not in replies:
            replies.add(name)
            waiting += [
                kind.strip("[]{}") for kind in tables.messages[name].values() if kind.strip("[]{}") in tables.messages
            ]
    for name in replies:
        for key, kind in tables.messages[name].items():
            if kind in tables.messages and key not in tables.groups.get(name, {}):
                tables.messages[name][key] = f"{kind}?"


def _tables_module(tables: Tables) -> str:
    messages = {name: table(fields, 1) for name, fields in tables.messages.items()}
    groups = {name: table(fields, 1) for name, fields in tables.groups.items()}
    enums = {name: strings(values, 1) for name, values in tables.enums.items()}
    methods = {name: strings(types, 1) for name, types in tables.methods.items()}
    by_name = "Mapping[str, Mapping[str, str]]"
    return "\n".join(
        [
            _TABLES_TOP,
            constant(
                "VERSIONS", "tuple[str, ...]", strings(tables.versions), "The server versions that were compared."
            ),
            constant("METHODS", "Mapping[str, tuple[str, str]]", braces(methods), "The request and reply of a method."),
            constant("MESSAGES", by_name, braces(messages), "The fields of each message."),
            constant(
                "ONE_OF", by_name, braces(groups), "Groups of fields: a message may have one field of each group."
            ),
            constant("ENUMS", "Mapping[str, tuple[str, ...]]", braces(enums), "The values of each enum."),
            constant(
                "SINCE",
                "Mapping[str, str]",
                table(tables.since),
                "The first version that has a method, field or value. All others are in the first of `VERSIONS`.",
            ),
        ]
    )


def _numbers_module(tables: Tables) -> str:
    numbers = {
        owner: braces({name: str(number) for name, number in fields.items()}, 1)
        for owner, fields in tables.numbers.items()
    }
    about = "The number of each field of a message, and of each value of an enum."
    return "\n".join([_NUMBERS_TOP, constant("NUMBERS", "Mapping[str, Mapping[str, int]]", braces(numbers), about)])


_ALIASES = {
    "bool": "Bool", "bytes": "Bytes", "double": "Double", "float": "Double", "int32": "Int", "int64": "Int64",
    "json": "Json", "null": "None", "string": "Text", "uint32": "Int", "uint64": "Int64",
}  # fmt: skip


def _types_module(tables: Tables) -> str:
    def line(text: str, place: str) -> str:
        return f"    {text}  # since {tables.since[place]}" if place in tables.since else f"    {text}"

    parts = [_TYPES_TOP]
    for name, values in tables.enums.items():
        lines = [line(f'"{value}",', f"{name}.{value}") for value in values]
        parts.append("\n".join([f"{name}: TypeAlias = Literal[", *lines, "]", ""]))
    for name, fields in tables.messages.items():
        keys = {key: _annotation(kind) for key, kind in fields.items()}
        keys |= dict.fromkeys(tables.untyped.get(name, ()), "Any")
        quoted = {key: json.dumps(annotation) for key, annotation in keys.items()}  # a type may be defined later
        base, definition = base_for_keywords(name, quoted, total=False)
        lines = [line(f"{key}: {keys[key]}", f"{name}.{key}") for key in keys if not iskeyword(key)]
        parts.append("\n".join(["", f"{definition}class {name}({base}, total=False):", *(lines or ["    pass"]), ""]))
    return "\n".join(parts)


def _annotation(kind: str) -> str:
    if kind.endswith("?"):
        return f"{_annotation(kind[:-1])} | None"
    if kind.startswith("["):
        return f"Sequence[{_annotation(kind[1:-1])}]"
    if kind.startswith("{"):
        return f"Mapping[Text, {_annotation(kind[1:-1])}]"
    return _ALIASES.get(kind, kind)


_INIT = '''"""The messages of the server's search and batch API.

`types` has a TypedDict for each message, `tables` the same as data, with the server versions, and `numbers` what binary
messages have in the place of names. `validation` checks messages in tests: a server ignores fields and enum values that
it does not know.
"""

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from . import numbers, tables, types, validation

__all__ = ["numbers", "tables", "types", "validation"]


def __getattr__(name: str) -> Any:
    if name in __all__:
        return import_module(f".{name}", __name__)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
'''

_TABLES_TOP = '''"""The messages as data.

A type is a name in `MESSAGES` or `ENUMS`, or one of bool, bytes, double, float, int32, int64, json (any object), null,
string, uint32 and uint64. JSON has bytes as base64 and integers of 64 bits as text. "[string]" is a list, "{string}" an
object with such values, and "?" stands behind what may be missing, which is null in replies.
"""

from collections.abc import Mapping
from typing import Final
'''

_NUMBERS_TOP = '''"""What binary messages have in the place of names."""

from collections.abc import Mapping
from typing import Final
'''

_TYPES_TOP = '''"""The messages as types. All fields may be left out."""

from collections.abc import Mapping, Sequence
from typing import Any, Literal, TypeAlias, TypedDict

Bool: TypeAlias = bool
Int: TypeAlias = int
Text: TypeAlias = str

Double: TypeAlias = float
"""A number."""

Int64: TypeAlias = int
"""An integer of up to 64 bits."""

Bytes: TypeAlias = bytes
"""Bytes."""

Json: TypeAlias = Mapping[str, Any]
"""Any JSON object."""
'''
