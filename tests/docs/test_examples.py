"""What the documentation shows runs: the blocks of the pages, and the files in examples/.

The blocks of a page run in order in one namespace, in a temporary folder, and print what the page shows as comments. A
block that needs what a test does not have, such as a server at a fixed address, is marked ```python no-run. A page
that uses Ray has a cluster. Pages that use Ray or the module `library` have a server at http://localhost:8080.
`library` and `passages` are generated from the schemas in docs/. The server has their classes, and stand-ins for
their models.
"""

import importlib
import logging
import os
import re
import sys

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.support.pages import (
    LIBRARY_SCHEMA,
    PAGES,
    blocks,
    create_classes_of_the_guides,
    provide_library,
    serve_with_stand_ins,
    shown_output,
    uses_library,
    write_library,
    write_memories,
)
from tests.support.paths import ROOT, copy_sources
from tests.support.tools import environment, run_python
from tests.typing import checkers
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.get import GetBuilder

GUIDES = sorted(ROOT.glob("docs/guides/*.md"))
KEYS_AND_NAMES = ROOT / "docs" / "recipes" / "open-keys-and-names.md"
EXAMPLES = sorted((ROOT / "examples").glob("*.py"))


def with_marks(page):
    """A page as a parameter of a test, with a mark if its examples start a Ray cluster."""
    return pytest.param(page, marks=[pytest.mark.tools] if "import ray" in page.read_text() else [])


def uses_memories(page):
    return any("import memories" in code for _, code in blocks(page))


@pytest.fixture
def local_server():
    with serve_with_stand_ins() as server:
        yield server.url


@pytest.mark.filterwarnings("ignore::DeprecationWarning", "ignore:The maximum number of concurrent")
@pytest.mark.parametrize("page", [with_marks(page) for page in PAGES if any(blocks(page))], ids=lambda path: path.name)
def test_a_page_runs_from_top_to_bottom_and_prints_what_it_shows(page, request, tmp_path, monkeypatch, capsys, caplog):
    caplog.set_level(logging.WARNING, "weaviate")  # a page may change it, and the fixture resets it
    monkeypatch.chdir(tmp_path)
    namespace = {"__name__": "__main__"}
    address = "http://localhost:8080"
    text, server = page.read_text(), address
    if "import ray" in text:
        request.getfixturevalue("ray_logs")
    if "import ray" in text or uses_library(page):
        server = request.getfixturevalue("local_server")
    if uses_memories(page):
        write_memories(tmp_path)
        monkeypatch.syspath_prepend(tmp_path)
    if uses_library(page):
        provide_library(tmp_path, monkeypatch)
        with weaviate.Client(server) as client:
            create_classes_of_the_guides(client)

    for line, code in blocks(page):
        # As many empty lines in front, so that a traceback names the line of the page.
        exec(compile("\n" * line + "\n".join(code).replace(address, server), page, "exec"), namespace)
        printed = capsys.readouterr().out.splitlines()
        shown = list(shown_output(code))
        assert printed == shown or not shown, f"{page}:{line}"
    if isinstance(client := namespace.get("client"), weaviate.Client):
        client.close()  # in a reference cycle, Python may finalize a socket before its transport, and warn


def write_program(page, folder):
    """Write the examples of a page to a file, each on the line that it has in the page. Return the file's name."""
    name = f"{page.stem.replace('-', '_')}_guide.py"
    code = {start + offset: line for start, lines in blocks(page) for offset, line in enumerate(lines, 1)}
    (folder / name).write_text("\n".join(code.get(number, "") for number in range(1, max(code) + 1)))
    return name


def write_named_files(page, folder, url="http://localhost:8080"):
    """Write the blocks that begin with a comment such as `# main.py` to these files. Return their names."""
    files = {code[0].removeprefix("# "): "\n".join(code) for _, code in blocks(page, ("python no-run", "py"))}
    for name, text in files.items():
        (folder / name).write_text(text.replace("http://localhost:8080", url))
    return list(files)


