"""Keys that users choose: which are refused, twin keys, joins with filter dicts, and the messages for wrong guesses."""

import pytest

import weaviate
from tests.support.stand_ins import UUID
from tests.typing import typed_library
from tests.typing.typed_library import Article, Author
from weaviate.classes import any_of, extra_properties, with_extra_properties
from weaviate.display import AnswerTable
from weaviate.exceptions import BatchError, QueryKeyError, QueryValueError, WeaviateQueryError
from weaviate.warnings import WeaviateWarning


@pytest.fixture
def client(client):
    client.schema.ensure(typed_library)
    return client


@pytest.mark.parametrize(
    ("keys", "message"),
    [
        *(([key], "no valid property name") for key in ("", "a b", "a\n", "é", "2nd", "a.b", "a" * 232, 3)),
        *(([key], "reserved") for key in ("id", "Id", "_id", "_additional", "vector", "vectors", "__typename")),
        *(([key], "the property Article.word_count") for key in ("wordCount", "WordCount", "word_count", "wordcount")),
        (["page", "Page"], "collides with the key 'page'"),
    ],
)
def test_a_key_that_could_land_elsewhere_is_refused(keys, message):
    with pytest.raises(ValueError, match=message):
        with_extra_properties(Article(title="Tides"), dict.fromkeys(keys, 1))


@pytest.mark.parametrize("beacon", [f"weaviate://localhost/Author/{UUID}", "b-12", 5])
def test_a_value_that_would_become_a_cross_reference_is_refused(beacon):
    with pytest.raises(ValueError, match="'links' has a dict with the key 'beacon'"):
        with_extra_properties(Article(), {"links": [{"beacon": beacon, "text": "a"}]})


def test_a_row_is_a_dict_and_leaves_its_object_alone(client):
    article = Article(word_count=3)
    row = with_extra_properties(article, {"Page": 1})

    client.data_object.create(row, Article)

    assert (row, article.to_dict(), extra_properties(article)) == ({"wordCount": 3, "page": 1}, {"wordCount": 3}, {})


def test_the_error_for_a_very_long_key_shows_its_start_and_the_limit():
    with pytest.raises(ValueError, match=r"the key 'a{79}\.\.\. is no valid property name: .* 231 characters$"):
        with_extra_properties(Article(), {"a" * 100_000: 1})


def test_a_row_keeps_what_its_lists_and_dicts_held():
    headings = ["Tides"]
    row = with_extra_properties(Article(), {"path": headings, "place": {"path": headings}, "all": ({"in": headings},)})

    headings.append("Eels")

    assert row == {"path": ["Tides"], "place": {"path": ["Tides"]}, "all": ({"in": ["Tides"]},)}


def test_a_list_that_contains_itself_fails_only_its_own_row(client):
    endless = []
    endless.append(endless)
    rows = [with_extra_properties(Article(), {"path": path}) for path in (endless, ["Tides"])]

    with pytest.raises(BatchError, match="contains itself") as raised:
        client.batch.import_objects(rows, Article)

    result = raised.value.result
    assert (result.stored, [item.index for item in result.failed]) == (1, [0])


def test_repr_and_tables_show_the_keys_that_a_query_selected(client):
    client.data_object.create(with_extra_properties(Article(uuid=UUID, word_count=7), {"page": 3}), Article)
    client.data_object.update({"word_count": "many"}, "Article", UUID)

    [hit] = client.query.get(Article).with_all_properties().do()

    assert repr(hit).endswith(", extra_properties={'page': 3, 'word_count': 'many'})")
    for html in hit._repr_html_(), AnswerTable([hit])._repr_html_():
        assert all(f">{cell}<" in html for cell in ("page", 3, "word_count", 7, "extra_properties.word_count", "many"))


def test_repr_and_tables_hide_the_keys_that_nobody_asked_for(client):
    client.data_object.create(with_extra_properties(Article(uuid=UUID), {"page": 3}), Article)

    article = client.data_object.get_by_id(UUID, class_name=Article)

    assert "page" not in repr(article) + article._repr_html_()


def test_an_update_does_not_repeat_references(client):
    author = Author(name="Ada")
    client.data_object.create(author)
    client.data_object.create(Article(uuid=UUID, has_authors=[author]))
    row = with_extra_properties(Article(uuid=UUID, has_authors=[author]), {"page": 3})

    client.data_object.update(row, Article)
    client.batch.update_objects(Article, [row])

    [hit] = client.query.get(Article, [Article.has_authors.on(Author)]).with_all_properties().do()
    assert ([each.name for each in hit.has_authors], extra_properties(hit)) == (["Ada"], {"page": 3})


