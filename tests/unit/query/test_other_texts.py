"""A write by a dict is refused if words and whole texts select different objects, however many objects match."""

import json
import re
from datetime import UTC, datetime, timedelta

import pytest

import weaviate
from tests.support.definitions import prop, stored, uid
from tests.support.expiring_classes import typed
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate.exceptions import QueryValueError
from weaviate.local.server_settings import Settings

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

SAMPLE = 2
WITH_DICTIONARY = {"chinese", "topics"}
PROPERTIES = [
    prop("name", "text"),
    prop("title", "text"),
    prop("tags", "text[]"),
    prop("code", "text", tokenization="whitespace"),
    prop("label", "text", tokenization="lowercase"),
    prop("grams", "text", tokenization="trigram"),
    prop("chinese", "text"),
    prop("topics", "text[]"),
    prop("size", "int"),
    prop("until", "date"),
    prop("folder", "Folder"),
]
FILE = {"class": "File", "vectorizer": "none", "properties": PROPERTIES}
File = typed(FILE | {"properties": PROPERTIES[:-1]})


@pytest.fixture(autouse=True)
def small_sample(monkeypatch):
    monkeypatch.setattr("weaviate._query.stored_texts._SAMPLE", SAMPLE)


class Files(DisguisedLocalMode):
    """A server with a file for each row. `direct` is the client of another program.

    The server claims that its class has the settings in `shown`, and the tokenization "gse", which local mode lacks.
    """

    def __init__(self, *rows, shown=(), **settings):
        super().__init__(settings=Settings(default_limit=1, default_query_limit=1))
        self.shown = dict(shown)
        self.direct = weaviate.Client(":memory:", transport=self.local)
        self.direct.schema.create_class({"class": "Folder", "properties": [prop("name", "text")]})
        self.direct.schema.create_class(FILE | settings)
        for number, row in enumerate(rows):
            self.direct.data_object.create(row, "File", uid(number))
        self.own = self.client(query_api="graphql")

    def script(self, request, send):
        response = super().script(request, send)
        if request.target != "/v1/schema/File":
            return response
        definition = response.json() | self.shown
        for each in definition["properties"]:
            if each["name"] in WITH_DICTIONARY:
                each["tokenization"] = "gse"
        return answer(200, definition)

    def delete(self, where, **options):
        return self.own.batch.delete_objects("File", where, **options)["results"]["successful"]

    def assert_refused(self, where, message):
        """A dry run has only the check of all matches. A delete also checks each part just before it is deleted."""
        before = self.left()
        for dry_run in True, False:
            with pytest.raises(QueryValueError, match=message):
                self.delete(where, dry_run=dry_run)
        assert self.left() == before

    def left(self):
        return list(stored(self.direct, "File").values())

    def queries(self):
        return [json.loads(each.content)["query"] for each in self.requests if each.target == "/v1/graphql"]


def text(path, operator, value):
    return {"path": path.split("."), "operator": operator, "valueText": value}


def name(operator, value):
    return text("name", operator, value)


def negated(where):
    return {"operator": "Not", "operands": [where]}


def both(*operands):
    return {"operator": "And", "operands": list(operands)}


def either(*operands):
    return {"operator": "Or", "operands": list(operands)}


IS_SMALL = {"path": ["size"], "operator": "LessThan", "valueInt": 5}