@pytest.mark.tools
def test_the_program_with_a_class_name_from_a_setting_uses_only_that_class(tmp_path, local_server):
    write_library(tmp_path)
    write_named_files(KEYS_AND_NAMES, tmp_path, local_server)

    finished = run_python("-W", "error", "main.py", cwd=tmp_path, env=environment({"PASSAGE_CLASS": "Staging"}))

    assert (finished.stdout, finished.stderr) == ("2\n", "")
    with weaviate.Client(local_server) as client:
        assert [each["class"] for each in client.schema.get()["classes"]] == ["Staging"]


@pytest.mark.tools
def test_the_program_with_the_metadata_of_a_loader_prints_what_it_shows(tmp_path, local_server):
    write_library(tmp_path)
    copy_sources(ROOT / "examples" / "loader_metadata", tmp_path)
    write_named_files(KEYS_AND_NAMES, tmp_path, local_server)

    finished = run_python("-W", "error", "upload.py", cwd=tmp_path)

    shown = list(shown_output((tmp_path / "upload.py").read_text().splitlines()))
    assert (finished.stdout.splitlines(), finished.stderr) == (shown, "")


@pytest.mark.tools
@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_the_programs_with_keys_and_class_names_from_run_time_pass_a_checker(tmp_path, checker):
    write_library(tmp_path)
    copy_sources(ROOT / "examples" / "loader_metadata", tmp_path)
    pages = [ROOT / "docs/guides/schema.md", ROOT / "docs/reference/typed-classes.md", KEYS_AND_NAMES]
    programs = [*(write_program(page, tmp_path) for page in pages), *write_named_files(KEYS_AND_NAMES, tmp_path)]

    assert [message for message in getattr(checkers, checker)(tmp_path, *programs) if message.is_error] == []


def test_a_property_that_is_renamed_in_python_has_the_stored_values(tmp_path, monkeypatch, capsys):
    page = ROOT / "docs" / "guides" / "schema.md"
    [options] = (code for _, code in blocks(page, ("toml",)) if code[-1].startswith("name = "))
    [(_, example)] = blocks(page, ("py",))
    monkeypatch.chdir(tmp_path)
    provide_library(tmp_path, monkeypatch)
    source = [f"schema = '{LIBRARY_SCHEMA}'", "out = 'library.py'"]
    (tmp_path / "pyproject.toml").write_text("\n".join([*options, *source]))

    assert codegen([]) == 0
    with weaviate.Client(":memory:") as client:
        client.schema.create(str(LIBRARY_SCHEMA))
        client.data_object.create({"wordCount": 90_000}, "Article")
        capsys.readouterr()
        exec("\n".join(example), {"client": client})

        assert importlib.import_module("library").verify(client) == []
    assert capsys.readouterr().out.splitlines() == list(shown_output(example))


@pytest.mark.tools
def test_the_typed_guides_pass_mypy(tmp_path):
    write_library(tmp_path)
    write_memories(tmp_path)
    programs = [write_program(page, tmp_path) for page in GUIDES if uses_library(page) or uses_memories(page)]

    assert [message for message in checkers.mypy(tmp_path, *programs) if message.is_error] == []


@pytest.mark.tools
@pytest.mark.parametrize("checker", ["mypy", "basedpyright"])
def test_the_pages_with_weights_and_boosts_pass_a_checker(tmp_path, checker):
    write_library(tmp_path)
    pages = [
        ROOT / "docs" / name for name in ("guides/rag.md", "reference/query-rules.md", "reference/type-checking.md")
    ]
    programs = [write_program(page, tmp_path) for page in pages]

    assert [message for message in getattr(checkers, checker)(tmp_path, *programs) if message.is_error] == []


