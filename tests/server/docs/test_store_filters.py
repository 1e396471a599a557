"""The filters that the stores for frameworks share answer by the metadata as it was given. They need no framework.

tests/docs/framework_checks/check_drawn_filters.py compares drawn filters with the frameworks' own functions.
"""

import math
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from uuid import uuid4

import pytest

from tests.support.servers import NEWEST
from tests.support.shared_servers import WITH_USERS
from tests.support.stand_ins import DisguisedLocalMode
from weaviate import AuthApiKey, Client
from weaviate.frameworks._filters import EVERYTHING, And, Not, compare, matches
from weaviate.frameworks._records import Record, Records
from weaviate.rbac import Permissions

EAST = [1.0, 0.0]

RULES = [
    ("report.pdf", "==", "report.pdf", True),
    (" report.pdf", "==", "report.pdf", False),
    ("", "==", "", True),
    (["keep", "legal"], "==", "keep", True),
    (["keep", "legal"], "==", ["keep", "legal"], True),
    ([1, 12], ">", 5, True),
    ([1, math.inf], ">", 5, False),
    ({"a": 1}, "==", {"a": 1}, True),
    ("12", "==", 12, True),
    (12, "==", "12", True),
    ("12", "<", 5, False),
    ("12.0", "==", "12", False),
    ("007", "==", 7, False),
    ("true", "==", True, True),
    ("true", "==", 1, False),
    (Decimal("19.90"), "==", 19.9, True),
    (Path("a.pdf"), "==", "a.pdf", True),
    ("iv", "<", 5, False),
    ("iv", ">", 5, False),
    (2**53 + 1, "==", 2**53, False),
    (2**53 + 1, ">", 2**53, True),
    (math.inf, ">", 0, True),
    (math.nan, ">=", 0, False),
    ("2026-03-01T11:00:00+02:00", "==", datetime(2026, 3, 1, 9, tzinfo=UTC), True),
    ("2026-03-01T00:30:00+02:00", "<", "2026-02-28T23:00:00Z", True),
    ("2026-03-01T00:30:00+02:00", "<", date(2026, 3, 1), False),
    ("2026-03-01T09:00:00", "==", "2026-03-01T09:00:00Z", False),
    ("2015-03", "<", date(2020, 1, 1), True),
    ("06/15/2026", "<", date(2020, 1, 1), False),
    ("unknown", ">", date(2020, 1, 1), False),
    ("first\nsecond", "has_text", "second", True),
    ("Annual REPORT", "has_text_in_any_case", "report", True),
    ("2026-03-01T11:00:00+02:00", "has_text", "+02", True),
]


def ids(records):
    return sorted(record.id for record in records)


def in_a_row(values, key="page"):
    """Return a document for each value. A later one is farther from the east."""
    angles = (3 * number / len(values) for number in range(len(values)))
    return [
        Record(f"{number:05}", "eels", {key: value}, [math.cos(angle), math.sin(angle)])
        for number, (value, angle) in enumerate(zip(values, angles, strict=True))
    ]


@pytest.fixture
def class_name():
    return f"Store{uuid4().hex}"


@pytest.fixture
def local():
    return DisguisedLocalMode()


@pytest.mark.parametrize(("value", "operator", "wanted", "is_match"), RULES, ids=repr)
def test_a_value_matches_by_the_rules(value, operator, wanted, is_match):
    assert matches(compare("key", operator, [wanted]), "id", {"key": value}) == is_match


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("first", ["text", 3, True, ["text"], [3]], ids=repr)
def test_no_result_depends_on_the_first_value_of_another_tenant(class_name, first):
    with Client(":memory:") as client:
        Records(client.with_options(tenant="acme"), class_name).write([Record("first", None, {"key": first})])
        records = Records(client.with_options(tenant="globex"), class_name)
        given = in_a_row([value for value, *_ in RULES], "key")
        records.write(given)

        for _, operator, wanted, _ in RULES:
            for filter in compare("key", operator, [wanted]), Not(compare("key", operator, [wanted])):
                expected = ids(record for record in given if matches(filter, record.id, record.metadata))
                assert (ids(records.find(filter)), records.count(filter)) == (expected, len(expected)), filter


def test_two_keys_with_one_property_are_both_seen(local):
    records = Records(local.client(), "Notes")
    records.write([Record("both", None, {1: "a", "1": "b"}), Record("other", None, {"1": "c"})])

    records.delete(Not(compare("1", "==", ["b"])))

    assert ids(records.find(EVERYTHING)) == ["both"]


def test_a_search_sees_a_value_of_another_type_that_another_program_has_just_written(local):
    records = Records(local.client(), "Notes")
    records.write(in_a_row([1, 2]))
    filter = compare("page", "==", [7])
    assert records.vector_search(EAST, filter, 1) == []

    Records(local.client(), "Notes").write([Record("late", None, {"page": [7, 8]}, EAST)])

    assert [record.id for record, _ in records.vector_search(EAST, filter, 1)] == ["late"]


