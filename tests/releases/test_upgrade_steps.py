"""Programs of 0.23.0 after an upgrade step. `steps.toml` also names the tests of steps in other folders."""

import csv
from importlib import import_module
from pathlib import Path

import httpx
import openpyxl
import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.codegen.rest.support import SNAPSHOTS, recorded
from tests.support.definitions import ONE, prop, stored, typed
from tests.support.stand_ins import URL, DisguisedLocalMode, ScriptedLocalMode, client_of, disguised
from tests.support.tools import generated_module
from weaviate.classes import differences
from weaviate.cli.command_line import main
from weaviate.exceptions import BatchError, QueryValueError
from weaviate.files.sources import FileOptions
from weaviate.warnings import WeaviateWarning

POST = {
    "class": "Post",
    "vectorizer": "none",
    "properties": [*typed(title="text", likes="int", archived="boolean"), prop("code", "text", tokenization="field")],
}
POSTS = [
    {"title": "Sea", "likes": 1, "archived": True},
    {"title": "The open sea", "likes": 2, "archived": False},
    {"title": "Bread", "likes": 3, "archived": True},
]


@pytest.fixture(scope="module")
def blog(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("blog") / "upgraded_blog.py", {"classes": [POST]})


@pytest.fixture
def Post(blog):
    return blog.Post


