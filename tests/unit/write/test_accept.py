"""`with_options(accept=...)` turns rules for writes off, for one copy of a client."""

import pickle

import pytest

import weaviate
from tests.support.client_fixtures import local_client
from tests.support.definitions import ONE, stored, typed
from tests.support.stand_ins import URL, DisguisedLocalMode

LARGE = {"serial": 2**60 + 1}


class Server(DisguisedLocalMode):
    """A transport that can be pickled."""

    def __reduce__(self):
        return Server, ()


client = local_client({"class": "Part", "properties": typed(serial="int")})


def test_only_the_copy_accepts_the_harm(client):
    client.with_options(accept=["rounded-integer"]).data_object.create(LARGE, "Part", ONE)

    with pytest.raises(ValueError, match="rounded-integer"):
        client.data_object.create(LARGE, "Part")
    assert list(stored(client, "Part")) == [ONE]


def test_a_word_accepts_no_other_harm(client):
    with pytest.raises(ValueError, match="rounded-integer"):
        client.with_options(accept=["far-date"]).data_object.create(LARGE, "Part")


def test_a_further_copy_keeps_the_words_unless_it_has_its_own(client):
    accepting = client.with_options(accept=iter(["rounded-integer"]))

    accepting.with_options(timeout=5).data_object.create(LARGE, "Part")
    with pytest.raises(ValueError, match="rounded-integer"):
        accepting.with_options(accept=[]).data_object.create(LARGE, "Part")


def test_a_pickled_client_keeps_the_words():
    client = weaviate.Client(URL, transport=Server()).with_options(accept=["rounded-integer"])

    assert pickle.loads(pickle.dumps(client)).data_object.create(LARGE, "Part", ONE) == ONE


@pytest.mark.parametrize(
    ("accept", "error", "message"),
    [
        ("far-date", TypeError, r"use \['far-date'\]"),
        (["far-dates"], ValueError, "accept takes auto-schema, blank-text, .*; 'far-dates' was given"),
        ([""], ValueError, "'' was given"),
        ([None], TypeError, "a word of accept must be str"),
    ],
)
def test_a_wrong_word_is_an_error(client, accept, error, message):
    with pytest.raises(error, match=message):
        client.with_options(accept=accept)
