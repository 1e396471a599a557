"""Programs with the mistakes and right pieces of service.toml, and what the checkers say about them."""

from __future__ import annotations

import itertools
import re
import shutil
import textwrap
import tomllib
from pathlib import Path

from weaviate_codegen.cli import main as codegen

HERE = Path(__file__).parent
DATA = HERE.parent / "data" / "typing"
PIECES: dict[str, dict[str, str]] = tomllib.loads(HERE.joinpath("service.toml").read_text())
WRONG = {name: re.sub("<<(.*?)~(.*?)>>", r"\1", code) for name, code in PIECES["mistakes"].items()}
CORRECTED = {name: re.sub("<<(.*?)~(.*?)>>", r"\2", code) for name, code in PIECES["mistakes"].items()}
APPLICATIONS: dict[str, str] = tomllib.loads(HERE.joinpath("applications.toml").read_text())
RIGHT = PIECES["right"] | APPLICATIONS
GROUPS = {"wrong": WRONG, "corrected": CORRECTED, "right": RIGHT}
SCHEMA = DATA / "service.schema.json"
MARKED = "strict_results.py"

MODULES = ("strict_plain", "strict_names", "strict_odd", "loose_names", "required_loose")
"""The generated modules without a stub, which checkers read too."""

NEED_STRICT = set(list(WRONG)[:17])
"""The first 17 mistakes read what was not selected."""
LOOK_LIKE_RIGHT_CODE = {
    "additional field",
    "property of a keyword search",
    "property of a hybrid search",
    "property of a dict filter",
}
"""No type distinguishes these from GraphQL text in a list, a boost such as "subject^1.5", or a nested path."""
MISSED = {"loose": NEED_STRICT | LOOK_LIKE_RIGHT_CODE, "strict": set[str]()}
IN_STRINGS_AND_DICTS = set(list(WRONG)[17:33])
"""These 16 mistakes are in a string, a dict, or the argument of `with_additional`."""
UNSELECTED = set(list(WRONG)[:17]) - {
    "reference of the default selection",
    "blob of the default selection",
    "unselected vector",
}
"""ty knows only the default selection."""
MISSED_BY: dict[str, dict[str, set[str]]] = {
    "mypy": {"loose": {"property of a dict sort", "property of a facet"}, "strict": {"property of a dict sort"}},
    "basedpyright": {"loose": set(), "strict": set()},
    "ty": {"loose": IN_STRINGS_AND_DICTS, "strict": IN_STRINGS_AND_DICTS | UNSELECTED},
    "pyrefly": {"loose": IN_STRINGS_AND_DICTS, "strict": IN_STRINGS_AND_DICTS | {"unselected nested object"}},
}
REFUSED = {
    "loose": set[str](),
    "strict": {"selection that grows", "clause as a statement"},
}
CAUSES = {"unselected property": "Ticket.body"}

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
        ("required_service", SCHEMA, ["--client", "--strict", "--required=Ticket.*"]),
        ("required_loose", SCHEMA, ["--required=Customer.name"]),
        ("strict_plain", SCHEMA, ["--strict"]),
        ("strict_names", DATA / "names.schema.json", ["--strict"]),
        ("loose_names", DATA / "names.schema.json", []),
        ("strict_odd", DATA / "odd.schema.json", ["--strict"]),
    ]:
        codegen(["classes", *options, f"--schema={schema}", f"--out={folder / name}.py"])
    shutil.copy(DATA / MARKED, folder)
    files: dict[str, dict[int, str]] = {f"{name}.py": {} for name in MODULES}
    for mode, (group, pieces) in itertools.product(("loose", "strict"), GROUPS.items()):
        text, files[f"{mode}_{group}.py"] = program(f"{mode}_service", pieces)
        folder.joinpath(f"{mode}_{group}.py").write_text(text)
    return files | {MARKED: {}}
