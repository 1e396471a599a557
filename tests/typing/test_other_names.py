"""Checkers treat the result of `with_class_name` as the typed class itself."""

import json
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.typing import checkers

pytestmark = pytest.mark.tools


def typed(**types: str) -> list[object]:
    return [{"name": name, "dataType": [kind]} for name, kind in types.items()]


CLASSES: list[object] = [
    {"class": "Owner", "properties": typed(name="text")},
    {"class": "Chunk", "properties": typed(title="text", page="int", tag="text"), "vectorConfig": {"body": {}}},
    {"class": "Memo", "properties": typed(text="text"), "multiTenancyConfig": {"enabled": True}},
]
FORMS = {"plain": [], "lenient": ["--client"], "strict": ["--strict"], "stubbed": ["--strict", "--client"]}
CLIENTS = "from weaviate import AsyncClient as AsyncTypedClient, Client as TypedClient"
PROGRAM = """\
from typing import assert_type
from weaviate.classes import Verifier, with_class_name
from MODULE import AsyncTypedClient, TypedClient
from MODULE import Chunk, Memo, Owner
Docs, Memos = with_class_name(Chunk, "Docs"), with_class_name(Memo, "Memos")
def chunks_of(name: str) -> type[Chunk]:
    return with_class_name(Chunk, name)
class Store:
    def __init__(self, name: str) -> None:
        self.docs, self.memos = with_class_name(Chunk, name), with_class_name(Memo, name)
    async def run(self, client: TypedClient, other: AsyncTypedClient) -> None:
        client.schema.ensure(DOCS)
        await other.schema.apply([DOCS, MEMOS])
        assert_type(Verifier(DOCS)(client), list[str])
        client.data_object.create(DOCS(title="a", page=1))
        assert_type(DOCS(title="a").page, int | None)
        client.batch.import_objects([DOCS(page=1)], DOCS, uuid=DOCS.page)
        client.batch.delete_objects(DOCS, (DOCS.page > 1) & (Chunk.page < 5))
        query = client.query.get(DOCS, [SELECTED.title, SELECTED.tag])
        hit = query.with_where(DOCS.page > 1).and_where(Chunk.page > 1).with_sort(DOCS.page.asc()).do()[0]
        assert_type(hit.title, str | None)
        client.data_object.update(hit)
        query.with_near_vector([1.0], target="body")
        assert_type((await other.query.get(DOCS).do())[0].page, int | None)
        assert_type(client.query.get(DOCS, [SELECTED, SELECTED.additional.distance]).do()[0].page, int | None)
        assert_type(client.query.get(DOCS, [Chunk, SELECTED.additional.score]).do()[0].page, int | None)
        assert_type(next(iter(client.data_object.iterate(DOCS))).page, int | None)
        client.query.aggregate(DOCS).with_fields(DOCS.page.agg.mean).do()
        client.query.get(MEMOS).with_tenant("a").do()
        await other.with_options(tenant="a").query.get(MEMOS).do()
        client.data_object.create(MEMOS(text="a"), tenant="a")
        DOCS(title=1)  # mistake
        DOCS(titel="a")  # mistake
        print(hit.titel)  # mistake
        print(DOCS.titel)  # mistake
        query.with_where(DOCS.page > "1")  # mistake
        query.with_where(Owner.name.like("a"))  # mistake
        query.with_sort(MEMOS.text.asc())  # mistake
        query.with_near_vector([1.0], target="bdy")  # mistake
        client.query.get(DOCS, [Owner.name])  # mistake
        print(hit.page)  # mistake
        client.batch.delete_objects(DOCS, DOCS.title == "a")  # mistake
        client.query.get(MEMOS).do()  # mistake
        await other.query.get(MEMOS).do()  # mistake
        client.batch.import_objects([MEMOS(text="a")], MEMOS)  # mistake
        query.with_where({"path": ["titel"], "operator": "Equal", "valueText": "a"})  # mistake
"""
SPELLINGS = {
    "original": ("Chunk", "Memo"),
    "variable": ("Docs", "Memos"),
    "attribute": ("self.docs", "self.memos"),
    "function": ("chunks_of('a')", "with_class_name(Memo, 'a')"),
}


@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
@pytest.mark.each_commit
def test_checkers_report_the_same_lines_as_for_the_original(tmp_path: Path, checker: str) -> None:
    schema = tmp_path / "schema.json"
    schema.write_text(json.dumps({"classes": CLASSES}))
    for form, options in FORMS.items():
        assert codegen(["classes", f"--schema={schema}", f"--out={tmp_path / form}_chunks.py", *options]) == 0
        text = PROGRAM if options else PROGRAM.replace("from MODULE import AsyncTypedClient, TypedClient", CLIENTS)
        for name, (docs, memos) in SPELLINGS.items():
            program = text.replace("MODULE", f"{form}_chunks").replace("DOCS", docs).replace("MEMOS", memos)
            # mypy can't join the items of a strict selection that come from any `type[Chunk]`.
            selected = "Chunk" if checker == "mypy" else docs
            tmp_path.joinpath(f"{form}_{name}.py").write_text(program.replace("SELECTED", selected))

    files = [f"{form}_{name}.py" for form in FORMS for name in SPELLINGS]
    errors = [each for each in getattr(checkers, checker)(tmp_path, *files) if each.is_error]

    mistakes = {number for number, line in enumerate(PROGRAM.splitlines(), 1) if line.endswith("# mistake")}
    lines = {file: {each.line for each in errors if each.file == file} for file in files}
    assert [each for each in errors if each.line not in mistakes] == []
    assert all(lines.values())
    assert lines == {file: lines[f"{file.partition('_')[0]}_original.py"] for file in files}
