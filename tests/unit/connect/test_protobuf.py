"""Binary messages, compared with what the official protobuf package makes of the same descriptions."""

import math
import struct

import pytest
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory, struct_pb2
from hypothesis import given, settings
from hypothesis import strategies as st
from weaviate_messages.numbers import NUMBERS
from weaviate_messages.tables import ENUMS, MESSAGES, METHODS, ONE_OF

from weaviate.connect.floats import json_number, shortest_float
from weaviate.connect.protobuf import decode, encode

FIELD = descriptor_pb2.FieldDescriptorProto
SCALARS = {
    name: getattr(FIELD, f"TYPE_{name.upper()}")
    for name in ("bool", "bytes", "double", "float", "int32", "int64", "string", "uint32", "uint64")
}
SHALLOW = [name for pair in METHODS.values() for name in (part.strip("[]") for part in pair)]


def official():
    """The messages of the tables as classes of the protobuf package."""
    file = descriptor_pb2.FileDescriptorProto(name="weaviate.proto", package="w", syntax="proto3")
    file.dependency.append("google/protobuf/struct.proto")
    for name in ENUMS:
        values = sorted(NUMBERS[name].items(), key=lambda item: item[1])
        file.enum_type.add(name=name).value.extend(
            descriptor_pb2.EnumValueDescriptorProto(name=f"{name}_{value}", number=number) for value, number in values
        )
    for name, fields in MESSAGES.items():
        message = file.message_type.add(name=name)
        groups = list(dict.fromkeys(ONE_OF.get(name, {}).values()))
        optional = [field for field, kind in fields.items() if kind.endswith("?") and kind[:-1] not in MESSAGES]
        for group in [*groups, *(f"_{field}" for field in optional)]:
            message.oneof_decl.add(name=group)
        for field, kind in fields.items():
            made = message.field.add(name=field, json_name=field, number=NUMBERS[name][field], label=1)
            if field in optional:
                made.proto3_optional = True
                made.oneof_index = len(groups) + optional.index(field)
            elif field in ONE_OF.get(name, {}):
                made.oneof_index = groups.index(ONE_OF[name][field])
            kind = kind.removesuffix("?")
            if kind[0] in "[{":
                made.label = FIELD.LABEL_REPEATED
            if kind[0] == "{":
                entry = message.nested_type.add(name=f"{field[0].upper()}{field[1:]}Entry")
                entry.options.map_entry = True
                entry.field.add(name="key", number=1, label=1, type=FIELD.TYPE_STRING)
                set_type(entry.field.add(name="value", number=2, label=1), kind[1:-1])
                made.type, made.type_name = FIELD.TYPE_MESSAGE, f".w.{name}.{entry.name}"
            else:
                set_type(made, kind.strip("[]"))
    pool = descriptor_pool.DescriptorPool()
    pool.AddSerializedFile(struct_pb2.DESCRIPTOR.serialized_pb)
    pool.Add(file)
    return {name: message_factory.GetMessageClass(pool.FindMessageTypeByName(f"w.{name}")) for name in MESSAGES}


def set_type(field, kind):
    if kind in SCALARS:
        field.type = SCALARS[kind]
    elif kind in ENUMS:
        field.type, field.type_name = FIELD.TYPE_ENUM, f".w.{kind}"
    elif kind == "null":
        field.type, field.type_name = FIELD.TYPE_ENUM, ".google.protobuf.NullValue"
    else:
        field.type, field.type_name = FIELD.TYPE_MESSAGE, ".google.protobuf.Struct" if kind == "json" else f".w.{kind}"


OFFICIAL = official()
JSON = st.recursive(
    st.none()
    | st.booleans()
    | st.text(max_size=5)
    | st.integers(-(2**53), 2**53)
    | st.floats(allow_nan=False, allow_infinity=False),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=5), inner, max_size=3),
    max_leaves=5,
)
VALUES = {
    "bool": st.booleans(),
    "bytes": st.binary(max_size=200),
    "double": st.floats(allow_nan=False),
    "float": st.floats(allow_nan=False, width=32),
    "int32": st.integers(-(2**31), 2**31 - 1),
    "int64": st.integers(-(2**63), 2**63 - 1),
    "json": st.dictionaries(st.text(max_size=5), JSON, max_size=3),
    "null": st.none(),
    "string": st.text(max_size=200),
    "uint32": st.integers(0, 2**32 - 1),
    "uint64": st.integers(0, 2**64 - 1),
}


def values(kind, depth):
    kind = kind.removesuffix("?")
    if kind[0] == "[":
        return st.lists(values(kind[1:-1], depth), max_size=3)
    if kind[0] == "{":
        return st.dictionaries(st.text(max_size=5), values(kind[1:-1], depth), max_size=2)
    if kind in ENUMS:
        return st.sampled_from(ENUMS[kind])
    return VALUES[kind] if kind in VALUES else messages(kind, depth - 1)


@st.composite
def messages(draw, name, depth=4):
    """A message with a few of its fields, and one of each group at most."""
    fields = {field: kind for field, kind in MESSAGES[name].items() if (name, field) != ("MetadataResult", "vector")}
    if depth <= 0 or not fields:
        return {}
    chosen = draw(st.lists(st.sampled_from(sorted(fields)), max_size=4, unique=True))
    taken = set()
    found = {}
    for field in chosen:
        group = ONE_OF.get(name, {}).get(field)
        if fields[field] != "null" and (group is None or group not in taken):
            taken.add(group)
            found[field] = draw(values(fields[field], depth))
    return found


