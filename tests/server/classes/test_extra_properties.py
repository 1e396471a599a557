"""Properties that a typed class does not declare: `with_all_properties`, and the functions that read and write them."""

import copy
import pickle
from dataclasses import dataclass
from datetime import UTC, datetime
from uuid import UUID

import pytest

from tests.support.definitions import prop, uid
from tests.support.indexes import assert_searchable, drawn_vector
from tests.support.local_mode import IN_PROCESS
from tests.support.servers import WITHOUT_GRAPHQL
from weaviate import Client, Config, Embed
from weaviate import classes as wv
from weaviate.classes import all_of, any_of, extra_properties, with_class_name, with_extra_properties
from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.http import HttpTransport
from weaviate.exceptions import BatchError, ClassNotFoundError, QueryValueError, WeaviateGraphQLError
from weaviate.warnings import WeaviateWarning


class _DetailsProperties(wv.Properties):
    isbn = wv.Text("isbn")


class Details(_DetailsProperties, wv.Nested):
    pass


class _Properties(wv.Properties):
    text = wv.Text("text", required=True)
    word_count = wv.Int("wordCount")
    cover = wv.Blob("cover")
    details = wv.Object("details", Details)


class Chunk(_Properties, wv.strict.Model):
    __collection__ = "Chunk"
    __settings__ = '{"vectorizer": "none"}'
    additional = wv.strict.Additional()


class TenantChunk(_Properties, wv.strict.Model):
    __collection__ = "TenantChunk"
    __multi_tenant__ = True
    __settings__ = '{"vectorizer": "none", "multiTenancyConfig": {"enabled": true}}'
    additional = wv.strict.Additional()


RICH = {
    "page": 3,
    "source": '27" R&D C:\\new',
    "draft": False,
    "blank": "",
    "tags": ["a"],
    "no_tags": [],
    "at": "2027-01-02T10:00:00.120+02:00",
    "other": uid(7),
    "place": {"latitude": 52.366667, "longitude": 4.9},
    "phone": {"input": "020 1234567", "defaultCountry": "nl"},
    "lines": {"first": 1, "Up": "x", "deep": {"numbers": [1, 2.5]}},
    "parts": [{"a": 1}, {"b": "x", "c": [{"d": True}]}],
    "milliseconds": 1798908283201,
    "sizes": [1, 2**30],
    "file": {"size": 2**30, "kind": "pdf"},
}
SPARSE = {"lines": {"last": 2}, "file": {"kind": "txt"}, "milliseconds": 3}
INTS = [
    prop("milliseconds", "int"),
    prop("sizes", "int[]"),
    prop("file", "object", nestedProperties=[prop("size", "int"), prop("kind", "text")]),
]
# An import would take these for its own, rename them, or convert their values.
TRICKY = {"uuid": uid(9), "sourceId": "7", "class": "A", "properties": {"a": "b"}, "tenant": "x", "count": "1,5"}
FAILURES = (BatchError, ValueError, WeaviateWarning)
"""A job warns of its failed rows, and these tests raise warnings."""


def add_to_batch(client, row, chunks):
    with client.batch(raise_on_error=True) as batch:
        batch.add_data_object(row, chunks)


WRITES = {
    "create": lambda client, row, chunks: client.data_object.create(row, chunks),
    "upsert": lambda client, row, chunks: client.data_object.replace(row, chunks, upsert=True),
    "batch": add_to_batch,
    "import": lambda client, row, chunks: client.batch.import_objects([row], chunks),
    "import a generator": lambda client, row, chunks: client.batch.import_objects(iter([row]), chunks),
    "import new rows": lambda client, row, chunks: client.batch.import_objects([row], chunks, if_exists="skip"),
    "upsert rows": lambda client, row, chunks: client.batch.update_objects(chunks, [row], upsert=True),
}
UPDATES = {
    "update": lambda client, row, chunks: client.data_object.update(row, chunks),
    "update rows": lambda client, row, chunks: client.batch.update_objects(chunks, [row]),
    "update matches": lambda client, row, chunks: client.batch.update_objects(chunks, row, where=chunks.word_count > 0),
}


