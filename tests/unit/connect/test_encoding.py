"""Encoding of URLs, paths, queries, headers and JSON bodies: values arrive as given or are refused."""

import array
import base64
import collections
import dataclasses
import datetime
import decimal
import enum
import importlib
import inspect
import json
import pkgutil
import re
import traceback
import types
import uuid
from urllib.parse import parse_qsl, unquote

import h11
import numpy as np
import pytest
import weaviate_rest.api
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.stand_ins import UUID
from weaviate.connect.encoding import (
    ServerUrl,
    check_call_path,
    check_headers,
    encode_json,
    encode_query,
    render_path,
)

NASTY = ["..", ".", "/", "\\", "%2e", "%2F", "%", "?", "#", "&", "=", "+", ";", ",", ":", "@", "{id}", "{", "}", " "]
NASTY += [
    "\r\n",
    "\n",
    "\t",
    "\0",
    "\x7f",
    "\x85",
    "\u2028",
    "\ud800",
    "é",
    "😀",
    "_",
    "-",
    "a",
    "A",
    "0",
    "//",
    "http:",
]

texts = st.text(st.characters(), max_size=12) | st.lists(st.sampled_from(NASTY), max_size=6).map("".join)
uuids = st.uuids().map(str)
names = st.from_regex(r"[A-Za-z_][A-Za-z0-9_]{0,9}", fullmatch=True)


def every_build():
    """The function of each operation that makes its request, for all operations with values in their path."""
    for module in pkgutil.walk_packages(weaviate_rest.api.__path__, "weaviate_rest.api."):
        build = getattr(importlib.import_module(module.name), "build", None)
        if build is not None and positional(build):
            yield build


def positional(build):
    parameters = inspect.signature(build).parameters.values()
    return [item.name for item in parameters if item.kind is item.POSITIONAL_OR_KEYWORD]


def required(build):
    parameters = inspect.signature(build).parameters.values()
    return [item.name for item in parameters if item.kind is item.KEYWORD_ONLY and item.default is item.empty]


BUILDS = list(every_build())


def test_all_operations_with_values_in_their_path_are_known():
    assert len(BUILDS) > 60


@given(data=st.data())
@settings(max_examples=600)
def test_whatever_is_given_a_path_has_its_template_s_shape_or_is_refused(data):
    build = data.draw(st.sampled_from(BUILDS))
    values = [data.draw(texts | names | uuids) for _ in positional(build)]
    operation = build(*values, **dict.fromkeys(required(build), {}))

    try:
        path = render_path(operation.path, operation.path_values)
    except ValueError:
        return

    shape = re.sub(r"\\\{[^{}]+\\\}", "([A-Za-z0-9_.~%-]+)", re.escape(operation.path))
    found = re.fullmatch(shape, path)
    assert found, path
    assert [unquote(value) for value in found.groups()] == values
    assert not {".", ".."} & set(path.split("/"))


