"""The mistakes and right pieces of service.toml, with and without `--strict`. `pytest -s` prints the figures."""

from __future__ import annotations

import asyncio
import itertools
import json
import re
import shutil
import sys
import textwrap
import tomllib
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.typing import checkers
from weaviate.local import HashingVectorizer, word_reranker

HERE = Path(__file__).parent
DATA = HERE.parent / "data" / "typing"
PIECES: dict[str, dict[str, str]] = tomllib.loads(HERE.joinpath("service.toml").read_text())
WRONG = {name: re.sub("<<(.*?)~(.*?)>>", r"\1", code) for name, code in PIECES["mistakes"].items()}
CORRECTED = {name: re.sub("<<(.*?)~(.*?)>>", r"\2", code) for name, code in PIECES["mistakes"].items()}
GROUPS = {"wrong": WRONG, "corrected": CORRECTED, "right": PIECES["right"]}
SCHEMA = DATA / "service.schema.json"
MARKED = "strict_results.py"


NEED_STRICT = set(list(WRONG)[:21])
"""The first 17 mistakes read what was not selected, and the next 4 compare words."""
MISSED = {"loose": NEED_STRICT, "strict": set[str]()}
MISSED_BY_MYPY = {"property of a dict sort"}
REFUSED = {
    "loose": {"formatted score", "threshold on a distance"},
    "strict": {"selection that grows", "clause as a statement"},
}
CAUSES = {"unselected property": "Ticket.body", "equality of a file name": "UseHasWordsOrFieldTokenization"}
CANNOT_RUN = {
    "REST body in a variable",  # local mode has no backups
    "corrected key of a REST body",
}
QUESTIONS = {
    "filter from a request": '{"path": ["priority"], "operator": "Equal", "valueInt": 3}',
    "options from settings": '{"temperature": 0.1}',
}

START = """\
import json
from typing import Any, TypeVar
from pydantic import BaseModel
from weaviate.classes import Model, TypedGet, TypedGetQuery, all_of
from weaviate.util import generate_uuid5
from {} import AsyncTypedClient, Comment, Customer, Ticket, TypedClient
M = TypeVar("M", bound=Model)
Query = TypeVar("Query", bound=TypedGetQuery[Any])
def show(tickets: list[Ticket]) -> None: ...
"""
GIVEN = "client: TypedClient, aclient: AsyncTypedClient, q: str, uuid: str, flag: bool, ticket: Ticket"


def program(module: str, pieces: dict[str, str]) -> tuple[str, dict[int, str]]:
    """Return a program with a function for each piece, and the name of the piece in each line."""
    lines, names = START.format(module).splitlines(), dict[int, str]()
    for number, (name, code) in enumerate(pieces.items()):
        given = "query = get(Ticket, [Ticket.subject])\n" if re.search(r"(?<![.\w])query\b", code) else ""
        body = re.sub(r"(?<![.\w])get\(", "client.query.get(", given + code)
        for line in [f"async def piece_{number}({GIVEN}) -> None:", *textwrap.indent(body, "    ").splitlines()]:
            lines.append(line)
            names[len(lines)] = name
    return "\n".join(lines) + "\n", names


def write_programs(folder: Path) -> dict[str, dict[int, str]]:
    """Write the modules and programs. Return the files to check, with the name of the piece in each line."""
    library = DATA.parent / "introspection" / "library.schema.json"
    for name, schema, options in [
        ("loose_service", SCHEMA, ["--client"]),
        ("strict_service", SCHEMA, ["--client", "--strict"]),
        ("strict_library", library, ["--client", "--strict"]),
        ("strict_plain", SCHEMA, ["--strict"]),
        ("strict_names", DATA / "names.schema.json", ["--strict"]),
        ("loose_names", DATA / "names.schema.json", []),
        ("strict_odd", DATA / "odd.schema.json", ["--strict"]),
    ]:
        codegen(["classes", *options, f"--schema={schema}", f"--out={folder / name}.py"])
    shutil.copy(DATA / MARKED, folder)
    files: dict[str, dict[int, str]] = {f"{name}.py": {} for name in ("strict_plain", "strict_names", "strict_odd")}
    for mode, (group, pieces) in itertools.product(("loose", "strict"), GROUPS.items()):
        text, files[f"{mode}_{group}.py"] = program(f"{mode}_service", pieces)
        folder.joinpath(f"{mode}_{group}.py").write_text(text)
    return files | {"loose_names.py": {}, MARKED: {}}


@pytest.mark.tools
@pytest.mark.parametrize("checker", ["mypy", "basedpyright"])
def test_checkers_find_the_mistakes_and_refuse_only_the_listed_pieces(checker: str, tmp_path: Path) -> None:
    pytest.importorskip(checker)
    files = write_programs(tmp_path)

    messages: list[checkers.Message] = getattr(checkers, checker)(tmp_path, *files)

    errors = [item for item in messages if item.is_error]
    flagged = {file: {names.get(item.line) for item in errors if item.file == file} for file, names in files.items()}
    for mode in "loose", "strict":
        missed = WRONG.keys() - flagged[f"{mode}_wrong.py"]
        print(f"{checker}, {mode}: {len(WRONG) - len(missed)} of {len(WRONG)} mistakes, missed: {sorted(missed)}")
        assert missed == MISSED[mode] | (MISSED_BY_MYPY if checker == "mypy" else set[str]())
        assert flagged[f"{mode}_right.py"] == REFUSED[mode]
        assert flagged[f"{mode}_corrected.py"] == set()
    lines = tmp_path.joinpath(MARKED).read_text().splitlines()
    marked = {number for number, line in enumerate(lines, 1) if line.endswith(("# mistake", f"# {checker}"))}
    assert {item.line for item in errors if item.file == MARKED} == marked
    assert [item for item in errors if item.file != MARKED and item.line not in files.get(item.file, ())] == []
    for name, cause in CAUSES.items():
        own = [item for item in messages if item.file == "strict_wrong.py" and files[item.file][item.line] == name]
        assert cause in " ".join(item.text for item in own), name


def test_the_guide_lists_each_piece_that_strict_refuses() -> None:
    guide = HERE.parents[1].joinpath("docs", "guides", "strict.md").read_text()

    assert [name for name in REFUSED["strict"] if f"a {name} |" not in guide] == []


@pytest.mark.parametrize("options", [[], ["--strict"]], ids=["loose", "strict"])
def test_the_right_pieces_and_the_corrected_mistakes_run(
    options: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    codegen(["classes", "--client", *options, f"--schema={SCHEMA}", f"--out={tmp_path / 'service.py'}"])
    module = load(tmp_path / "service.py")
    pieces = PIECES["right"] | {f"corrected {name}": code for name, code in CORRECTED.items()}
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
    return failures
