"""Every checker finds a misspelled keyword in the calls that take `**options`, and accepts options in a dict."""

from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.typing import checkers

pytestmark = pytest.mark.tools

START = """\
from typing import Any, TypedDict, Unpack
import weaviate
from weaviate.backup.backup_options import BackupLocation, BackupOptions
from weaviate.files.sources import FileOptions
from keyword_library import Article
class Near(TypedDict):
    distance: float
class Tenancy(TypedDict, total=False):
    tenant: str
class Import(FileOptions):
    total: int
client, aclient, article, uuid = weaviate.Client(), weaviate.AsyncClient(), Article(), ""
"""
CALLS = {
    'client.query.get("Article", "title").with_near_text("sea", {}=0.2)': "distance",
    "client.query.get(Article).with_near_vector([0.5], {}=0.2)": "distance",
    "client.query.get(Article).with_near_object(uuid, {}=0.2)": "certainty",
    'client.query.get("Article", "title").with_near_image("a.png", {}=0.2)': "distance",
    'client.query.get("Article", "title").with_hybrid("sea", {}=0.2)': "max_vector_distance",
    'aclient.query.get(Article).with_hybrid("sea", {}=9)': "depth",
    'client.query.aggregate("Article").with_hybrid("sea", {}=9)': "depth",
    'client.query.aggregate(Article).with_hybrid("sea", {}=9)': "depth",
    'client.data_object.create(article, {}="anna")': "tenant",
    'client.data_object.update(article, {}="anna")': "tenant",
    'await aclient.data_object.replace(article, {}="anna")': "tenant",
    'client.data_object.get_by_id(uuid, class_name=Article, {}="anna")': "tenant",
    "client.data_object.get(class_name=Article, {}=9)": "limit",
    'client.data_object.iterate("Article", {}=9)': "batch_size",
    "client.data_object.iterate(Article, properties=[Article.title], exact=True, {}=9)": "batch_size",
    "aclient.data_object.export(Article, {}=9)": "parallel",
    'client.batch.import_objects("a.csv", Article, {}=";")': "separator",
    'await aclient.batch.import_objects("a.csv", "Article", {}=";")': "separator",
    'client.batch.update_objects(Article, "a.csv", {}=";")': "separator",
    'client.batch.import_objects("a.csv", Article, {}=[Article.title, Article.tags, "a.b"])': "columns",
    'await aclient.batch.update_objects(Article, "a.csv", {}=[Article.word_count])': "columns",
    'client.backup.create("a", "s3", {}=9)': "cpu_percentage",
    'await aclient.backup.restore("a", "s3", {}=True)': "restore_users",
    'client.backup.cancel("a", "s3", {}="b")': "bucket",
}
PASSED_ON = """\
def pass_on(near: Near, tenancy: Tenancy, more: Import, place: BackupLocation, loose: dict[str, Any]) -> None:
    client.query.get(Article).with_near_text("sea", **near).with_hybrid("sea", **loose)
    client.data_object.create(article, **tenancy)
    client.data_object.iterate(Article, **tenancy)
    client.data_object.export("Article", **loose)
    client.batch.import_objects("a.csv", Article, **more)
    client.backup.create("a", "s3", **place)
def load(**options: Unpack[FileOptions]) -> None:
    client.batch.import_objects("a.csv", Article, **options)
def save(**options: Unpack[BackupOptions]) -> None:
    client.backup.create("a", "s3", **options)
"""


def program(calls: list[str]) -> str:
    return START + "".join(f"async def case_{number}() -> None: {call}\n" for number, call in enumerate(calls))


@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_only_misspelled_keywords_are_reported(checker: str, tmp_path: Path) -> None:
    pytest.importorskip(checker)
    schema = checkers.ROOT / "tests" / "data" / "introspection" / "library.schema.json"
    codegen(["classes", f"--schema={schema}", f"--out={tmp_path}/keyword_library.py"])
    right = program([call.format(keyword) for call, keyword in CALLS.items()])
    tmp_path.joinpath("right_keywords.py").write_text(right + PASSED_ON)
    tmp_path.joinpath("wrong_keywords.py").write_text(program([call.format(word[1:]) for call, word in CALLS.items()]))

    messages: list[checkers.Message] = getattr(checkers, checker)(tmp_path, "right_keywords.py", "wrong_keywords.py")

    first = START.count("\n") + 1
    reported = {(message.file, message.line) for message in messages if message.is_error}
    assert reported == {("wrong_keywords.py", first + number) for number in range(len(CALLS))}, messages