@pytest.mark.parametrize(
    ("template", "values", "path"),
    [
        ("/schema", {}, "/schema"),
        ("/schema/{className}", {"className": "Article"}, "/schema/Article"),
        ("/schema/{className}", {"className": "_1"}, "/schema/_1"),
        ("/objects/{className}/{id}", {"className": "A", "id": UUID}, f"/objects/A/{UUID}"),
        (
            "/objects/{className}/{id}/references/{propertyName}",
            {"className": "A", "id": UUID, "propertyName": "_hasX"},
            f"/objects/A/{UUID}/references/_hasX",
        ),
        (
            "/schema/{className}/shards/{shardName}",
            {"className": "A", "shardName": "a b/c"},
            "/schema/A/shards/a%20b%2Fc",
        ),
        ("/backups/{backend}/{id}", {"backend": "s3", "id": "my_backup-1"}, "/backups/s3/my_backup-1"),
        ("/authz/users/{id}/roles", {"id": "jane@example.com"}, "/authz/users/jane%40example.com/roles"),
        ("/authz/groups/{id}/assign", {"id": "/admins"}, "/authz/groups/%2Fadmins/assign"),
        ("/users/db/{user_id}", {"user_id": "ü"}, "/users/db/%C3%BC"),
        ("/users/db/{user_id}", {"user_id": "..."}, "/users/db/..."),
        ("/users/db/{user_id}", {"user_id": "%2e%2e"}, "/users/db/%252e%252e"),
    ],
)
def test_paths(template, values, path):
    assert render_path(template, values) == path


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("className", ""),
        ("className", "../schema"),
        ("className", "A/B"),
        ("className", "A?x=1"),
        ("className", "Ä"),
        ("className", "1A"),
        ("className", "A" * 256),
        ("className", "A\n"),
        ("propertyName", "a.b"),
        ("tenantName", "a b"),
        ("tenantName", "t" * 65),
        ("id", ".."),
        ("id", "a/b"),
        ("id", "a%2e"),
        ("backend", "S3"),
        ("user_id", ""),
        ("user_id", "."),
        ("user_id", ".."),
        ("user_id", "a\r\nb"),
        ("user_id", "a\ud800"),
    ],
)
def test_values_that_no_path_can_hold(name, value):
    with pytest.raises(ValueError, match=name):
        render_path(f"/x/{{{name}}}", {name: value})


@pytest.mark.parametrize("value", [None, 5, b"A", ["A"]])
def test_a_value_in_a_path_is_text(value):
    with pytest.raises(TypeError, match="className must be str"):
        render_path("/schema/{className}", {"className": value})


@pytest.mark.parametrize(
    ("given_path", "path"),
    [
        ("/objects", "/objects"),
        ("/schema/Article/shards/a%2Fb", "/schema/Article/shards/a%2Fb"),
        ("/modules/text2vec-contextionary/concepts/é", "/modules/text2vec-contextionary/concepts/%C3%A9"),
        ("/.well-known/ready", "/.well-known/ready"),
    ],
)
def test_paths_of_direct_calls(given_path, path):
    assert check_call_path(given_path) == path


@pytest.mark.parametrize(
    "path",
    [
        "",
        "objects",
        "http://evil.test/",
        "/objects/../schema",
        "/./x",
        "/..",
        "/a/%2e%2e/b",
        "/a/..%2Fb",
        "/a/%2f..%2fb",
    ]
    + ["/a?x=1", "/a#b", "/a b", "/a\r\nHost: evil", "/a\\b", "/a\x7f", "/\ud800"],
)
def test_refused_paths_of_direct_calls(path):
    with pytest.raises(ValueError, match="path"):
        check_call_path(path)


@given(texts.map("/{}".format) | texts)
def test_the_path_of_a_direct_call_stays_one_path(text):
    try:
        path = check_call_path(text)
    except ValueError:
        return

    assert re.fullmatch(r"/[A-Za-z0-9/%:@!$&'()*+,;=~._-]*", path)
    assert not {".", ".."} & set(unquote(path).split("/"))
    assert unquote(path) == unquote(text)


class Level(str, enum.Enum):
    ALL = "ALL"


class Size(enum.IntEnum):
    BIG = 5


class Metres(float):
    def __repr__(self):
        return f"{float(self)} m"


@pytest.mark.parametrize(
    ("query", "text"),
    [
        (None, ""),
        ({}, ""),
        ({"tenant": None}, ""),
        ({"tenant": ""}, "?tenant="),
        ({"limit": 5, "after": None, "tenant": "a&b=c"}, "?limit=5&tenant=a%26b%3Dc"),
        ({"include": "vector,classification"}, "?include=vector,classification"),
        ({"fields": ["a", "b c"]}, "?fields=a,b%20c"),
        ({"numbers": (1, 2.5)}, "?numbers=1,2.5"),
        ({"a": True, "b": False}, "?a=true&b=false"),
        ({"x": 1e22}, "?x=1e%2B22"),
        ({"x": np.float32(0.5), "n": np.int64(3), "b": np.bool_(True)}, "?x=0.5&n=3&b=true"),
        ({"x": np.float64(0.25), "y": Metres(1.5)}, "?x=0.25&y=1.5"),
        ({"level": Level.ALL, "size": Size.BIG}, "?level=ALL&size=5"),
        ({"x&y": "a+b"}, "?x%26y=a%2Bb"),
    ],
)
def test_queries(query, text):
    assert encode_query(query) == text


