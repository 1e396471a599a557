"""Each line of the cheat sheet runs, does what its task says, and passes four type checkers."""

import ast
import asyncio
import re
import shlex
from pathlib import Path
from textwrap import indent

import pytest
from weaviate_codegen.cli import main as codegen

from tests.support.pages import blocks
from tests.support.paths import ROOT
from tests.typing import checkers
from weaviate.local import serve

PAGE = ROOT / "docs" / "cheat-sheet.md"
IMPORTS = """\
from typing import NamedTuple, assert_type
import {module} as library
from {module} import Article, Author, Note
from weaviate.util import generate_uuid5
class Hit(NamedTuple):
    slug: str
"""
SET_UP = """\
client.schema.ensure(library)
client.schema.add_class_tenants(Note, ["acme"])
client.data_object.create(Note(text="Buy tea"), tenant="acme")
author = Author(name="Rachel Carson")
client.data_object.create(author)
articles = [Article(slug="eels", title="Eels", word_count=2100)]
vector, vectors = [1.0, 0.0], [[0.0, 1.0]]
"""
NEW_QUERY = "query = client.query.get(Article)"
TYPES_OF_FIRST_AND_COUNT = """\
client.query.get(Note).first()  # mistake
client.query.get(Note).with_limit(3).count()  # mistake
await async_client.query.get(Note).first()  # mistake
await async_client.query.get(Note).count()  # mistake
client.query.get(Article).first().title  # mistake
client.query.get(Article).order_by(Article.slug.asc())  # mistake
client.query.get("Article", ["title"]).first()  # mistake
assert_type(client.query.get(Note).with_tenant("acme").count(), int)
assert_type(await async_client.with_options(tenant="acme").query.get(Note).count(), int)
assert_type(await async_client.query.get(Article).into(Hit).first(), Hit | None)
if note := client.query.get(Note).with_tenant("acme").first():
    assert_type(note.text, str | None)
if partial := client.query.get(Article, [Article.title]).first():
    partial.slug  # not selected
"""
SLUGS = {
    "a page": ["eels", "tides"],
    "two sort keys, which read every match": ["eels", "tides"],
    "and; between": ["tides"],
    "a list has a value": ["tides"],
    "a text has words": ["tides"],
    "prefix (`*`, not `%`)": ["tides"],
    "no value (needs `indexNullState`)": ["eels"],
    "through a reference": ["tides"],
    "keywords": ["tides"],
    "vector": ["tides", "eels"],
    "both": ["tides", "eels"],
}
VALUES = {
    "does the uuid exist?": True,
    "the total of all pages": 2,
    "count by value": {"short": 1},
    "asyncio, with `AsyncTypedClient`": 2,
    "total, at most `depth`": 1,
}


def calls():
    """Yield the task and the code of each row. A filter becomes a query."""
    for kind, rows in re.findall(r"\| task \| (\w+) \|\n.*\n((?:\|.*\n)+)", PAGE.read_text()):
        for row in rows.splitlines():
            task, cell = row.strip("| ").split(" | ")
            code = cell.strip("`").replace("\\|", "|")
            yield task, f"query.with_where({code}).do()" if kind == "filter" else code


@pytest.fixture
def generate(tmp_path, monkeypatch):
    """A function that runs the command of the page, for a module of another name."""
    [(_, schema)] = blocks(PAGE, ("json",))
    [(_, [command])] = blocks(PAGE, ("sh",))
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    Path("schema.json").write_text("\n".join(schema))
    return lambda module, *options: codegen([*shlex.split(command)[1:], f"--out={module}.py", *options])


@pytest.fixture(params=["local", pytest.param("1.39", marks=pytest.mark.starts_server("1.39"))])
def url(request):
    if request.param == "local":
        with serve(grpc_port=None) as local:
            yield local.url
    else:  # with a setting of its own, no other file shares the server and its class names
        yield request.getfixturevalue("server")(request.param, env={"AUTOSCHEMA_ENABLED": "false"}).url


async def evaluate(code, names):
    """Run a line, and return its value if it is an expression."""
    mode = "eval" if isinstance(ast.parse(code).body[0], ast.Expr) else "exec"
    value = eval(compile(code, PAGE, mode, ast.PyCF_ALLOW_TOP_LEVEL_AWAIT), names)
    return await value if asyncio.iscoroutine(value) else value


async def run_page(url):
    names, results = {}, {}
    exec(IMPORTS.format(module="sheet"), names)
    async with names["library"].AsyncTypedClient(url) as names["async_client"]:
        with names["library"].TypedClient(url) as names["client"]:
            exec(SET_UP, names)
            for task, code in [*calls(), ("left at the end", "query.do()")]:
                exec(NEW_QUERY, names)
                results[task] = await evaluate(code, names)
    return results


def test_each_line_runs_and_does_its_task(generate, url):
    generate("sheet")

    results = asyncio.run(run_page(url))

    assert {task: [row.slug for row in results[task]] for task in SLUGS} == SLUGS
    assert {task: results[task] for task in VALUES} == VALUES
    assert results["one match, or None"].word_count == 400
    assert results["left at the end"] == []


@pytest.mark.tools
@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_checkers_accept_each_line_and_find_a_missing_tenant(generate, tmp_path, checker):
    body = SET_UP + "".join(f"{NEW_QUERY}\n{code}\n" for _, code in calls()) + TYPES_OF_FIRST_AND_COUNT
    head = "async def main(client: library.TypedClient, async_client: library.AsyncTypedClient) -> None:\n"
    marks = ("# mistake",) if checker == "ty" else ("# mistake", "# not selected")
    mistakes = set()
    for module, options in {"strict_sheet": [], "client_sheet": ["--client"]}.items():
        generate(module, *options)
        program = IMPORTS.format(module=module) + head + indent(body, "    ")
        name = f"uses_{module}.py"
        Path(name).write_text(program)
        mistakes |= {(name, number) for number, line in enumerate(program.splitlines(), 1) if line.endswith(marks)}

    messages = getattr(checkers, checker)(tmp_path, *{name for name, _ in mistakes})

    errors = [message for message in messages if message.is_error]
    assert [error for error in errors if (error.file, error.line) not in mistakes] == []
    assert {(error.file, error.line) for error in errors} == mistakes