@pytest.fixture
def client(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with weaviate.Client(path="blog.db") as client:
        client.schema.create_class(POST)
        client.batch.import_objects(POSTS, "Post")
        yield client


def titles(query):
    return sorted(post.title for post in query.do())


def values(client, class_name):
    return sorted(stored(client, class_name).values(), key=repr)


def saved(name, text):
    Path(name).write_text(text, "utf-8")
    return name


# Queries


def test_has_words_finds_what_equality_found(client, Post):
    posts = client.query.get(Post)

    assert titles(posts.copy().with_where(Post.title == "sea")) == []
    assert titles(posts.copy().with_where(Post.title.has_words("sea"))) == ["Sea", "The open sea"]


def test_and_where_adds_a_filter_and_a_copy_takes_another(client, Post):
    posts = client.query.get(Post)
    liked = posts.copy().with_where(Post.likes > 1)

    with pytest.raises(QueryValueError):
        liked.with_where(Post.likes < 3)

    assert titles(liked.and_where(Post.likes < 3)) == ["The open sea"]
    assert titles(posts.copy().with_where(Post.likes < 3)) == ["Sea", "The open sea"]


def test_a_copy_of_a_sent_query_takes_a_search(client, Post):
    posts = client.query.get(Post)
    posts.do()

    with pytest.raises(QueryValueError):
        posts.with_bm25("bread")

    assert titles(posts.copy().with_bm25("bread")) == ["Bread"]


def test_a_boolean_property_is_compared_and_a_chosen_one_is_tested_for_none(client, Post):
    posts = client.query.get(Post)
    chosen = Post.archived
    with pytest.raises(TypeError):
        posts.with_where(Post.archived and Post.likes > 1)
    with pytest.raises(TypeError):
        _ = chosen or Post.likes

    key = Post.likes if chosen is None else chosen

    assert titles(posts.copy().with_where((Post.archived == True) & (Post.likes > 1))) == ["Bread"]  # noqa: E712
    assert posts.with_sort(key.asc()).first().title == "The open sea"


def test_a_limit_keeps_the_groups_of_an_aggregate_at_100(client):
    client.batch.import_objects([{"code": f"c{number}"} for number in range(120)], "Post")
    groups = client.query.aggregate("Post").with_group_by_filter(["code"]).with_meta_count()

    assert len(groups.copy().do()["data"]["Aggregate"]["Post"]) == 120
    assert len(groups.with_limit(100).do()["data"]["Aggregate"]["Post"]) == 100


def test_a_depth_lets_the_aggregate_of_a_hybrid_search_cover_more_results(client, Post):
    rows = [{"title": "Kelp", "likes": 9, "vector": [1, number]} for number in range(120)]
    client.batch.import_objects(rows, "Post")
    liked = client.query.aggregate(Post).with_where(Post.likes == 9)

    with pytest.warns(WeaviateWarning, match="only the best 100"):
        assert liked.copy().with_hybrid("kelp", vector=[1, 0]).do()[0].count == 100
    assert liked.with_hybrid("kelp", vector=[1, 0], depth=200).do()[0].count == 120


# Writes


def test_a_typed_block_without_raise_on_error_leaves_its_failed_objects_to_the_program(client, Post):
    def add_two(**options):
        with client.batch(**options) as batch:
            batch.add_data_object(Post(title="Kelp"), uuid=ONE, vector=[1, 0])
            batch.add_data_object(Post(title="Foam"), vector=[1, 0, 0])
        return batch.failed_objects

    client.data_object.create(Post(title="Salt"), vector=[0, 1])
    failed = add_two(raise_on_error=False)
    with pytest.raises(BatchError):
        add_two(raise_on_error=None)

    assert (len(failed), stored(client, "Post")[ONE]) == (1, {"title": "Kelp"})


def test_an_id_beyond_the_exact_integers_is_stored_as_a_text(client):
    nanoseconds = 1_798_761_600_123_456_789
    with pytest.raises(ValueError, match="rounded-integer"):
        client.data_object.create({"likes": nanoseconds}, "Post", ONE)

    client.data_object.create({"code": str(nanoseconds)}, "Post", ONE)

    assert int(stored(client, "Post")[ONE]["code"]) == nanoseconds


def test_an_update_writes_a_selection_back_and_keeps_the_other_values(client, Post):
    post = client.query.get(Post, [Post.title]).with_where(Post.likes == 3).first()
    post.title = "Rye"
    with pytest.raises(BatchError, match="would erase"):
        client.batch.import_objects([post], Post, uuid=lambda each: each.uuid)

    client.data_object.update(post)

    assert stored(client, "Post")[str(post.uuid)] == {"title": "Rye", "likes": 3, "archived": True}


def test_update_objects_takes_a_text_out_of_its_vector():
    server = DisguisedLocalMode(vectorizer=lambda texts: [[len(text), 1] for text in texts], production_schema=True)
    client = server.client()
    memo = {"class": "Memo", "vectorizer": "text2vec-openai", "properties": typed(title="text", note="text")}
    client.schema.create_class(memo)
    client.data_object.create({"title": "tides", "note": "salary"}, "Memo", ONE)
    without_note = client.data_object.create({"title": "tides"}, "Memo")
    with pytest.raises(ValueError, match="update_objects"):
        client.data_object.update({"note": None}, "Memo", ONE)

    client.batch.update_objects("Memo", [{"id": ONE, "note": None}])

    for part in "properties", "vector":
        assert stored(client, "Memo", part)[ONE] == stored(client, "Memo", part)[without_note]


# Imports and exports


def test_a_writer_that_leaves_out_the_old_vector_replaces_whole_objects(client):
    large = {"large": {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}}
    client.schema.apply({**POST, "vectorConfig": large})
    rows = [{"code": "eels"}]
    client.batch.import_objects(rows, "Post", uuid="code", vector={"": [[1, 0]], "large": [[1, 0, 0]]})
    with pytest.raises(ValueError, match="would erase the vector"):
        client.batch.import_objects(rows, "Post", uuid="code", vector={"large": [[0, 1, 0]]})

    client.batch.import_objects(rows, "Post", uuid="code", vector={"large": [[0, 1, 0]]}, if_exists="replace")

    [eels] = (each for each in client.data_object.iterate("Post", include=["vector"]) if each.get("vectors"))
    assert (eels.get("vector"), eels["vectors"]) == (None, {"large": [0, 1, 0]})


def test_without_detected_types_a_file_gives_the_object_that_0_23_0_stored(client):
    books = saved("books.csv", "Title,pages\nTides,90\n")

    client.batch.import_objects(books, "Book", uuid="content", detect_types=False)

    # The line "keys: content of a file" of 0.23.0/imports.jsonl has this object.
    assert stored(client, "Book") == {"9bb138c9-cde1-58c2-9034-e20371237d29": {"title": "Tides", "pages": "90"}}


@pytest.mark.parametrize(
    ("name", "text", "option", "expected"),
    [
        ("a.json", '{"title": "A", "by": [{"n": "B"}]}', {"rows_key": "."}, [{"title": "A", "by": [{"n": "B"}]}]),
        ("a.csv", "town,street\nBonn,Am Hof\n", {"skip_lines": 0}, [{"town": "Bonn", "street": "Am Hof"}]),
        (
            "a.csv",
            "title,pages\nA,2\nB,3\nTotal,5\n",
            {"skip_footer": 0},
            [{"title": "A", "pages": 2}, {"title": "B", "pages": 3}, {"title": "Total", "pages": 5}],
        ),
        ("a.csv", "title,pages\nA,12.000\n", {"decimal": "."}, [{"title": "A", "pages": 12}]),
    ],
    ids=["rows_key", "skip_lines", "skip_footer", "decimal"],
)
def test_an_option_gives_an_unclear_file_its_former_reading(client, name, text, option, expected):
    client.schema.create_class({"class": "Book", "properties": typed(title="text", pages="int")})
    if "rows_key" in option:  # the properties of a class would decide the reading
        client.schema.delete_class("Book")
    with pytest.raises(ValueError, match=min(option)):
        client.batch.import_objects(saved(name, text), "Book")

    client.batch.import_objects(name, "Book", **option)

    found = stored(client, "Book").values()
    assert len(found) == len(expected)
    assert all(row in found for row in expected)


def test_sheet_1_is_the_first_of_several_sheets(client):
    workbook = openpyxl.Workbook()
    for sheet, title in (workbook.active, "Tides"), (workbook.create_sheet("Later"), "Bread"):
        sheet.append(["title", "author"])
        sheet.append([title, "Ann"])
    workbook.save("books.xlsx")
    with pytest.raises(ValueError, match="sheet"):
        client.batch.import_objects("books.xlsx", "Book")

    client.batch.import_objects("books.xlsx", "Book", sheet=1)

    assert values(client, "Book") == [{"title": "Tides", "author": "Ann"}]


def test_rename_keeps_a_column_id_as_a_plain_property(client):
    rows = [{"ID": "P-1"}, {"ID": "P-1"}]

    client.batch.import_objects(rows, "Part", rename={"ID": "code"})

    assert values(client, "Part") == [{"code": "P-1"}] * 2


def test_rename_keeps_the_former_name_of_a_column_in_capitals(client):
    client.batch.import_objects(saved("parts.csv", "NAME,town\nBolt,Bonn\n"), "Part", rename={"NAME": "nAME"})

    assert values(client, "Part") == [{"nAME": "Bolt", "town": "Bonn"}]


def export(class_name, *options):
    """Export a class by the command, and return the rows of its file."""
    assert main(["export", "--url", "blog.db", "--class", class_name, "--out", "out.csv", *options]) == 0
    with open("out.csv", encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file))