@pytest.mark.parametrize(
    ("value", "error"),
    [
        (float("nan"), ValueError),
        (float("inf"), ValueError),
        ("a\ud800", ValueError),
        (["a,b", "c"], ValueError),
        ({"a": 1}, TypeError),
        (b"a", TypeError),
        ([["a"]], TypeError),
        ([None], TypeError),
        (object(), TypeError),
    ],
)
def test_refused_values_of_a_query_name_their_parameter(value, error):
    with pytest.raises(error, match="parameter include"):
        encode_query({"include": value})


@given(st.dictionaries(texts, texts | st.integers() | st.floats(allow_nan=False, allow_infinity=False)))
def test_a_query_holds_just_what_it_was_given(query):
    try:
        text = encode_query(query)
    except ValueError:
        return

    assert parse_qsl(text[1:], keep_blank_values=True) == [(name, str(value)) for name, value in query.items()]


@given(st.lists(st.tuples(texts | st.just("x-openai-api-key"), texts), max_size=3))
@settings(max_examples=300)
def test_no_header_splits_a_request(headers):
    try:
        checked = check_headers(headers)
    except ValueError:
        return

    server = h11.Connection(h11.SERVER)
    lines = [b"host: weaviate.test", *(f"{name}: {value}".encode() for name, value in checked)]
    server.receive_data(b"GET / HTTP/1.1\r\n" + b"\r\n".join(lines) + b"\r\n\r\n")
    request = server.next_event()
    received = [(name.decode(), value.decode()) for name, value in list(request.headers)[1:]]
    assert received == list(checked)
    assert [value for _, value in received] == [value.strip() for _, value in headers]
    assert isinstance(server.next_event(), h11.EndOfMessage)


def test_names_of_headers_are_lower_case_and_values_have_no_blanks_around():
    assert check_headers([("X-Cohere-Api-Key", " key\t")]) == (("x-cohere-api-key", "key"),)


@pytest.mark.parametrize(
    ("name", "value", "error"),
    [
        ("authorization", "s3cret\r\nx: y", ValueError),
        ("authorization", "s3cret\n", ValueError),
        ("authorization", "s3cret\0", ValueError),
        ("authorization", "s3cretü", ValueError),
        ("authorization", b"s3cret", TypeError),
        ("authorization", ["s3cret"], TypeError),
        ("x y", "s3cret", ValueError),
        ("", "s3cret", ValueError),
        ("x:", "s3cret", ValueError),
        ("x\r\ny", "s3cret", ValueError),
        (5, "s3cret", TypeError),
        ("Content-Length", "s3cret", ValueError),
        ("Transfer-Encoding", "s3cret", ValueError),
    ],
)
def test_refused_headers_name_themselves_and_never_echo_their_value(name, value, error):
    with pytest.raises(error, match=re.escape(repr(name))) as caught:
        check_headers([(name, value)])

    assert "s3cret" not in str(caught.value)
    assert caught.value.__context__ is None


UTC = datetime.UTC
LOCAL = datetime.timezone(datetime.timedelta(hours=5, minutes=30))
OLD_LOCAL = datetime.timezone(datetime.timedelta(hours=5, minutes=53, seconds=28))

characters = st.characters(exclude_categories=["Cs"])
leaves = (
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | st.text(characters)
)
values = st.recursive(
    leaves,
    lambda inner: st.lists(inner, max_size=4) | st.dictionaries(st.text(characters), inner, max_size=4),
    max_leaves=20,
)


def same(first, second):
    """Equal in value and type: True is not 1, and 1.0 is not 1."""
    return json.dumps(first, sort_keys=True) == json.dumps(second, sort_keys=True)


@given(values)
def test_json_values_arrive_exactly(value):
    assert same(json.loads(encode_json(value, "body")), value)


