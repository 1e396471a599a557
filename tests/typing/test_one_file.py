"""With typed classes, a `--strict` module checks what it checks with `--client`, apart from strings and dicts."""

from __future__ import annotations

import re
import tomllib
from pathlib import Path
from typing import NamedTuple

import pytest
from weaviate_codegen.cli import main as codegen

from tests.typing import checkers, service

pytestmark = pytest.mark.tools

LIBRARY = service.DATA.parent / "introspection" / "library.schema.json"
MISTAKES: dict[str, list[str]] = tomllib.loads(service.HERE.joinpath("mistakes.toml").read_text())
FORMS = {"alone": ["--strict"], "stubbed": ["--strict", "--client"]}
START = """\
from datetime import datetime
from typing import assert_type
from pydantic import BaseModel
from weaviate import Client
from weaviate.classes import TypedGet
from {}_library import Article, ArticleDetails, ArticleProperty, ArticleSort, ArticleWhere, AsyncTypedClient, Author, Journal, TypedClient
class Hit(BaseModel):
    title: str
class Search(BaseModel):
    where: ArticleWhere | None
    sort: list[ArticleSort]
    facet: ArticleProperty
client, aclient, article, uuid, now = TypedClient(), AsyncTypedClient(), Article(), "", datetime.now()
query = client.query.get(Article, [Article.title])
"""
COMPUTED = {
    "request": "query.with_where(search.where).with_sort(search.sort).with_group_by([search.facet], 1, 1)",
    "level": "query.with_consistency_level(name); client.data_object.create(article, consistency_level=name)",
    "fusion type": 'query.with_hybrid("sea", fusion_type=name or None)',
    "provider": 'print(query.with_generate("Sum up", provider=name).do()[0].additional.generate)',
    "additional fields": "query.with_additional(name).with_additional([name, Article.additional.id]).with_additional({name: [name]})",
    "annotated queries": "assert_type(client.query.multi_get((other, other)).do()[0], list[Author])",
    "list of annotated queries": "assert_type(client.query.multi_get([other, other]).do(), list[list[Author]])",
    "unpacked settings": 'print(query.with_generate("Sum up", **search.model_dump()).do()[0].additional.generate)',
    "unpacked settings, plain client": 'print(Client().query.get(Article).with_generate("Sum up", **search.model_dump()).do())',
    "backend": 'client.backup.create("nightly", name)',
}
NEED_A_STUB = {
    *("backend of a backup", "consistency level of a write", "vector name in a write"),
    *("changed setting", "data type", "distance metric", "setting of a vectorizer", "setting of an index"),
    *service.IN_STRINGS_AND_DICTS - {"additional field of another class", "property as an additional field"},
}
"""The mistakes in a string or a dict that only `--client` finds."""


class Flagged(NamedTuple):
    """The names of the pieces that have an error, by the name of their program."""

    alone: dict[str, set[str]]
    stubbed: dict[str, set[str]]


def one_liners(form: str, pieces: dict[str, str]) -> tuple[str, dict[int, str]]:
    lines, names = START.format(form).splitlines(), dict[int, str]()
    for name, code in pieces.items():
        lines.append(f"async def case_{len(lines)}(search: Search, name: str, other: TypedGet[Author]) -> None: {code}")
        names[len(lines)] = name
    return "\n".join(lines) + "\n", names


def write_programs(form: str, folder: Path) -> dict[str, dict[int, str]]:
    """Write the modules and programs of a form. Return the files to check, with the name of the piece in each line."""
    for name, schema in ("library", LIBRARY), ("service", service.SCHEMA):
        codegen(["classes", *FORMS[form], f"--schema={schema}", f"--out={folder / form}_{name}.py"])
    everyday = service.DATA.joinpath("everyday.py").read_text().replace("from library ", f"from {form}_library ")
    programs = {f"service_{name}": service.program(f"{form}_service", each) for name, each in service.GROUPS.items()}
    programs["everyday"] = everyday, dict(enumerate(everyday.splitlines(), 1))
    programs["computed"] = one_liners(form, COMPUTED)
    for program, part in ("wrong", r"\1"), ("corrected", r"\2"):
        pieces = {name: re.sub("<<(.*?)~(.*?)>>", part, styles[0]) for name, styles in MISTAKES.items()}
        programs[program] = one_liners(form, pieces)
    for program, (text, _) in programs.items():
        folder.joinpath(f"{form}_{program}.py").write_text(text)
    return {f"{form}_{program}.py": names for program, (_, names) in programs.items()}


@pytest.fixture(scope="module", params=["mypy", "basedpyright", "ty", "pyrefly"])
def flagged(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Flagged:
    pytest.importorskip(request.param)
    folder = tmp_path_factory.mktemp("forms")
    files = write_programs("alone", folder) | write_programs("stubbed", folder)
    messages: list[checkers.Message] = getattr(checkers, request.param)(folder, *files)
    found: dict[str, dict[str, set[str]]] = {form: {} for form in FORMS}
    for file, names in files.items():
        form, _, program = file.removesuffix(".py").partition("_")
        found[form][program] = {
            names.get(item.line, item.text) for item in messages if item.is_error and item.file == file
        }
    return Flagged(**found)


@pytest.mark.parametrize("program", ["wrong", "service_wrong"])
def test_only_mistakes_in_strings_and_dicts_need_a_stub(flagged: Flagged, program: str) -> None:
    alone, stubbed = flagged.alone[program], flagged.stubbed[program]

    print(f"{program}: {len(alone)} mistakes are found without a stub, and {len(stubbed)} with one")
    assert alone
    assert stubbed - alone - NEED_A_STUB == set()


@pytest.mark.parametrize("program", ["corrected", "everyday", "service_corrected", "service_right"])
def test_right_code_that_a_stub_accepts_is_accepted(flagged: Flagged, program: str) -> None:
    assert flagged.alone[program] - flagged.stubbed[program] == set()


def test_values_in_variables_are_accepted(flagged: Flagged) -> None:
    assert flagged.alone["computed"] == set()
