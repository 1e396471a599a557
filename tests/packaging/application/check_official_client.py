"""What weaviate-client 4 gets from a server. The same tests run on a real one, which decides what is right."""

from datetime import UTC, datetime, timedelta
from uuid import UUID

import pytest
from weaviate.classes.aggregate import GroupByAggregate
from weaviate.classes.data import DataObject, GeoCoordinate

from weaviate.classes.config import Configure, DataType, Property, ReferenceProperty, Tokenization
from weaviate.classes.query import (
    Boost,
    Diversity,
    Filter,
    GroupBy,
    MetadataQuery,
    Metrics,
    NearVector,
    QueryNested,
    QueryReference,
    Sort,
    TargetVectors,
)
from weaviate.exceptions import WeaviateQueryError

DAY = datetime(2024, 1, 31, tzinfo=UTC)
IDS = [UUID(int=number) for number in range(4)]
BOOKS = [
    ("tides of the sea", "sea", 100, [1, 0]),
    ("sea currents", "sea", 250, [4, 1]),
    ("bread", "food", 300, [1, 1]),
    ("salt from the deep blue sea", "food", 50, [0, 1]),
]


def numbers(result):
    return [each.uuid.int for each in result.objects]


def typed(**data_types):
    return [Property(name=name, data_type=DataType(data_type)) for name, data_type in data_types.items()]


@pytest.fixture(scope="module")
def books(official):
    books = official.collections.create(
        "OfficialBook",
        properties=typed(title="text", topic="text", pages="int", printed="date"),
        references=[ReferenceProperty(name="cites", target_collection="OfficialBook")],
    )
    for number, (title, topic, pages, vector) in enumerate(BOOKS):
        properties = {"title": title, "topic": topic, "pages": pages, "printed": DAY + timedelta(days=number)}
        books.data.insert_many([DataObject(properties, IDS[number], vector, {"cites": IDS[:number]})])
    yield books
    official.collections.delete(books.name)


def test_values_of_all_types_come_back(official, name):
    single = {"text": "ä", "int": -(2**40), "number": 0.1, "boolean": False, "date": DAY, "uuid": IDS[1]}
    lists = {f"{data_type}s": [value, value] for data_type, value in single.items()}
    others = {"place": GeoCoordinate(latitude=1.5, longitude=-2), "none": [], "inner": {"a": "x", "b": [{"c": [0.5]}]}}
    things = official.collections.create(name, properties=typed(int="int", ints="int[]", missing="text"))

    assert things.data.insert_many([single | lists | others]).errors == {}

    (whole,) = things.query.fetch_objects().objects
    (part,) = things.query.fetch_objects(return_properties=QueryNested(name="inner", properties="a")).objects
    assert whole.properties == single | lists | others | {"missing": None}
    assert part.properties == {"inner": {"a": "x"}}


@pytest.mark.parametrize(
    ("filters", "expected"),
    [
        (Filter.by_property("pages").greater_than(100.0), [1, 2]),
        (Filter.by_property("printed").less_or_equal(DAY) | Filter.by_property("title").like("br*"), [0, 2]),
        (Filter.not_(Filter.by_id().contains_any(IDS[:3])), [3]),
        (Filter.by_ref("cites").by_property("topic").equal("food"), [3]),
        (Filter.by_ref_count("cites").equal(2), [2]),
    ],
)
def test_filters(books, filters, expected):
    assert numbers(books.query.fetch_objects(filters=filters)) == expected


def test_sorting_pages_and_the_cursor(books):
    assert numbers(books.query.fetch_objects(sort=Sort.by_property("pages", ascending=False), offset=1)) == [1, 0, 3]
    assert [each.uuid for each in books.iterator(cache_size=3)] == IDS


def test_references_and_vectors(books):
    book = books.query.fetch_object_by_id(
        IDS[2], return_references=QueryReference(link_on="cites", include_vector=True)
    )

    assert [each.vector for each in book.references["cites"].objects] == [{"default": [1, 0]}, {"default": [4, 1]}]


def test_searches(books):
    near = books.query.near_vector([0, 1], distance=0.5, return_metadata=MetadataQuery.full())

    assert [each.metadata.certainty for each in near.objects] == pytest.approx([1, 0.853553])
    assert numbers(books.query.near_object(IDS[1], limit=2)) == [1, 0]
    assert numbers(books.query.bm25("sea", query_properties=["Title"])) == [1, 0, 3]
    assert numbers(books.query.hybrid("bread", vector=[1, 0], alpha=0.5)) == [2, 0, 1, 3]


def test_groups(books):
    by_topic = GroupBy(prop="topic", objects_per_group=1, number_of_groups=2)

    near = books.query.near_vector([1, 0], group_by=by_topic)
    hybrid = books.query.hybrid("salt", vector=[1, 0], alpha=0.2, group_by=by_topic)

    assert {topic: numbers(group) for topic, group in near.groups.items()} == {"sea": [0], "food": [2]}
    assert {topic: numbers(group) for topic, group in hybrid.groups.items()} == {"food": [3], "sea": [0]}


@pytest.mark.parametrize(("balance", "expected"), [(0, [0, 3, 2]), (1, [0, 1, 2])])
def test_diversity(books, balance, expected):
    selection = Diversity.mmr(limit=3, balance=balance)

    assert numbers(books.query.near_vector([1, 0], diversity_selection=selection)) == expected


