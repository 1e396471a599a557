"""A delete or an update by a filter changes the objects that the filter means, and no others."""

import pytest

from tests.support.definitions import prop, uid
from tests.support.filtered_writes import Notes, all_of, any_of, each_write, negated, where
from tests.support.stand_ins import answer
from weaviate.connect.protobuf import decode
from weaviate.exceptions import QueryValueError, UnexpectedStatusCodeException, WeaviateQueryError
from weaviate.local.server_settings import Settings

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

FIRST = where("n", "Equal", 0)
LATER = where("n", "GreaterThan", 1)
SEA = where("text", "Equal", "sea")
IN_EMPTY_LIST = {"path": ["n"], "operator": "ContainsAny", "valueInt": []}


@pytest.fixture
def notes():
    return Notes(["sea", "deep sea", "sea", "salt"])


MATCHING_EVERYTHING = {
    "Not": negated(IN_EMPTY_LIST),
    "Or in Not": negated(any_of(IN_EMPTY_LIST, where("n", "Equal", 9))),
    "And in Or in Not": negated(any_of(all_of(FIRST, IN_EMPTY_LIST))),
    "Not in And": all_of(negated(IN_EMPTY_LIST)),
    "ContainsAll": IN_EMPTY_LIST | {"operator": "ContainsAll"},
    "ContainsNone": any_of(IN_EMPTY_LIST | {"operator": "ContainsNone"}),
    "no operands": all_of(),
}


@each_write
@pytest.mark.parametrize("name", MATCHING_EVERYTHING)
def test_an_empty_list_that_would_match_everything_is_refused(notes, write, name):
    with pytest.raises(QueryValueError, match="^where.*empty"):
        write(notes, MATCHING_EVERYTHING[name])

    assert not notes.requests


def test_an_unknown_key_does_not_hide_an_empty_list(notes):
    with pytest.raises(QueryValueError, match=r"^where\.operands\[0\] has no key 'comment'"):
        notes.delete(negated(IN_EMPTY_LIST | {"comment": "to keep"}))

    assert not notes.requests


@each_write
def test_any_of_an_empty_list_matches_nothing(notes, write):
    assert write(notes, IN_EMPTY_LIST) == []
    assert write(notes, any_of(IN_EMPTY_LIST, FIRST)) == [0]


@each_write
@pytest.mark.parametrize("key", ["operand", "OPERANDS", "valeInt"])
@pytest.mark.parametrize("is_nested", [False, True])
def test_a_misspelled_key_is_refused(notes, write, key, is_nested):
    wrong = LATER | {key: [FIRST]}

    with pytest.raises(QueryValueError, match=f"where.*{key}"):
        write(notes, any_of(negated(wrong), FIRST, FIRST) if is_nested else wrong)

    assert not notes.requests


@each_write
@pytest.mark.parametrize(
    "given", [None, {}, [], "", False, all_of({}), all_of(None), FIRST | {"operator": "And"}], ids=str
)
def test_a_filter_that_says_nothing_is_refused(notes, write, given):
    with pytest.raises((TypeError, WeaviateQueryError), match="where"):
        write(notes, given)

    assert not notes.requests


@each_write
@pytest.mark.parametrize(("flag", "value"), [("dry_run", None), ("exact", "no"), ("exact", 0)])
def test_a_flag_must_be_a_bool(notes, write, flag, value):
    with pytest.raises(TypeError, match=f"^{flag} must"):
        write(notes, FIRST, **{flag: value})


ROWS = [{"id": uid(0), "n": 9}]


@pytest.mark.parametrize(
    ("changes", "options", "text"),
    [
        ({"n": 9}, {}, "say which objects"),
        ({"n": 9}, {"all_objects": "no"}, "^all_objects must"),
        ({"n": 9}, {"where": FIRST, "all_objects": True}, "together"),
        ({"n": 9}, {"all_objects": True, "uuid": "n"}, "are for rows"),
        ({"n": 9}, {"where": FIRST, "upsert": True}, "are for rows"),
        ({"n": 9}, {"all_objects": True, "wher": FIRST}, "wher.*where"),
        ({"n": 9}, {"where": FIRST, "parallel": 0}, "^parallel must"),
        ({"n": 9}, {"where": FIRST, "tenant": 1}, "^tenant must"),
        ({"n": object()}, {"where": FIRST}, "object"),
        ({}, {"where": FIRST}, "changes is empty"),
        (ROWS, {"where": FIRST}, "one dict of new values, list was"),
        (ROWS, {"all_objects": True}, "one dict"),
        (ROWS, {"tenant": 1}, "^tenant must"),
        (ROWS, {"exact": True}, "rows find their objects"),
        (b"rows", {}, "changes must be a dict"),
    ],
)
def test_an_update_with_unclear_arguments_changes_nothing(notes, changes, options, text):
    with pytest.raises((TypeError, ValueError), match=text):
        notes.client.batch.update_objects("Note", changes, **{"tenant": "a"} | options)

    assert notes.changed() == []


