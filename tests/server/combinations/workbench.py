"""What the tests of this folder share: two clients of one server, their requests and messages, and typed classes."""

import logging
import tempfile
import warnings
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from types import ModuleType

import pytest

import weaviate
from tests.server.text_model import vectors_of
from tests.support.back_ends import NO_GRAPHQL
from tests.support.blocking_facade import blocking_client
from tests.support.servers import NEWEST, WITHOUT_GRAPHQL
from tests.support.stand_ins import AsyncTransport
from tests.support.tools import generated_module
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.local import LocalTransport

MEMORY = ":memory:"

on_real_servers = pytest.mark.parametrize(
    ("version", "env"), [("1.39", {}), (NEWEST, NO_GRAPHQL)], ids=["1.39", WITHOUT_GRAPHQL]
)


class Wire:
    """A transport that keeps its requests. It calls `during_write` once, while the next write is in flight."""

    def __init__(self, transport):
        self.transport = transport
        self.requests = []
        self.during_write = None

    def send(self, request, deadline):
        self.requests.append(request)
        if self.during_write and request.method in {"PATCH", "POST", "PUT"} and "objects" in request.target.lower():
            action, self.during_write = self.during_write, None
            action()
        return self.transport.send(request, deadline)

    def close(self):
        """Stay open, because two clients use it."""


@dataclass
class Workbench:
    """`clients` has a "blocking" and an "asyncio" client, both with blocking methods."""

    clients: dict
    wire: Wire
    models: ModuleType
    folder: Path

    @property
    def admin(self):
        """The client that prepares and inspects the stored objects."""
        return self.clients["blocking"]


@contextmanager
def workbench(address, definitions, vectorizer=vectors_of):
    """Connect to a URL or to `MEMORY`, and generate typed classes. The classes are deleted at the end."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        models = generated_module(folder / f"{definitions[0]['class'].lower()}_models.py", {"classes": definitions})
        url = "http://localhost" if address == MEMORY else address
        transport = LocalTransport(vectorizer=vectorizer) if address == MEMORY else HttpTransport(ServerUrl.parse(url))
        wire = Wire(stack.enter_context(closing(transport)))
        clients = {
            "blocking": stack.enter_context(weaviate.Client(url, transport=wire)),
            "asyncio": stack.enter_context(blocking_client(url=url, transport=AsyncTransport(wire))),
        }
        for definition in definitions:
            stack.callback(clients["blocking"].schema.delete_class, definition["class"])
        yield Workbench(clients, wire, models, folder)


@dataclass
class Messages:
    """The texts of the warnings and of the log's lines."""

    warned: list = field(default_factory=list)
    logged: list = field(default_factory=list)


@contextmanager
def messages():
    """Collect what the client says."""
    said = Messages()
    handler = logging.Handler(logging.WARNING)
    handler.emit = lambda record: said.logged.append(record.getMessage())
    logging.getLogger("weaviate").addHandler(handler)
    try:
        with warnings.catch_warnings(action="always"):
            warnings.simplefilter("ignore", ResourceWarning)  # the garbage of earlier tests
            warnings.showwarning = lambda message, *_: said.warned.append(str(message))
            yield said
    finally:
        logging.getLogger("weaviate").removeHandler(handler)


def check(subject, found, expected):
    """Assert equality. pytest shows the values only for an `assert` in a test file."""
    assert found == expected, f"{subject}: found {found!r}, expected {expected!r}"
