"""A delete or an update of the objects with or without a cross-reference reaches no others, whatever their history."""

import warnings

import httpx
import pytest

import weaviate
from tests.support.definitions import prop, rows_in, uid
from tests.support.filtered_writes import all_of, any_of, negated, where
from tests.support.loopback import Loopback, respond
from tests.support.stand_ins import URL, ScriptedLocalMode
from weaviate._core.arguments import release_numbers
from weaviate.exceptions import QueryValueError
from weaviate.local import ProductionWarning

pytestmark = pytest.mark.not_for("file", "reopened", "http", "http_without_graphql", reason="the same as memory")

INDEXES = {"indexNullState": True, "indexPropertyLength": True}
HISTORIES = {
    "never linked": 0,
    "linked": 1,
    "linked by a batch": 1,
    "linked twice by a batch": 2,
    "moved": 1,
    "created with an empty list": 0,
    "unlinked": 0,
    "unlinked before a new vector": 0,
}
"""The number of references after each history."""
NUMBERS = {history: number for number, history in enumerate(HISTORIES)}

IS_NULL, ZERO = where("doc", "IsNull", True), where("doc", "Equal", 0)
FILTERS = {
    "IsNull": (IS_NULL, {0}),
    "not null": (where("doc", "IsNull", False), {1, 2}),
    "0": (ZERO, {0}),
    "not 0": (where("doc", "NotEqual", 0), {1, 2}),
    "below 1": (where("doc", "LessThan", 1), {0}),
    "up to 1": (where("doc", "LessThanEqual", 1), {0, 1}),
    "length 0": (where("len(doc)", "Equal", 0), {0}),
    "in Or": (any_of(ZERO, where("doc", "Equal", 2)), {0, 2}),
}
WITH_NOT = {
    "0 or 2": (where("doc", "ContainsAny", [0, 2]), {0, 2}),
    "neither 0 nor 2": (where("doc", "ContainsNone", [0, 2]), {1}),
    "Not IsNull": (negated(IS_NULL), {1, 2}),
    "Not not null": (negated(where("doc", "IsNull", False)), {0}),
    "Not 0": (negated(ZERO), {1, 2}),
    "Not not 0": (negated(where("doc", "NotEqual", 0)), {0}),
    "Not length 0": (negated(where("len(doc)", "Equal", 0)), {1, 2}),
    "Not from 0": (negated(where("doc", "GreaterThanEqual", 0)), set()),
    "Not twice": (negated(all_of(negated(ZERO))), {0}),
}


@pytest.fixture
def docs(client, make_class):
    name = make_class(prop("n", "int"))
    for number in 0, 1:
        client.data_object.create({}, name, uid(100 + number))
    return name


@pytest.fixture
def chunks(client, make_class, docs):
    """A class with an object for each of the histories."""
    name = make_class(prop("n", "int"), prop("mark", "int"), prop("doc", docs), invertedIndexConfig=INDEXES)
    linked = [{"beacon": f"weaviate://localhost/{docs}/{uid(100)}"}]
    lists = {"linked": linked, "moved": linked, "created with an empty list": []}
    lists |= {"unlinked": linked, "unlinked before a new vector": linked}
    for history, number in NUMBERS.items():
        references = {"doc": lists[history]} if history in lists else {}
        client.data_object.create({"n": number, **references}, name, uid(number))
    with client.batch as batch:
        for history, target in ("linked by a batch", 100), *(("linked twice by a batch", it) for it in (100, 101)):
            batch.add_reference(uid(NUMBERS[history]), name, "doc", uid(target), docs)
    for history in "moved", "unlinked", "unlinked before a new vector":
        client.data_object.reference.delete(uid(NUMBERS[history]), "doc", uid(100), name, docs)
    client.data_object.reference.add(uid(NUMBERS["moved"]), "doc", uid(101), name, docs)
    client.data_object.update({"mark": 0}, name, uid(NUMBERS["unlinked before a new vector"]), vector=[1, 2])
    return name


def has_not(client):
    return release_numbers(client.get_meta()["version"]) >= (1, 33)


def with_counts(counts):
    return {uid(NUMBERS[history]) for history, count in HISTORIES.items() if count in counts}


def reached(client, name, given, **options):
    """Return the uuids that a delete would remove, and its warnings."""
    with warnings.catch_warnings(record=True, action="always") as caught:
        answer = client.batch.delete_objects(name, given, output="verbose", dry_run=True, **options)
    return {each["id"] for each in answer["results"]["objects"] or ()}, [str(each.message) for each in caught]


def test_a_delete_spares_the_wrong_matches_or_is_refused_on_an_old_server(client, chunks, back_end):
    for case, (given, counts) in (FILTERS | WITH_NOT if has_not(client) else FILTERS).items():
        plain, _ = reached(client.with_options(repairs=False), chunks, given)
        meant = with_counts(counts)
        try:
            found, said = reached(client, chunks, given)
        except QueryValueError as error:
            found, said = None, str(error)

        if back_end.is_local:
            assert found == meant, case
        elif found is None:
            assert not has_not(client), (case, said)
            assert plain - meant, case
            assert "the reference 'doc' wrongly" in said, case
        else:
            assert (found, said) == (plain & meant, []), case


@pytest.mark.since("1.33")
@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize("given", [IS_NULL, ZERO], ids=["IsNull", "0"])
def test_a_clean_up_changes_no_linked_object(client, chunks, given):
    client.batch.update_objects(chunks, {"mark": 1}, where=given)
    marked = {each["id"] for each in client.data_object.iterate(chunks) if each["properties"].get("mark")}
    client.batch.delete_objects(chunks, given, all=True)
    left = {each["id"] for each in client.data_object.iterate(chunks)}

    assert uid(NUMBERS["never linked"]) in marked - left
    assert with_counts({1, 2}) <= left - marked