def test_an_update_reaches_its_rows_or_all_objects_of_its_tenant(notes):
    notes.client.batch.update_objects("Note", ROWS, tenant="a", upsert=True, parallel=1)
    assert notes.changed() == [0]

    assert notes.update(None, all_objects=True) == [0, 1, 2, 3]


@pytest.mark.parametrize("route", ["graphql", "search", "key of a tenant"])
@pytest.mark.parametrize("options", [{}, {"all": True}, {"exact": True}, {"exact": True, "all": True}], ids=str)
def test_a_dry_run_deletes_nothing_and_counts_what_the_delete_removes(route, options):
    notes = Notes(["sea", "salt"], query_api="graphql" if route == "graphql" else "search")
    if route == "key of a tenant":
        notes.answers["/v1/batch/objects"] = answer(403)

    assert notes.delete(SEA, dry_run=True, **options) == []
    preview = notes.result
    assert notes.delete(SEA, **options) == [0]

    for result, is_dry in (preview, True), (notes.result, False):
        assert (result["dryRun"], result["match"]["where"]["valueText"]) == (is_dry, "sea")
        assert [result["results"][key] for key in ("matches", "successful", "failed")] == [1, not is_dry, 0]


@pytest.mark.parametrize(("dry_run", "deleted"), [(True, []), (False, [0])])
def test_a_delete_that_is_sent_again_for_a_failed_shard_keeps_its_dry_run(dry_run, deleted):
    notes = Notes(["sea", "salt"], query_api="search", answers={"/v1/batch/objects": answer(403)})
    forward = notes.script

    def fail_verbose_replies(request, send):
        if request.target.endswith("BatchDelete") and decode("BatchDeleteRequest", request.content)["verbose"]:
            return answer(500, {"code": "unknown", "message": "batch delete reply"})
        return forward(request, send)

    notes.script = fail_verbose_replies

    assert notes.delete(FIRST, dry_run=dry_run, output="verbose") == deleted
    assert notes.result["results"]["matches"] == 1


def test_a_dry_run_updates_nothing(notes):
    assert notes.update(LATER, dry_run=True) == []
    notes.client.batch.update_objects("Note", ROWS, tenant="a", dry_run=True)

    assert notes.changed() == []


EXACT = {
    "Equal": (SEA, [0, 2]),
    "NotEqual": (where("text", "NotEqual", "sea"), [1, 3]),
    "ContainsAny": (where("text", "ContainsAny", ["deep", "salt"]), [3]),
    "ContainsAll": (where("text", "ContainsAll", ["deep sea", "sea"]), []),
    "ContainsNone": (where("text", "ContainsNone", ["sea", "salt"]), [1]),
    "Not": (negated(SEA), [1, 3]),
    "Not twice": (negated(negated(SEA)), [0, 2]),
    "And": (all_of(SEA, LATER), [2]),
    "Or": (any_of(SEA, LATER), [0, 2, 3]),
    "And in Not": (negated(all_of(SEA, LATER)), [0, 1, 3]),
    "Or in Not": (negated(any_of(SEA, LATER)), [1]),
    "two texts": (any_of(all_of(SEA, LATER), all_of(negated(SEA), negated(LATER))), [1, 2]),
    "only texts": (any_of(SEA, where("text", "Equal", "salt")), [0, 2, 3]),
    "no text": (LATER, [2, 3]),
}


@each_write
@pytest.mark.parametrize(("given", "meant"), EXACT.values(), ids=EXACT)
def test_an_exact_write_compares_whole_texts(notes, write, given, meant):
    assert write(notes, given, exact=True) == meant


