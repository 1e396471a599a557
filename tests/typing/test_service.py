"""The right pieces of service.toml run, with and without `--strict`. test_everyday.py gives them to the checkers."""

import asyncio
import json
import sys
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.typing.service import CORRECTED, REFUSED, RIGHT, SCHEMA, program
from weaviate.local import HashingVectorizer, word_reranker

CANNOT_RUN = {
    "REST body in a variable",  # local mode has no backups
    "corrected key of a REST body",
}
QUESTIONS = {
    "filter from a request": '{"path": ["priority"], "operator": "Equal", "valueInt": 3}',
    "options from settings": '{"temperature": 0.1}',
}


def test_the_guide_lists_each_piece_that_strict_refuses() -> None:
    guide = Path(__file__).parents[2].joinpath("docs", "reference", "type-checking.md").read_text()

    assert [name for name in REFUSED["strict"] if f"a {name} |" not in guide] == []


@pytest.mark.parametrize("options", [[], ["--strict"]], ids=["loose", "strict"])
@pytest.mark.exhaustive
def test_the_right_pieces_and_the_corrected_mistakes_run(
    options: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    codegen(["classes", "--client", *options, f"--schema={SCHEMA}", f"--out={tmp_path / 'service.py'}"])
    module = load(tmp_path / "service.py")
    pieces = RIGHT | {f"corrected {name}": code for name, code in CORRECTED.items()}
    functions: dict[str, Any] = {}
    monkeypatch.setitem(sys.modules, "service", module)
    exec(program("service", pieces)[0], functions)

    failures = asyncio.run(run_pieces(module, {name: functions[f"piece_{n}"] for n, name in enumerate(pieces)}))

    assert failures.keys() == CANNOT_RUN, failures


def load(path: Path) -> Any:
    module = ModuleType(path.stem)
    exec(path.read_text(), vars(module))
    return module


async def run_pieces(module: Any, functions: dict[str, Any]) -> dict[str, str]:
    """Run each function on three pages of tickets, and return the errors."""
    options: dict[str, Any] = {"vectorizer": HashingVectorizer(), "generator": str, "reranker": word_reranker}
    schema = json.loads(SCHEMA.read_text())
    schema["classes"][1]["moduleConfig"] = {"generative-openai": {}, "reranker-cohere": {}}
    customer, meta = module.Customer(name="Ann"), module.TicketMeta(channel="mail")
    failures: dict[str, str] = {}
    async with weaviate.AsyncClient(":memory:", **options) as aclient:
        await aclient.schema.create(schema)
        await aclient.data_object.create(module.Ticket(subject="body"))
        with weaviate.Client(":memory:", **options) as client:
            client.schema.create(schema)
            client.data_object.create(customer)
            values = {"subject": "body", "body": "body", "status": "open", "meta": meta, "customer": [customer]}
            *others, ticket = (module.Ticket(number=str(number), priority=3, **values) for number in range(50))
            client.batch.import_objects([*others, ticket], module.Ticket, uuid=module.Ticket.number)
            uuid = str(ticket.uuid)
            client.data_object.create(module.Comment(text="Thanks", ticket=[ticket]))
            for name, function in functions.items():
                try:
                    await function(client, aclient, QUESTIONS.get(name, "body"), uuid, True, ticket)
                except Exception as error:
                    failures[name] = repr(error)
                # An import by key would warn about the customers of an earlier piece, whose uuids are random.
                client.batch.delete_objects(module.Customer, module.Customer.uuid != customer.uuid)
    return failures