@pytest.fixture
def chunks(client, name):
    chunks = with_class_name(Chunk, name)
    client.schema.ensure(chunks)
    return chunks


@pytest.fixture
def filled(client, chunks, name):
    for each in INTS:
        client.schema.property.create(name, each)
    first = chunks(uuid=uid(1), text="sea one", word_count=2**35, cover=b"\x00", details=Details(isbn="1"))
    client.data_object.create(with_extra_properties(first, RICH), chunks, vector=[1, 0])
    client.data_object.create(with_extra_properties(chunks(uuid=uid(2), text="sea"), SPARSE), chunks, vector=[1, 1])
    client.data_object.create(chunks(uuid=uid(3), text="eel"), vector=[0, 1])
    return chunks


@pytest.fixture(params=["auto", "graphql"])
def reader(request, connect, client, back_end):
    if request.param == "auto":
        return client
    if back_end.env or back_end.server == "memory":
        pytest.skip("needs a second client with GraphQL")
    return connect(additional_config=Config(query_api="graphql"))


def stored(client, chunks, number=1, **options):
    return client.data_object.get_by_id(uid(number), class_name=chunks, **options)


def test_each_query_returns_what_get_by_id_does(reader, filled, name):
    clauses = [
        lambda query: query,
        lambda query: query.with_near_vector([1, 0], distance=1.5),
        lambda query: query.with_hybrid("sea", vector=[1, 0], depth=10),
        lambda query: query.with_sort({"path": ["page"], "order": "asc"}).with_limit(3),
        lambda query: query.with_sort({"path": ["milliseconds"], "order": "desc"}),
    ]
    expected = {uid(number): extra_properties(stored(reader, filled, number)) for number in (1, 2, 3)}
    by_name = [stored(reader, name, number)["properties"] for number in (1, 2, 3)]
    del by_name[0]["cover"]
    assert (expected[uid(1)].keys(), expected[uid(2)], expected[uid(3)]) == (RICH.keys(), SPARSE, {})

    for clause in clauses:
        hits = clause(reader.query.get(filled).with_all_properties()).do()
        rows = clause(reader.query.get(name).with_all_properties()).do()["data"]["Get"][name]

        assert {str(hit.uuid): extra_properties(hit) for hit in hits} == expected
        assert {hit.text: hit.word_count for hit in hits} == {"sea one": 2**35, "sea": None, "eel": None}
        assert sorted(rows, key=lambda row: -len(row)) == by_name


@pytest.mark.not_for(*IN_PROCESS, WITHOUT_GRAPHQL, "http_without_graphql", reason="needs a client with GraphQL")
def test_graphql_loses_a_large_int_only_in_a_list_or_a_nested_object(connect, filled):
    client = connect(additional_config=Config(query_api="graphql"))
    values = {"milliseconds": 2**40, "sizes": [1, 2**40], "file": {"size": 2**40, "kind": "pdf"}}
    client.data_object.update(with_extra_properties(filled(), values), filled, uid(3))

    hit = client.query.get(filled).with_all_properties().with_bm25("eel").first()

    assert extra_properties(hit) == {"milliseconds": 2**40, "sizes": [1, None], "file": {"kind": "pdf"}}
    assert extra_properties(stored(client, filled, 3)) == values


def test_graphql_returns_an_undeclared_large_int_beside_a_declared_one():
    with Client(":memory:", additional_config=Config(query_api="graphql")) as client:
        client.schema.ensure(Chunk)
        client.schema.property.create("Chunk", prop("milliseconds", "int"))
        row = with_extra_properties(Chunk(text="sea", word_count=2**35), {"milliseconds": 2**40})
        client.data_object.create(row, Chunk)

        [hit] = client.query.get(Chunk).with_all_properties().do()

    assert (hit.word_count, extra_properties(hit)) == (2**35, {"milliseconds": 2**40})