def test_a_raw_export_has_the_texts_as_they_are(client):
    client.data_object.create({"name": "@scope/tool"}, "Package", ONE)
    client.close()

    assert export("Package")[0]["name"] == "'@scope/tool"
    assert export("Package", "--raw", "--no-vectors") == [{"id": ONE, "name": "@scope/tool"}]


def vectorizers_of(definition):
    named = [module for vector in definition.get("vectorConfig", {}).values() for module in vector["vectorizer"]]
    return named or [definition["vectorizer"]]


def test_without_its_schema_file_an_export_creates_a_class_with_the_default_vectorizer(client):
    client.close()
    export("Post")
    server = DisguisedLocalMode(vectorizer=lambda texts: [[1, 0] for _ in texts], production_schema=True)

    server.client().batch.import_objects("out.csv", "WithSchema")
    Path("out.csv.schema.json").unlink()
    server.client().batch.import_objects("out.csv", "Plain")

    vectorizers = {each["class"]: vectorizers_of(each) for each in server.client().schema.get()["classes"]}
    assert vectorizers == {"WithSchema": ["none"], "Plain": ["text2vec-local"]}


# Operations and tools


def test_with_graphql_as_the_api_a_transport_needs_no_path_for_messages():
    def forward(request, send):
        assert "/grpc-web/" not in request.target
        return disguised(send(request))

    config = weaviate.Config(query_api="graphql")
    with weaviate.Client(URL, transport=ScriptedLocalMode(forward), additional_config=config) as client:
        client.schema.create_class(POST)
        client.batch.import_objects(POSTS[:1], "Post")

        assert client.query.get("Post", ["title"]).do() == {"data": {"Get": {"Post": [{"title": "Sea"}]}}}


