"""Checkers accept a service with `embed=`, a compound key and `delete_missing`, and find its slips."""

import json
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.typing import checkers

pytestmark = pytest.mark.tools

TYPES = {"doc": "text", "position": "int", "title": "text", "text": "text", "tags": "text[]"}
CHUNK = {"class": "Chunk", "properties": [{"name": name, "dataType": [kind]} for name, kind in TYPES.items()]}

START = """\
import chunk_library
import weaviate
from chunk_library import Chunk
from weaviate import Embed
from weaviate.util import key_uuid
def encode(texts: list[str]) -> list[list[float]]: return [[float(len(text))] for text in texts]
def encode_question(text: str) -> list[float]: return [float(len(text))]
chunks = [Chunk(doc="a.md", position=0, text="tides")]
embed = {Chunk: Embed(encode, [Chunk.title, Chunk.text], query=encode_question)}
plain = weaviate.Client("http://localhost:8080", embed={Chunk: Embed(encode, [Chunk.title, Chunk.text])})
typed = chunk_library.TypedClient("http://localhost:8080", embed=embed)
waiting = chunk_library.AsyncTypedClient("http://localhost:8080", embed={"Chunk": {"body": Embed(encode, "text")}})
"""
RIGHT = """\
plain.schema.ensure(chunk_library)
plain.batch.import_objects(chunks, Chunk, uuid=[Chunk.doc, Chunk.position], delete_missing="all")
plain.batch.import_objects("a.csv", "Chunk", uuid=("doc", "position"), vector=Embed(encode, ["title", Chunk.text]))
key = [Chunk.doc, Chunk.position]
deleted: int = typed.batch.import_objects(chunks, Chunk, uuid=key, delete_missing=Chunk.doc == "a.md").deleted
typed.batch.update_objects(Chunk, chunks, uuid=[Chunk.doc, Chunk.position])
plain.batch.update_objects(Chunk, "chunks.csv", uuid=Chunk.doc, upsert=True, delete_missing="all")
deleted = typed.batch.update_objects(Chunk, "chunks.csv", uuid=Chunk.doc, upsert=True, delete_missing="all").deleted
typed.batch.update_objects(Chunk, chunks, uuid=key, upsert=True, delete_missing=Chunk.doc == "a.md")
typed.data_object.update({"text": "waves"}, Chunk, key_uuid(Chunk, "a.md", 0))
titles: list[str | None] = [hit.title for hit in typed.query.get(Chunk).with_hybrid("tides").do()]
async def sync() -> None:
    await waiting.batch.import_objects(chunks, Chunk, uuid=[Chunk.doc, Chunk.position], delete_missing="all")
    await waiting.batch.update_objects(Chunk, "chunks.csv", uuid=Chunk.doc, upsert=True, delete_missing="all")
"""
SLIPS = [
    "Embed(encode, Chunk.position)",
    "Embed(encode, [Chunk.title, Chunk.position])",
    "Embed(encode, Chunk.tags)",
    "Embed(encode, Chunk.text, query=encode)",
    'plain.batch.import_objects(chunks, Chunk, uuid=Chunk.doc, delete_missing=chunks[0].doc == "a.md")',
    "typed.batch.import_objects(chunks, Chunk, uuid=Chunk.doc, delete_missing=True)",
    'typed.batch.import_objects(chunks, Chunk, uuid=Chunk.doc, delete_missing="every")',
    'typed.batch.update_objects(Chunk, chunks, uuid=Chunk.doc, upsert=True, delete_missing="every")',
    "weaviate.Client(embed={Chunk: encode})",
]


@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "pyright", "ty", "pyrefly"])
def test_only_the_slips_are_reported(checker: str, tmp_path: Path) -> None:
    pytest.importorskip(checker)
    tmp_path.joinpath("schema.json").write_text(json.dumps({"classes": [CHUNK]}))
    codegen(["classes", "--strict", f"--schema={tmp_path}/schema.json", f"--out={tmp_path}/chunk_library.py"])
    tmp_path.joinpath("chunk_service.py").write_text(START + "\n".join(SLIPS) + "\n" + RIGHT)

    messages: list[checkers.Message] = getattr(checkers, checker)(tmp_path, "chunk_service.py")

    first = START.count("\n") + 1
    reported = {message.line for message in messages if message.is_error}
    assert reported == set(range(first, first + len(SLIPS))), messages