@pytest.mark.not_for(*IN_PROCESS, reason="counts the requests to a URL")
def test_a_query_takes_one_request_as_a_message_and_two_over_graphql(client, chunks, back_end, monkeypatch):
    client.data_object.create(with_extra_properties(chunks(text="sea", word_count=1), {"page": 3}), chunks)
    query = client.query.get(chunks).with_all_properties().with_bm25("sea")
    query.do()
    client.data_object.create(with_extra_properties(chunks(text="sea", word_count=2), {"fresh": True}), chunks)
    requests = []
    for transport in HttpTransport, AsyncHttpTransport:
        monkeypatch.setattr(transport, "send", recording(transport.send, requests))

    hits = query.do()

    assert {hit.word_count: extra_properties(hit) for hit in hits} == {1: {"page": 3}, 2: {"fresh": True}}
    assert len(requests) == (1 if back_end.version >= "1.39" else 2), [each.target for each in requests]


def recording(send, requests):
    def record_and_send(transport, request, deadline):
        requests.append(request)
        return send(transport, request, deadline)

    return record_and_send


def test_a_result_has_the_declared_properties_but_no_blob(reader, filled):
    query = reader.query.get(filled, [filled.additional.distance]).with_all_properties().with_near_vector([1, 0])
    hit = query.first()

    assert (str(hit.uuid), hit.text, hit.details.isbn, hit.additional.distance) == (uid(1), "sea one", "1", 0)
    assert extra_properties(copy.copy(hit)) == extra_properties(pickle.loads(pickle.dumps(hit))) != {}
    with pytest.raises(AttributeError, match="not selected"):
        hit.cover  # noqa: B018


def test_a_missing_class_has_the_same_exception_as_without_the_clause(reader, filled, name):
    missing = with_class_name(filled, f"{name}_missing")

    with pytest.raises(ClassNotFoundError):
        reader.query.get(missing).with_all_properties().do()


def test_a_key_that_was_just_written_is_returned(reader, filled, name):
    query = reader.query.get(filled).with_all_properties().with_bm25("eel")
    assert [extra_properties(hit) for hit in query.do()] == [{}]

    reader.rest.objects.class_patch(name, uid(3), body={"class": name, "properties": {"fresh": True}})

    assert [extra_properties(hit) for hit in query.do()] == [{"fresh": True}]
    assert query.copy().with_bm25("nothing").do() == []


def test_references_and_other_queries_come_along(reader, filled, name):
    reader.schema.property.create(name, prop("next", name))
    reader.data_object.reference.add(uid(3), "next", uid(2), name, name)
    linked = reader.query.get(name, f"next{{... on {name}{{text}}}}").with_all_properties().with_bm25("eel")
    plain = reader.query.get(name, "text").with_bm25("eel").with_alias("plain")

    assert linked.do()["data"]["Get"] == {name: [{"text": "eel", "next": [{"text": "sea"}]}]}
    assert reader.query.multi_get([linked, plain]).do()["data"]["Get"] == {
        name: [{"text": "eel", "next": [{"text": "sea"}]}],
        "plain": [{"text": "eel"}],
    }


def test_a_missing_class_is_an_error(reader, name):
    with pytest.raises(WeaviateGraphQLError, match=f"{name}|no classes"):
        reader.query.get(with_class_name(Chunk, name)).with_all_properties().do()


def test_what_would_drop_values_is_refused(client, filled, name):
    @dataclass
    class Hit:
        text: str

    def query():
        return client.query.get(filled)

    refused = [
        lambda: query().with_all_properties().into(Hit),
        lambda: query().into(Hit).with_all_properties(),
        lambda: query().with_all_properties().build(),
        lambda: client.query.multi_get([query().with_all_properties()]).build(),
        lambda: query().with_all_properties().with_near_vector([1, 0]).with_group_by([filled.text], 2, 2).do(),
        lambda: client.query.get(filled, [filled.cover]).with_all_properties(),
        lambda: client.query.get(name, ["cover"]).with_all_properties(),
    ]
    for call in refused:
        with pytest.raises(QueryValueError, match="with_all_properties"):
            call()
    with pytest.raises(ValueError, match="add with_all_properties"):
        extra_properties(query().first())
    for read in query().with_all_properties().first(), stored(client, filled), next(client.data_object.iterate(filled)):
        with pytest.raises(ValueError, match="takes only a new object"):
            with_extra_properties(read, {})