# The filter, the property, a value on which words and whole texts agree, and one on which they don't.
REACHED = {
    "Equal": (name("Equal", "draft"), "name", "draft", "last draft"),
    "negated NotEqual": (negated(name("NotEqual", "draft")), "name", "draft", "last draft"),
    "a prefix, and a text before it": (name("Like", "log*"), "name", "log one", "early log"),
    "a prefix, and a text after it": (name("Like", "log*"), "name", "log one", "old log"),
    "a prefix in a list": (text("tags", "Like", "log*"), "tags", ["log one"], ["old log"]),
    "a suffix": (name("Like", "*.pdf"), "name", "x.pdf", "x.pdf.bak"),
    "a pattern of two words": (name("Like", "* red sea"), "name", "big red sea", "sea of red"),
    "a phrase without a wildcard": (name("Like", "red sea"), "name", "red sea", "sea red"),
    "a pattern of stars": (name("Like", "*.*"), "name", "x.pdf", "notes"),
    "a pattern of trigrams": (text("grams", "Like", "***sea"), "grams", "redsea", "redseas"),
    "a prefix split at spaces": (text("code", "Like", "log*"), "code", "log one", "old log"),
    "a range with a star": (name("LessThan", "m *"), "name", "ben", "zoe adams"),
    "a range": (name("LessThan", "m"), "name", "ben", "zoe adams"),
    "a negated range": (negated(name("GreaterThan", "m")), "name", "ben", "m b"),
    "a negated inner wildcard": (negated(name("Like", "rep*pdf")), "name", "notes", "report.pdf"),
    "an item": (text("tags", "ContainsAny", ["work"]), "tags", ["work", "home"], ["after work"]),
    "an item with the words of two": (
        text("tags", "ContainsAll", ["work", "after work"]),
        "tags",
        ["work", "after work"],
        ["after work"],
    ),
    "a pattern with a stop word": (name("Like", "* the"), "name", "sea the", "the sea"),
    "a text with a dictionary": (text("chinese", "Equal", "sea"), "chinese", "sea", "red sea"),
    "items with a dictionary": (
        text("topics", "ContainsAll", ["work", "after work"]),
        "topics",
        ["work", "after work"],
        ["after work"],
    ),
    "single words": (name("ContainsAny", ["report", "notes"]), "name", "report", "annual report"),
    "a word that all must have": (name("ContainsAll", ["report"]), "name", "report", "report-2024.pdf"),
    "a word as a pattern": (name("Like", "report"), "name", "report", "annual report"),
    "negated single words": (negated(name("ContainsNone", ["report"])), "name", "report", "annual report"),
    "one of several phrases": (name("ContainsAny", ["notes", "red sea"]), "name", "notes", "sea red"),
    "a phrase split at spaces": (text("code", "ContainsAny", ["x", "b c"]), "code", "b c", "c b"),
    "a phrase in lower case": (text("label", "ContainsAny", ["b c"]), "label", "b c", "c b"),
}
SKIPPED = {
    "NotEqual": (name("NotEqual", "red sea"), "name", "red sea", "red wine"),
    "NotEqual with a dictionary": (text("chinese", "NotEqual", "sea"), "chinese", "sea", "red sea"),
    "negated Equal": (negated(name("Equal", "draft")), "name", "draft", "last draft"),
    "ContainsNone": (text("tags", "ContainsNone", ["work", "home"]), "tags", ["work"], ["after work"]),
    "NotEqual split at spaces": (text("code", "NotEqual", "b c"), "code", "b c", "b"),
    "a negated range": (negated(name("LessThan", "m")), "name", "ben", "zoe adams"),
    "a negated prefix": (negated(name("Like", "log*")), "name", "log one", "old log"),
    "an inner wildcard": (name("Like", "rep*pdf"), "name", "repdf", "report.pdf"),
    "a text that starts with the limit": (name("GreaterThan", "m"), "name", "m", "m b"),
    "a limit of two words": (name("GreaterThanEqual", "b z"), "name", "z", "c b"),
    "a stop word": (text("tags", "ContainsAny", ["A", "B"]), "tags", ["B"], ["A"]),
    "a negated item with the words of two": (
        negated(text("tags", "ContainsAll", ["work", "after work"])),
        "tags",
        ["work", "after work"],
        ["after work"],
    ),
}


@pytest.mark.parametrize(
    ("verb", "where", "key", "fitting", "other"),
    [
        *(pytest.param("also matches", *case, id=title) for title, case in REACHED.items()),
        *(pytest.param("skips", *case, id=title) for title, case in SKIPPED.items()),
    ],
)
def test_one_other_text_beyond_the_sample_stops_a_delete(verb, where, key, fitting, other):
    files = Files(*[{key: fitting}] * SAMPLE, {key: other})
    shown = other[0] if isinstance(other, list) else other

    files.assert_refused(where, f"of File {verb} objects whose {key} is '{shown}'")


@pytest.mark.parametrize("case", ["a suffix", "a range", "a negated inner wildcard", "a phrase split at spaces"])
def test_texts_on_which_both_agree_are_deleted(case):
    where, key, fitting, _ = REACHED[case]

    assert Files(*[{key: fitting}] * SAMPLE).delete(where) == SAMPLE


