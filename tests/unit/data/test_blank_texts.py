"""A blank text in a searchable `field` property damages the server's keyword index, so its write warns."""

import asyncio
import json
import warnings

import numpy as np
import pandas as pd
import pytest

import weaviate
from tests.support.definitions import prop, uid
from tests.support.stand_ins import URL, ScriptedLocalMode, answer
from tests.typing.typed_library import Article
from weaviate.local import ProductionWarning

BLANK = "because of an empty or blank text in Article.tags"
FIRST = uid(1)
ALL = {"path": ["title"], "operator": "Like", "valueText": "*"}


def of_version(version="1.39.0"):
    return ScriptedLocalMode(answers={"/v1/meta": answer(200, {"version": version}, content_type="application/json")})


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


def after_a_look_up(client):
    """Make the client cache the class, as a sorted query does."""
    client.query.get("Article", ["title"]).with_sort({"path": ["title"], "order": "asc"}).do()
    return client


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
    "new class": lambda client, tags: client.data_object.create({"tags": tags}, "Article"),
    "new class in a batch": lambda client, tags: add(client, {"tags": tags}, "Article"),
    "cached class": lambda client, tags: after_a_look_up(client).data_object.create({"Tags": tags}, "Article"),
    "cached class in a batch": lambda client, tags: add(after_a_look_up(client), {"tags": tags}, "Article"),
}
each_write = pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)


@each_write
def test_a_blank_text_warns_once_and_is_stored_as_it_is(write):
    client = library()

    with pytest.warns(UserWarning, match=BLANK) as warned:
        write(client, ["sea", " "])
    assert stored_tags(client) == [["sea", " "]]
    write(client, [""])

    assert [each.filename for each in warned] == [__file__]


@each_write
def test_a_warning_that_is_an_error_stops_each_such_write(write):
    client = library()

    for _ in range(2):
        with pytest.raises(UserWarning, match=BLANK):
            write(client, [""])

    assert stored_tags(client) == []


@each_write
def test_the_warning_costs_no_request(write):
    with_blank, without = of_version(), of_version()

    with pytest.warns(UserWarning, match=BLANK):
        write(library(with_blank), [""])
    write(library(without), ["sea"])

    assert [each.method for each in with_blank.requests] == [each.method for each in without.requests]


@pytest.mark.parametrize("text", ["", " \t\r\n", "\N{NO-BREAK SPACE}\N{IDEOGRAPHIC SPACE}"])
def test_each_property_has_its_own_warning(text):
    client = library()

    with pytest.warns(UserWarning, match="blank text") as warned:
        client.batch.import_objects([{"sku": text, "tags": np.array([text])}] * 500, "Article")

    assert len(warned) == 2


@pytest.mark.parametrize("row", [{"sku": None}, {"tags": []}, {"title": ""}, {"sku": "\x1c"}, {"sku": "?"}], ids=str)
def test_other_values_do_not_warn(row):
    assert library().batch.import_objects([row], "Article").stored == 1


def test_a_text_that_null_names_is_not_written_and_does_not_warn():
    client = library()

    client.batch.import_objects([{"sku": ""}], "Article", null="")
    client.batch.update_objects("Article", [{"id": FIRST, "sku": ""}], null="")


@pytest.mark.parametrize("settings", [{"indexSearchable": False}, {"tokenization": "word"}], ids=str)
def test_the_definition_of_the_server_counts_more_than_a_typed_class(settings):
    client = library(**settings)

    client.batch.import_objects([Article(tags=[""])], Article)
    after_a_look_up(client).data_object.create(Article(tags=[""]))


def test_a_blank_text_that_was_only_read_gets_no_warning():
    server = of_version()
    with pytest.warns(UserWarning, match=BLANK):
        library(server).data_object.update({"tags": [""]}, "Article", FIRST)
    client = weaviate.Client(URL, transport=server)
    article = client.data_object.get_by_id(FIRST, class_name=Article)
    article.title = "Waves"

    assert client.batch.update_objects(Article, [article]).updated == 1


@pytest.mark.parametrize("version", ["1.30.23", "1.37.13", "1.38.5"])
def test_servers_without_the_bug_get_no_warning(version):
    library(of_version(version)).data_object.create(Article(tags=[""]))


@pytest.mark.parametrize("version", ["1.24.26", "1.29.0", "1.37.14", "1.38.6", "1.40.0"])
def test_servers_with_the_bug_get_the_warning(version):
    with pytest.warns(UserWarning, match=BLANK):
        library(of_version(version)).data_object.create(Article(tags=[""]))


