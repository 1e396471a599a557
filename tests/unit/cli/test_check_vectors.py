"""`weaviate-typed check` reports the name of a vector that a class does not have, wherever a call names one."""

import json

import pytest
from weaviate_codegen.cli import main as codegen

from weaviate.cli.command_line import main

VECTOR = {"vectorizer": {"multi2vec-bind": {}}, "vectorIndexType": "hnsw"}
TEXT = [{"name": "text", "dataType": ["text"]}]
SCHEMA = {
    "classes": [
        {"class": "Note", "vectorConfig": {"content": VECTOR, "topic": VECTOR}, "properties": TEXT},
        {"class": "Plain", "properties": TEXT},
    ]
}
GET = 'client.query.get("Note", "text")'
CALLS = [
    'client.query.get(Note).with_hybrid("tea", vector=vector, target="NAME").do()',
    'client.query.get(Note).with_near_vector(vector, target=["topic", "NAME"]).do()',
    'client.query.get(Note).with_additional(Note.additional.vectors("NAME")).do()',
    'client.query.aggregate(Note).with_near_text("tea", target="NAME", distance=0.3).with_meta_count().do()',
    GET + '.with_near_text({"concepts": ["tea"], "targetVectors": ["NAME"]}).do()',
    GET + '.with_near_object({"id": uuid, "targetVectors": "NAME"}).do()',
    GET + '.with_near_image({"image": vector, "targetVectors": ["NAME"]}).do()',
    GET + '.with_near_vector({"vectorPerTarget": {"NAME": [0.5]}, "targets": {"targetVectors": ["NAME"]}}).do()',
    GET + '.with_hybrid("tea", target_vectors=["NAME"]).do()',
    GET + '.with_hybrid("tea", targets={"targetVectors": ["topic", "NAME"], "combinationMethod": "sum"}).do()',
    GET + '.with_hybrid("tea", targets={"targetVectors": ["topic", "content"], "combinationMethod": "manualWeights",'
    ' "weights": {"topic": 0.5, "NAME": 0.5}}).do()',
    GET + '.with_near_text("tea", target=["topic", "NAME"], combine="average").do()',
    GET + '.with_hybrid("tea", weights={"topic": 1, "NAME": vector}, minimum_match=2).do()',
    'client.query.get(Note).with_near_vectors({"topic": vector, "NAME": vector}, combine="sum").do()',
    GET + '.with_additional("vectors { NAME }").do()',
    'client.query.get(uuid, "text").with_near_text("tea", target="NAME").do()',
    """client.query.raw('{ Get { Note(nearText: {concepts: ["tea"], targetVectors: ["NAME"]}) { text } } }')""",
    'client.data_object.create(Note(text="tea"), vector={"NAME": vector})',
    'client.data_object.update({"text": "tea"}, "Note", uuid, {"NAME": vector})',
    'client.data_object.replace({"text": "tea"}, class_name=Note, uuid=uuid, vector={"NAME": vector})',
    'client.batch.add_data_object({"text": "tea"}, "note", vector={"topic": vector, "NAME": vector})',
    'client.batch.import_objects("notes.csv", Note, vector={"NAME": "embedding"})',
    'client.batch.update_objects("Note", "notes.csv", vector={"NAME": "embedding"})',
    'client.data_object.export(Note, vectors=["NAME"])',
]


@pytest.fixture
def check(tmp_path, monkeypatch, capsys):
    """Check a function with one statement, and return the lines of its findings."""
    monkeypatch.chdir(tmp_path)
    tmp_path.joinpath("schema.json").write_text(json.dumps(SCHEMA))
    codegen(["classes", "--schema=schema.json", "--out=models.py"])

    def check(statement):
        head = "import weaviate\nfrom models import Note\ndef run(client: weaviate.Client, vector, uuid):\n"
        tmp_path.joinpath("app.py").write_text(f"{head}    {statement}\n")
        main(["check", "app.py", "--schema=schema.json"])
        return [line for line in capsys.readouterr().out.splitlines() if line.startswith("app.py:")]

    return check


@pytest.mark.parametrize("call", CALLS)
def test_a_wrong_name_is_reported_and_the_right_one_is_not(check, call):
    assert check(call.replace("NAME", "content")) == []

    (finding,) = check(call.replace("NAME", "contents"))
    assert "'contents'" in finding
    assert "id you mean 'content'" in finding


def test_a_class_without_named_vectors_takes_no_name(check):
    (finding,) = check('client.query.get("Plain", "text").with_near_text("tea", target="content").do()')

    assert finding == "app.py:4: class Plain has no vector named 'content': it has no named vectors"


@pytest.mark.parametrize(
    "call",
    [
        GET + '.with_near_text("tea", target=uuid).do()',
        GET + '.with_near_text("tea", target=f"text_{uuid}").do()',
        GET + '.with_near_vector({"vectorPerTarget": vector, "targets": {"targetVectors": uuid}}).do()',
        'client.data_object.create({}, "Note", vector={uuid: vector, **vector})',
        GET + '.with_near_text("tea", weights=vector, combine="relativeScore").do()',
        GET + '.with_near_text("tea", target=vector, weights={"topic": 1}, combine=uuid).do()',
        GET + '.with_near_text("tea", target=["topic", uuid], weights={"topic": 1, "content": 2}).do()',
        GET + '.with_near_vectors(vector, combine="sum").do()',
        GET + '.with_near_vectors({"topic": vector}, weights=uuid, combine="relativeScore").do()',
        GET + '.with_near_vectors({"topic": [vector, vector]}, weights={"topic": [1, 2]}).do()',
        GET + '.with_bm25("tea", search_operator=uuid, minimum_match=2).do()',
        GET + '.with_hybrid("tea", target="topic", search_operator="And", minimum_match=uuid).do()',
        GET + '.with_bm25("tea").with_boost(boost.filter(uuid), boost.property_value("a"), weight=0.4).do()',
        GET + '.with_bm25("tea").with_boost(*vector, depth=200).do()',
        GET + '.with_generate("On {text}", provider="openai", metadata=True, debug=uuid).do()',
        'client.data_object.create({}, uuid, vector={"contents": vector})',
        'client.data_object.create({}, "Plain", vector={"default": vector})',
        'client.batch.import_objects("notes.csv", "New", vector={"contents": "embedding"})',
        'uuid.create({}, "Note", vector={"contents": vector})',
    ],
)
def test_what_is_computed_or_may_be_right_is_accepted(check, call):
    assert check(call) == []