@pytest.mark.parametrize(
    ("where", "row"),
    [
        (name("ContainsAny", ["draft", "notes"]), {"name": "last draft"}),
        (name("Like", "draft"), {"name": "last draft"}),
        (text("code", "ContainsAny", ["b-1"]), {"code": "b-1 c-2"}),
        (text("label", "ContainsAny", ["b-1"]), {"label": "b-1 c-2"}),
    ],
    ids=str,
)
def test_single_words_ask_for_words(where, row):
    assert Files(row).delete(where) == 1
    assert Files(*[row] * (SAMPLE + 1)).delete(where) == SAMPLE + 1


@pytest.mark.parametrize("are_too_many", [False, True], ids=["by an aggregate", "by pages"])
def test_a_word_that_is_a_whole_text_beyond_the_sample_stops_a_write(are_too_many):
    files = Files(*[{"name": "annual report"}] * SAMPLE, {"name": "report"})
    where = name("ContainsAny", ["report", "notes"])
    if are_too_many:
        texts = {"name": {"topOccurrences": [{"value": str(number), "occurs": 1} for number in range(10_001)]}}
        files.answers["topOccurrences"] = answer(200, {"data": {"Aggregate": {"File": [texts]}}})

    files.assert_refused(where, "whose name is 'annual report'")
    with pytest.raises(QueryValueError, match="whose name is 'annual report'"):
        files.own.batch.update_objects("File", {"size": 1}, where=where)


@pytest.mark.parametrize("are_too_many", [False, True], ids=["by an aggregate", "by pages"])
def test_a_word_that_is_the_whole_text_of_no_match_stays_a_word(are_too_many):
    files = Files({"name": "report", "size": 2}, *[{"name": "annual report", "size": 1}] * (SAMPLE + 1))
    if are_too_many:
        texts = {"name": {"topOccurrences": [{"value": str(number), "occurs": 1} for number in range(10_001)]}}
        files.answers["topOccurrences"] = answer(200, {"data": {"Aggregate": {"File": [texts]}}})

    files.delete(both(name("ContainsAny", ["report"]), {"path": ["size"], "operator": "Equal", "valueInt": 1}))

    assert files.left() == [{"name": "report", "size": 2}]


def test_a_word_that_is_a_whole_text_behind_a_reference_stops_a_write():
    files = Files()
    for number, each in enumerate([*["annual report"] * SAMPLE, "report"]):
        files.direct.data_object.create({"name": each}, "Folder", uid(number))
        link = [{"beacon": f"weaviate://localhost/Folder/{uid(number)}"}]
        files.direct.data_object.create({"name": "draft", "folder": link}, "File", uid(number))

    files.assert_refused(text("folder.Folder.name", "ContainsAny", ["report"]), "is 'annual report'")


def test_a_word_that_spares_objects_stays_a_word():
    files = Files({"name": "report", "size": 1}, {"name": "annual report"}, {"name": "notes"})
    small = {"path": ["size"], "operator": "Equal", "valueInt": 1}

    files.delete({"operator": "Or", "operands": [negated(name("ContainsAny", ["report"])), small]})

    assert files.left() == [{"name": "annual report"}]


def test_an_exact_word_beside_a_pattern_needs_no_check():
    files = Files({"name": "report", "title": "draft"}, {"name": "annual report", "title": "draft"})

    files.delete(both(name("ContainsAny", ["report"]), text("title", "Like", "dra*")), exact=True)

    assert files.left() == [{"name": "annual report", "title": "draft"}]


@pytest.mark.parametrize(("exact", "deleted"), [(True, 1), (False, 2)])
def test_exact_says_if_single_words_are_whole_texts(exact, deleted):
    files = Files({"name": "report"}, {"name": "annual report"})

    assert files.delete(name("ContainsAny", ["report", "notes"]), exact=exact) == deleted


@pytest.mark.parametrize(
    ("where", "row", "refusal"),
    [
        (
            both(text("title", "Like", "Ti*"), name("ContainsAny", ["x.pdf", "y.pdf"])),
            {"title": "Tides", "name": "x.pdf.bak"},
            r"whose name is 'x\.pdf\.bak', although the filter has 'x\.pdf', 'y\.pdf'\. To compare whole values",
        ),
        (name("Like", "log*"), {"name": "old log"}, r"has 'log\*'\. To match whole values by Like.* exact=False"),
    ],
    ids=["values", "pattern"],
)
def test_a_refusal_names_the_condition_that_words_get_wrong(where, row, refusal):
    with pytest.raises(QueryValueError, match=refusal):
        Files(row).delete(where)