def test_the_oldest_servers_lose_objects_from_filters_too():
    client = library(of_version("1.24.26"), indexSearchable=False)

    with pytest.warns(UserWarning, match="from filters and keyword searches") as warned:
        client.batch.import_objects([{"tags": [""]}], "Article")

    assert "indexSearchable" not in str(warned[0].message)


def test_a_schema_change_logs_the_warning_when_it_copies_a_blank_text(caplog):
    client = weaviate.Client(":memory:")
    client.batch.import_objects([{"sku": ""}, {"sku": " "}, {"sku": "A-1"}], "Item")

    client.schema.apply({"class": "Item", "properties": [prop("sku", "text", tokenization="field")]})

    assert caplog.text.count("blank text in Item.sku") == 1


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


ITEM = {"class": "Item", "properties": [prop("sku", "text", tokenization="field")]}


@pytest.mark.parametrize("call", ["create_class", "apply", "import_objects"])
def test_a_class_that_the_client_has_created_or_imported_into_stays_known(call):
    server = of_version()
    client = weaviate.Client(URL, transport=server)
    if call == "import_objects":
        weaviate.Client(URL, transport=server).schema.create_class(ITEM)
        client.batch.import_objects([{"sku": "A-1"}], "Item")
    else:
        getattr(client.schema, call)(ITEM)
    client.schema.create_class({"class": "Other"})  # which outdates the cache

    with pytest.raises(UserWarning, match="blank text"):
        client.data_object.create({"sku": ""}, "Item")
    with pytest.raises(UserWarning, match="blank text"):
        add(client, {"sku": ""}, "Item")


@pytest.mark.parametrize("change", ["delete", "follow the advice"])
def test_a_class_that_the_client_has_changed_is_forgotten(change):
    client = weaviate.Client(":memory:")
    client.schema.create_class(ITEM)

    if change == "delete":
        client.schema.delete_class("Item")
    else:
        client.schema.apply({"class": "Item", "properties": [prop("sku", "text", indexSearchable=False)]})

    assert client.data_object.create({"sku": ""}, "Item", FIRST) == FIRST


def test_a_dry_run_does_not_use_up_the_warning():
    client = library()

    for dry_run in True, False:
        with pytest.warns(UserWarning, match=BLANK):
            client.batch.update_objects("Article", [{"id": FIRST, "tags": [""]}], dry_run=dry_run)


@pytest.mark.parametrize("call", ["import", "update"])
@pytest.mark.stress
def test_a_job_that_the_warning_ends_accounts_for_every_row_that_it_took(call):
    client = library()
    rows = ({"id": uid(number + 2), "tags": ["sea" * (number != 250)]} for number in range(400))

    with pytest.raises(UserWarning, match=BLANK) as raised:
        if call == "import":
            client.batch.import_objects(rows, "Article")
        else:
            client.batch.update_objects("Article", rows, upsert=True)

    result = raised.value.result
    written = result.stored if call == "import" else result.created
    assert stored_tags(client) == [["sea"]] * written
    assert [item.index for item in result.failed] == list(range(written, 400 - len(list(rows))))


def test_asyncio_warns_too():
    async def run():
        async with weaviate.AsyncClient(":memory:") as client:
            tags = prop("tags", "text[]") | {"tokenization": "field"}
            await client.schema.create_class({"class": "Article", "properties": [tags]})
            with pytest.raises(UserWarning, match=BLANK):
                await client.data_object.create(Article(tags=[""]))
            with pytest.raises(UserWarning, match=BLANK):
                await client.batch.add_data_object(Article(tags=[""]))
            with pytest.warns(UserWarning, match=BLANK):
                return await client.batch.import_objects([{"tags": [""]}], "Article")

    assert asyncio.run(run()).stored == 1


@pytest.mark.parametrize("count", [1, 600])
def test_local_mode_warns_about_a_search_that_a_server_could_get_wrong(count):
    client = library()
    client.batch.import_objects([{"sku": f"A-{number}"} for number in range(count)], "Article")
    with pytest.warns(UserWarning, match="blank text"):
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
    client = library(indexFilterable=False)
    with pytest.warns(UserWarning, match=BLANK):
        client.data_object.create({"tags": ["sea", ""]}, "Article")
    query = client.query.get("Article", ["tags"])

    with pytest.warns(ProductionWarning, match=BLANK):
        query.with_where({"path": ["tags"], "operator": "Equal", "valueText": "sea"}).do()