@pytest.mark.tools
@pytest.mark.parametrize("example", EXAMPLES, ids=lambda path: path.name)
def test_an_example_runs_without_a_server(example, tmp_path):
    # Absolute folders, since the example runs in another one. No standard library: ty would read it in place of its stubs.
    environ = os.environ | {"PYTHONPATH": os.pathsep.join(str(ROOT / name) for name in ("", "generated", "codegen"))}

    finished = run_python("-W", "error", example, ":memory:", cwd=tmp_path, env=environ)

    assert finished.returncode == 0, finished.stderr
    assert finished.stdout
    assert finished.stderr == ""


@pytest.mark.parametrize("page", PAGES, ids=lambda path: path.name)
def test_every_script_and_file_that_a_page_names_is_there(page):
    named = re.findall(
        r"`((?:scripts|examples|benchmarks|tests|codegen|generated|weaviate|\.ci)/[\w./-]*)", page.read_text()
    )

    assert [name for name in named if not (ROOT / name).exists()] == []


@pytest.mark.parametrize("page", PAGES, ids=lambda path: path.name)
def test_the_commands_of_a_page_keep_their_servers_on_loopback(page):
    commands = "\n".join(line for _, code in blocks(page, ("sh", "console")) for line in code)

    addresses = re.findall(r"(?:--host|--publish|-p(?= [\d.:]+:\d))[ =](\S+)", commands)

    assert [address for address in addresses if not address.startswith("127.0.0.1")] == []


def test_each_clause_of_the_query_builders_has_an_example_that_runs():
    code = "\n".join(line for page in PAGES for _, lines in blocks(page) for line in lines)
    clauses = {name for builder in (GetBuilder, AggregateBuilder) for name in dir(builder) if name.startswith("with_")}

    assert {name for name in clauses if f".{name}(" not in code} == set()


def test_blocks_and_their_output_are_found(tmp_path):
    page = tmp_path / "page.md"
    page.write_text(
        "```python\na = 1  # one\nprint(a)  # 1\n```\n```python no-run\nb = 2\n```\n```sh\n# not a heading\n```\n"
        "````python\nfor a in 1, 2:\n    print(a)\n# 1\n# 2\n\n# a comment\nd = '''\n```\n'''\n````\n"
    )

    found = list(blocks(page))

    assert [number for number, _ in found] == [1, 11]
    assert [list(shown_output(code)) for _, code in found] == [["1"], ["1", "2"]]


@pytest.mark.tools
def test_the_tests_of_the_guide_to_testing_pass(tmp_path):
    copy_sources(ROOT / "examples" / "manual" / "web_service", tmp_path)
    write_library(tmp_path)
    write_named_files(ROOT / "docs" / "guides" / "testing.md", tmp_path)
    environ = os.environ | {"PYTHONPATH": os.pathsep.join([str(tmp_path), *sys.path])}

    finished = run_python("-m", "pytest", "-q", "--rootdir", tmp_path, tmp_path, cwd=tmp_path, env=environ)

    assert "4 passed" in finished.stdout, finished.stdout


TESTS_THAT_WARN = """
import warnings

def test_ours(weaviate_local):
    weaviate_local.schema.create_class({"class": "Article", "lighthouse": {}})

def test_another_library():
    warnings.warn("from another library", UserWarning)
"""


@pytest.mark.tools
def test_the_line_of_the_guide_to_testing_raises_our_warnings_and_no_others(tmp_path):
    [(_, settings)] = blocks(ROOT / "docs" / "guides" / "testing.md", ("toml",))
    (tmp_path / "pyproject.toml").write_text("\n".join(settings))
    (tmp_path / "test_warn.py").write_text(TESTS_THAT_WARN)
    environ = environment({"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"})

    finished = run_python("-m", "pytest", "-p", "weaviate.pytest_plugin", cwd=tmp_path, env=environ)

    assert "1 failed, 1 passed" in finished.stdout, finished.stdout + finished.stderr
    assert "FAILED test_warn.py::test_ours" in finished.stdout
    assert "WeaviateWarning: " in finished.stdout
    assert "lighthouse" in finished.stdout