def test_verify_finds_a_class_that_a_migration_has_renamed(client, blog):
    client.schema.delete_class("Post")
    client.schema.create_class(POST | {"class": "Post_v2"})
    client.alias.create("Post", "Post_v2")

    assert differences(client.schema.get(), [blog.Post]) != []
    assert blog.verify(client) == []


def test_the_options_of_files_are_imported_from_the_package_of_the_sources(client):
    Path("towns.csv").write_text("town,street\nKöln,Am Hof\n", "cp1252")

    client.batch.import_objects("towns.csv", "Place", **FileOptions(encoding="cp1252"))

    assert values(client, "Place") == [{"town": "Köln", "street": "Am Hof"}]


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_units_of_a_task_are_in_its_dict_and_in_a_package_of_the_older_server(tmp_path, monkeypatch):
    (tasks,) = [each["body"] for each in recorded("1.39") if each["operation"] == "distributedTasks.get"]
    units = tasks["drop-vector-index"][0]["units"]
    assert codegen(["rest", f"--spec={SNAPSHOTS}/openapi-1.39.json", f"--out={tmp_path}/rest_with_units"]) == 0
    monkeypatch.syspath_prepend(tmp_path)
    built_in, _ = client_of(httpx.Response(200, json=tasks))
    generated, _ = client_of(httpx.Response(200, json=tasks), rest=import_module("rest_with_units").RestApi)

    assert built_in.rest.distributed_tasks.get()["drop-vector-index"][0].to_dict().get("units") == units
    assert generated.rest.distributed_tasks.get()["drop-vector-index"][0].units[0].id == units[0]["id"]


def test_a_new_class_can_have_integers_and_no_property_for_its_key(client, tmp_path):
    workbook = openpyxl.Workbook()
    workbook.active.append(["key", "pages"])
    workbook.active.append(["0a000000-0000-0000-0000-00000000000a", 90])
    workbook.save(tmp_path / "books.xlsx")
    client.schema.create_class({"class": "Novel", "properties": [{"name": "pages", "dataType": ["int"]}]})

    client.batch.import_objects(tmp_path / "books.xlsx", "Novel", uuid="key")
    client.batch.import_objects(tmp_path / "books.xlsx", "Poem", uuid="key", rename={"key": None})

    assert [item["dataType"] for item in client.schema.get("Novel")["properties"]] == [["int"]]
    for name in "Novel", "Poem":
        assert client.data_object.get_by_id("0a000000-0000-0000-0000-00000000000a", class_name=name)["properties"] == {
            "pages": 90
        }


def test_a_query_of_their_own_lists_the_objects_without_a_value_first(weaviate_local):
    weaviate_local.schema.create_class(POST | {"invertedIndexConfig": {"indexNullState": True}})
    weaviate_local.batch.import_objects([*POSTS[:2], {"title": "Draft"}], "Post")
    posts = weaviate_local.query.get("Post", ["title"]).with_sort({"path": ["likes"], "order": "asc"})

    def titles(query):
        return [row["title"] for row in query.do()["data"]["Get"]["Post"]]

    def having(*, is_null):
        return posts.copy().with_where({"path": ["likes"], "operator": "IsNull", "valueBoolean": is_null})

    assert titles(having(is_null=True)) + titles(having(is_null=False)) == ["Draft", "Sea", "The open sea"]
    assert titles(posts) == ["Sea", "The open sea", "Draft"]
