"""A delete or an update by a length checks its matches.

tests/server/query/test_known_faults.py shows these bugs on real servers. Here, local mode imitates them.
"""

import re
import warnings

import pytest

from tests.support.definitions import prop, stored, uid
from tests.support.filtered_writes import all_of, any_of, each_write, negated, where
from tests.support.stand_ins import answer
from tests.unit.query.wrong_indexes import LENGTHS, NOT_THREE, UNINDEXED, WrongIndexes
from weaviate import Client
from weaviate.exceptions import QueryValueError, UnexpectedStatusCodeException
from weaviate.local.server_settings import Settings

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")


def on_version(version, *notes, **options):
    meta = answer(200, {"version": version})
    return WrongIndexes(*notes, answers={"/v1/meta": meta}, **options)


@each_write
@pytest.mark.parametrize(("length", "meant"), [(0, [0, 1, 2, 3]), (3, [1, 3, 4])])
def test_a_negated_length_means_the_real_length_on_a_server_without_not(write, length, meant):
    notes = on_version("1.32.0", *LENGTHS)

    assert write(notes, where("len(text)", "NotEqual", length)) == meant
    assert not any(re.search(rb"\bNot\b", request.content or b"") for request in notes.requests)


@each_write
@pytest.mark.parametrize("version", ["1.28.4", "1.32.0", "1.39.0"])
def test_a_text_that_has_a_length_only_in_the_index_is_spared(write, version):
    notes = on_version(version, ("sea", "sea"), ("Sea!", "sea"), ("Sea!", "sea"))

    assert write(notes, any_of(where("len(text)", "Equal", 3), where("n", "Equal", 2))) == [0, 2]


@each_write
@pytest.mark.parametrize("version", ["1.32.0", "1.39.0"])
def test_matches_beyond_the_server_s_limit_are_checked_too(write, version):
    texts = ["Sea!", "sea", "sea", "sea", "sea", "Sea!", "sea"]
    notes = on_version(version, *[(text, "sea") for text in texts], settings=Settings(maximum_results=4))

    assert write(notes, where("len(text)", "Equal", 3)) == [1, 2, 3, 4, 6]


def test_a_delete_raises_if_wrong_matches_fill_a_whole_request(monkeypatch):
    monkeypatch.setattr("weaviate._query.workarounds.checked_matches.FEW", 2)
    notes = on_version("1.32.0", ("Sea!", "sea"), ("Sea!", "sea"), ("sea", "sea"), settings=Settings(maximum_results=2))

    with pytest.raises(QueryValueError, match="keeps the old length and null state of 'text'"):
        notes.delete(where("len(text)", "Equal", 3))

    assert notes.changed() == []


def test_a_dry_run_leaves_out_the_wrong_matches_that_the_server_lists():
    notes = on_version("1.39.0", ("Sea!", "sea"), *[("sea", "sea")] * 3, settings=Settings(maximum_results=2))

    notes.delete(where("len(text)", "Equal", 3), dry_run=True)

    assert notes.result["results"]["matches"] == 3


def test_an_object_stays_a_match_if_its_real_length_satisfies_another_operand():
    notes = on_version("1.32.0", *LENGTHS)

    assert notes.delete(any_of(where("len(text)", "NotEqual", 0), where("len(text)", "Equal", 0))) == [0, 1, 2, 3, 4]


def test_a_check_that_an_old_server_refuses_is_only_logged(caplog):
    notes = on_version("1.32.0", *LENGTHS[:2])
    notes.answers["graphql"] = answer(403)

    assert notes.delete(NOT_THREE) == [1]
    assert "wrong lengths in the index has failed" in caplog.text


def test_local_mode_spares_a_missing_text_and_deletes_an_expired_match():
    client = Client(":memory:")
    expiry = {"enabled": True, "deleteOn": "at", "filterExpiredObjects": True}
    settings = {"invertedIndexConfig": {"indexPropertyLength": True}, "objectTtlConfig": expiry}
    client.schema.create_class({"class": "Note", "properties": [prop("text", "text"), prop("at", "date")], **settings})
    client.data_object.create({"at": "2200-01-01T00:00:00Z"}, "Note")
    expired = client.data_object.create({"text": "sea", "at": "2020-01-01T00:00:00Z"}, "Note")

    with warnings.catch_warnings(action="error"):
        result = client.batch.delete_objects("Note", where("len(text)", "NotEqual", 0), output="verbose")

    assert [each["id"] for each in result["results"]["objects"]] == [expired]