@pytest.mark.parametrize(
    ("boost", "expected"),
    [
        (Boost.filter(Filter.by_property("topic").equal("food"), weight=0.8), [2, 3, 0]),
        (Boost.numeric_property("pages", weight=1), [2, 1, 0]),
        (Boost.numeric_decay("pages", origin=40, scale=50, weight=1), [3, 0, 1]),
        (Boost.time_decay("printed", origin=DAY + timedelta(days=5), scale="2d", weight=1), [3, 2, 1]),
    ],
)
def test_boosts(books, boost, expected):
    assert numbers(books.query.near_vector([1, 0], boost=boost, limit=3)) == expected


def test_several_target_vectors(official, name):
    things = official.collections.create(name, vector_config=[Configure.Vectors.self_provided(name=n) for n in "ab"])
    things.data.insert({}, vector={"a": [1, 0], "b": [0, 1]})

    found = things.query.near_vector(
        {"a": NearVector.list_of_vectors([1, 0], [0, 1]), "b": [0, -1]},
        target_vector=TargetVectors.manual_weights({"a": [1, 10], "b": 100}),
        return_metadata=["distance"],
    )

    assert found.objects[0].metadata.distance == 210


def test_aggregates(books):
    whole = books.aggregate.over_all(return_metrics=[Metrics("pages").integer(), Metrics("topic").text()])
    groups = books.aggregate.near_vector([1, 0], object_limit=2, group_by=GroupByAggregate(prop="pages")).groups

    assert (whole.total_count, whole.properties["pages"].sum_, whole.properties["pages"].median) == (4, 700, 175)
    assert {each.value: each.count for each in whole.properties["topic"].top_occurrences} == {"sea": 2, "food": 2}
    assert {each.grouped_by.value: each.total_count for each in groups} == {100: 1, 250: 1}


def test_a_stream_stores_objects_and_references_and_reports_failures(official, name):
    link = ReferenceProperty(name="link", target_collection=name)
    things = official.collections.create(name, properties=typed(size="int"), references=[link])

    with things.batch.stream() as batch:
        for id, size in zip(IDS, [1, 2, "three", 4], strict=True):
            batch.add_object({"size": size}, uuid=id)
        batch.add_reference(IDS[1], "link", IDS[3])

    assert [each.object_.properties for each in things.batch.failed_objects] == [{"size": "three"}]
    assert numbers(things.query.fetch_objects(filters=Filter.by_ref("link").by_property("size").equal(4))) == [1]


def test_tenants_and_deleting_many(official, name):
    things = official.collections.create(name, multi_tenancy_config=Configure.multi_tenancy())
    things.tenants.create(["first", "second"])
    first = things.with_tenant("first")
    first.data.insert_many([DataObject({"size": id.int}, id) for id in IDS])

    tried = first.data.delete_many(Filter.by_property("size").less_than(3), dry_run=True)
    deleted = first.data.delete_many(Filter.by_property("size").equal(1), verbose=True)

    assert list(things.tenants.get_by_names(["second", "third"])) == ["second"]
    assert (tried.matches, tried.successful, numbers(deleted), len(first)) == (3, 3, [1], 3)


def test_a_text_analyzer_folds_accents_and_has_its_own_stopwords(official, name):
    analyzer = Configure.text_analyzer(ascii_fold=True, ascii_fold_ignore=["ñ"], stopword_preset="french")
    things = official.collections.create(
        name,
        properties=[Property(name="title", data_type=DataType.TEXT, text_analyzer=analyzer)],
        inverted_index_config=Configure.inverted_index(stopword_presets={"french": ["la"]}),
    )
    things.data.insert({"title": "la Forêt"}, uuid=IDS[1])

    tokens = official.tokenization.for_property(name, "title", "the la Łódź Straße Œuvre AÑO ﬁn")

    assert tokens.query == ["the", "lodz", "strasse", "oeuvre", "año", "fin"]
    assert [numbers(things.query.bm25(word)) for word in ("foret", "la")] == [[1], []]
    assert numbers(things.query.fetch_objects(filters=Filter.by_property("title").like("foré*"))) == [1]


def test_the_keys_of_a_class_may_have_any_case(official, name):
    definition = {
        "class": name,
        "MultiTenancyConfig": {"ENABLED": True},
        "Properties": [{"Name": "a", "datatype": ["int"]}],
    }

    config = official.collections.create_from_dict(definition).config.get()

    assert (config.multi_tenancy_config.enabled, config.properties[0].data_type) == (True, DataType.INT)


def test_tokens_without_a_collection(official):
    tokens = official.tokenization.text("The Sea", Tokenization.WORD)

    assert (tokens.indexed, tokens.query) == (["the", "sea"], ["sea"])


def test_a_deleted_index_is_not_searched(official, name):
    things = official.collections.create(name, properties=typed(title="text", topic="text"))
    things.data.insert({"title": "tides", "topic": "sea"}, uuid=IDS[1])

    things.config.delete_property_index("topic", "searchable")

    assert [numbers(things.query.bm25(word)) for word in ("tides", "sea")] == [[1], []]


def test_an_error_names_the_mistake(books):
    with pytest.raises(WeaviateQueryError, match="titel"):
        books.query.fetch_objects(return_properties=["titel"])
