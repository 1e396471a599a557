"""Every checker accepts a sync and a search page, and knows the types of the page's hits and metrics."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING

import pytest
from weaviate_codegen.cli import main as codegen

from tests.typing import checkers

if TYPE_CHECKING:
    from pathlib import Path

pytestmark = pytest.mark.tools

PROPERTIES = [
    {"name": "key", "dataType": ["text"], "tokenization": "field"},
    {"name": "product", "dataType": ["text"], "tokenization": "field"},
    {"name": "replies", "dataType": ["int"]},
]
SCHEMA = {"classes": [{"class": name, "vectorizer": "none", "properties": PROPERTIES} for name in ("Ticket", "Order")]}
MODULES = {"lenient": [], "strict": ["--strict"], "stub": ["--strict", "--client"]}
PROGRAM = """\
from collections.abc import Sequence
from typing import NamedTuple, assert_type
import weaviate
from weaviate.classes.metrics import Occurrence
import desk_{module} as desk
from desk_{module} import Order, Ticket

class Hit(NamedTuple):
    key: str

async def run(client: {owner}Client, aclient: {async_owner}Client) -> None:
    client.batch.update_objects(Ticket, "tickets.csv", uuid=Ticket.key, upsert=True, delete_missing="all")

    products = Ticket.product.agg.top_occurrences(10)
    page = client.query.get(Ticket).with_hybrid("refund", depth=500).with_limit(20).page(products)
    print(page.total, page.hits, page[products])

    query = client.query.get(Ticket).with_hybrid("storage shelf", depth=300)
    page = query.with_sort(Ticket.replies.asc()).with_limit(20).page(products)

    assert_type(page.total, int)
    assert_type(page.hits[0].replies, int | None)
    tickets: Sequence[Ticket] = page.hits
    print(tickets)
    assert_type(page[products], list[Occurrence])
    assert_type(page[Ticket.replies.agg.mean], float | None)
    assert_type(client.query.get(Ticket, [Ticket.key]).page().hits[0].key, str | None)
    assert_type(client.query.get(Ticket).into(Hit).page(products, Ticket.replies.agg.sum).hits, list[Hit])
    assert_type(client.query.get(Ticket).page([products, Ticket.replies.agg.sum]).total, int)
    awaited = await aclient.query.get(Ticket).with_bm25("refund").into(Hit).page(products)
    assert_type(awaited.hits, list[Hit])
    assert_type(awaited[products], list[Occurrence])

    client.query.get(Ticket).page(Order.replies.agg.sum)  # wrong
    client.query.get(Ticket).page(2)  # wrong
    page[Order.replies.agg.sum]  # wrong
"""


@pytest.mark.parametrize("checker", ["mypy", "pyright", "ty", "pyrefly"])
def test_a_page_has_the_types_of_its_query(checker: str, tmp_path: Path) -> None:
    pytest.importorskip(checker)
    schema = tmp_path / "desk.schema.json"
    schema.write_text(json.dumps(SCHEMA))
    for module, options in MODULES.items():
        codegen(["classes", f"--schema={schema}", f"--out={tmp_path}/desk_{module}.py", *options])
        owner, async_owner = ("desk.Typed", "desk.AsyncTyped") if options else ("weaviate.", "weaviate.Async")
        program = PROGRAM.format(module=module, owner=owner, async_owner=async_owner)
        tmp_path.joinpath(f"pages_{module}.py").write_text(program + "print(desk, weaviate)\n")
    files = [f"pages_{module}.py" for module in MODULES]
    wrong = [number for number, line in enumerate(PROGRAM.splitlines(), 1) if line.endswith("# wrong")]

    errors = [each for each in getattr(checkers, checker)(tmp_path, *files) if each.is_error]

    assert [each for each in errors if each.line not in wrong] == []
    if checker in {"mypy", "pyright"}:
        assert {(each.file, each.line) for each in errors} == {(file, line) for file in files for line in wrong}
