"""One store of `bench_stores.py`, in a process of its own: ours, or the official one with weaviate-client 4.

It reads lines of the form "RUNS WORK", and prints the wall and CPU time of one run in milliseconds.
"""

import os
import random
import sys
import time
from importlib import import_module
from itertools import count as numbers
from typing import Any
from urllib.parse import urlsplit
from uuid import UUID

FRAMEWORKS = ("langchain", "haystack", "llama_index")
CLASS = "Chunk"
OPEN, FILL, DELETE = "open", "fill", "delete by a plain key with many values"
ONE_MATCH = "plain key with a value for each document, =="
SEARCHES = {
    "plain key with 100 values, ==": ("topic", "==", "topic7"),
    "plain key with 100 values, !=": ("topic", "!=", "topic7"),
    "plain key with a value for 20 documents, ==": ("source", "==", "file7.pdf"),
    ONE_MATCH: ("chunk", "==", "chunk7"),
    "mixed key, <": ("page", "<", 5),
}
TOP, DIMENSIONS, BATCH = 10, 8, 2000
QUERY = [1.0] * DIMENSIONS

Row = tuple[str, str, dict[str, Any], list[float]]


def drawn_row(number: int, *, is_ours: bool) -> Row:
    """Return the id, the text, the metadata and the vector of a document."""
    chance = random.Random(number)
    metadata: dict[str, Any] = {"topic": f"topic{chance.randrange(100)}", "source": f"file{number // 20}.pdf"}
    metadata["chunk"] = f"chunk{number}"
    vector = [chance.gauss(0, 1) for _ in range(DIMENSIONS)]
    if number % 20 != 19:
        metadata["page"] = chance.randrange(100)
    elif is_ours:
        metadata["page"] = "iv"
    return str(UUID(int=chance.getrandbits(128))), f"chunk {number}", metadata, vector


def connect(url: str, grpc_port: int, *, is_ours: bool) -> Any:
    """Return our client, or that of weaviate-client 4."""
    weaviate = import_module("weaviate")
    if is_ours:
        return weaviate.Client(url)
    return weaviate.connect_to_local("127.0.0.1", urlsplit(url).port, grpc_port, skip_init_checks=True)


class LangChain:
    """The calls of LangChain."""

    def __init__(self, name: str, url: str, grpc_port: int, *, is_ours: bool) -> None:
        self.is_ours = is_ours
        self.vectors: list[list[float]] = []
        self.client = connect(url, grpc_port, is_ours=is_ours)
        if is_ours:
            self.store = import_module("weaviate.frameworks.langchain").TypedVectorStore(self.client, name, self)
        else:
            self.store = import_module("langchain_weaviate").WeaviateVectorStore(self.client, name, "text", self)

    def embed_documents(self, _: list[str]) -> list[list[float]]:
        """Stand in for a model."""
        return self.vectors

    def write(self, rows: list[Row]) -> None:
        """Store documents."""
        ids, texts, metadata, self.vectors = map(list, zip(*rows, strict=True))
        self.store.add_texts(texts, metadata, ids=ids)

    def search(self, key: str, operator: str, value: object) -> Any:
        """Return the nearest documents that match."""
        if self.is_ours:
            name = {"==": "Equal", "!=": "NotEqual", "<": "LessThan"}[operator]
            return self.store.similarity_search_by_vector(QUERY, TOP, filter={key: {name: value}})
        by_key = import_module("weaviate.classes.query").Filter.by_property(key)
        method = getattr(by_key, {"==": "equal", "!=": "not_equal", "<": "less_than"}[operator])
        return self.store.similarity_search_by_vector(QUERY, TOP, filters=method(value))


