"""Clients and queries that a release pickled load and work. `weaviate/_compat/pickles.py` says how to keep it so."""

import lzma
import pickle
import sys

import pytest

import weaviate
from tests.releases import stored_pickles
from tests.releases.releases import HERE, RECORDS

FILES = sorted(HERE.glob("pickles/*.xz"))


def close_all(clients):
    """Close the sockets of clients. `close` of a client from `with_options` would leave them open."""
    for client in clients:
        client._connection._transport.close()


@pytest.fixture(scope="module")
def clients():
    with stored_pickles.serving():
        made = stored_pickles.clients()
        yield made
        close_all(made.values())


@pytest.fixture(params=FILES, ids=lambda file: file.stem)
def load(request, monkeypatch):
    """Return a function that loads all things of a kind, by the names of their client and of themselves."""
    monkeypatch.syspath_prepend(RECORDS[f"{request.param.stem}/library.py"].parent)
    monkeypatch.delitem(sys.modules, "library", raising=False)
    stored = pickle.loads(lzma.decompress(request.param.read_bytes()))
    opened = []

    def load(kind):
        things = {key[1:]: pickle.loads(data) for key, data in stored.items() if key[0] == kind}
        if kind == "client":
            opened.extend(things.values())
        return things

    yield load
    close_all(opened)


def answer_to(query):
    answer = query.do()
    return [each.name for each in answer] if isinstance(answer, list) else answer


def answers(client):
    return {kind: answer_to(query) for kind, query in stored_pickles.queries(client).items()}


def test_a_query_gives_the_answer_of_a_new_one(load, clients):
    expected = {(name, kind): each for name, client in clients.items() for kind, each in answers(client).items()}

    queries = load("query")

    assert {key: answer_to(query) for key, query in queries.items()} == expected
    assert {key: answer_to(pickle.loads(pickle.dumps(query))) for key, query in queries.items()} == expected
    assert expected["plain", "filter"] == {"data": {"Get": {"Author": [{"name": "Rachel", "born": None}]}}}


def test_a_query_takes_more_clauses(load, clients):
    queries = load("query")

    assert answer_to(queries["plain", "typed with all properties"].with_limit(1)) == ["Marie"]
    assert queries["plain", "filter"].and_where(stored_pickles.WHERE).with_offset(1).do()["data"]["Get"]["Author"] == []
    with pytest.raises(weaviate.exceptions.QueryValueError, match="Unknown"):
        queries["strict", "filter"].and_where({**stored_pickles.WHERE, "path": ["Unknown"]}).do()


def test_a_client_keeps_its_settings_and_does_what_a_new_one_does(load, clients):
    for (name, _), client in load("client").items():
        assert (repr(client), client.timeout_config) == (repr(clients[name]), clients[name].timeout_config)
        assert answers(client.with_options(timeout=5)) == answers(clients[name])
        assert client.batch.import_objects([{"place": name}], "Shelf", progress=False).stored == 1
        assert [each["properties"] for each in client.data_object.iterate("Author")] == stored_pickles.AUTHORS
        assert client.rest.schema.objects_get("Author").class_ == "Author"


def test_its_resources_work(load, clients):
    resources = load("resource")

    for name in clients:
        assert resources[name, "schema"].exists("Author")
        assert resources[name, "data_object"].exists(f"{1:032}", "Author")
        assert resources[name, "query"].get("Author", ["born"]).with_limit(1).do()["data"]["Get"]["Author"]


def test_results_and_errors_load(load):
    results = load("result")

    assert "FailedItem(kind='object', class_name='Author'" in repr(results["", "import"].failed)
    assert "status_code=404" in repr(results["", "error"].response)


def test_an_export_batch_of_0_4_0_gives_its_table():
    pytest.importorskip("pyarrow")
    batch = pickle.loads((HERE / "pickles" / "export_batch_0.4.0.pickle").read_bytes())

    (row,) = batch.to_arrow().to_pylist()

    assert (row["title"], row["vector"]) == ("Tides", [0.5, 1])
    assert batch.to_dicts()[0]["properties"] == {"title": "Tides"}


def test_failed_rows_and_file_errors_of_0_6_0_load():
    stored = pickle.loads((HERE / "pickles" / "import_failures_0.6.0.pickle").read_bytes())

    assert stored["excel"].failed[0].payload["properties"] == {"pages": "1.5", "year": "a\vb"}
    assert repr(stored["arrow"].failed[0].payload["properties"]) == "{'at': <date value out of range>}"
    assert str(stored["error"]) == "the file has no sheet 'Other', it has Sheet"


def test_the_types_that_stubs_of_0_4_0_import_from_files_exist():
    lines = RECORDS["0.4.0/library.pyi"].read_text("utf-8").splitlines()
    names = {}

    exec("\n".join(line for line in lines if line.startswith("from weaviate.files")), {}, names)

    assert set(names) == {"_FileOptions_", "_AsyncObjects_", "_Objects_", "_UuidSource_", "_VectorSource_"}


def attributes(thing, path=""):
    """Yield the path of each attribute in the objects of ours that a thing has."""
    if isinstance(thing, type):  # a pickle has only the name of a class
        return
    if type(thing).__module__.startswith("weaviate.") and hasattr(thing, "__dict__"):
        for name, value in vars(thing).items():
            yield f"{path}.{name}"
            yield from attributes(value, f"{path}.{name}")


def has(thing, path):
    for name in path.split(".")[1:]:
        thing = getattr(thing, name, has)
    return thing is not has


def test_no_attribute_of_today_is_missing(load, clients):
    new = {(name, ""): client for name, client in clients.items()}
    new |= {(name, kind): each for name in clients for kind, each in stored_pickles.queries(clients[name]).items()}

    old = load("client") | load("query")

    assert {
        path for key in new for path in attributes(pickle.loads(pickle.dumps(new[key]))) if not has(old[key], path)
    } == set()