@given(values)
def test_the_way_for_what_orjson_can_t_do_writes_the_same(value):
    beyond_64_bit = 2**70

    first, second = json.loads(encode_json([value, beyond_64_bit], "body"))

    assert same(first, value)
    assert second == beyond_64_bit


class Color(enum.Enum):
    RED = "red"


class Number(enum.IntEnum):
    FIVE = 5


class Name(str):
    __slots__ = ()


class Model:
    def to_dict(self):
        return {"class": "Article", "when": datetime.date(2024, 1, 2)}


Point = collections.namedtuple("Point", "x y")


TABLE = [
    (uuid.UUID(int=5), "00000000-0000-0000-0000-000000000005"),
    (datetime.datetime(2024, 1, 2, 3, 4, 5, 600, UTC), "2024-01-02T03:04:05.000600+00:00"),
    (datetime.datetime(2024, 1, 2, 3, 4, 5, tzinfo=LOCAL), "2024-01-02T03:04:05+05:30"),
    (datetime.datetime(1900, 1, 2, tzinfo=OLD_LOCAL), "1900-01-01T18:06:32+00:00"),
    (datetime.datetime(1, 2, 3, tzinfo=UTC), "0001-02-03T00:00:00+00:00"),
    (datetime.date(2024, 1, 2), "2024-01-02T00:00:00Z"),
    (Color.RED, "red"),
    (Level.ALL, "ALL"),
    (Number.FIVE, 5),
    ({Level.ALL: 1, Name("n"): Name("v")}, {"ALL": 1, "n": "v"}),
    ((1, 2), [1, 2]),
    (Point(1, 2), [1, 2]),
    (types.MappingProxyType({"a": 1}), {"a": 1}),
    (collections.OrderedDict(b=1, a=2), {"b": 1, "a": 2}),
    (array.array("d", [0.5, 1.5]), [0.5, 1.5]),
    (np.float32(0.5), 0.5),
    (np.float16(0.5), 0.5),
    (np.int64(-3), -3),
    (np.uint64(2**64 - 1), 2**64 - 1),
    (np.bool_(True), True),
    (np.str_("a"), "a"),
    (np.array([1, 2], dtype=np.int8), [1, 2]),
    (np.array([[0.5, 1.5], [2.5, 3.5]]), [[0.5, 1.5], [2.5, 3.5]]),
    (np.arange(6).reshape(2, 3)[:, ::2], [[0, 2], [3, 5]]),
    (np.array([1.5], dtype=">f8"), [1.5]),
    (np.array(["a", None], dtype=object), ["a", None]),
    (Model(), {"class": "Article", "when": "2024-01-02T00:00:00Z"}),
    (2**70, 2**70),
    ('null\u2028\x7f\t"\\', 'null\u2028\x7f\t"\\'),
    (None, None),
]


@pytest.mark.parametrize(("value", "arrived"), TABLE, ids=lambda value: repr(value)[:40])
def test_values_of_python_and_numpy(value, arrived):
    assert same(json.loads(encode_json({"p": value}, "body")), {"p": arrived})
    assert same(json.loads(encode_json({"p": value, "big": 2**70}, "body")), {"p": arrived, "big": 2**70})


@dataclasses.dataclass
class Plain:
    x: int = 1


BAD = [
    (float("nan"), ValueError, "nan can't be encoded"),
    (float("inf"), ValueError, "inf can't be encoded"),
    (-float("inf"), ValueError, "-inf can't be encoded"),
    (np.float32("nan"), ValueError, "nan can't be encoded"),
    (np.float64("inf"), ValueError, "inf can't be encoded"),
    (enum.Enum("Limit", {"NONE": float("inf")}).NONE, ValueError, "inf can't be encoded"),
    (datetime.datetime(2024, 1, 2), TypeError, "2024-01-02T00:00:00 has no time zone"),
    (np.datetime64("2024-01-02"), TypeError, "no time zone"),
    (np.datetime64("2024-01-02T03:04:05.123456789"), TypeError, "no time zone"),
    (np.array(["2024-01-02"], dtype="datetime64[ns]"), TypeError, "no time zone"),
    (datetime.time(3), TypeError, "type time"),
    (datetime.timedelta(1), TypeError, "type timedelta"),
    ("a\ud800b", ValueError, "lone surrogate"),
    (decimal.Decimal(1), TypeError, "type Decimal"),
    (b"bytes", TypeError, "type bytes"),
    ({1, 2}, TypeError, "type set"),
    (object(), TypeError, "type object"),
    (Plain(), TypeError, "type Plain"),
    (1j, TypeError, "type complex"),
    ((x for x in "ab"), TypeError, "type generator"),
]


