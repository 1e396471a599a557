"""A stand-in for the model service of the module text2vec-transformers."""

import json
import threading
import zlib
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

MODULE = "text2vec-transformers"


def vector_of(text):
    """Return a vector that depends on the last word, because servers differ in what they put before it."""
    return [byte + 1.0 for byte in zlib.crc32(text.rpartition(" ")[2].encode()).to_bytes(4)]


class ModelHandler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        self.answer({})

    def do_POST(self):
        text = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["text"]
        self.answer({"text": text, "vector": vector_of(text), "dims": 4})

    def answer(self, content):
        body = json.dumps(content).encode()
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))


class ModelServer(ThreadingHTTPServer):
    request_queue_size = 256


@contextmanager
def serving_model():
    """Run the service, and yield the settings of a server that uses it."""
    with ModelServer(("127.0.0.1", 0), ModelHandler) as service:
        threading.Thread(target=service.serve_forever, args=[0.05], daemon=True).start()
        try:
            yield {"ENABLE_MODULES": MODULE, "TRANSFORMERS_INFERENCE_API": f"http://127.0.0.1:{service.server_port}"}
        finally:
            service.shutdown()
