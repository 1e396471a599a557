"""Runs the lines of a cheat sheet: today's, or that of a release."""

import ast
import asyncio
import re
import shlex
from pathlib import Path

from weaviate_codegen.cli import main as codegen

from tests.support.pages import blocks
from tests.support.tools import load_module

IMPORTS = """\
from typing import NamedTuple, assert_type
import {module} as library
from {module} import Article, Author, Note
from weaviate import Embed
from weaviate.classes import extra_properties, with_class_name, with_extra_properties
from weaviate.util import generate_uuid5
class Hit(NamedTuple):
    slug: str
"""
SET_UP = """\
client.schema.ensure(library)
client.schema.add_class_tenants(Note, ["acme"])
client.data_object.create(Note(text="Buy tea"), tenant="acme")
client.data_object.create(Note(), tenant="acme")
name = "Editor"
author = Author(name="Rachel Carson")
client.data_object.create(author)
articles = [Article(slug="eels", title="Eels", word_count=2100)]
vector, vectors = [1.0, 0.0], [[0.0, 1.0]]
def embed(texts: list[str]) -> list[list[float]]:
    return [vector if "tides" in text else vectors[0] for text in texts]
"""
NEW_QUERY = "query = client.query.get(Article)"
QUERY_OF_NOTES = 'client.query.get(Note).with_tenant("acme")'
SLUGS = {
    "a page": ["eels", "tides"],
    "two sort keys, which read every match": ["eels", "tides"],
    "and; between": ["tides"],
    "a list has a value": ["tides"],
    "a text has words": ["tides"],
    "prefix (`*`, not `%`)": ["tides"],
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


def calls(page):
    """Yield the task and the code of each row. A filter becomes a query."""
    for kind, rows in re.findall(r"\| task \| (\w+) \|\n.*\n((?:\|.*\n)+)", page.read_text()):
        for row in rows.splitlines():
            task, cell = row.strip("| ").split(" | ")
            code = cell.strip("`").replace("\\|", "|")
            if kind == "filter":
                query = QUERY_OF_NOTES if code.startswith("Note.") else "query"
                code = f"{query}.with_where({code}).do()"
            yield task, code


def generate(page, module, *options):
    """Run the command of the page in the current folder, for a module of another name."""
    [(_, schema)] = blocks(page, ("json",))
    [(_, [command])] = blocks(page, ("sh",))
    Path("schema.json").write_text("\n".join(schema))
    assert codegen([*shlex.split(command)[1:], f"--out={module}.py", *options]) == 0


async def evaluate(code, names):
    """Run a line, and return its value if it is an expression."""
    mode = "eval" if isinstance(ast.parse(code).body[0], ast.Expr) else "exec"
    value = eval(compile(code, "cheat-sheet.md", mode, ast.PyCF_ALLOW_TOP_LEVEL_AWAIT), names)
    return await value if asyncio.iscoroutine(value) else value


async def run_page(page, url, set_up=SET_UP):
    """Generate the module in the current folder, run all lines, and return their values by task."""
    generate(page, "sheet")
    load_module("sheet.py")
    names, results = {}, {}
    exec(IMPORTS.format(module="sheet"), names)
    async with names["library"].AsyncTypedClient(url) as names["async_client"]:
        with names["library"].TypedClient(url) as names["client"]:
            exec(set_up, names)
            for task, code in [*calls(page), ("left at the end", "query.do()")]:
                exec(NEW_QUERY, names)
                results[task] = await evaluate(code, names)
    return results


def assert_tasks_are_done(results):
    assert {task: [row.slug for row in results[task]] for task in SLUGS} == SLUGS
    assert {task: results[task] for task in VALUES} == VALUES
    assert [note.text for note in results["no value, in a class with `indexNullState`"]] == [None]
    assert results["one match, or None"].word_count == 400
    assert results["left at the end"] == []