@pytest.mark.parametrize("others", [{}, {"big": 2**70}, {"nothing": None}])
@pytest.mark.parametrize(("value", "error", "reason"), BAD)
def test_what_json_can_t_hold_is_refused_with_its_place(value, error, reason, others):
    body = {"class": "Article", "properties": {**others, "scores": [0.5, {"value": value}]}}

    with pytest.raises(error, match=r"body\.properties\.scores\[1\]\.value.*" + reason.replace("-", "\\-")):
        encode_json(body, "body")


def test_nan_in_an_array_is_refused_with_its_index():
    with pytest.raises(ValueError, match=r"object x\.vector\[1\]\[0\]: nan"):
        encode_json({"vector": np.array([[0.5], [np.nan]])}, "object x")


@pytest.mark.parametrize(
    ("body", "error", "message"),
    [
        ({"a": {1: "x"}}, TypeError, r"the key 1 of body\.a must be str"),
        ({"a": {None: "x"}}, TypeError, r"the key None of body\.a must be str"),
        ({"a": {"\ud800": 1}}, ValueError, r"the key '\\ud800' of body\.a: the text contains a lone surrogate"),
    ],
)
def test_keys_are_text(body, error, message):
    with pytest.raises(error, match=message):
        encode_json(body, "body")


def test_what_contains_itself_is_refused():
    value = []
    value.append(value)

    with pytest.raises(ValueError, match="^body is nested too deeply, or contains itself"):
        encode_json(value, "body")


def test_deep_but_finite_values_are_sent():
    value = None
    for _ in range(200):
        value = {"a": [value]}

    assert same(json.loads(encode_json(value, "body")), value)


places = st.lists(st.integers(0, 3) | st.sampled_from(["title", "x y", "é"]), min_size=1, max_size=5)


@given(places, st.sampled_from([float("nan"), "\ud800", {1}, datetime.datetime(2024, 1, 1)]))
def test_the_place_in_the_error_leads_to_the_value(place, bad):
    value, path = bad, ""
    for step in reversed(place):
        value = {step: value} if isinstance(step, str) else [*[None] * step, value]
        path = f".{step}{path}" if isinstance(step, str) else f"[{step}]{path}"

    with pytest.raises((ValueError, TypeError)) as caught:
        encode_json(value, "body")

    assert re.match(re.escape(f"body{path}") + r":? ", str(caught.value))


@given(values)
def test_nothing_is_changed(value):
    before = json.dumps(value)

    encode_json({"p": value, "big": 2**70}, "body")

    assert json.dumps(value) == before


@pytest.mark.parametrize(
    ("url", "scheme", "host", "port", "prefix", "text"),
    [
        ("http://localhost:8080", "http", "localhost", 8080, "", "http://localhost:8080"),
        ("http://localhost", "http", "localhost", 80, "", "http://localhost"),
        ("https://Example.ORG", "https", "example.org", 443, "", "https://example.org"),
        ("https://example.org:8443/", "https", "example.org", 8443, "", "https://example.org:8443"),
        ("http://example.org:443", "http", "example.org", 443, "", "http://example.org:443"),
        ("  http://localhost:8080/ ", "http", "localhost", 8080, "", "http://localhost:8080"),
        ("HTTP://localhost:80", "http", "localhost", 80, "", "http://localhost"),
        ("http://gate.test/vectors/eu/", "http", "gate.test", 80, "/vectors/eu", "http://gate.test/vectors/eu"),
        ("http://127.0.0.1:8080", "http", "127.0.0.1", 8080, "", "http://127.0.0.1:8080"),
        ("http://[::1]:8080", "http", "::1", 8080, "", "http://[::1]:8080"),
        ("https://[2001:DB8::1]", "https", "2001:db8::1", 443, "", "https://[2001:db8::1]"),
        ("http://jane:pw@localhost:8080/x", "http", "localhost", 8080, "/x", "http://localhost:8080/x"),
    ],
)
def test_addresses(url, scheme, host, port, prefix, text):
    server = ServerUrl.parse(url)

    assert (server.scheme, server.host, server.port, server.prefix) == (scheme, host, port, prefix)
    assert str(server) == text
    assert server.origin == text.removesuffix(prefix)
    assert server.netloc == server.origin.partition("://")[2]


