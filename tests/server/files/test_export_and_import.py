"""An export comes back whole where its class is missing."""

from datetime import datetime
from uuid import UUID, uuid4

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

import weaviate
from weaviate._core.definitions import creatable
from weaviate.cli.command_line import main

pytestmark = [
    pytest.mark.same_on_all_versions,
    pytest.mark.not_for("memory", "file", "reopened", reason="the command needs a URL"),
]

IDS = [str(UUID(int=number)) for number in range(1, 4)]
TEXTS = st.text(st.characters(exclude_categories=["Cs"]), min_size=1, max_size=6) | st.sampled_from(
    ["\\N", "NULL", "1.10", "=1+1", "a\fb\r\n\ufffe", "_x000D_", " ", "0123456789abcdef" * 2]
)
SCALARS = {
    "text": TEXTS,
    "int": st.integers(-(2**53), 2**53),
    "number": st.floats(allow_nan=False, allow_infinity=False) | st.just(0.1 + 0.2),
    "boolean": st.booleans(),
    "date": st.datetimes(datetime(1700, 1, 1), datetime(2200, 1, 1)).map(lambda moment: f"{moment.isoformat()}Z"),
    "uuid": st.uuids().map(str),
    "object": st.fixed_dictionaries({"a": TEXTS}, optional={"b": st.integers(-5, 5)}),
}
VALUES = {
    **SCALARS,
    **{f"{name}[]": st.lists(values, max_size=2) for name, values in SCALARS.items()},
    "blob": st.just("AAEC"),
    "geoCoordinates": st.just({"latitude": 52.5, "longitude": -4.25}),
    "phoneNumber": st.just({"input": "+31 20 1234567"}),
}
# 1.24 refuses a list of strings of which only some look like uuids or dates.
VALUES_OF_1_24 = VALUES | {"text[]": VALUES["text[]"].map(lambda texts: texts[:1] * len(texts))}
NESTED = [{"name": "a", "dataType": ["text"]}, {"name": "b", "dataType": ["int"]}]
VECTORS = st.lists(st.sampled_from([0.1, -1.0, 2.5]), min_size=2, max_size=2)


@pytest.fixture
def command(client):
    return lambda *arguments: main([*map(str, arguments), "--url", client._connection.url])


@st.composite
def classes(draw, values):
    """A definition, and its objects with their vectors and the targets of their references."""
    kinds = {f"p{n}": kind for n, kind in enumerate(draw(st.lists(st.sampled_from(list(VALUES)), min_size=3)))}
    extras = {
        "object": {"nestedProperties": NESTED},
        "text": {"tokenization": draw(st.sampled_from(["field", "word"]))},
    }
    index = {"vectorIndexType": "hnsw", "vectorIndexConfig": {"distance": draw(st.sampled_from(["dot", "l2-squared"]))}}
    names = draw(st.sampled_from([["title", "body"], [], ["default"]]))
    definition = {
        "properties": [
            {"name": name, "dataType": [kind], **extras.get(kind.strip("[]"), {})} for name, kind in kinds.items()
        ],
        "invertedIndexConfig": {"indexTimestamps": draw(st.booleans())},
        **({"vectorConfig": {name: {"vectorizer": {"none": {}}, **index} for name in names}} if names else index),
    }
    properties = st.fixed_dictionaries({}, optional={name: values[kind] for name, kind in kinds.items()})
    vectors = st.fixed_dictionaries(dict.fromkeys(names, VECTORS)) if names else VECTORS
    targets = st.lists(st.sampled_from(IDS), max_size=2, unique=True)
    return definition, {uuid: draw(st.tuples(properties, vectors, targets)) for uuid in IDS}


def contents(client, name, tenant=None):
    objects = client.data_object.iterate(name, include=["vector"], tenant=tenant)
    return creatable(client.schema.get(name)), [
        [item.get(key) for key in ("id", "properties", "vector", "vectors")] for item in objects
    ]


@given(data=st.data())
@settings(max_examples=6, suppress_health_check=list(HealthCheck), deadline=None)
def test_a_random_class(client, make_class, command, tmp_path, back_end, data):
    definition, objects = data.draw(classes(VALUES_OF_1_24 if back_end.version == "1.24" else VALUES))
    name = make_class(**definition)
    client.schema.property.create(name, {"name": "next", "dataType": [name]})
    with client.batch as batch:
        for uuid, (properties, vector, _) in objects.items():
            batch.add_data_object(properties, name, uuid, vector)
        for uuid, (_, _, targets) in objects.items():
            for target in targets:
                batch.add_reference(uuid, name, "next", target, name)
    before = contents(client, name)

    for ending in ("parquet", "jsonl", "csv", "xlsx"):
        file, options = tmp_path / f"objects.{ending}", [] if ending == "parquet" else ["--schema"]
        assert command("export", "--class", name, "--out", file, "--vectors", *options) == 0
        client.schema.delete_class(name)
        assert command("import", file, "--class", name) == 0

        assert contents(client, name) == before, ending