@pytest.fixture
def _ranges_in_client(monkeypatch):
    monkeypatch.setattr("weaviate._scan.object_reader._UUIDS_PER_PAGE", 2)
    monkeypatch.setattr("weaviate._query.match_finder._OBJECT_COST", 0)
    monkeypatch.setattr("weaviate._query.match_finder._REQUEST_COST", 0)


@each_write
@pytest.mark.usefixtures("_ranges_in_client")
def test_an_exact_write_compares_whole_texts_if_the_client_checks_a_wide_range_itself(write):
    notes = Notes(["sea", "deep sea"] * 3)

    assert write(notes, all_of(SEA, LATER), exact=True) == [2, 4]


@pytest.mark.usefixtures("_ranges_in_client")
@pytest.mark.parametrize(
    ("given", "meant"), [(LATER, [2, 3, 4, 5, 2**40]), (where("n", "LessThan", 4), [-(2**40), 0, 1, 2, 3])]
)
def test_an_update_by_a_wide_range_reaches_its_integers_beyond_32_bits(given, meant):
    notes = Notes(["sea"] * 6)
    notes.put(2**40, "sea", uid(6))
    notes.put(-(2**40), "sea", uid(7))

    assert notes.update(given) == meant


@pytest.mark.usefixtures("_small_pages")
def test_an_update_by_search_messages_reaches_the_matches_of_all_pages():
    assert Notes(["sea"] * 7, query_api="search").update(LATER) == [2, 3, 4, 5, 6]


@pytest.mark.parametrize(("exact", "meant"), [(True, [0, 2, 3]), (False, [0, 1, 2, 3])])
@pytest.mark.parametrize("batch_size", [1, 4])
def test_an_iteration_shows_what_a_write_would_reach(notes, exact, meant, batch_size):
    options = {"where": any_of(SEA, LATER), "exact": exact, "batch_size": batch_size}

    assert [
        note["properties"]["n"] for note in notes.client.data_object.iterate("Note", tenant="a", **options)
    ] == meant


@each_write
def test_another_write_is_refused_before_it_changes_other_texts(notes, write):
    with pytest.raises(QueryValueError, match=r"exact=True.*exact=False"):
        write(notes, SEA)

    assert notes.changed() == []


def test_an_exact_delete_spares_an_object_that_has_just_been_changed(notes):
    notes.before_delete_of(uid(2), lambda: notes.put(2, "salt"))

    assert notes.delete(SEA, exact=True) == [0]


def test_an_exact_delete_refuses_a_not_with_two_operands(notes):
    with pytest.raises(QueryValueError, match="Not takes one operand"):
        notes.delete({"operator": "Not", "operands": [SEA, SEA]}, exact=True)


@pytest.fixture
def _small_pages(monkeypatch):
    monkeypatch.setattr("weaviate._scan.object_reader._UUIDS_PER_PAGE", 2)


@pytest.mark.usefixtures("_small_pages")
@pytest.mark.parametrize(
    ("options", "listed", "deleted"),
    [({}, 6, 6), ({"all": False}, 3, 3), ({"all": True}, 6, 6), ({"all": True, "dry_run": True}, 3, 0)],
)
def test_an_exact_delete_stops_at_the_server_s_limit_only_on_request(options, listed, deleted):
    notes = Notes(["sea"] * 6, settings=Settings(maximum_results=3))

    assert notes.delete(SEA, exact=True, output="verbose", **options) == list(range(deleted))

    results = notes.result["results"]
    assert (results["limit"], results["matches"], results["successful"]) == (3, 6, deleted)
    assert [item["id"] for item in results["objects"]] == [uid(number) for number in range(listed)]


@pytest.mark.usefixtures("_small_pages")
def test_an_exact_delete_counts_the_failures_of_all_pages():
    notes = Notes(["sea"] * 3)
    notes.direct.schema.update_class_shard("Note", "READONLY", "a")

    assert notes.delete(SEA, exact=True) == []
    assert notes.result["results"]["failed"] == 3


@pytest.mark.usefixtures("_small_pages")
def test_a_delete_by_a_reference_means_the_matches_from_before_its_first_page():
    notes = Notes(["sea"])
    for number in range(1, 5):
        notes.put(number, "sea", cites=[{"beacon": f"weaviate://localhost/Note/{uid(number - 1)}"}])

    assert notes.delete(SEA | {"path": ["cites", "Note", "text"]}, exact=True) == [1, 2, 3, 4]
    assert notes.result["results"]["objects"] is None