def test_an_update_of_a_result_keeps_the_values_and_a_batch_refuses_to_erase_them(client, filled):
    hit = client.query.get(filled).with_all_properties().with_where(filled.uuid == uid(2)).first()
    hit.text = "changed"

    client.data_object.update(hit)

    assert extra_properties(stored(client, filled, 2)) == SPARSE
    with pytest.raises(BatchError, match="lines"), client.batch() as batch:
        batch.add_data_object(hit, uuid=hit.uuid)


@pytest.mark.parametrize("validation", [{}, {"validation": "schema"}], ids=["default", "schema"])
@pytest.mark.parametrize("write", [*WRITES, *UPDATES])
def test_each_write_stores_the_keys_as_given(connect, name, write, validation, caplog):
    client = connect(additional_config=Config(**validation))
    chunks = with_class_name(Chunk, name)
    client.schema.ensure(chunks)
    if write in UPDATES:
        client.data_object.create(chunks(uuid=uid(1), text="old", word_count=1))
    row = with_extra_properties(chunks(uuid=uid(1), text="a", word_count=5), TRICKY | {"Page": 3})

    result = (WRITES | UPDATES)[write](client, row, chunks)

    [found] = client.query.get(chunks).with_all_properties().do()
    assert not getattr(result, "failed", None)
    assert (str(found.uuid), found.text, found.word_count) == (uid(1), "a", 5)
    assert extra_properties(found) == TRICKY | {"page": 3}
    assert [each.message for each in caplog.records if each.levelname == "WARNING"] == []


@pytest.mark.parametrize("write", WRITES)
def test_each_write_still_checks_the_declared_part(client, chunks, write):
    misspelled = with_extra_properties(chunks(uuid=uid(1), text="a"), {"page": 3})
    misspelled["txet"] = "b"

    for row, message in (with_extra_properties(chunks(uuid=uid(1)), {"page": 3}), "required"), (misspelled, "txet"):
        with pytest.raises(FAILURES, match=message):
            WRITES[write](client, row, chunks)
    assert stored(client, chunks) is None


@pytest.mark.parametrize("write", UPDATES)
def test_none_removes_a_key(client, chunks, write):
    client.data_object.create(with_extra_properties(chunks(uuid=uid(1), text="a", word_count=1), SPARSE), chunks)

    UPDATES[write](client, with_extra_properties(chunks(uuid=uid(1)), {"lines": None, "file": None}), chunks)

    assert extra_properties(stored(client, chunks)) == {"milliseconds": 3}


def test_an_update_keeps_the_other_values_and_the_vector(client, filled):
    client.data_object.update(with_extra_properties(filled(), {"seen": True}), filled, uid(2))

    hit = client.query.get(filled).with_all_properties().with_near_vector([1, 1]).first()
    assert (hit.text, extra_properties(hit)) == ("sea", SPARSE | {"seen": True})


MD5 = "d41d8cd98f00b204e9800998ecf8427e"
GUID = str(UUID(MD5))
TIME = "2027-01-02T10:00:00"


def types_of(client, name):
    return {each["name"]: each["dataType"][0] for each in client.schema.get(name)["properties"]}


@pytest.mark.parametrize("write", [*WRITES, *UPDATES])
def test_each_write_keeps_a_text_that_reads_as_a_uuid(client, chunks, write):
    parts = [{"n": 1, "old": {"a": MD5}}, {"md5": MD5, "old": {"b": MD5}}]
    values = {"md5": MD5, "hashes": [MD5], "file": {"size": 3, "parts": parts}}
    if write in UPDATES:
        client.data_object.create(chunks(uuid=uid(1), text="old", word_count=1))

    (WRITES | UPDATES)[write](client, with_extra_properties(chunks(uuid=uid(1), text="a"), values), chunks)

    assert extra_properties(stored(client, chunks)) == values


