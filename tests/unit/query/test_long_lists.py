"""A filter with a long list of uuids or texts keeps every value, and takes little memory beside its request."""

import json
import pickle
import tracemalloc
from contextlib import suppress
from uuid import NAMESPACE_OID, UUID, uuid5

import pytest

import weaviate
from tests.support.definitions import prop, rows, uid
from tests.support.expiring_classes import typed
from tests.support.stand_ins import DisguisedLocalMode
from weaviate._core.uuids import PackedUuids
from weaviate._query.conditions import by_uuids
from weaviate.exceptions import QueryTypeError, QueryValueError
from weaviate.gql.document import LONG_LIST
from weaviate.gql.get import GetBuilder

ACCOUNT = {"class": "Account", "vectorizer": "none", "properties": [prop("n", "int"), prop("plan", "text")]}
Account = typed(ACCOUNT)
UUIDS = 5000
SPELLED_BYTES = UUIDS * 2 * (36 + 32)

each_api = pytest.mark.parametrize("api", ["graphql", "search"])


class LongRequestError(BaseException):
    """Ends a call at its request with the uuids, so that the memory of local mode does not count."""


class Accounts(DisguisedLocalMode):
    """A server with one account for each of two spellings of a plan."""

    def __init__(self):
        super().__init__()
        direct = weaviate.Client(":memory:", transport=self.local)
        direct.schema.create_class(ACCOUNT)
        for n, plan in enumerate(["Pro", "pro"]):
            direct.data_object.create({"n": n, "plan": plan}, "Account", uid(n))

    def script(self, request, send):
        if len(request.content or b"") > SPELLED_BYTES:
            raise LongRequestError
        return super().script(request, send)


def total(client, _uuids):
    """Send a query to which a workaround adds the uuids."""
    client.query.aggregate(Account).with_where(Account.plan == "Pro").with_fields(Account.n.agg.sum).do()


def count(client, uuids):
    """Give the uuids to a builder, as jobs do."""
    client.query.aggregate("Account").with_where(by_uuids(uuids)).with_meta_count().do()


def peak_of(call):
    with suppress(LongRequestError):
        call()  # loads the modules
    tracemalloc.start()
    try:
        with pytest.raises(LongRequestError):
            call()
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


@each_api
@pytest.mark.parametrize("call", [total, count])
@pytest.mark.stress
@pytest.mark.each_commit
def test_a_named_uuid_takes_about_a_kilobyte_at_most(monkeypatch, api, call):
    uuids = PackedUuids()
    uuids.extend([str(uuid5(NAMESPACE_OID, str(number))) for number in range(UUIDS)])

    def compare_texts(*_):
        yield from ()
        return uuids, True

    monkeypatch.setattr("weaviate._query.workarounds.whole_texts.compare_texts", compare_texts)
    # orjson reserves eight times the size of a text. It leaves the rest untouched, but tracemalloc counts it.
    monkeypatch.setattr("weaviate.connect.base_connection.encode_json", lambda body, _: json.dumps(body).encode())

    client = Accounts().client(query_api=api)
    assert peak_of(lambda: call(client, uuids)) < 1200 * UUIDS


def among(values, name="plan"):
    return {"path": [name], "operator": "ContainsAny", "valueText": values}


def padded(*values):
    return [*(f"unused{number}" for number in range(LONG_LIST)), *values]


@each_api
def test_each_value_of_a_long_list_arrives(api):
    plans = ['27"', "C:\\new", "two\nlines", "潮", 'a","b', "a"]
    client = weaviate.Client(":memory:", additional_config=weaviate.Config(query_api=api))
    client.schema.create_class({"class": "Account", "properties": [prop("plan", "text", tokenization="field")]})
    for n, plan in enumerate(plans):
        client.data_object.create({"plan": plan}, "Account", uid(n))
    where = among(padded(*plans[:-1]))

    found = rows(client.query.get("Account", "plan").with_where(where))

    assert [row["plan"] for row in found] == plans[:-1]
    assert client.batch.delete_objects("Account", where)["results"]["successful"] == len(plans) - 1


def test_a_long_list_takes_uuids_and_survives_a_pickle():
    uuids = [*map(uid, range(LONG_LIST))]
    query = GetBuilder("Account", "plan", None).with_where(among([*map(UUID, uuids)], "id"))

    assert json.dumps(uuids, separators=(",", ":")) in pickle.loads(pickle.dumps(query)).build()
    assert query.ast() == GetBuilder("Account", "plan", None).with_where(among(uuids, "id")).ast()


@pytest.mark.parametrize(
    ("value", "error"), [(None, QueryTypeError), ("\ud800", QueryValueError)], ids=["None", "half"]
)
def test_an_error_names_the_wrong_item_of_a_long_list(value, error):
    with pytest.raises(error, match=rf"where.valueText\[{LONG_LIST}\]"):
        GetBuilder("Account", "plan", None).with_where(among(padded(value)))