def test_a_filter_that_contains_itself_is_refused(notes):
    endless = all_of(FIRST)
    endless["operands"].append(endless)

    with pytest.raises(QueryValueError, match="nested too deeply"):
        notes.delete(endless)


def test_a_pattern_is_refused_only_if_it_reaches_a_text_by_one_of_its_words():
    notes = Notes(["Sea\nsalt", "deep water"])

    assert notes.delete(where("text", "Like", "SEA*")) == [0]
    with pytest.raises(QueryValueError, match="deep water"):
        notes.delete(where("text", "Like", "wat*"))


def test_every_round_of_a_delete_by_words_compares_words():
    notes = Notes(["deep sea"] * 3, settings=Settings(maximum_results=2))

    assert notes.delete(SEA, all=True, exact=False) == [0, 1, 2]


def test_a_text_that_stands_for_null_leaves_the_matches_alone(notes):
    result = notes.client.batch.update_objects("Note", {"n": "-"}, where=FIRST, tenant="a", null="-")

    assert (result.unchanged, notes.changed()) == (1, [])


def test_an_update_has_the_values_that_its_columns_are_converted_to(notes):
    notes.client.batch.update_objects("Note", {"n": "7"}, where=FIRST, tenant="a")

    (note,) = notes.client.data_object.iterate("Note", where=where("n", "Equal", 7), tenant="a")
    assert note["id"] == uid(0)


def test_a_filter_may_have_a_single_value_in_place_of_a_list(notes):
    assert notes.delete(where("n", "ContainsAny", 1)) == [1]


def test_an_exact_delete_by_a_field_needs_one_search(notes):
    notes.direct.schema.property.create("Note", prop("file", "text", tokenization="field"))
    notes.put(4, "sea", file="a.pdf")

    assert notes.delete(all_of(where("file", "Equal", "a.pdf"), LATER), exact=True) == [4]
    assert sum(b"{Get{" in (request.content or b"") for request in notes.requests) == 1


def test_a_forbidden_delete_stays_forbidden_if_messages_are_blocked():
    notes = Notes(["sea"], query_api="search", answers={"/v1/batch/": answer(403), "BatchDelete": answer(404)})

    with pytest.raises(UnexpectedStatusCodeException, match="403"):
        notes.delete(FIRST)


class ExpiredNotes(Notes):
    """The first of two notes has expired, and queries hide it."""

    def __init__(self):
        super().__init__(["sea", "sea"])
        self.direct.schema.property.create("Note", prop("until", "date"))
        expiry = {"enabled": True, "deleteOn": "until", "defaultTtl": 0, "filterExpiredObjects": True}
        self.direct.schema.update_config("Note", {"objectTtlConfig": expiry})
        self.put(0, "sea", until="2020-01-01T00:00:00Z")


def test_a_filter_that_needs_a_check_deletes_expired_objects_but_does_not_update_them():
    given = all_of(SEA, where("text", "IsNull", False))

    assert ExpiredNotes().delete(given, exact=True) == [0, 1]
    with pytest.warns(UserWarning, match="can't check them"):
        assert ExpiredNotes().update(given) == [1]


@each_write
def test_an_exact_write_reaches_an_expired_object_that_matches_another_condition(write):
    notes = ExpiredNotes()
    notes.put(2, "salt", until="2020-01-01T00:00:00Z")
    notes.put(3, "deep sea", until="2020-01-01T00:00:00Z")

    assert write(notes, any_of(where("text", "Equal", "deep"), FIRST, where("n", "Equal", 2)), exact=True) == [0, 2]


def test_the_key_of_a_tenant_updates_its_expired_objects_with_all_others():
    notes = ExpiredNotes()
    notes.answers["/v1/objects?"] = answer(403, {"error": [{"message": "forbidden action"}]})

    assert notes.update(None, all_objects=True) == [0, 1]


def test_an_update_warns_before_it_may_leave_a_wrong_vector(notes):
    notes.answers["/schema"] = answer(403)

    with pytest.raises(UserWarning, match="Without the permissions"):
        notes.client.batch.update_objects("Note", {"text": None}, where=FIRST, tenant="a")

    assert notes.changed() == []
