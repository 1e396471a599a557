"""`exact=True` compares texts as whole values, and a write without it is refused if its words find other texts."""

from uuid import UUID

import pytest

import weaviate
from tests.support.filtered_writes import joined
from weaviate import classes as wv
from weaviate.exceptions import QueryValueError

pytestmark = pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")
TEXTS = ["a.pdf", "b.pdf", "A.pdf", " a.pdf", "pdf a", "the", "The", "?", "!", "", " ", "ab", "größe", "東京", None]
TOKENIZATIONS = ["word", "lowercase", "whitespace", "field", "trigram"]
SOURCE = {"name": "source", "dataType": ["text"]}
NUMBER = {"name": "number", "dataType": ["int"]}
FILES = ["a.pdf", "b.pdf", "report.pdf", "a.pdf"]


def text(operator, value, *path):
    return {"path": list(path or ["source"]), "operator": operator, "valueText": value}


def below(number):
    return {"path": ["number"], "operator": "LessThan", "valueInt": number}


def fill(client, name, rows):
    client.with_options(accept=["blank-text"]).batch.import_objects(
        [{"id": UUID(int=number), "number": number, **row} for number, row in enumerate(rows)], name
    )
    return name


def numbers(client, name, where=None, **options):
    found = client.data_object.iterate(name, where=where, exact=True, **options)
    return [each["properties"]["number"] for each in found]


@pytest.fixture
def files(client, make_class):
    return fill(client, make_class(SOURCE, NUMBER), [{"source": source} for source in FILES])


@pytest.mark.filterwarnings("ignore:.* blank text")
def test_a_text_equals_only_itself_in_every_tokenization(client, make_class):
    properties = [{"name": name, "dataType": ["text"], "tokenization": name} for name in TOKENIZATIONS]
    name = fill(client, make_class(NUMBER, *properties), [dict.fromkeys(TOKENIZATIONS, each) for each in TEXTS])
    wanted = ["a.pdf", "the", "?", ""]

    found = {
        (path, each): numbers(client, name, text("Equal", each, path)) for path in TOKENIZATIONS for each in wanted
    }

    assert found == {(path, each): [TEXTS.index(each)] for path in TOKENIZATIONS for each in wanted}


def test_lists_are_compared_by_their_items_and_negations_match_missing_values(client, make_class):
    lists = [["a b", "the"], ["b a"], ["a b"], [""], [], None]
    name = make_class(NUMBER, {"name": "source", "dataType": ["text[]"]})
    fill(client, name, [{"source": each} for each in lists])

    assert numbers(client, name, text("Equal", "a b")) == [0, 2]
    assert numbers(client, name, text("NotEqual", "a b")) == [1, 3, 4, 5]
    assert numbers(client, name, text("ContainsAny", ["b a", ""])) == [1, 3]
    assert numbers(client, name, text("ContainsAll", ["a b", "the"])) == [0]
    assert numbers(client, name, text("ContainsNone", ["the", "b a"])) == [2, 3, 4, 5]


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_server_decides_the_other_conditions(client, files):
    is_a = text("Equal", "a.pdf")

    assert numbers(client, files, joined("And", is_a, below(2)), batch_size=2) == [0]
    assert numbers(client, files, joined("Or", is_a, below(2)), batch_size=2) == [0, 1, 3]
    assert numbers(client, files, joined("Or", joined("Not", is_a), below(1))) == [0, 1, 2]
    assert numbers(client, files, joined("And", text("NotEqual", "b.pdf"), text("Like", "rep*"))) == [2]


def test_a_text_behind_a_reference_is_compared(client, make_class, files):
    name = make_class(NUMBER, {"name": "file", "dataType": [files]})
    targets = [[0], [1], [0, 1], []]
    beacons = [[{"beacon": f"weaviate://localhost/{files}/{UUID(int=each)}"} for each in some] for some in targets]
    fill(client, name, [{"file": each or None} for each in beacons])
    path = "file", files, "source"

    assert numbers(client, name, text("Equal", "a.pdf", *path)) == [0, 2]
    assert numbers(client, name, text("NotEqual", "a.pdf", *path)) == [1, 2]
    assert numbers(client, name, text("ContainsAll", ["a.pdf", "b.pdf"], *path)) == [2]
    assert numbers(client, name, text("ContainsNone", ["a.pdf"], *path)) == [1, 3]
    assert client.batch.delete_objects(name, text("Equal", "b.pdf", *path), exact=True)["results"]["successful"] == 2


