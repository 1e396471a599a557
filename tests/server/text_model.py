"""A stand-in for the model service of the module text2vec-transformers."""

import json
import zlib
from contextlib import contextmanager

from tests.support.stand_ins import answer, serving

MODULE = "text2vec-transformers"


def vector_of(text):
    """Return a vector that depends on the last word, because servers differ in what they put before it."""
    return [byte + 1.0 for byte in zlib.crc32(text.rpartition(" ")[2].encode()).to_bytes(4)]


def vectors_of(texts):
    """The same model as the `vectorizer` of local mode."""
    return [vector_of(text) for text in texts]


def respond(request):
    if request.method == "GET":
        return answer(200, {})
    text = json.loads(request.content)["text"]
    return answer(200, {"text": text, "vector": vector_of(text), "dims": 4})


@contextmanager
def serving_model():
    """Run the service, and yield the settings of a server that uses it."""
    with serving(respond) as url:
        yield {"ENABLE_MODULES": MODULE, "TRANSFORMERS_INFERENCE_API": url}
