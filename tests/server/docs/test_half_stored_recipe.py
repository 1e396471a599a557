"""The manual's function `reindex`, on objects that a real server has left half stored."""

from concurrent.futures import ThreadPoolExecutor
from random import Random

import pytest

import weaviate
from tests.support.definitions import prop, rows_in, uid
from tests.support.indexes import assert_searchable
from tests.support.pages import blocks
from tests.support.paths import ROOT
from tests.support.servers import since

NAME = "HalfStored"
MOST_OBJECTS = 3000


def recipe():
    (code,) = (code for _, code in blocks(ROOT / "docs/reference/server-bugs.md") if "def reindex" in code[0])
    names = {}
    exec("\n".join(code), names)
    return names["reindex"]


class Notes:
    """A class with `indexNullState`. With a `tenant`, it has a named vector in place of the unnamed one."""

    def __init__(self, client, tenant):
        self.client, self.tenant = client, tenant

    def create(self):
        named = {"vectorConfig": {"main": {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}}}
        self.client.schema.delete_class(NAME)
        self.client.schema.create_class(
            {
                "class": NAME,
                "invertedIndexConfig": {"indexNullState": True},
                "multiTenancyConfig": {"enabled": bool(self.tenant)},
                "properties": [prop("text", "text"), prop("n", "int")],
                **(named if self.tenant else {}),
            }
        )
        if self.tenant:
            self.client.schema.add_class_tenants(NAME, [self.tenant])

    def add_properties(self):
        for number in range(20):
            self.client.schema.property.create(NAME, prop(f"added{number}", "text"))

    def write(self, numbers):
        """Return the reason for each number that failed."""
        retries = weaviate.WeaviateErrorRetryConf(3)
        settings = {"batch_size": 10, "dynamic": False, "num_workers": 2, "raise_on_error": False}
        with self.client.batch(**settings, weaviate_error_retries=retries) as batch:
            for n in numbers:
                vector = {"main": vector_of(n)} if self.tenant else vector_of(n)
                batch.add_data_object({"text": f"word{n}", "n": n}, NAME, uid(n), vector, tenant=self.tenant)
        return {int(str(item.uuid)[:8]): item.reason for item in batch.failed_objects}

    def half_store_some(self):
        for _ in range(20):
            self.create()
            with ThreadPoolExecutor(1) as pool:
                adding = pool.submit(self.add_properties)
                failed = self.write(n for n in range(MOST_OBJECTS) if not adding.done())
                adding.result()
            if failed:
                return failed
        pytest.fail("no write met a new property: if this server has fixed the bug, name its version in the manual")

    def searches_that_find(self, n):
        def query():
            plain = self.client.query.get(NAME, ["n"])
            return plain.with_tenant(self.tenant) if self.tenant else plain

        searches = {
            "vector": query().with_near_vector({"vector": vector_of(n), "distance": 0.0001}),
            "keyword": query().with_bm25(f"word{n}"),
            "filter": query().with_where({"path": ["n"], "operator": "Equal", "valueInt": n}),
        }
        return [name for name, search in searches.items() if {"n": n} in rows_in(search.do())]

    def read(self, n):
        stored = self.client.data_object.get_by_id(uid(n), class_name=NAME, with_vector=True, tenant=self.tenant)
        return stored | {"lastUpdateTimeUnix": None}


def vector_of(n):
    random = Random(n)
    return [random.random() - 0.5 for _ in range(16)]


@pytest.mark.parametrize("tenant", [None, "anna"])
@pytest.mark.parametrize("version", since("1.37", usually=["1.39"]))
def test_the_recipe_repairs_what_a_second_write_does_not(server, version, tenant):
    with weaviate.Client(server(version).url) as client:
        client.batch.configure(callback=None)
        notes = Notes(client, tenant)
        failed = notes.half_store_some()
        numbers = sorted(failed)[:5]
        assert all("half stored" in reason for reason in failed.values())
        assert notes.write(numbers) == {}
        assert not any("vector" in notes.searches_that_find(n) for n in numbers)
        before = [notes.read(n) for n in numbers]

        for n in numbers:
            recipe()(client, uid(n), NAME, tenant)

        assert [notes.searches_that_find(n) for n in numbers] == [["vector", "keyword", "filter"]] * len(numbers)
        assert [notes.read(n) for n in numbers] == before

        client.schema.repair_index(NAME, tenant=tenant)  # for the other objects that have failed
        assert_searchable(client, NAME, tenant)
