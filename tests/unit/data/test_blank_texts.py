"""A blank text in a searchable `field` property damages the server's keyword index, so its write is refused."""

import json
import warnings

import numpy as np
import pandas as pd
import pytest

import weaviate
from tests.support.definitions import prop, stored, uid
from tests.support.stand_ins import URL, DisguisedLocalMode, ScriptedLocalMode, answer
from tests.typing.typed_library import Article
from weaviate.exceptions import BatchError
from weaviate.local import LocalTransport, ProductionWarning

BLANK = "Article.tags has a blank text"
REFUSED = ValueError, BatchError
FIRST = uid(1)
ALL = {"path": ["title"], "operator": "Like", "valueText": "*"}


def of_version(version="1.39.0"):
    return DisguisedLocalMode(answers={"/v1/meta": answer(200, {"version": version}, content_type="application/json")})


def library(transport=None, **settings):
    client = weaviate.Client(URL, transport=transport or of_version())
    tags = prop("tags", "text[]") | {"tokenization": "field"} | settings
    sku = prop("sku", "text") | {"tokenization": "field"}
    client.schema.create_class({"class": "Article", "properties": [prop("title", "text"), tags, sku]})
    client.data_object.create({"title": "Tides"}, "Article", FIRST)
    return client


def stored_tags(client):
    return [
        item["properties"]["tags"] for item in client.data_object.iterate("Article") if "tags" in item["properties"]
    ]


def add(client, *arguments):
    with client.batch as batch:
        batch.add_data_object(*arguments)


def changed(client, tags):
    article = client.data_object.get_by_id(FIRST, class_name=Article)
    article.tags = tags
    return article


WRITES = {
    "import": lambda client, tags: client.batch.import_objects([{"tags": tags}], "Article"),
    "import of a generator": lambda client, tags: client.batch.import_objects(iter([{"tags": tags}]), "Article"),
    "import of a frame": lambda client, tags: client.batch.import_objects(pd.DataFrame({"tags": [tags]}), "Article"),
    "typed import": lambda client, tags: client.batch.import_objects([Article(tags=tags)], Article),
    "update of rows": lambda client, tags: client.batch.update_objects("Article", [{"id": FIRST, "tags": tags}]),
    "update by a filter": lambda client, tags: client.batch.update_objects("Article", {"tags": tags}, where=ALL),
    "update of typed objects": lambda client, tags: client.batch.update_objects(Article, [changed(client, tags)]),
    "create": lambda client, tags: client.data_object.create(Article(tags=tags)),
    "create from a dict": lambda client, tags: client.data_object.create({"tags": tags}, Article),
    "replace": lambda client, tags: client.data_object.replace(changed(client, tags)),
    "update": lambda client, tags: client.data_object.update(changed(client, tags)),
    "batch": lambda client, tags: add(client, Article(tags=tags)),
    "batch of dicts": lambda client, tags: add(client, {"tags": tags}, Article),
    "class name": lambda client, tags: client.data_object.create({"Tags": tags}, "Article"),
    "class name in a batch": lambda client, tags: add(client, {"tags": tags}, "Article"),
}
each_write = pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)


@each_write
def test_each_write_of_a_blank_text_in_a_list_is_refused(write):
    client = library()

    for _ in range(2):
        with pytest.raises(REFUSED, match=BLANK):
            write(client, ["sea", " "])

    assert stored_tags(client) == []


@each_write
def test_an_accepted_blank_text_is_stored_as_it_is(write):
    client = library()

    write(client.with_options(accept=["blank-text"]), ["sea", " "])

    assert stored_tags(client) == [["sea", " "]]


@pytest.mark.parametrize("text", ["", " \t\r\n", "\N{NO-BREAK SPACE}\N{IDEOGRAPHIC SPACE}"])
@pytest.mark.parametrize("make", [list, tuple, np.array, lambda texts: ["sea"] * 20 + texts])
def test_every_kind_of_white_space_is_found_in_every_kind_of_list(text, make):
    with pytest.raises(ValueError, match=BLANK):
        library().data_object.create({"tags": make([text])}, "Article")


def test_an_import_leaves_a_single_blank_text_out():
    client = library()

    client.batch.import_objects([{"id": uid(2), "title": "Waves", "sku": " "}], "Article")

    assert stored(client, "Article")[uid(2)] == {"title": "Waves"}


@pytest.mark.parametrize(
    ("options", "expected"),
    [({}, {}), ({"accept": ["blank-text"]}, {"sku": " "}), ({"repairs": False}, {"sku": " "})],
    ids=["default", "accepted", "without repairs"],
)
def test_an_update_of_rows_takes_a_single_blank_text_for_none(options, expected):
    client = library()
    client.data_object.update({"sku": "A-1"}, "Article", FIRST)

    client.with_options(**options).batch.update_objects("Article", [{"id": FIRST, "sku": " "}])

    assert stored(client, "Article") == {FIRST: {"title": "Tides"} | expected}


@pytest.mark.parametrize("row", [{"sku": None}, {"tags": []}, {"title": ""}, {"sku": "\x1c"}, {"sku": "?"}], ids=str)
def test_other_values_pass(row):
    assert library().data_object.create(row, "Article")