def test_an_exact_deletion_answers_as_a_plain_one(client, files):
    where, same = text("Equal", "a.pdf"), text("ContainsAny", [str(UUID(int=0)), str(UUID(int=3))], "id")
    plain = client.batch.delete_objects(files, same, "verbose", dry_run=True)

    preview = client.batch.delete_objects(files, where, "verbose", dry_run=True, exact=True)
    answer = client.batch.delete_objects(files, where, exact=True)

    for each in plain, preview:
        each["results"]["objects"].sort(key=lambda item: item["id"])
    assert preview == plain | {"match": {"class": files, "where": where | {"operands": None}}}
    assert answer["results"] == plain["results"] | {"successful": 2, "objects": None}
    assert (answer["dryRun"], numbers(client, files)) == (False, [1, 2])


def test_an_update_and_an_export_compare_whole_texts(client, files):
    result = client.batch.update_objects(files, {"source": "the"}, where=text("Equal", "a.pdf"), exact=True)
    exported = client.data_object.export(files, where=text("Equal", "the"), exact=True).to_dicts()

    assert (result.updated, sorted(each["properties"]["number"] for each in exported)) == (2, [0, 3])


def test_has_words_means_words_also_in_an_exact_call(client, files):
    class File(wv.Model):
        __collection__ = files
        source = wv.Text("source")
        number = wv.Int("number")

    whole = client.data_object.iterate(File, where=File.source == "a.pdf", exact=True)
    assert [each.number for each in whole] == [0, 3]
    where = File.source.has_words("pdf") & (File.source != "b.pdf")
    assert client.batch.delete_objects(File, where, exact=True)["results"]["successful"] == 3
    assert client.batch.delete_objects(File, File.source.has_words("pdf"))["results"]["successful"] == 1


def test_a_write_by_words_is_refused_before_it_changes_other_texts(client, files):
    error = r"source is 'b\.pdf', although the filter has 'a\.pdf'.*exact=True.*\"tokenization\": \"field\""

    with pytest.raises(QueryValueError, match=error):
        client.batch.delete_objects(files, text("Equal", "a.pdf"))
    with pytest.raises(QueryValueError, match=error):
        client.batch.update_objects(files, {"number": 9}, where=text("ContainsAny", ["a.pdf"]))

    assert numbers(client, files) == [0, 1, 2, 3]


@pytest.mark.parametrize(
    ("where", "exact", "error"),
    [
        (text("Like", "Report*"), None, "also matches objects whose source is 'Annual report'.*exact=False"),
        (text("Like", "Report*"), True, "also matches objects whose source is 'Annual report'"),
        (joined("Or", text("Like", "Report*"), text("Equal", "b.pdf")), True, "also matches .* 'Annual report'"),
        (text("Like", "man*pdf"), None, "skips objects whose source is 'manual.pdf'"),
        (text("NotEqual", "report.pdf"), None, "skips objects whose source is 'manual.pdf'.*exact=True"),
        (joined("And", text("NotEqual", "x.pdf"), text("NotEqual", "y.pdf")), None, "skips .* 'report.pdf'"),
    ],
)
@pytest.mark.same_on_all_versions
def test_like_and_not_equal_are_refused_before_a_write(client, make_class, where, exact, error):
    rows = [{"source": each} for each in ("report.pdf", "manual.pdf", "Annual report", "notes.txt")]
    name = fill(client, make_class(SOURCE, NUMBER), rows)

    with pytest.raises(QueryValueError, match=error):
        client.batch.delete_objects(name, where, exact=exact)
    with pytest.raises(QueryValueError, match=error):
        client.batch.update_objects(name, {"number": 9}, where=where, exact=exact)

    assert numbers(client, name) == [0, 1, 2, 3]


