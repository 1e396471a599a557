"""Names with capitals, and names that don't exist: the same answers by every API and in local mode."""

import pytest

TOPIC = "00000000-0000-0000-0000-000000000001"
STORED = {
    "specs": {"CPU": "m1", "weight": 1.5, "photo": "aGVsbG8=", "Size": {"W": 3, "unit": "cm"}},
    "offers": [{"Shop": "north", "Price": 9.5, "Parts": [{"Name": "lid"}, {"Name": "pot"}]}, {"Shop": "south"}],
}


@pytest.fixture
def question(make_class, client):
    """A class with a reference, whose first property was given as `Answer`."""
    topic = make_class({"name": "title", "dataType": ["text"]})
    name = make_class(
        {"name": "Answer", "dataType": ["text"]},
        {"name": "points", "dataType": ["int"]},
        {"name": "topic", "dataType": [topic]},
        {"name": "source", "dataType": ["object"], "nestedProperties": [{"name": "page", "dataType": ["int"]}]},
    )
    client.data_object.create({"title": "animals"}, topic, uuid=TOPIC)
    beacon = {"beacon": f"weaviate://localhost/{topic}/{TOPIC}"}
    client.data_object.create(
        {"Answer": "Liver", "points": 100, "topic": [beacon], "source": {"page": 5}}, name, vector=[1, 0]
    )
    return name, topic


def searches(query):
    """The same selection in a list, near a vector, and with a vector."""
    yield query()
    yield query().with_near_vector({"vector": [1, 0]})
    yield query().with_additional("vector")


def test_nested_values_keep_the_case_of_their_names(client, make_class):
    size = [{"name": "W", "dataType": ["int"]}, {"name": "unit", "dataType": ["text"]}]
    specs = [
        {"name": "CPU", "dataType": ["text"]},
        {"name": "weight", "dataType": ["number"]},
        {"name": "photo", "dataType": ["blob"]},
        {"name": "Size", "dataType": ["object"], "nestedProperties": size},
    ]
    name = make_class({"name": "specs", "dataType": ["object"], "nestedProperties": specs})
    client.data_object.create(STORED, name, vector=[1, 0])
    selected = [
        "specs { CPU weight photo Size { W unit } }",
        "offers { Shop Price Parts { Name } }",
        "short: specs { weight }",
    ]

    for query in searches(lambda: client.query.get(name, selected)):
        (row,) = query.do()["data"]["Get"][name]
        row.pop("_additional", None)

        assert row == {
            **STORED,
            "offers": [STORED["offers"][0], {"Shop": "south", "Price": None, "Parts": None}],
            "short": {"weight": 1.5},
        }


@pytest.mark.parametrize(
    ("selected", "hint"),
    [
        ("Answer", "answer"),
        ("source { pag }", "page"),
        ("topic { ... on TOPIC { Title } }", "title"),
        ("answr", "answer"),
        ("_additional { idd }", "id"),
    ],
)
@pytest.mark.same_on_all_versions
@pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")
def test_a_name_that_does_not_exist_is_an_error_with_a_suggestion(client, question, selected, hint):
    name, topic = question

    for query in searches(lambda: client.query.get(name, [selected.replace("TOPIC", topic)])):
        answer = query.do()

        assert answer.get("data") is None
        assert "Did you mean" in answer["errors"][0]["message"]
        assert hint in answer["errors"][0]["message"].partition("Did you mean")[2]


@pytest.mark.parametrize("selected", ["answer { mean }", "points { totalTrue }", "meta { cnt }", "Points { mean }"])
@pytest.mark.same_on_all_versions
@pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")
def test_an_aggregate_that_does_not_exist_is_an_error(client, question, selected):
    answer = client.query.aggregate(question[0]).with_fields(selected).do()

    assert "Cannot query field" in answer["errors"][0]["message"]


@pytest.mark.parametrize("text", ["{Get{%s{answer}}}", "{Aggregate{%s{meta{count}}}}"])
@pytest.mark.same_on_all_versions
@pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")
def test_names_of_classes_begin_with_a_capital(client, question, text):
    name = question[0]

    answer = client.query.raw(text % (name[0].lower() + name[1:]))

    assert name in answer["errors"][0]["message"].partition("Did you mean")[2]


@pytest.mark.parametrize("selected", ["topic", "topic { title }"])
@pytest.mark.same_on_all_versions
@pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")
def test_a_reference_needs_the_class_of_its_fields(client, question, selected):
    for query in searches(lambda: client.query.get(question[0], [selected])):
        message = query.do()["errors"][0]["message"]

        assert any(hint in message for hint in ("... on", "selection", "inline fragment"))


def test_missing_values_are_no_errors(client, question):
    name, _ = question
    client.data_object.create({"points": 1}, name, uuid=TOPIC, vector=[0, 1])
    where = {"path": ["points"], "operator": "Equal", "valueInt": 1}

    for query in searches(lambda: client.query.get(name, ["answer", "source { page }"]).with_where(where)):
        (row,) = query.do()["data"]["Get"][name]

        assert (row["answer"], row["source"]) == (None, None)


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("index", ["hnsw", "flat"])
@pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")
def test_all_objects_within_a_distance_are_returned(client, make_class, index):
    name = make_class({"name": "number", "dataType": ["int"]}, vectorIndexType=index)
    with client.batch(batch_size=400, dynamic=False) as batch:
        for number in range(1500):
            batch.add_data_object({"number": number}, name, vector=[1, number / 1000])

    query = client.query.get(name, ["number"]).with_near_vector({"vector": [1, 0], "distance": 0.35})
    rows = query.do()["data"]["Get"][name]
    text = client.query.raw("{Get{%s(nearVector:{vector:[1,0] distance:0.35} offset:10){number}}}" % name)

    assert sorted(row["number"] for row in rows) == list(range(1170))
    assert len(text["data"]["Get"][name]) == 1160