def test_a_text_that_null_names_is_not_written():
    client = library()

    client.batch.update_objects("Article", [{"id": FIRST, "sku": ""}], null="")

    assert stored(client, "Article") == {FIRST: {"title": "Tides"}}


@pytest.mark.parametrize("settings", [{"indexSearchable": False}, {"tokenization": "word"}], ids=str)
def test_the_definition_of_the_server_counts_more_than_a_typed_class(settings):
    client = library(**settings)

    client.batch.import_objects([Article(tags=[""])], Article)
    client.data_object.create(Article(tags=[""]))

    assert stored_tags(client) == [[""], [""]]


@pytest.mark.parametrize("write", ["update", "replace"])
def test_a_blank_text_that_the_object_has_already_passes(write):
    client = library()
    client.with_options(accept=["blank-text"]).data_object.update({"tags": [""]}, "Article", FIRST)

    getattr(client.data_object, write)({"title": "Waves", "Tags": [""]}, "Article", FIRST)

    assert stored(client, "Article") == {FIRST: {"title": "Waves", "tags": [""]}}


@pytest.mark.parametrize("version", ["1.30.23", "1.37.13", "1.38.5"])
def test_servers_without_the_bug_get_the_text(version):
    library(of_version(version)).data_object.create(Article(tags=[""]))


def test_a_server_without_the_bug_gets_the_text_for_a_class_that_the_write_creates():
    client = weaviate.Client(URL, transport=of_version("1.30.23"))

    client.data_object.create(Article(tags=[""]))

    assert stored_tags(client) == [[""]]


@pytest.mark.parametrize("version", ["1.24.26", "1.29.0", "1.37.14", "1.38.6", "1.40.0"])
def test_servers_with_the_bug_do_not(version):
    client = weaviate.Client(URL, transport=of_version(version))

    with pytest.raises(ValueError, match=BLANK):
        client.data_object.create(Article(tags=[""]))

    assert not client.schema.exists("Article")


def test_the_oldest_servers_lose_objects_from_filters_too():
    client = library(of_version("1.24.26"), indexSearchable=False)

    with pytest.raises(ValueError, match="from filters and keyword searches") as raised:
        client.data_object.create({"tags": [""]}, "Article")

    assert "indexSearchable" not in str(raised.value)


def test_the_removal_of_a_text_that_has_a_vector_writes_no_blank_text():
    server = ScriptedLocalMode(vectorizer=lambda texts: [[1.0, "a-1" in it.lower()] for it in texts])
    client = weaviate.Client(URL, transport=server)
    properties = [prop("title", "text"), prop("sku", "text", tokenization="field")]
    client.schema.create_class({"class": "Item", "properties": properties})
    client.data_object.create({"title": "Tides", "sku": "A-1"}, "Item", FIRST)

    client.batch.update_objects("Item", [{"id": FIRST, "sku": None}])

    (item,) = client.data_object.iterate("Item", include=["vector"])
    patches = [json.loads(each.content)["properties"]["sku"] for each in server.requests if each.method == "PATCH"]
    assert (item["properties"], item["vector"]) == ({"title": "Tides"}, [1, 0])
    assert patches == ["\N{ZERO WIDTH SPACE}", None]


def test_a_class_that_the_client_has_changed_is_looked_up_again():
    client = library()
    with pytest.raises(ValueError, match=BLANK):
        client.data_object.create({"tags": [""]}, "Article")

    client.schema.delete_class("Article")
    client.data_object.create({"tags": [""]}, "Article")

    assert stored_tags(client) == [[""]]


def test_a_dry_run_reports_the_row():
    with warnings.catch_warnings(action="ignore"):
        result = library().batch.update_objects("Article", [{"id": FIRST, "tags": [""]}], dry_run=True)

    assert [BLANK in each.reason for each in result.failed] == [True]


def in_local_mode(**settings):
    return library(LocalTransport(), **settings).with_options(accept=["blank-text"])


@pytest.mark.parametrize("count", [1, 600])
def test_local_mode_warns_about_a_search_that_a_server_could_get_wrong(count):
    client = in_local_mode()
    client.batch.import_objects([{"sku": f"A-{number}"} for number in range(count)], "Article")
    blank = client.data_object.create({"sku": ""}, "Article")

    def search(text):
        with warnings.catch_warnings(record=True, action="always") as caught:
            assert len(client.query.get("Article", ["sku"]).with_bm25(text).do()["data"]["Get"]["Article"]) == 1
        return [each.category for each in caught]

    assert search("A-0") == [ProductionWarning]
    assert search("Tides") == []
    client.data_object.delete(blank, "Article")
    assert search("A-0") == []


def test_local_mode_warns_about_a_filter_that_has_only_the_keyword_index():
    client = in_local_mode(indexFilterable=False)
    client.data_object.create({"tags": ["sea", ""]}, "Article")
    query = client.query.get("Article", ["tags"])

    with pytest.warns(ProductionWarning, match="blank text in Article.tags"):
        query.with_where({"path": ["tags"], "operator": "Equal", "valueText": "sea"}).do()