@pytest.mark.parametrize(
    ("values", "operator", "wanted"),
    [
        ([f"{number % 50}.pdf" for number in range(200)], "==", "7.pdf"),
        (range(200), ">", 190),
        ([number % 50 == 0 for number in range(200)], "==", True),
        ([["sea", f"tag{number % 50}"] for number in range(200)], "==", "tag7"),
        ([f"2026-03-01T{number // 60:02}:{number % 60:02}:00Z" for number in range(200)], ">", "2026-03-01T03:10:00Z"),
    ],
    ids=["text", "number", "boolean", "list", "time"],
)
@pytest.mark.parametrize("is_negated", [False, True])
def test_a_search_by_a_key_with_one_type_takes_one_request(local, values, operator, wanted, is_negated):
    records = Records(local.client(), "Notes")
    records.write(in_a_row(values))
    filter = Not(compare("page", operator, [wanted])) if is_negated else compare("page", operator, [wanted])
    records.vector_search(EAST, filter, 3)  # the client learns which API answers queries
    before = len(local.requests)

    found = [
        records.vector_search(EAST, filter, 3),
        records.hybrid_search("eels", EAST, 0.5, filter, 3),
        records.keyword_search("eels", filter, 3),
    ]

    assert [len(hits) for hits in found] == [3, 3, 3]
    assert len(local.requests) - before == 3


def test_the_second_search_by_a_mixed_key_takes_one_request_too(local):
    records = Records(local.client(), "Notes")
    records.write(in_a_row([1, "iv"] * 50))
    first = records.vector_search(EAST, compare("page", "<", [5]), 3)
    before = len(local.requests)

    assert records.vector_search(EAST, compare("page", "<", [5]), 3) == first
    assert [record.id for record, _ in first] == ["00000", "00002", "00004"]
    assert len(local.requests) - before == 1


def test_a_delete_spares_a_document_that_got_another_value_after_it_was_read(local, monkeypatch):
    client = local.client()
    records = Records(client, "Notes")
    records.write([Record(name, None, {"state": "draft"}) for name in ("old", "published")])
    delete = type(client.batch).delete_objects

    def after_another_writer(*arguments, **options):
        late = [Record("published", None, {"state": "final"}), Record("new", None, {"state": " draft"})]
        Records(local.client(), "Notes").write(late)
        return delete(*arguments, **options)

    monkeypatch.setattr(type(client.batch), "delete_objects", after_another_writer)

    assert records.delete(compare("state", "==", ["draft"])) == 1
    assert ids(records.find(EVERYTHING)) == ["new", "published"]


def test_a_delete_reads_the_type_that_a_key_has_in_a_recreated_class(local):
    client = local.client()
    stale = Records(client, "Notes")
    stale.write([Record("a", None, {"page": "iv"})])
    client.schema.delete_class("Notes")
    Records(client, "Notes").write([Record("b", None, {"page": 3}), Record("c", None, {"page": 4})])

    stale.delete(Not(compare("page", "==", [3])))

    assert ids(stale.find(EVERYTHING)) == ["b"]


@pytest.mark.starts_server(NEWEST)
def test_a_key_for_one_class_and_its_data_can_filter(server, class_name):
    url = server(NEWEST, WITH_USERS).url
    with Client(url, AuthApiKey("root-key")) as root:
        Records(root, class_name).write(in_a_row([3, "iv", ["iv", "v"], 12]))
        name = class_name.lower()
        data = Permissions.data(class_name, read=True, delete=True)
        root.roles.create(name, [Permissions.classes(class_name, read=True), data])
        key = root.users.create(name)
        root.users.assign_roles(name, name)

    with Client(url, AuthApiKey(key)) as client:
        records = Records(client, class_name)
        others = Not(compare("page", "==", ["iv"]))

        assert len(records.vector_search(EAST, others, 4)) == records.count(others) == records.delete(others) == 2
        assert ids(records.find(EVERYTHING)) == ["00001", "00002"]


@pytest.mark.stress
@pytest.mark.starts_server(NEWEST)
def test_more_documents_in_between_than_a_server_returns_at_once(server, class_name):
    with Client(server(NEWEST).url) as client:
        records = Records(client, class_name)
        given = in_a_row([1, *["iv"] * 10_500, *[["v", "vi"]] * 10_500])
        records.write(given)
        late = And([compare("page", "==", ["v"]), Not(compare("page", "==", [1]))])

        hits = records.vector_search(EAST, late, 3)

        assert [record.metadata["page"] for record, _ in hits] == [["v", "vi"]] * 3
        assert hits[0][1] == pytest.approx(given[10_501].vector[0], abs=0.01)
        assert records.count(late) == records.delete(late) == 10_500
        assert records.count(EVERYTHING) == 10_501