class Haystack:
    """The calls of Haystack."""

    def __init__(self, name: str, url: str, grpc_port: int, *, is_ours: bool) -> None:
        if is_ours:
            ours = import_module("weaviate.frameworks.haystack")
            self.store = ours.TypedDocumentStore(url, name)
            self.retriever = ours.TypedEmbeddingRetriever(self.store)
        else:
            stores = import_module("haystack_integrations.document_stores.weaviate")
            retrievers = import_module("haystack_integrations.components.retrievers.weaviate")
            settings = {"class": name, "invertedIndexConfig": {"indexNullState": True}}  # as its default class has
            self.store = stores.WeaviateDocumentStore(url=url, grpc_port=grpc_port, collection_settings=settings)
            self.retriever = retrievers.WeaviateEmbeddingRetriever(document_store=self.store)
        self.client = self.store.client
        self.store.count_documents()  # the official store creates its class at the first call

    def write(self, rows: list[Row]) -> None:
        """Store documents."""
        document = import_module("haystack").Document
        documents = [document(name, text, meta=metadata, embedding=vector) for name, text, metadata, vector in rows]
        self.store.write_documents(documents, import_module("haystack.document_stores.types").DuplicatePolicy.OVERWRITE)

    def search(self, key: str, operator: str, value: object) -> Any:
        """Return the nearest documents that match."""
        filters = {"field": f"meta.{key}", "operator": operator, "value": value}
        return self.retriever.run(QUERY, filters, TOP)["documents"]

    def delete(self, key: str, value: str) -> None:
        """Delete the documents that have a value."""
        assert self.store.delete_by_filter({"field": f"meta.{key}", "operator": "==", "value": value}) == 20


class LlamaIndex:
    """The calls of LlamaIndex."""

    def __init__(self, name: str, url: str, grpc_port: int, *, is_ours: bool) -> None:
        self.client = connect(url, grpc_port, is_ours=is_ours)
        self.types = import_module("llama_index.core.vector_stores")
        if is_ours:
            self.store = import_module("weaviate.frameworks.llama_index").TypedVectorStore(self.client, name)
        else:
            official = import_module("llama_index.vector_stores.weaviate")
            self.store = official.WeaviateVectorStore(self.client, index_name=name)

    def write(self, rows: list[Row]) -> None:
        """Store documents."""
        node = import_module("llama_index.core.schema").TextNode
        self.store.add([node(id_=row[0], text=row[1], metadata=row[2], embedding=row[3]) for row in rows])

    def search(self, key: str, operator: str, value: object) -> Any:
        """Return the nearest documents that match."""
        return self.store.query(
            self.types.VectorStoreQuery(QUERY, TOP, filters=self._filters(key, operator, value))
        ).nodes

    def delete(self, key: str, value: str) -> None:
        """Delete the documents that have a value."""
        self.store.delete_nodes(filters=self._filters(key, "==", value))

    def _filters(self, key: str, operator: str, value: object) -> Any:
        return self.types.MetadataFilters(filters=[self.types.MetadataFilter(key=key, operator=operator, value=value)])


def main() -> None:
    """Run the works that the standard input names."""
    side, framework, count, url, grpc_port, frameworks = sys.argv[1:]
    is_ours = side == "ours"
    if is_ours:
        sys.path.append(frameworks)
    os.environ["HAYSTACK_TELEMETRY_ENABLED"] = "False"
    kind = dict(zip(FRAMEWORKS, (LangChain, Haystack, LlamaIndex), strict=True))[framework]
    store: Any = kind(CLASS + side.title(), url, int(grpc_port), is_ours=is_ours)
    files = numbers(10)

    def run(work: str) -> None:
        if work in SEARCHES:
            assert len(store.search(*SEARCHES[work])) == (1 if work == ONE_MATCH else TOP)
        elif work == DELETE:
            store.delete("source", f"file{next(files)}.pdf")
        elif work == FILL:
            for start in range(0, int(count), BATCH):
                store.write([drawn_row(each, is_ours=is_ours) for each in range(start, min(start + BATCH, int(count)))])
            time.sleep(5)  # the server writes its indexes to files

    for line in sys.stdin:
        runs, work = line.rstrip("\n").split(" ", 1)
        wall, cpu = time.perf_counter(), time.process_time()
        for _ in range(int(runs)):
            run(work)
        spent = time.perf_counter() - wall, time.process_time() - cpu
        print(*(1000 * seconds / int(runs) for seconds in spent), flush=True)
    store.client.close()


if __name__ == "__main__":
    main()
