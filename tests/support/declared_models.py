"""A stand-in for an embedding model, and a class of chunks, for the tests of `embed=` and `delete_missing`."""

from hashlib import sha256

from tests.support.definitions import prop, typed

OWN = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
CHUNK_PROPERTIES = [prop("doc", "text", tokenization="field"), *typed(position="int", title="text", text="text")]


def chunk_class(name="Chunk", **settings):
    vectorizer = {} if "vectorConfig" in settings else {"vectorizer": "none"}
    return {"class": name, "properties": CHUNK_PROPERTIES, **vectorizer, **settings}


def vector_of(text):
    """Return a vector that a server stores exactly, and that is far from those of other texts."""
    return [byte - 127.5 for byte in sha256(text.encode()).digest()[:16]]


class ProviderDownError(Exception):
    pass


class Model:
    """Records its calls. It raises for the text "raises", and gives no vector for "rejected".

    Another `prefix` makes it another model.
    """

    def __init__(self, prefix=""):
        self.prefix, self.calls = prefix, []

    def __call__(self, texts):
        self.calls.append(list(texts))
        if "raises" in texts:
            raise ProviderDownError
        return [None if text == "rejected" else vector_of(self.prefix + text) for text in texts]

    def paid(self):
        """Return the texts that were embedded since the last call of this method."""
        texts = [text for call in self.calls for text in call]
        self.calls.clear()
        return texts


def stored_vectors(item):
    return item.get("vectors") or ({"": item["vector"]} if item.get("vector") else {})


def assert_vectors_fit(client, name, sources=("text",), prefix="", tenant=None):
    """Assert that each object has the vector of its texts, or none if they are blank. Return the objects."""
    objects = list(client.data_object.iterate(name, include=["vector"], tenant=tenant))
    for item in objects:
        parts = [item["properties"].get(source) or "" for source in sources]
        text = "\n".join(part for part in parts if part.strip())
        assert list(stored_vectors(item).values()) == ([vector_of(prefix + text)] if text else []), item["properties"]
    return objects
