"""Checkers accept a program with keys that users choose, and still find its mistakes, also with a `--client` stub."""

import json
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.support.definitions import prop
from tests.typing import checkers

pytestmark = pytest.mark.tools

PROPERTIES = [prop("text", "text"), prop("wordCount", "int")]
SCHEMA = {"classes": [{"class": "Chunk", "vectorizer": "none", "properties": PROPERTIES}]}
FORMS = {"lenient_stub": ["--client"], "strict": ["--strict"], "strict_stub": ["--strict", "--client"]}

PROGRAM = """\
from typing import Any, assert_type
from {module} import AsyncTypedClient, Chunk, TypedClient
from weaviate.classes import any_of, extra_properties, with_extra_properties
def store(client: TypedClient, metadata: dict[str, Any], uuid: str) -> None:
    row = with_extra_properties(Chunk(text="Tides"), metadata)
    client.data_object.create(row, Chunk)
    client.data_object.replace(row, Chunk, uuid, upsert=True)
    client.data_object.update(row, Chunk, uuid)
    client.batch.add_data_object(row, Chunk)
    client.batch.import_objects([row], Chunk)
    client.batch.update_objects(Chunk, [row], upsert=True)
    with_extra_properties(Chunk(txet="Tides"), metadata)  # mistake
def search(client: TypedClient, key: str) -> None:
    early = {{"path": [key], "operator": "LessThan", "valueNumber": 5}}
    for hit in client.query.get(Chunk).with_all_properties().with_where((Chunk.word_count > 5) & early).do():
        assert_type(hit.word_count, int | None)
        assert_type(extra_properties(hit), dict[str, Any])
        print(hit.page)  # mistake
    query = client.query.get(Chunk).with_where({{"path": ["page"], "operator": "Equal", "valueNumber": 3}} | (Chunk.word_count > 5))
    query.with_all_properties().and_where(Chunk.word_count > "5")  # mistake
    client.batch.delete_objects(Chunk, any_of([early, early]))
    client.query.get("Chunk").with_all_properties().with_limit(3).do()
    extra_properties({{"page": 3}})  # mistake
async def search_later(client: AsyncTypedClient) -> None:
    hits = await client.query.get(Chunk).with_bm25("tides").with_all_properties().do()
    print(extra_properties(hits[0]), hits[0].text)
"""


@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_checkers_report_only_the_mistakes(tmp_path: Path, checker: str) -> None:
    schema = tmp_path / "schema.json"
    schema.write_text(json.dumps(SCHEMA))
    for form, options in FORMS.items():
        assert codegen(["classes", f"--schema={schema}", f"--out={tmp_path}/chunks_{form}.py", *options]) == 0
        tmp_path.joinpath(f"keys_{form}.py").write_text(PROGRAM.format(module=f"chunks_{form}"))
    files = [f"keys_{form}.py" for form in FORMS]

    errors = [each for each in getattr(checkers, checker)(tmp_path, *files) if each.is_error]

    lines = [number for number, line in enumerate(PROGRAM.splitlines(), 1) if line.endswith("# mistake")]
    assert {(each.file, each.line) for each in errors} == {(file, line) for file in files for line in lines}, errors