def test_a_text_behind_a_reference_is_checked_beyond_the_sample():
    files = Files()
    for number, each in enumerate([*["draft"] * SAMPLE, "last draft"]):
        files.direct.data_object.create({"name": each}, "Folder", uid(number))
        link = [{"beacon": f"weaviate://localhost/Folder/{uid(number)}"}]
        files.direct.data_object.create({"name": "draft", "folder": link}, "File")

    files.assert_refused(text("folder.Folder.name", "Equal", "draft"), r"whose folder\.Folder\.name is 'last draft'")


def test_each_condition_is_checked_beyond_the_sample():
    rows = [*[{"name": "draft", "title": "tides"}] * SAMPLE, {"name": "draft", "title": "old tides"}]

    Files(*rows).assert_refused(
        both(name("Equal", "draft"), text("title", "Equal", "tides")), "whose title is 'old tides'"
    )


def test_a_prefix_is_checked_between_the_matches_of_another_condition():
    rows = [{"name": "log one"}, {"name": "log two"}, {"name": "old log"}]
    ends = [{"name": "log", "size": 1}, {"name": "zebra", "size": 1}]

    Files(*ends, *rows).assert_refused(either(name("Like", "log*"), IS_SMALL), "whose name is 'old log'")


def test_a_prefix_in_a_list_is_checked_between_the_first_and_the_last_list():
    rows = [{"tags": ["alp", "log"]}, {"tags": ["zoo", "log"]}, {"tags": ["old log"]}]

    Files(*rows).assert_refused(text("tags", "Like", "log*"), "whose tags is 'old log'")


def test_other_texts_pass_where_another_condition_decides():
    files = Files({"name": "last draft", "size": 1}, {"name": "red wine", "size": 9})

    assert files.delete(both(name("NotEqual", "red sea"), IS_SMALL, name("NotEqual", "last draft"))) == 0
    assert files.delete(either(name("Equal", "draft"), IS_SMALL)) == 1


@pytest.mark.parametrize(
    ("condition", "names"),
    [
        (name("Equal", "draft"), ["last draft", "old draft"]),
        (name("NotEqual", "red sea"), ["notes", "red wine"]),
        (name("Like", "log*"), ["notes", "tides"]),
    ],
    ids=["reached", "skipped", "no match"],
)
def test_all_objects_are_deleted_that_another_condition_selects(condition, names):
    assert Files(*({"name": each, "size": 1} for each in names)).delete(either(condition, IS_SMALL)) == 2


def test_a_skipped_text_is_found_beside_one_that_another_condition_decides():
    files = Files({"name": "red wine", "size": 9}, {"name": "red sea", "size": 9})

    files.assert_refused(either(name("NotEqual", "red sea"), IS_SMALL), "skips objects whose name is 'red wine'")


def test_an_exact_update_checks_its_pattern():
    files = Files({"name": "old log"})

    with pytest.raises(QueryValueError, match="whose name is 'old log'"):
        files.own.batch.update_objects("File", {"size": 1}, where=name("Like", "log*"), exact=True)

    assert files.left() == [{"name": "old log"}]


@pytest.mark.parametrize("is_typed", [False, True], ids=["exact", "typed"])
def test_a_pattern_is_checked_only_for_the_objects_that_the_whole_value_beside_it_selects(is_typed):
    rows = [{"title": "tides", "name": "log one"}, {"title": "old tides", "name": "old log"}]
    files = Files(*rows)
    where = both(text("title", "Equal", "tides"), name("Like", "log*"))

    if is_typed:
        files.delete((File.title == "tides") & File.name.like("log*"))
    else:
        files.delete(where, exact=True)

    assert files.left() == rows[1:]


def test_a_pattern_is_checked_beside_a_whole_value():
    files = Files({"title": "tides", "name": "old log"})

    with pytest.raises(QueryValueError, match="whose name is 'old log'"):
        files.delete(both(text("title", "Equal", "tides"), name("Like", "log*")), exact=True)