@pytest.mark.since("1.33")
@pytest.mark.parametrize(
    "where",
    [joined("Not", text("Equal", "a.pdf")), joined("Not", text("Like", "pd*")), text("ContainsNone", ["a.pdf"])],
)
def test_every_negation_is_refused_before_it_skips_other_texts(client, files, where):
    with pytest.raises(QueryValueError, match="skips objects whose source is"):
        client.batch.delete_objects(files, where)


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("shards", [1, 3])
def test_one_other_text_among_many_stops_a_write_until_it_is_gone(client, make_class, shards):
    name = make_class(SOURCE, NUMBER, shardingConfig={"desiredCount": shards})
    fill(client, name, [{"source": f"{'Logs' if number % 2 else 'logs'}/p{number}.txt"} for number in range(250)])
    others = {
        "logs*": ["a/logs", "old/logs"],
        "logs/*": ["logs-old", "logs&more"],
        "*.txt": ["p1.txt.bak"],
        "logs/p*t": ["logs/pt/a"],
    }

    for pattern, sources in others.items():
        for source in sources:
            client.data_object.create({"source": source}, name, UUID(int=2**127))
            with pytest.raises(QueryValueError, match=f"also matches objects whose source is '{source}'"):
                client.batch.delete_objects(name, text("Like", pattern))
            client.data_object.delete(UUID(int=2**127), name)

    assert client.batch.update_objects(name, {"number": 0}, where=text("Like", "*.txt"), dry_run=True).matches == 250
    assert client.batch.delete_objects(name, text("Like", "logs/*"))["results"]["successful"] == 250


@pytest.mark.since("1.33")
def test_a_negated_pattern_is_refused_before_it_reaches_a_text_that_fits(client, files):
    with pytest.raises(QueryValueError, match=r"also matches objects whose source is 'report\.pdf'"):
        client.batch.delete_objects(files, joined("Not", text("Like", "rep*pdf")))

    assert numbers(client, files) == [0, 1, 2, 3]


@pytest.mark.same_on_all_versions
def test_a_write_goes_ahead_if_no_other_text_decides_a_match(client, files):
    def matches(where, sender=client):
        return sender.batch.delete_objects(files, where, dry_run=True)["results"]["matches"]

    assert matches(text("Equal", "report.pdf")) == 1
    assert matches(text("Like", "Rep*")) == matches(text("Like", "report")) == 1
    assert matches(text("Like", "*.pdf")) == matches(text("NotEqual", "notes.txt")) == 4
    assert matches(joined("And", text("NotEqual", "a.pdf"), below(1))) == 0
    assert matches(joined("Or", text("NotEqual", "a.pdf"), below(3))) == 3
    assert matches(text("ContainsAll", ["report", "pdf"])) == 1  # single words mean words
    assert matches(joined("Or", text("Equal", "a.pdf"), below(3))) == 4
    assert matches(text("Equal", "a.pdf"), client.with_options(repairs=False)) == 4


@pytest.mark.same_on_all_versions
def test_a_write_with_exact_false_compares_words(client, files):
    assert client.batch.update_objects(files, {"number": 9}, where=text("Equal", "a.pdf"), exact=False).updated == 4
    assert client.batch.delete_objects(files, text("Like", "pd*"), exact=False)["results"]["successful"] == 4


@pytest.mark.same_on_all_versions
def test_words_that_are_meant_stay_words_beside_a_text_that_is_checked(client, files):
    where = joined("Or", text("ContainsAny", ["report"]), text("Equal", "notes.txt"))

    assert client.batch.delete_objects(files, where)["results"]["successful"] == 1


def test_a_write_is_refused_before_it_skips_an_item_that_is_a_stop_word(client, make_class):
    name = fill(client, make_class(NUMBER, SOURCE | {"dataType": ["text[]"]}), [{"source": ["A"]}, {"source": ["B"]}])

    with pytest.raises((QueryValueError, weaviate.exceptions.UnexpectedStatusCodeException), match="stop ?words"):
        client.batch.delete_objects(name, text("ContainsAny", ["A", "B"]))

    assert numbers(client, name) == [0, 1]


def test_a_write_is_refused_before_it_takes_the_words_of_one_item_for_another(client, make_class):
    name = fill(client, make_class(NUMBER, SOURCE | {"dataType": ["text[]"]}), [{"source": ["after work"]}])

    with pytest.raises(QueryValueError, match="also matches objects whose source is 'after work'"):
        client.batch.delete_objects(name, text("ContainsAll", ["work", "after work"]))

    assert numbers(client, name) == [0]


@pytest.mark.same_on_all_versions
def test_a_write_by_the_words_of_a_nested_text_is_refused(client, make_class):
    name = make_class({"name": "file", "dataType": ["object"], "nestedProperties": [SOURCE]})

    with pytest.raises(QueryValueError, match=r"file\.source is in a nested object.*exact=False"):
        client.batch.update_objects(name, {"number": 1}, where=text("Equal", "a.pdf", "file.source"))