def local_notes(*notes):
    client = Client(":memory:")
    properties = [prop("n", "int"), prop("text", "text"), prop("error", "text")]
    settings = {"indexPropertyLength": True}
    client.schema.create_class({"class": "Note", "properties": properties, "invertedIndexConfig": settings})
    for number, note in enumerate(notes):
        client.data_object.create({"n": number, **note}, "Note", uid(number))
    return client


def left_after_delete(client, given):
    client.batch.delete_objects("Note", given)
    return [note["n"] for note in stored(client, "Note").values()]


@pytest.mark.parametrize(
    "has_text", [where("len(text)", "NotEqual", 0), negated(where("len(text)", "LessThan", 1))], ids=["NotEqual", "Not"]
)
def test_local_mode_spares_a_missing_text(has_text):
    client = local_notes({}, {"text": "sea"}, {"text": ""}, {"text": "salt"})

    assert left_after_delete(client, all_of(has_text, where("n", "LessThan", 3))) == [0, 2, 3]


def test_an_or_reaches_an_object_without_values_that_its_other_operand_means():
    client = local_notes({}, {"error": "timeout", "text": "sea"}, {"error": "", "text": "sea"})

    assert left_after_delete(client, any_of(where("len(error)", "NotEqual", 0), where("len(text)", "Equal", 0))) == [2]


def test_an_or_reaches_more_matches_than_the_server_lists():
    notes = on_version("1.32.0", (None, UNINDEXED), *[("sea", "sea")] * 3, settings=Settings(maximum_results=2))

    assert notes.delete(any_of(where("len(text)", "NotEqual", 0), where("n", "Equal", 0)), all=True) == [0, 1, 2, 3]


def test_more_right_matches_than_the_server_lists_are_all_deleted():
    notes = on_version("1.32.0", *[("salt", "salt")] * 3, settings=Settings(maximum_results=2))

    assert notes.delete(NOT_THREE, all=True) == [0, 1, 2]


def test_each_length_of_a_filter_is_checked():
    notes = on_version("1.32.0", ("sea", UNINDEXED), ("salt", "salt"), settings=Settings(maximum_results=2))

    assert notes.delete(all_of(where("len(text)", "NotEqual", 9), NOT_THREE)) == [1]


def test_a_filter_with_only_right_matches_gets_no_uuids():
    notes = on_version("1.32.0", *LENGTHS[:2])

    assert notes.delete(NOT_THREE) == [1]
    assert uid(1).encode() not in notes.requests[-1].content


def searches(notes):
    return [request for request in notes.requests if b"Get" in (request.content or b"")]


@pytest.mark.parametrize("version", ["1.32.0", "1.33.0", "unknown"])
def test_the_check_takes_one_sorted_search(version):
    notes = on_version(version, *LENGTHS[:2])

    assert notes.delete(NOT_THREE) == [1]
    assert [b"sort" in each.content for each in searches(notes)] == [True]  # see `LookUps.all_rows`


def test_the_server_reports_an_unknown_property():
    with pytest.raises(UnexpectedStatusCodeException, match="txet"):
        on_version("1.32.0", *LENGTHS).delete(where("len(txet)", "NotEqual", 0))


@each_write
@pytest.mark.parametrize(
    ("given", "meant"),
    [
        (where("owners", "IsNull", True), [0]),
        (where("owners", "IsNull", False), [2]),
        (where("len(owners)", "Equal", 0), [0]),
    ],
)
def test_a_list_that_an_update_has_filled_is_spared(write, given, meant):
    notes = on_version("1.28.4")
    notes.direct.schema.property.create("Note", prop("owners", "int[]"))
    for number, (owners, indexed) in enumerate([([], ""), ([7], ""), ([7], "x")]):
        notes.put(number, "sea", owners=owners, indexed=indexed)

    assert write(notes, given) == meant


@pytest.mark.parametrize("given", [NOT_THREE, negated(where("len(text)", "Equal", 3))])
def test_a_match_that_gets_another_length_after_the_check_is_spared(given):
    notes = on_version("1.32.0", *LENGTHS)
    notes.before_delete_of("len(text)", lambda: notes.put(1, "sea", indexed="sea"))

    assert notes.delete(given) == [3, 4]
