"""A stand-in for the model service of the module text2vec-transformers."""

import json
import zlib
from contextlib import contextmanager

from tests.support.web_servers import QuietHandler, WebServer, running

MODULE = "text2vec-transformers"


def vector_of(text):
    """Return a vector that depends on the last word, because servers differ in what they put before it."""
    return [byte + 1.0 for byte in zlib.crc32(text.rpartition(" ")[2].encode()).to_bytes(4)]


class ModelHandler(QuietHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True  # or each body would wait for the acknowledgment of its headers

    def do_GET(self):
        self.answer_json(200, {})

    def do_POST(self):
        text = json.loads(self.read_body())["text"]
        self.answer_json(200, {"text": text, "vector": vector_of(text), "dims": 4})


@contextmanager
def serving_model():
    """Run the service, and yield the settings of a server that uses it."""
    with running(WebServer(ModelHandler)) as service:
        yield {"ENABLE_MODULES": MODULE, "TRANSFORMERS_INFERENCE_API": service.url}