@pytest.mark.parametrize("where", [None, below(3)], ids=["all", "matches"])
@pytest.mark.parametrize("include", [None, ["vector"], ["classification"]], ids=str)
@pytest.mark.same_on_all_versions
def test_an_iteration_has_only_the_chosen_properties(client, files, where, include):
    whole = list(client.data_object.iterate(files, where=where, include=include))

    chosen = client.data_object.iterate(files, where=where, include=include, properties=["source"], batch_size=2)

    assert list(chosen) == [each | {"properties": {"source": each["properties"]["source"]}} for each in whole]
    with pytest.raises(ValueError, match="has no property 'sorce'"):
        next(client.data_object.iterate(files, where=where, include=include, properties=["sorce"]))


@pytest.mark.same_on_all_versions
def test_a_typed_object_with_chosen_properties_is_like_the_result_of_a_query(client, make_class):
    name = make_class(SOURCE, NUMBER, {"name": "meta", "dataType": ["object"], "nestedProperties": [SOURCE, NUMBER]})
    fill(client, name, [{"meta": {"number": 7}}])

    class Meta(wv.Nested):
        source = wv.Text("source")
        number = wv.Int("number")

    class File(wv.Model):
        __collection__ = name
        source = wv.Text("source")
        number = wv.Int("number")
        meta = wv.Object("meta", Meta)

    (iterated,) = client.data_object.iterate(File, properties=[File.source, "meta"])
    ((exported,),) = client.data_object.export(File, properties=[File.source, "meta"])

    for file in iterated, exported:
        assert (file.source, file.meta.source, file.meta.number) == (None, None, 7)
        with pytest.raises(AttributeError, match="was not selected"):
            _ = file.number
        with pytest.raises(ValueError, match="has only what a query selected"):
            client.data_object.replace(file)


@pytest.mark.same_on_all_versions
def test_a_text_in_a_nested_object_is_rejected(client, make_class):
    name = make_class({"name": "file", "dataType": ["object"], "nestedProperties": [SOURCE]})

    with pytest.raises(QueryValueError, match=r"file\.source, because it is in a nested object"):
        client.batch.delete_objects(name, text("Equal", "a.pdf", "file.source"), exact=True)


@pytest.mark.filterwarnings("ignore:.*as it was written in a REST batch")
def test_exact_calls_reach_an_object_whose_uuid_was_written_without_hyphens(client, make_class):
    name = make_class(SOURCE, NUMBER)
    written = {"class": name, "id": UUID(int=0xA).hex, "properties": {"source": "a.pdf", "number": 0}}
    client.rest.batch.objects_create(body={"objects": [written]})

    assert numbers(client, name, joined("Or", text("Equal", "b.pdf"), below(1))) == [0]
    assert client.batch.delete_objects(name, text("Equal", "a.pdf"), exact=True)["results"]["successful"] == 1


def test_an_exact_deletion_rejects_the_filters_that_a_plain_one_rejects(client, files):
    neither = joined("Not", text("Equal", "a.pdf"), text("Equal", "b.pdf"))

    with pytest.raises(QueryValueError, match="Not takes one operand, 2 were given"):
        client.batch.delete_objects(files, neither, exact=True)
    with pytest.raises(weaviate.exceptions.UnexpectedStatusCodeException, match=r"missing an argument|invalid path"):
        client.batch.delete_objects(files, text("Equal", "a.pdf", "folder", "source"), exact=True)

    assert numbers(client, files) == [0, 1, 2, 3]


@pytest.mark.parametrize(
    ("tokenization", "exact", "left"),
    [("word", False, {"family"}), ("word", True, {"after-work", "family"}), ("field", None, {"after-work", "family"})],
)
def test_a_delete_by_a_tag_compares_what_it_is_told_to(client, make_class, tokenization, exact, left):
    name = make_class({"name": "tags", "dataType": ["text[]"], "tokenization": tokenization})
    for tag in ("work", "after-work", "family"):
        client.data_object.create({"tags": [tag]}, name)
    has_work = {"path": ["tags"], "operator": "ContainsAny", "valueTextArray": ["work"]}

    client.batch.delete_objects(name, has_work, exact=exact)

    assert {item["properties"]["tags"][0] for item in client.data_object.iterate(name)} == left
