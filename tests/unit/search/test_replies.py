"""Replies of newer servers are read, and damaged ones are errors."""

from contextlib import suppress

import pytest
from graphql import parse
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.messages import found, row
from weaviate.connect.protobuf import encode, encoded_key, varint
from weaviate.connect.transport import Response
from weaviate.exceptions import ResponseCannotBeDecodedException
from weaviate.search.replies import number_text
from weaviate.search.translation import answer_document

REPLY = encode("SearchReply", found(row({"title": {"textValue": "Tides"}, "words": {"intValue": 300}}, id="1")))


def rows_of(reply, fields="title words _additional { id }"):
    flow = answer_document(parse(f"{{ Get {{ Article {{ {fields} }} }} }}"))
    next(flow)
    with pytest.raises(StopIteration) as stop:
        flow.send(Response(200, {"content-type": "application/proto"}, reply))
    return stop.value.value["data"]["Get"]["Article"]


@given(st.integers(1, 231), st.text(max_size=300), st.integers(-(2**63), 2**63 - 1))
@settings(deadline=None)
def test_names_and_values_have_any_length(length, text, number):
    values = {"t" * length: {"textValue": text}, "n" * length: {"intValue": number}}

    rows = rows_of(encode("SearchReply", found(values)), " ".join(values))

    assert rows == [{"t" * length: text, "n" * length: number}]


@pytest.mark.parametrize(
    "unknown", [b"\x78\x05", b"\xf8\x3f\x85\x01", b"\xfa\x3f\x03abc", b"\x7dabcd", b"\x79abcdefgh"]
)
def test_unknown_fields_are_left_out_at_every_depth(unknown):
    content = encode("Properties", {"fields": {"title": {"textValue": "Tides"}}})
    for place in [("PropertiesResult", "nonRefProps"), ("SearchResult", "properties"), ("SearchReply", "results")]:
        content = unknown + content + unknown
        content = encoded_key(*place) + varint(len(content)) + content

    assert rows_of(unknown + content, "title") == [{"title": "Tides"}]


@pytest.mark.parametrize("length", [1, 200])
@pytest.mark.parametrize("unknown", [b"", b"\x78\x05", b"\xfa\x3f\x03abc"])
def test_linked_objects_have_their_values_metadata_and_references(length, unknown):
    def result(name):
        values = {"fields": {"name": {"textValue": name * length}}}
        return {"nonRefProps": values, "targetCollection": "Author", "metadata": {"id": name}}

    def link(name, target):
        content = encode("RefPropertiesResult", {"propName": name})
        content += encoded_key("RefPropertiesResult", "properties") + varint(len(target)) + target
        return encoded_key("PropertiesResult", "refProps") + varint(len(content)) + content

    teacher = unknown + encode("PropertiesResult", result("b"))
    content = link("author", encode("PropertiesResult", result("a")) + unknown + link("teacher", teacher))
    for place in [("SearchResult", "properties"), ("SearchReply", "results")]:
        content = encoded_key(*place) + varint(len(content)) + content
    fields = "name _additional { id }"

    (article,) = rows_of(
        content, f"author {{ ... on Author {{ {fields} teacher {{ ... on Author {{ {fields} }} }} }} }}"
    )

    teachers = [{"name": "b" * length, "_additional": {"id": "b"}}]
    assert article == {"author": [{"name": "a" * length, "_additional": {"id": "a"}, "teacher": teachers}]}


@pytest.mark.parametrize(
    ("number", "text"),
    [
        *[(0.0, "0"), (3.0, "3"), (30, "30"), (-0.5, "-0.5"), (0.0001, "0.0001"), (999_999.5, "999999.5")],
        *[(0.000099, "9.9e-05"), (1e6, "1e+06"), (-1_500_000, "-1.5e+06")],
    ],
)
def test_a_number_is_formatted_as_in_graphql(number, text):
    assert number_text(number) == text


def test_a_value_of_an_unknown_type_is_an_error():
    newer = REPLY.replace(encoded_key("Value", "textValue") + b"\x05Tides", b"\x7a\x05Tides")

    with pytest.raises(ResponseCannotBeDecodedException, match="title has a data type that this client does not know"):
        rows_of(newer)


def test_a_reply_that_was_cut_off_is_an_error():
    for size in range(1, len(REPLY)):
        with pytest.raises(ResponseCannotBeDecodedException, match="cut off"):
            rows_of(REPLY[:size])


def test_a_wrong_byte_gives_rows_or_this_error():
    for place in range(len(REPLY)):
        for byte in (0, 1, 10, 18, 127, 128, 255):
            with suppress(ResponseCannotBeDecodedException):
                rows = rows_of(REPLY[:place] + bytes([byte]) + REPLY[place + 1 :])

                assert all(list(item) == ["_additional", "title", "words"] for item in rows)


@pytest.mark.parametrize("metadata", [None, {}, {"id": "x"}])
def test_results_with_their_class_are_read_at_every_size(metadata):
    titles = ["x" * size for size in range(140)]
    values = [{"fields": {"title": {"textValue": title}}} for title in titles] + [{}, None]
    results = [{"properties": {"targetCollection": "A", "nonRefProps": each}, "metadata": metadata} for each in values]

    rows = rows_of(encode("SearchReply", {"results": results}), "title _additional { id }")

    assert rows == [{"title": title, "_additional": metadata or {"id": None}} for title in [*titles, None, None]]
