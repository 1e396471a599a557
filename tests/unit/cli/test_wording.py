"""The messages of a command name its options, and not the keywords of the Python API."""

import ast
import re
from pathlib import Path

import pytest

import weaviate
from tests.support.definitions import typed
from tests.support.paths import ROOT
from weaviate.cli.shell_wording import for_shell

MODES = [
    [],
    ["--uuid", "sku"],
    ["--uuid", "sku", "--if-exists", "skip"],
    ["--uuid", "sku", "--if-exists", "replace"],
    ["--uuid", "sku", "--if-exists", "update"],
    ["--uuid", "sku", "--delete-missing", "all"],
]
IMPORT = ["import", "rows.csv", "--url", "shop.db", "--class"]


@pytest.fixture(autouse=True)
def shop(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("rows.csv").write_text("sku\nA1\n")
    with weaviate.Client(path="shop.db") as client:
        properties = typed(sku="text", note="text")
        client.schema.create_class({"class": "Part", "properties": properties})
        client.schema.create_class(
            {"class": "Order", "properties": properties, "multiTenancyConfig": {"enabled": True}}
        )


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("mode", MODES, ids=" ".join)
@pytest.mark.parametrize(
    ("target", "advice"),
    [(["Order"], "Name the tenant with --tenant"), (["Part", "--tenant", "acme"], "leave the tenant out")],
)
def test_an_import_that_lacks_a_tenant_or_must_have_none_names_that_cause_alone(command, mode, target, advice):
    done = command(*IMPORT, *target, *mode)

    assert done.status == 1
    assert advice in done.err
    assert "tenant=" not in done.err
    assert "--if-exists" not in done.err


def test_the_choice_of_encodings_is_one_of_options(command):
    Path("rows.csv").write_bytes("sku\nCafé\n".encode("cp1252"))

    assert "--encoding cp1252 for 'Café'" in command(*IMPORT, "Part").err


def test_a_call_that_no_command_can_make_keeps_its_keywords():
    message = "call schema.repair_index('Order', tenant='acme')"

    assert for_shell(message) == message


def texts_in(file):
    """Yield the strings of a module, except for docstrings. A 1 stands for each value that is filled in."""
    nodes = list(ast.walk(ast.parse(file.read_text("utf-8"))))
    skipped = {node.value for node in nodes if isinstance(node, ast.Expr)}
    skipped |= {part for node in nodes if isinstance(node, ast.JoinedStr) for part in node.values}
    for node in nodes:
        if isinstance(node, ast.JoinedStr):
            yield "".join(part.value if isinstance(part, ast.Constant) else "1" for part in node.values)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in skipped:
            yield node.value


@pytest.mark.stress
@pytest.mark.each_commit
def test_no_message_of_an_import_keeps_a_keyword_for_which_the_command_has_an_option(command):
    options = {name.replace("-", "_") for name in re.findall(r"--([a-z-]+)", command("import", "--help").out)}
    keyword = re.compile(rf"(?<![\w-])({'|'.join(options)})=")
    files = [*ROOT.joinpath("weaviate/files").rglob("*.py"), ROOT / "weaviate/_core/hints.py"]
    # These read or check what only a program can pass.
    of_programs = {"import_request.py", "object_source.py", "typed_rows.py"}
    messages = [text for file in files if file.name not in of_programs for text in texts_in(file) if " " in text]

    outside_of_calls = [re.sub(r"\w\(.*?\)", "", for_shell(message)) for message in messages]

    assert len(messages) > 200
    assert list(filter(keyword.search, outside_of_calls)) == []