def test_only_a_spelling_that_would_change_makes_a_key_a_text(client, chunks, name):
    texts = [GUID.upper(), f"{{{GUID}}}", f"urn:uuid:{GUID}"]
    kinds = dict.fromkeys(texts, "text") | {GUID: "uuid", f"{TIME}Z": "date", f"{TIME}.123+02:00": "date"}
    values = {f"key{n}": text for n, text in enumerate(kinds)}
    objects = {"guid": UUID(MD5), "at": datetime(2027, 1, 2, 10, tzinfo=UTC)}

    client.data_object.create(with_extra_properties(chunks(uuid=uid(1), text="a"), values | objects), chunks)

    assert extra_properties(stored(client, chunks)) == values | {"guid": GUID, "at": f"{TIME}Z"}
    types = types_of(client, name)
    assert [types[key] for key in values | objects] == [*kinds.values(), "uuid", "date"]
    guessed = with_extra_properties(chunks(uuid=uid(2), text="a"), {f"other{n}": text for n, text in enumerate(texts)})
    client.with_options(accept=["auto-schema"]).data_object.create(guessed, chunks)
    assert {*extra_properties(stored(client, chunks, 2)).values()}.isdisjoint(texts)


@pytest.mark.parametrize("ending", ["+00:00", ".123Z", ".120Z", ".123450+02:00"])
def test_a_timestamp_becomes_a_date_whatever_its_digits_are(client, chunks, ending):
    since = {"path": ["at"], "operator": "GreaterThan", "valueDate": "2027-01-01T00:00:00Z"}

    client.data_object.create(with_extra_properties(chunks(text="a"), {"at": TIME + ending}), chunks)

    (hit,) = client.query.get(chunks).with_all_properties().with_where(since).do()
    assert datetime.fromisoformat(extra_properties(hit)["at"]) == datetime.fromisoformat(TIME + ending)


def test_a_text_property_keeps_the_spelling_of_a_timestamp(client, chunks):
    client.schema.property.create(chunks, prop("at", "text"))

    client.data_object.create(with_extra_properties(chunks(uuid=uid(1), text="a"), {"at": f"{TIME}+00:00"}), chunks)

    assert extra_properties(stored(client, chunks)) == {"at": f"{TIME}+00:00"}


@pytest.mark.parametrize("write", ["create", "batch", "import", "upsert rows"])
@pytest.mark.parametrize(
    ("first", "second", "reason"),
    [(GUID, MD5, r"has made \w+\.key a uuid"), ({"n": 1}, {"md5": MD5}, r"would make \w+\.key\.md5 a uuid")],
    ids=["a uuid", "a new nested field"],
)
def test_a_text_that_no_property_can_keep_needs_consent(client, chunks, write, first, second, reason):
    client.data_object.create(with_extra_properties(chunks(text="a"), {"key": first}), chunks)
    row = with_extra_properties(chunks(uuid=uid(1), text="a"), {"key": second})

    with pytest.raises(FAILURES, match=reason):
        WRITES[write](client, row, chunks)
    assert stored(client, chunks) is None

    WRITES[write](client.with_options(accept=["auto-schema"]), row, chunks)
    assert GUID in str(extra_properties(stored(client, chunks)))


def test_a_key_that_was_created_as_a_uuid_or_is_a_date_takes_any_spelling(client, chunks):
    client.schema.property.create(chunks, prop("guid", "uuid"))
    client.data_object.create(with_extra_properties(chunks(text="a"), {"at": f"{TIME}.123Z"}), chunks)
    row = with_extra_properties(chunks(uuid=uid(1), text="a"), {"guid": MD5, "at": f"{TIME}.120Z"})

    client.data_object.create(row, chunks)

    assert extra_properties(stored(client, chunks)) == {"guid": GUID, "at": f"{TIME}.12Z"}


