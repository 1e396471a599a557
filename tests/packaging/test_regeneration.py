"""The guide to new servers, followed with the wheel, outside the checkout."""

import os
import re
import sysconfig

import pytest
from weaviate_codegen.cli import main
from weaviate_codegen.installed import newest_snapshot

from tests.support.newer_server import newer_server
from tests.support.pages import blocks
from tests.support.paths import ROOT
from tests.support.tools import run_python
from tests.typing import checkers

GUIDE = ROOT / "docs" / "operations" / "new-servers.md"

TYPED = """
from typing import assert_type

import my_api
import weaviate
from my_api.rest.models import Meta

client, awaited = weaviate.Client("", api=my_api), weaviate.AsyncClient("", api=my_api)
plain: tuple[weaviate.Client, weaviate.AsyncClient] = client, awaited
assert_type(client.rest.search.acme25(), Meta)
assert_type(awaited.rest, my_api.AsyncRestApi)
client.query.get("Article", ["title"]).with_near_vector({"vector": [0.1], "probes": 8}).with_argument("ef", 64)
weaviate.Client("", api="my_api")  # type: ignore[arg-type]  # pyright: ignore[reportArgumentType]
"""

WITHOUT_STUB = """
from typing import assert_type

import my_api
from library import TypedClient
from my_api.rest.models import Meta

client = TypedClient("", api=my_api)
assert_type(client.rest.search.acme25(), Meta)
client.rest.search.acme26()  # mistake
"""

START = """\
import my_api
from newer import Article, TypedClient
client = TypedClient("", api=my_api)
"""
GAINED = [
    'with_near_vector({"vector": [0.1], "<<probs~probes>>": 8})',
    'with_near_vector({"vector": [0.1], "probes": <<"8"~8>>})',
    'with_additional(["id", "<<chanse~chance>>"])',
    'with_where({"path": ["title"], "operator": "<<Unlike~NotLike>>", "valueText": "a*"})',
    'with_where({"path": ["title"], "operator": "Equal", "valueText": "a", "<<ignorecase~ignoreCase>>": True})',
    'with_generate("a", provider="<<acne~acme>>")',
    'with_generate("a", provider="ollama", options={"<<seed~seeds>>": [1]})',
    'with_argument("<<eff~ef>>", 64)',
]
GAINED_IN_RESULTS = [
    'client.query.get("Article").do()["data"]["Get"]["Article"][0]["_additional"]["chance"] > <<"0.5"~0.5>>',
    'client.query.aggregate("Article").do()["data"]["Aggregate"]["Article"][0]["price"]["<<devation~deviation>>"]',
]
GAINED_IN_REST = [
    'client.rest.meta.acme(body={"<<moto~motto>>": "a"})',
    "plain: my_api.RestApi = client.rest; client.rest.search.acme25().<<moto~motto>>",
]


@pytest.mark.tools
def test_the_guide_ends_in_a_request_with_new_fields(unpacked_wheel, tmp_path):
    # With -S, Python does not read the .pth file that leads to the checkout.
    environ = os.environ | {"PYTHONPATH": os.pathsep.join([str(unpacked_wheel), sysconfig.get_path("purelib")])}

    def python(*arguments):
        words = [str(each).replace("http://localhost:8080", server.url) for each in arguments]
        return run_python("-S", *words, cwd=tmp_path, env=environ)

    commands = [line.split()[1:] for _, lines in blocks(GUIDE, ("sh",)) for line in lines]
    commands.append(["graphql", "--messages", newest_snapshot("messages"), "--out", "my_graphql"])
    with newer_server(tmp_path / "weaviate-source" / "grpc" / "proto") as server:
        server.reply = {"results": [{"metadata": {"chance": 0.25, "chancePresent": True}}]}
        diff, *others = [python("-m", "weaviate_codegen.cli", *command) for command in commands]
        (program,) = [python("-c", "\n".join(code)) for _, code in blocks(GUIDE, ("python no-run",))]

    assert "operation added: `search.acme25`" in diff.stdout
    assert [done.stderr for done in (*others, program) if done.returncode] == []
    (message,) = server.messages
    assert (message["nearVector"]["probes"], message["ef"]) == (8, 64)
    assert program.stdout == "0.25\n"
    assert not tmp_path.joinpath("library.pyi").exists()


@pytest.mark.tools
def test_type_checkers_know_what_a_package_has_gained(tmp_path):
    with newer_server(tmp_path / "proto") as server:
        assert main(["all", "--url", server.url, "--proto", str(server.proto), "--out", str(tmp_path / "my_api")]) == 0
        assert main(["classes", "--url", server.url, "--api", "my_api", "--out", str(tmp_path / "newer.py")]) == 0
    (tmp_path / "program.py").write_text(TYPED)
    lines = [f"client.query.get({subject}).{clause}" for subject in ("Article", '"Article"') for clause in GAINED]
    # Only with --strict does a typed class check this list, because it may also have GraphQL text.
    lines.remove('client.query.get(Article).with_additional(["id", "<<chanse~chance>>"])')
    lines += GAINED_IN_RESULTS + GAINED_IN_REST
    for name, part in ("right", r"\2"), ("wrong", r"\1"):
        (tmp_path / f"{name}.py").write_text(START + re.sub("<<(.*?)~(.*?)>>", part, "\n".join(lines)))
    mistakes = {("wrong.py", number) for number, _ in enumerate(lines, START.count("\n") + 1)}

    for check in checkers.mypy, checkers.basedpyright:
        messages = check(tmp_path, "program.py", "right.py", "wrong.py", "my_api/__init__.py")

        assert {(message.file, message.line) for message in messages} == mistakes


@pytest.mark.tools
@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_without_a_stub_type_checkers_accept_the_guide_and_know_new_operations(checker, tmp_path):
    pytest.importorskip(checker)
    with newer_server(tmp_path / "proto") as server:
        assert main(["all", "--url", server.url, "--proto", str(server.proto), "--out", str(tmp_path / "my_api")]) == 0
        assert main(["classes", "--strict", "--url", server.url, "--out", str(tmp_path / "library.py")]) == 0
    ((_, example),) = blocks(GUIDE, ("python no-run",))
    (tmp_path / "example.py").write_text("\n".join(example))
    (tmp_path / "program.py").write_text(WITHOUT_STUB)
    mistake = WITHOUT_STUB.splitlines().index("client.rest.search.acme26()  # mistake") + 1

    messages = getattr(checkers, checker)(tmp_path, "example.py", "program.py")

    assert {(message.file, message.line) for message in messages if message.is_error} == {("program.py", mistake)}
