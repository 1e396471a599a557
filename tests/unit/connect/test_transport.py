"""Requests, responses, timeouts and connection errors."""

import pickle
import sys

import pytest
import requests

from tests.support.stand_ins import Clock
from weaviate.batch.results import ImportResult
from weaviate.connect import Deadline, Request, Response, Transport
from weaviate.connect.http import HttpTransport
from weaviate.connect.transport import Timeouts, connection_error
from weaviate.connect.user_transport import UserTransport
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

REQUEST = Request(
    "POST", "/v1/objects", (("authorization", "Bearer s3cret"),), b'{"a":"s3cret"}', "/objects", repeatable=True
)
RESPONSE = Response(200, {"set-cookie": "s3cret"}, b'{"a":"s3cret"}')


@pytest.mark.parametrize("value", [REQUEST, RESPONSE])
def test_headers_and_bodies_are_not_shown(value):
    assert "s3cret" not in f"{value!r} {value}"
    assert pickle.loads(pickle.dumps(value)) == value


@pytest.mark.parametrize("value", [REQUEST, RESPONSE])
def test_they_can_t_be_changed(value):
    with pytest.raises(AttributeError):
        value.headers = {}


def test_a_request_may_not_be_repeated_unless_somebody_says_so():
    assert Request("POST", "/v1/x").repeatable is False


def test_the_body_of_a_response():
    assert Response(200, {}, '{"a": "é"}'.encode()).json() == {"a": "é"}
    assert Response(200, {}, "é".encode()).text == "é"
    assert Response(200, {}, b"\xff").text == "\N{REPLACEMENT CHARACTER}"


@pytest.mark.parametrize(
    "content",
    [b"", b" ", b"<html>", b'{"a":', b"NaN", b"[1,]", b'"\xff"', b"[" * 200_000, b"[" * 200_000 + b"]" * 200_000],
    ids=["empty", "blank", "html", "cut", "nan", "comma", "latin-1", "deep and cut", "deep"],
)
def test_what_is_not_json_is_a_value_error(content):
    with pytest.raises(ValueError):
        Response(200, {}, content).json()


def test_both_transports_are_transports():
    assert issubclass(HttpTransport, Transport)
    assert issubclass(UserTransport, Transport)


@pytest.mark.parametrize(
    ("value", "pair"),
    [(5, (5, 5)), (0.5, (0.5, 0.5)), ((2, 20), (2, 20)), ((0.1, 3), (0.1, 3)), (10**9, (10**9, 10**9))],
)
def test_a_number_or_a_pair(value, pair):
    timeouts = Timeouts.parse(value)

    assert (timeouts.connect, timeouts.read) == pair


@pytest.mark.parametrize(
    ("value", "error"),
    [
        (True, TypeError),
        ((True, 1), TypeError),
        ((1, False), TypeError),
        ([1, 2], TypeError),
        ("5", TypeError),
        (None, TypeError),
        (("1", 2), TypeError),
        ((), ValueError),
        ((1,), ValueError),
        ((1, 2, 3), ValueError),
        (0, ValueError),
        (-1, ValueError),
        ((1, 0), ValueError),
        ((-0.5, 1), ValueError),
        (float("nan"), ValueError),
        (float("inf"), ValueError),
        (10**10, ValueError),
    ],
)
def test_refused_values(value, error):
    with pytest.raises(error, match="timeout"):
        Timeouts.parse(value)


@pytest.mark.parametrize(("total", "end"), [(None, 60), (7, 7), (0.5, 0.5)])
def test_a_call_may_take_three_read_timeouts_or_the_total(total, end):
    clock = Clock(100)

    deadline = Timeouts.parse((10, 20), total).deadline(clock)

    assert (deadline.connect, deadline.read, deadline.at) == (10, 20, 100 + end)
    assert deadline.remaining() == end


def test_what_remains_of_a_deadline_is_never_negative():
    clock = Clock(100)
    deadline = Deadline(1, 1, 103, clock)

    clock.sleep(2)
    assert deadline.remaining() == 1
    clock.sleep(2)
    assert deadline.remaining() == 0
    assert Deadline(1, 1).remaining() is None


KINDS = [
    ("ConnectionError", WeaviateConnectionError),
    ("ConnectTimeout", WeaviateTimeoutError),
    ("ReadTimeout", WeaviateTimeoutError),
]


@pytest.mark.parametrize(("name", "ours"), KINDS)
def test_with_requests_in_the_program_both_families_catch(name, ours):
    error = connection_error("no answer", name)

    assert isinstance(error, (ours, ConnectionError))
    assert isinstance(error, getattr(requests.exceptions, name))
    assert isinstance(error, requests.exceptions.RequestException)
    assert (str(error), error.message, error.request, error.response) == ("no answer", "no answer", None, None)


@pytest.mark.parametrize(("name", "ours"), KINDS)
def test_they_pickle(name, ours):
    raised = connection_error("no answer", name, sent=False)
    raised.result = ImportResult(5, 2, [], 0.5)

    error = pickle.loads(pickle.dumps(raised))

    assert isinstance(error, getattr(requests.exceptions, name))
    assert (str(error), error.sent, error.result) == ("no answer", False, raised.result)


@pytest.mark.parametrize(("name", "ours"), KINDS)
def test_without_requests_they_are_plain(name, ours, monkeypatch):
    monkeypatch.delitem(sys.modules, "requests.exceptions")

    assert type(connection_error("no answer", name)) is ours