@pytest.mark.parametrize("write", [*WRITES, *UPDATES])
def test_a_row_stays_in_the_class_of_its_object(client, chunks, write):
    client.data_object.create(chunks(uuid=uid(1), text="old", word_count=1))
    row = with_extra_properties(Chunk(uuid=uid(1), text="new"), {"page": 3})

    with pytest.raises(FAILURES, match="the row is of class Chunk"):
        (WRITES | UPDATES)[write](client, row, chunks)

    assert stored(client, chunks).text == "old"


def test_a_repeated_import_refuses_only_to_erase_a_key(client, chunks, name):
    def import_with(values):
        row = with_extra_properties(chunks(text="a"), values)
        client.batch.import_objects([row], chunks, uuid=chunks.text, vector=[drawn_vector("a")])

    for page in 3, 4:
        import_with({"page": page, "source": "a.pdf"})
    with pytest.raises(ValueError, match="would erase source"):
        import_with({"page": 4})

    assert_searchable(client, name)


def test_an_import_takes_its_usual_arguments(client, chunks, name):
    rows = [with_extra_properties(chunks(text="same"), {"page": page}) for page in (1, 2)]
    embed = Embed(lambda texts: [[1.0, 0.0]] * len(texts), chunks.text)

    for _ in range(2):
        client.batch.import_objects([{"text": "plain"}, *rows], chunks, uuid="content", vector=embed)

    hits = client.query.get(chunks).with_all_properties().with_near_vector([1, 0]).do()
    assert sorted(extra_properties(hit).get("page", 0) for hit in hits) == [0, 1, 2]
    for option in {"uuid": "page"}, {"null": "NA"}:
        with pytest.raises(FAILURES, match="with_extra_properties"):
            client.batch.import_objects(rows, chunks, **option)
    assert_searchable(client, name)


def test_rows_that_differ_only_in_a_zero_or_false_stay_apart(client, chunks):
    extras = [{}, {"page": 0}, {"draft": False}]
    rows = [with_extra_properties(chunks(text="same"), extra) for extra in extras]

    client.batch.import_objects(rows, chunks, uuid="content")

    hits = client.query.get(chunks).with_all_properties().do()
    assert sorted((extra_properties(hit) for hit in hits), key=sorted) == sorted(extras, key=sorted)


def test_a_row_stays_in_the_tenant_of_its_object(client, name):
    chunks = with_class_name(TenantChunk, name)
    client.schema.ensure(chunks)
    client.schema.add_class_tenants(chunks, ["anna", "ben"])
    chunk = chunks(uuid=uid(1), text="a")
    client.data_object.create(chunk, tenant="anna")
    row = with_extra_properties(chunk, {"page": 3})
    ben = client.with_options(tenant="ben")

    client.data_object.update(row, chunks)

    [hit] = client.query.get(chunks).with_all_properties().with_tenant("anna").do()
    assert extra_properties(hit) == {"page": 3}
    for write in (WRITES | UPDATES).values():
        with pytest.raises(FAILURES, match="belongs to the tenant 'anna'"):
            write(ben, row, chunks)


def test_filters_join_typed_filters_and_dicts(client, filled, name):
    page = {"path": ["page"], "operator": "Equal", "valueNumber": 3}
    small = {"path": ["milliseconds"], "operator": "Equal", "valueInt": 3}
    eel = filled.text.has_words("eel")
    joined = [any_of([page, small]), any_of([page, None, eel]), eel | page, page | eel, any_of([page]) | small]
    joined += [all_of([page, small]), eel & page, page & eel, all_of([page, None])]

    assert [client.query.get(filled).with_where(where).count() for where in joined] == [2, 2, 2, 2, 2, 0, 0, 0, 1]
    client.batch.delete_objects(name, any_of([page, small]))
    assert [each.text for each in client.data_object.iterate(filled)] == ["eel"]
