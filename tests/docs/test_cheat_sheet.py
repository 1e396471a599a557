"""Each line of the cheat sheet runs, does what its task says, and passes four type checkers."""

import asyncio
from pathlib import Path
from textwrap import indent

import pytest

import weaviate
from tests.docs import embed_examples
from tests.docs.cheat_sheet import IMPORTS, NEW_QUERY, SET_UP, assert_tasks_are_done, calls, generate, run_page
from tests.support.paths import ROOT
from tests.support.servers import NEWEST
from tests.support.tools import load_module
from tests.typing import checkers
from weaviate.local import serve

PAGE = ROOT / "docs" / "cheat-sheet.md"
TYPES_OF_FIRST_AND_COUNT = """\
client.query.get(Note).first()  # mistake
client.query.get(Note).with_limit(3).count()  # mistake
await async_client.query.get(Note).first()  # mistake
await async_client.query.get(Note).count()  # mistake
client.query.get(Article).first().title  # mistake
client.query.get(Article).order_by(Article.slug.asc())  # mistake
client.query.get("Article", ["title"]).first()  # mistake
assert_type(client.query.get(Note).with_tenant("acme").count(), int)
assert_type(await async_client.with_options(tenant="acme").query.get(Note).count(), int)
assert_type(await async_client.query.get(Article).into(Hit).first(), Hit | None)
if note := client.query.get(Note).with_tenant("acme").first():
    assert_type(note.text, str | None)
if partial := client.query.get(Article, [Article.title]).first():
    partial.slug  # not selected
"""


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


@pytest.fixture(params=["local", pytest.param(NEWEST, marks=pytest.mark.starts_server(NEWEST))])
def url(request):
    if request.param == "local":
        with serve(grpc_port=None) as local:
            yield local.url
    else:  # with a setting of its own, no other file shares the server and its class names
        yield request.getfixturevalue("server")(request.param, env={"CLUSTER_HOSTNAME": "cheat-sheet"}).url


@pytest.fixture
def sheet():
    """The module of the page."""
    generate(PAGE, "sheet")
    return load_module("sheet.py")


@pytest.mark.stress
@pytest.mark.each_commit
def test_each_line_runs_and_does_its_task(url):
    results = asyncio.run(run_page(PAGE, url))

    assert_tasks_are_done(results)
    assert results["by uuid, with `additional.vector`"].additional.vector == [1.0, 0.0]
    assert sorted(results["the vectors of all objects"]) == [[0.0, 1.0], [1.0, 0.0]]
    assert results["the second page"] == []
    assert [hit.slug for hit in results["sorted hits"]] == ["eels", "tides"]
    with weaviate.Client(url) as client:
        assert client.schema.exists("Editor")


def test_the_delete_by_a_filter_goes_beyond_the_limit_of_the_server(sheet):
    [delete] = (code for _, code in calls(PAGE) if "delete_objects" in code)
    articles = [sheet.Article(slug=f"part-{number}", title="Eels", word_count=2100) for number in range(25)]

    with serve(grpc_port=None, env={"QUERY_MAXIMUM_RESULTS": "10"}) as local, sheet.TypedClient(local.url) as client:
        client.schema.ensure(sheet)
        client.batch.import_objects(articles, sheet.Article)

        exec(delete, {"client": client, "Article": sheet.Article})

        assert client.query.get(sheet.Article).count() == 0


def test_the_page_says_how_to_compare_the_two_kinds_of_uuid(sheet):
    article = sheet.Article(slug="eels", title="Eels", word_count=2100)

    with sheet.TypedClient(":memory:") as client:
        uuid = client.data_object.create(article)

    assert uuid != article.uuid
    assert uuid == str(article.uuid)
    assert "compare with `str(article.uuid)`" in PAGE.read_text()


@pytest.mark.tools
@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_checkers_accept_each_line_and_find_a_missing_tenant(tmp_path, checker):
    body = SET_UP + "".join(f"{NEW_QUERY}\n{code}\n" for _, code in calls(PAGE)) + TYPES_OF_FIRST_AND_COUNT
    head = "async def main(client: library.TypedClient, async_client: library.AsyncTypedClient) -> None:\n"
    marks = ("# mistake",) if checker == "ty" else ("# mistake", "# not selected")
    mistakes = set()
    for module, options in {"strict_sheet": [], "client_sheet": ["--client"]}.items():
        generate(PAGE, module, *options)
        program = IMPORTS.format(module=module) + head + indent(body, "    ")
        name = f"uses_{module}.py"
        Path(name).write_text(program)
        mistakes |= {(name, number) for number, line in enumerate(program.splitlines(), 1) if line.endswith(marks)}
    guide = embed_examples.write_program(tmp_path, "strict_sheet")  # here, it needs no run of its own

    messages = getattr(checkers, checker)(tmp_path, guide, *{name for name, _ in mistakes})

    errors = [message for message in messages if message.is_error]
    assert [error for error in errors if (error.file, error.line) not in mistakes] == []
    assert {(error.file, error.line) for error in errors} == mistakes