@pytest.mark.parametrize(
    ("url", "user", "password"),
    [
        ("http://jane:pw@h", "jane", "pw"),
        ("http://jane@h", "jane", ""),
        ("http://jane:p%40w%2F%3A@h", "jane", "p@w/:"),
        ("http://:pw@h", "", "pw"),
        ("http://j%C3%A4ne:%0d%0a@h", "jäne", "\r\n"),
    ],
)
def test_user_and_password_become_a_header(url, user, password):
    server = ServerUrl.parse(url)

    kind, _, encoded = server.authorization.partition(" ")
    assert kind == "Basic"
    assert base64.b64decode(encoded).decode() == f"{user}:{password}"


@pytest.mark.parametrize(
    "url",
    ["", "localhost", "localhost:8080", "ftp://localhost", "http://", "http:///path", "http://:8080", "//localhost"]
    + ["http://localhost:port", "http://localhost:99999", "http://localhost:0", "http://[::1", "http://[zz]"]
    + [
        "http://localhost?x=1",
        "http://localhost#x",
        "http://local host",
        "http://a\r\nb",
        "http://a/\x7f",
        "http://ü.test",
    ],
)
def test_refused_addresses(url):
    with pytest.raises(ValueError, match="the URL of the server"):
        ServerUrl.parse(url)


@pytest.mark.parametrize("url", ["http://localhost?key=s3cr3t", "localhost/?key=s3cr3t", "http://localhost#s3cr3t"])
def test_a_key_in_the_query_is_not_shown(url):
    with pytest.raises(ValueError, match="localhost") as caught:
        ServerUrl.parse(url)

    assert "s3cr3t" not in str(caught.value)


@pytest.mark.parametrize("url", ["http://jane:12345/s3cr3t@localhost", "http://jane:1/s3cr3t@localhost/x"])
def test_a_password_that_looks_like_a_port_and_a_path_is_refused(url):
    with pytest.raises(
        ValueError, match="user and password in the URL of the server must be percent-encoded"
    ) as caught:
        ServerUrl.parse(url)

    assert "s3cr3t" not in str(caught.value)


def test_the_error_can_speak_of_another_address_than_the_server_s():
    with pytest.raises(
        ValueError, match="^the URL of the proxy must look like http://host:port, 'socks5://p:1' was given"
    ):
        ServerUrl.parse("socks5://p:1", "the proxy")


SECRET = "s3cr3t"
around = st.text(st.sampled_from("/?#@:[]%&=\\ \n\té℀0a"), max_size=4)


@given(
    around, around, st.sampled_from(["http", "https", "ftp", ""]), st.sampled_from(["h", "h:1/x", "h:bad", "[::1", ""])
)
def test_a_password_is_never_seen_again(before, after, scheme, rest):
    url = f"{scheme}://jane:{before}{SECRET}{after}@{rest}"
    try:
        server = ServerUrl.parse(url)
    except ValueError as error:
        shown = "".join(traceback.format_exception(error))
    else:
        shown = f"{server} {server!r} {server.origin} {server.netloc}"
        assert SECRET in base64.b64decode(server.authorization.removeprefix("Basic ")).decode()

        assert server.authorization not in shown

    assert SECRET not in shown