def test_classes_that_refer_to_each_other(client, make_class, command, tmp_path):
    author = make_class()
    book = make_class({"name": "other", "dataType": [author]})
    client.schema.property.create(author, {"name": "other", "dataType": [book]})
    for name in (author, book):
        client.data_object.create({}, name, IDS[0])
    for name, other in ((author, book), (book, author)):
        client.data_object.reference.add(IDS[0], "other", IDS[0], name, other)
        command("export", "--class", name, "--out", tmp_path / f"{name}.parquet")
    before = {name: contents(client, name) for name in (author, book)}
    for name in before:
        client.schema.delete_class(name)

    for name in before:
        client.batch.import_objects(tmp_path / f"{name}.parquet", name)

    assert {name: contents(client, name) for name in before} == before


@pytest.mark.parametrize("tenant", ["bob", None])
def test_a_tenant_goes_into_a_class_with_another_name(client, make_class, command, tmp_path, request, tenant):
    old, new, file = make_class(multiTenancyConfig={"enabled": True}), f"New{uuid4().hex}", tmp_path / "a.parquet"
    request.addfinalizer(lambda: client.schema.delete_class(new))
    client.schema.property.create(old, {"name": "next", "dataType": [old]})
    client.schema.add_class_tenants(old, [weaviate.Tenant("ada")])
    client.batch.import_objects([{"id": IDS[0], "next": IDS[1]}, {"id": IDS[1]}], old, tenant="ada")
    command("export", "--class", old, "--tenant", "ada", "--out", file)

    result = client.batch.import_objects(file, new, tenant=tenant)

    (reference,) = client.data_object.get_by_id(IDS[0], class_name=new, tenant=tenant)["properties"]["next"]
    assert (result.stored, reference["beacon"]) == (2, f"weaviate://localhost/{new}/{IDS[1]}")


@pytest.mark.since("1.30")
@pytest.mark.parametrize("ending", ["parquet", "jsonl"])
def test_a_multi_vector_that_the_first_objects_lack(client, make_class, command, tmp_path, ending):
    index = {"vectorIndexType": "hnsw", "vectorIndexConfig": {"multivector": {"enabled": True}}}
    name, file = make_class(vectorConfig={"tokens": {"vectorizer": {"none": {}}, **index}}), tmp_path / f"a.{ending}"
    client.data_object.create({}, name, IDS[0])
    client.data_object.create({}, name, IDS[1], {"tokens": [[1, 2], [3, 4]]})
    command("export", "--class", name, "--out", file, "--vectors")
    client.schema.delete_class(name)

    command("import", file, "--class", name)

    table = client.data_object.export(name, vectors=True, batch_size=1, parallel=1).to_arrow()
    assert table["vectors.tokens"].to_pylist() == [None, [[1, 2], [3, 4]]]


def test_texts_that_look_like_references(client, make_class, command, tmp_path):
    name, file = make_class({"name": "links", "dataType": ["text[]"]}), tmp_path / "a.parquet"
    client.data_object.create({"links": [f"weaviate://localhost/Book/{IDS[0]}"]}, name)
    before = contents(client, name)
    command("export", "--class", name, "--out", file)
    client.schema.delete_class(name)

    command("import", file, "--class", name)

    assert contents(client, name) == before


@pytest.mark.since("1.37")
def test_a_hash_is_not_hashed_again_and_settings_for_replicas_stay(client, make_class, command, tmp_path, caplog):
    replication = {"factor": 1, "deletionStrategy": "DeleteOnConflict"}
    name = make_class({"name": "image", "dataType": ["blobHash"]}, replicationConfig=replication)
    client.data_object.create({"image": "AAAA"}, name, IDS[0])
    command("export", "--class", name, "--out", tmp_path / "a.parquet")
    client.schema.delete_class(name)

    client.batch.import_objects(tmp_path / "a.parquet", name)

    assert client.data_object.get_by_id(IDS[0], class_name=name)["properties"] == {}
    assert "hashes in image are left out" in caplog.text
    assert client.schema.get(name)["replicationConfig"].items() >= replication.items()


def test_the_schema_of_an_earlier_export_is_replaced(make_class, command, tmp_path):
    command("export", "--class", make_class(), "--out", tmp_path / "a.jsonl", "--schema")
    command("export", "--class", (name := make_class()), "--out", tmp_path / "a.jsonl")

    assert f'"{name}"' in (tmp_path / "a.jsonl.schema.json").read_text()


@pytest.mark.parametrize(("flags", "status"), [([], 0), (["--no-vectors"], 1)])
def test_the_import_of_an_export_keeps_the_vectors(client, make_class, command, tmp_path, capsys, flags, status):
    name = make_class({"name": "title", "dataType": ["text"]}, vectorizer="none")
    client.data_object.create({"title": "Tides"}, name, IDS[1], vector=[1, 2])
    command("export", "--class", name, "--out", tmp_path / "a.csv", *flags)

    assert command("import", tmp_path / "a.csv", "--class", name) == status

    vector = client.data_object.get_by_id(IDS[1], class_name=name, with_vector=True).get("vector")
    assert vector == [1, 2]
    assert ("would erase the vector" in capsys.readouterr().err) == bool(status)