def test_the_pages_of_a_suffix_are_read_without_the_star():
    files = Files({"name": "notes"}, *[{"name": "x.pdf"}] * SAMPLE)

    assert files.delete(name("Like", "*.pdf")) == SAMPLE

    _sample, *others = files.queries()
    assert {each for query in others for each in re.findall(r'"([^"]*pdf)"', query)} == {"pdf"}


@pytest.mark.parametrize(("shards", "part"), [(2, "sort:"), (1, "where:{path")], ids=["shards", "a lone pattern"])
def test_a_prefix_is_not_proved_by_a_sort_that_can_lose_an_end(shards, part):
    rows = [*[{"name": "log one"}] * SAMPLE, {"name": "old log"}]
    files = Files(*rows, shown={"shardingConfig": {"actualCount": shards}})
    right = files.script

    def script(request, send):
        if all(each.encode() in (request.content or b"") for each in ("sort:", part)):
            return answer(200, {"data": {"Get": {"File": rows[:1]}}})
        return right(request, send)

    files.script = script

    files.assert_refused(name("Like", "log*"), "whose name is 'old log'")


def test_too_many_different_texts_for_an_aggregate_prove_nothing():
    files = Files(*[{"name": "draft"}] * SAMPLE, {"name": "last draft"})
    texts = {"name": {"topOccurrences": [{"value": str(number), "occurs": 1} for number in range(10_001)]}}
    files.answers["topOccurrences"] = answer(200, {"data": {"Aggregate": {"File": [texts]}}})

    files.assert_refused(name("Equal", "draft"), "whose name is 'last draft'")


def test_a_text_that_arrives_after_the_check_of_a_large_delete_is_spared():
    files = Files({"name": "notes"}, *[{"name": "draft"}] * SAMPLE)
    right = files.script

    def script(request, send):
        if request.method == "DELETE":
            files.script = right
            files.direct.data_object.create({"name": "last draft"}, "File", uid(99))
        return right(request, send)

    files.script = script

    with pytest.raises(QueryValueError, match="whose name is 'last draft'"):
        files.delete(name("Equal", "draft"))

    assert {"name": "last draft"} in files.left()


def test_a_delete_reaches_a_match_that_the_replica_of_the_query_lacks():
    files = Files({"name": "draft"}, shown={"replicationConfig": {"factor": 3}})
    files.answers["/v1/graphql"] = answer(200, {"data": {"Get": {"File": []}}})
    files.own.batch.configure(consistency_level="ONE")  # `test_stale_matches.py` has the other levels

    files.delete(name("Equal", "draft"))

    assert files.left() == []


@pytest.mark.parametrize("where", [name("Equal", "draft"), File.name != "notes"], ids=["dict", "typed"])
def test_a_delete_reaches_an_expired_match(where):
    expiry = {"enabled": True, "deleteOn": "until", "defaultTtl": 0, "filterExpiredObjects": True}
    files = Files({"name": "draft", "until": datetime.now(UTC) - timedelta(days=1)}, objectTtlConfig=expiry)

    assert files.delete(where) == 1


FITTING = {"name": "log one", "chinese": "log one", "tags": ["work", "home", "sea"]}


@pytest.mark.parametrize(
    ("where", "queries"),
    [
        (name("Equal", "log one"), ["Get", "Aggregate", "Get"]),
        (text("chinese", "Equal", "log one"), ["Get", "Aggregate", "Get"]),
        (text("tags", "ContainsAll", ["work", "home"]), ["Get", "Aggregate", "Get"]),
        (text("tags", "ContainsAny", ["work", "after work"]), ["Get", "Aggregate", "Get"]),
        (name("Like", "log*"), ["Get", "Get", "Get", "Get"]),
        (either(name("Like", "log*"), IS_SMALL), ["Get", "Get", "Get", "Get"]),
        (name("Like", "*log*"), []),
    ],
    ids=[
        "one aggregate",
        "with a dictionary",
        "all items",
        "any item",
        "both ends",
        "both ends of its own matches",
        "letters within a word",
    ],
)
def test_many_fitting_texts_are_read_only_for_the_part_that_is_deleted(where, queries):
    files = Files({"name": "one", "chinese": "one"}, *[FITTING] * (SAMPLE + 1))

    assert files.delete(where) == SAMPLE + 1

    assert ["Aggregate" if "Aggregate" in each else "Get" for each in files.queries()] == queries