def test_twin_keys_are_refused_unless_their_values_are_equal_or_one_is_none(client):
    with pytest.raises(ValueError, match="'Title' and 'title'"):
        client.data_object.create({"Title": "a", "title": "b"}, Article)
    with pytest.raises(ValueError, match="'WordCount' and 'wordCount'"):
        client.batch.add_data_object({"word_count": 1, "WordCount": 2}, Article)

    for first, second in ("a", "a"), ("a", None), (None, "a"):
        client.data_object.create({"Title": first, "title": second}, Article)


@pytest.mark.parametrize("others", [[], [Article.word_count > 1]], ids=["alone", "joined"])
@pytest.mark.parametrize(
    ("where", "error", "message"),
    [
        ({"path": ["title"]}, QueryKeyError, "needs the key 'operator'"),
        ({"operator": "Or", "operands": []}, QueryValueError, "Or needs at least one filter"),
    ],
)
def test_a_join_does_not_hide_an_incomplete_dict(client, others, where, error, message):
    joined = any_of([*others, where])

    with pytest.raises(error, match=message):
        client.query.get(Article).with_where(joined)
    with pytest.raises(error, match=message):
        client.batch.delete_objects(Article, joined)


ROW = {"title": "Tides", "topic": "sea"}
WRONG_GUESSES = {
    "a keyword": (lambda _: Article(topic="sea"), "with_extra_properties"),
    "a dict in a write": (lambda client: client.data_object.create(ROW, Article), "with_extra_properties"),
    "a dict in an import": (lambda client: client.batch.import_objects([ROW], Article), "with_extra_properties"),
    "a dict in an update": (
        lambda client: client.batch.update_objects(Article, ROW, all_objects=True),
        "with_extra_properties",
    ),
    "a row without its class": (
        lambda client: client.data_object.create(with_extra_properties(Article(), {"topic": "sea"})),
        "pass Article as its class",
    ),
    "a name in a selection": (lambda client: client.query.get(Article, [Article, "topic"]), "with_all_properties"),
    "no selection": (lambda client: client.query.get("Article").do(), "with_all_properties"),
    "a star": (lambda client: client.query.get("Article", ["*"]), "with_all_properties"),
    "into a dict": (lambda client: client.query.get(Article).into(dict), "with_all_properties"),
    "a comparison that is no filter": (lambda client: client.query.get(Article).with_where(False), "needs a dict"),
}


@pytest.mark.parametrize("validation", [{}, {"validation": "schema"}], ids=["default", "schema"])
@pytest.mark.parametrize(("guess", "right_call"), WRONG_GUESSES.values(), ids=WRONG_GUESSES)
def test_the_message_for_a_wrong_guess_names_the_right_call(guess, right_call, validation):
    with weaviate.Client(":memory:", additional_config=weaviate.Config(**validation)) as client:
        client.schema.ensure(typed_library)

        with pytest.raises((TypeError, ValueError, WeaviateQueryError, WeaviateWarning), match=right_call):
            guess(client)


def test_an_import_stores_each_value_of_a_list_that_its_generator_reuses(client):
    def rows():
        sizes = []
        for number in range(3):
            sizes[:] = [number]
            yield with_extra_properties(Article(word_count=number), {"sizes": sizes})

    client.batch.import_objects(rows(), Article)

    stored = {each.word_count: extra_properties(each) for each in client.data_object.iterate(Article)}
    assert stored == {number: {"sizes": [number]} for number in range(3)}


@pytest.mark.parametrize("latitude", [None, 52.4])
def test_a_place_that_the_server_could_not_read_is_refused(latitude):
    with pytest.raises(ValueError, match="'gps' lacks its latitude or longitude"):
        with_extra_properties(Article(), {"gps": {"latitude": latitude, "longitude": None}})


def test_a_count_by_a_key_sends_its_stored_name(client):
    client.data_object.create(with_extra_properties(Article(), {"Country": "nl"}), Article)
    query = client.query.aggregate(Article).with_group_by_filter(["Country"])

    assert '"country"' in query.build()
    with pytest.raises(TypeError, match=r"grouped_by\.value"):
        query.do()[0]["country"]


def test_the_json_of_a_route_has_the_keys_only_if_the_query_selected_them(client):
    uuid = client.data_object.create(with_extra_properties(Article(), {"page": 3}), Article)

    assert vars(client.query.get(Article).with_all_properties().first())["page"] == 3
    assert "page" not in vars(client.data_object.get_by_id(uuid, class_name=Article))
