"""Imports into local mode, whose counts are checked each time."""

import warnings

import pytest

import weaviate


class Library:
    def __init__(self, client, folder):
        self.client, self.folder = client, folder

    def file(self, name, content):
        path = self.folder / name
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return path

    def create(self, **types):
        properties = [{"name": name, "dataType": [kind]} for name, kind in types.items()]
        self.client.schema.create_class({"class": "Book", "properties": properties})

    def load(self, objects, **options):
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", ".* were not stored")
            result = self.client.batch.import_objects(objects, "Book", **options)
        assert result.read == result.stored + len(result.failed) + result.skipped + result.replaced
        return result

    def objects(self):
        return {item["id"]: item for item in self.client.data_object.iterate("Book", include=["vector"])}

    def contents(self):
        return {uuid: (item["properties"], item.get("vector")) for uuid, item in self.objects().items()}

    def column(self, name):
        return sorted((item["properties"].get(name) for item in self.objects().values()), key=str)

    def types(self):
        return {item["name"]: item["dataType"][0] for item in self.client.schema.get("Book")["properties"]}


@pytest.fixture
def books(tmp_path):
    with weaviate.Client(":memory:") as client:
        client.batch.configure(callback=None)
        yield Library(client, tmp_path)
