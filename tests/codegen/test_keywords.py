"""Query keys and message fields whose names are Python keywords."""

import ast
import importlib

import pytest
from weaviate_codegen.cli import main

import weaviate
from tests.support.newer_server import INSTALLED, NewerServer, write_proto
from tests.support.web_servers import running
from tests.typing import checkers

FIELDS = {
    "BatchObject.class": "90 string",
    "Filters.not": "90 bool",
    "MetadataRequest.global": "90 bool",
    "MetadataResult.global": "90 float",
    "NearVector.from": "90 uint32?",
    "SearchRequest.in": "90 Window",
    "Window.as": "1 [Filters]",
}
PROGRAM = """\
from keyword_api.graphql.types import NearVector
from keyword_api.messages.types import BatchObject

near: NearVector = {"vector": [1.0], "from": 3}
item: BatchObject = {"class": "Article", "uuid": ""}
wrong_key: NearVector = {"vector": [1.0], "from": "3"}
wrong_field: BatchObject = {"class": 1}
"""


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with running(NewerServer(write_proto(tmp_path_factory.mktemp("proto"), INSTALLED | FIELDS))) as server:
        yield server


@pytest.fixture(scope="module")
def project(server, tmp_path_factory):
    folder = tmp_path_factory.mktemp("project")
    assert main(["all", f"--url={server.url}", f"--proto={server.proto}", f"--out={folder / 'keyword_api'}"]) == 0
    return folder


def test_the_package_declares_each_keyword_in_valid_python(project):
    def constants(name):
        tree = ast.parse((project / "keyword_api" / name).read_bytes())
        return {node.value for node in ast.walk(tree) if isinstance(node, ast.Constant)}

    assert constants("messages/types.py") >= {"as", "class", "from", "global", "in", "not"}
    assert constants("graphql/types.py") >= {"as", "from", "not"}
    assert constants("graphql/arguments.pyi") >= {"from", "global", "not"}


def test_a_query_sends_such_a_key(server, project, monkeypatch):
    monkeypatch.syspath_prepend(project)

    with weaviate.Client(server.url, api=importlib.import_module("keyword_api")) as client:
        client.query.get("Article", ["title"]).with_near_vector({"vector": [1, 0], "from": 3}).do()

    assert server.messages[-1]["nearVector"]["from"] == 3


@pytest.mark.tools
@pytest.mark.parametrize("checker", ["mypy", "pyright", "ty", "pyrefly"])
def test_type_checkers_know_such_keys(project, checker):
    pytest.importorskip(checker)
    (project / "program.py").write_text(PROGRAM)

    messages = getattr(checkers, checker)(project, "program.py", "keyword_api/graphql", "keyword_api/messages")

    errors = [message for message in messages if message.is_error]
    assert {(error.file, error.line) for error in errors} == {("program.py", 6), ("program.py", 7)}