@pytest.mark.since("1.33")
@pytest.mark.not_for("memory", reason="it has no URL")
def test_a_delete_behind_a_proxy_without_the_header_date_spares_linked_objects(client, chunks, weaviate_url):
    def forward(exchange):
        method, target, _ = exchange.line.split()
        sent = upstream.request(method, target, content=exchange.body, headers=exchange.headers)
        kept = [f"{name}: {value}" for name, value in sent.headers.items() if name.startswith(("content-type", "grpc"))]
        return respond(sent.content, sent.status_code, kept)(exchange)

    with (
        httpx.Client(base_url=weaviate_url, trust_env=False, timeout=60) as upstream,
        Loopback(forward) as proxy,
        weaviate.Client(proxy.url) as behind,
    ):
        behind.batch.delete_objects(chunks, IS_NULL)
    left = {each["id"] for each in client.data_object.iterate(chunks)}

    assert uid(NUMBERS["never linked"]) not in left
    assert with_counts({1, 2}) <= left


@pytest.mark.parametrize(
    ("history", "given", "is_wrong"),
    [
        ("linked by a batch", IS_NULL, True),
        ("linked by a batch", where("len(doc)", "Equal", 0), True),
        ("linked by a batch", ZERO, False),
        ("moved", ZERO, True),
        ("moved", IS_NULL, False),
        ("created with an empty list", IS_NULL, True),
        ("created with an empty list", ZERO, False),
        ("unlinked", IS_NULL, False),
        ("unlinked before a new vector", ZERO, True),
    ],
)
def test_local_mode_warns_about_the_queries_that_a_server_answers_wrongly(
    client, chunks, back_end, history, given, is_wrong
):
    query = client.query.get(chunks, ["n"]).with_where(all_of(given, where("n", "Equal", NUMBERS[history])))

    with warnings.catch_warnings(record=True, action="always") as caught:
        is_right = bool(rows_in(query.do())) == (HISTORIES[history] == 0)

    if back_end.version < "1.27" and given == IS_NULL and history in {"moved", "unlinked"}:
        is_wrong = True  # these servers do not update the null index of a cross-reference at all
    if back_end.version == "1.27" and history == "unlinked":
        is_wrong = True  # before 1.28.5, an update that only removes items loses the null state
    if back_end.version >= "1.33" and given == IS_NULL:
        is_wrong = False  # the client filters by the counts instead
    assert is_right == (back_end.is_local or not is_wrong)
    assert [each.category for each in caught] == [ProductionWarning] * (back_end.is_local and is_wrong)


def test_a_delete_by_a_condition_behind_another_reference_is_refused(client, make_class, chunks, back_end):
    notes = make_class(prop("chunk", chunks))
    target = f"weaviate://localhost/{chunks}/{uid(NUMBERS['moved'])}"
    client.data_object.create({"chunk": [{"beacon": target}]}, notes)

    # Local mode deletes the right objects, and says what a server would do.
    expect, kind = (pytest.warns, ProductionWarning) if back_end.is_local else (pytest.raises, QueryValueError)

    with expect(kind, match="a count of 0 for the reference 'doc' wrongly"):
        client.batch.delete_objects(notes, ZERO | {"path": ["chunk", chunks, "doc"]})

    assert len(list(client.data_object.iterate(notes))) == 1


def test_a_list_of_integers_is_no_count(client, make_class):
    name = make_class(prop("sizes", "int[]"))
    client.data_object.create({"sizes": [0, 5]}, name, uid(0))

    assert reached(client, name, where("sizes", "Equal", 0)) == ({uid(0)}, [])


def test_a_cached_reference_does_not_change_a_filter_on_integers_of_the_same_name():
    server = ScriptedLocalMode()
    client, other = weaviate.Client(URL, transport=server), weaviate.Client(URL, transport=server)
    other.schema.create_class({"class": "Chunk", "properties": [prop("doc", "Chunk")]})
    client.batch.delete_objects("Chunk", ZERO)
    other.schema.delete_class("Chunk")
    other.schema.create_class({"class": "Chunk", "properties": [prop("doc", "int[]")]})
    other.data_object.create({"doc": [0, 5]}, "Chunk")

    assert client.batch.delete_objects("Chunk", ZERO)["results"]["successful"] == 1


VALUES = {
    "geoCoordinates": {"latitude": 52, "longitude": 4},
    "phoneNumber": {"input": "+31 20 1234567"},
    "blob": "aGk=",
}


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")  # for the dry run of a refused delete
@pytest.mark.parametrize("data_type", VALUES)
def test_is_null_is_refused_on_a_type_without_a_null_index(client, make_class, back_end, data_type):
    name = make_class(prop("n", "int"), prop("value", data_type), invertedIndexConfig=INDEXES)
    client.data_object.create({"n": 0}, name)
    client.data_object.create({"n": 1, "value": VALUES[data_type]}, name)
    is_null = where("value", "IsNull", True)
    has_value = negated(is_null) if back_end.version >= "1.33" else where("value", "IsNull", False)
    calls = [
        lambda: client.query.get(name, ["n"]).with_where(is_null).do(),
        lambda: list(client.data_object.iterate(name, where=is_null)),
        lambda: client.batch.update_objects(name, {"n": 2}, where=has_value),
    ]
    if (back_end.version, data_type) != ("1.24", "blob"):  # for which the server has an error of its own
        calls.append(lambda: client.batch.delete_objects(name, has_value))

    for call in calls:
        with pytest.raises(QueryValueError, match="finds nothing with IsNull on 'value'"):
            call()

    assert sorted(each["properties"]["n"] for each in client.data_object.iterate(name)) == [0, 1]
