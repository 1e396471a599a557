"""Small web servers on loopback, made from `http.server`. `loopback.py` has one that misbehaves."""

import json
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from weaviate.embedded.ports import free_ports


class WebServer(ThreadingHTTPServer):
    """Listens on a port of loopback, by default on any free one."""

    request_queue_size = 256

    def __init__(self, handler, port=0):
        super().__init__(("127.0.0.1", port), handler)
        self.url = f"http://127.0.0.1:{self.server_port}"


class QuietHandler(BaseHTTPRequestHandler):
    def read_body(self):
        return self.rfile.read(int(self.headers.get("content-length", 0)))

    def answer(self, status, content, *headers):
        self.send_response(status)
        for name, value in headers:
            self.send_header(name, value)
        self.send_header("content-length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def answer_json(self, status, value):
        self.answer(status, json.dumps(value).encode(), ("content-type", "application/json"))

    def log_message(self, *_):
        pass


@contextmanager
def running(server):
    """Let a server answer in a thread, and close it at the end."""
    with server:
        threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()


def free_port():
    """Return a port on which nothing listens, and which no other test gets for a minute."""
    return free_ports(1)[0]