def fill(message, content, name):
    """Set the fields of an official message."""
    for field, value in content.items():
        kind = MESSAGES[name][field].removesuffix("?")
        inner = kind.strip("[]{}")
        if kind == "json":
            getattr(message, field).SetInParent()
            getattr(message, field).update(value)
        elif inner in MESSAGES:
            target = getattr(message, field)
            if kind[0] == "[":
                for item in value:
                    fill(target.add(), item, inner)
            elif kind[0] == "{":
                for key, item in value.items():
                    fill(target[key], item, inner)
            else:
                target.SetInParent()
                fill(target, value, inner)
        elif kind[0] == "{":
            getattr(message, field).update(value)
        else:
            value = plain(inner, value)
            if kind[0] == "[":
                getattr(message, field).extend(value)
            else:
                setattr(message, field, value)
    return message


def plain(kind, value):
    if kind not in ENUMS:
        return value
    return [NUMBERS[kind][item] for item in value] if isinstance(value, list) else NUMBERS[kind][value]


@pytest.mark.parametrize("name", sorted(set(SHALLOW)))
@pytest.mark.hypothesis
def test_messages_are_those_of_the_official_package(name):
    @given(messages(name))
    @settings(max_examples=60, deadline=None)
    def check(content):
        expected = fill(OFFICIAL[name](), content, name)

        assert OFFICIAL[name].FromString(encode(name, content)) == expected
        again = OFFICIAL[name].FromString(encode(name, decode(name, expected.SerializeToString())))
        assert with_defaults(again) == with_defaults(expected)

    check()


def with_defaults(message):
    return json_format.MessageToDict(message, always_print_fields_with_no_presence=True)


def test_of_vectors_only_the_bytes_are_read():
    data = encode("MetadataResult", {"id": "1", "vector": [0.5], "vectorBytes": struct.pack("<f", 0.5)})

    assert "vector" not in decode("MetadataResult", data)


def test_fields_of_newer_servers_are_left_out():
    newer = encode("SearchReply", {"results": [{"metadata": {"id": "1"}}]}) + b"\xfa\x3f\x03abc" + b"\xf8\x3f\x05"

    assert decode("SearchReply", newer)["results"][0]["metadata"]["id"] == "1"


@pytest.mark.parametrize("cut", range(1, 30))
def test_a_reply_that_was_cut_off_is_an_error(cut):
    whole = encode("SearchReply", {"results": [{"metadata": {"id": "x" * 40, "distance": 0.5}}]})

    with pytest.raises(ValueError, match="cut off"):
        decode("SearchReply", whole[:-cut])


@pytest.mark.parametrize("data", [b"<html>", b"\xff\xff\xff", b'{"code": 1}'])
def test_something_else_is_an_error(data):
    with pytest.raises(ValueError, match="no SearchReply"):
        decode("SearchReply", data)


@pytest.mark.parametrize(
    ("message", "reason"),
    [
        ({"colection": "Article"}, "SearchRequest has no field or value 'colection'"),
        ({"limit": "five"}, "SearchRequest can't have these values"),
        ({"consistencyLevel": "MOST"}, "no field or value 'MOST'"),
    ],
)
def test_a_wrong_message_is_an_error(message, reason):
    with pytest.raises(ValueError, match=reason):
        encode("SearchRequest", message)


@given(st.floats(width=32, allow_nan=False))
def test_32_bit_floats_have_their_shortest_decimals(value):
    short = shortest_float(value)

    assert struct.pack("<f", short) == struct.pack("<f", value + 0.0)
    assert len(repr(short)) <= max(len(repr(value)), len(str(int(value))) if math.isfinite(value) else 3)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        (1.0, 1),
        (-0.0, 0),
        (0.5, 0.5),
        (2.0**53 + 2, 9007199254740994),
        (2.0**63, 9223372036854775000 + 1000),
        (5e20, 5e20),
    ],
)
def test_whole_numbers_are_int_up_to_64_bits(value, expected):
    assert repr(json_number(value)) == repr(expected)


def test_a_value_that_the_server_does_not_know_is_refused():
    message = {"bm25Search": {"query": "sea", "searchOperator": {"operator": "OPERATOR_AND_CROSS"}}}

    assert encode("SearchRequest", message, "1.39.0")
    with pytest.raises(ValueError, match=r"OPERATOR_AND_CROSS.* needs Weaviate 1.38.8, the server has 1.38.3"):
        encode("SearchRequest", message, "1.38.3")


@pytest.mark.parametrize(
    ("name", "field", "fitting", "too_far"),
    [
        ("SearchRequest", "limit", 2**32 - 1, 2**32),
        ("SearchRequest", "offset", 0, -1),
        ("GroupBy", "numberOfGroups", 2**31 - 1, 2**31),
        ("Filters", "valueInt", 2**63 - 1, 2**63),
        ("Filters", "valueInt", -(2**63), -(2**63) - 1),
    ],
)
def test_an_integer_outside_of_its_type_is_refused(name, field, fitting, too_far):
    assert decode(name, encode(name, {field: fitting}))[field] == fitting
    with pytest.raises(ValueError, match=f"{too_far} is no u?int"):
        encode(name, {field: too_far})
