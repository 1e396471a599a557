"""A reader follows the README, and then the start pages and guides of its table, on one real server. No page cleans up."""

import asyncio
import re
import shlex
import shutil
import sys
from importlib import import_module
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.docs import cheat_sheet, projects
from tests.support.pages import LIBRARY_SCHEMA, PASSAGES_SCHEMA, blocks, follow_a_guide
from tests.support.paths import ROOT
from tests.support.servers import NEWEST
from tests.support.tools import run_python

pytestmark = [pytest.mark.tools, pytest.mark.starts_server(NEWEST)]

README = ROOT / "README.md"
CHEAT_SHEET = ROOT / "docs" / "cheat-sheet.md"
GUIDES = ROOT / "docs" / "guides"
FIRST_GUIDE_THAT_DELETES = GUIDES / "updates.md"
SCHEMA_CHANGES = ROOT / "docs" / "operations" / "schema-changes.md"
FIND_EARLIER_ARTICLES = {"schema", "objects", "queries", "search", "import", "async", "vectors", "updates"}
"""The guides that may print more than they show, because they find the articles of earlier pages."""
FIRST_GUIDES = [GUIDES / f"{name}.md" for name in ("schema", "objects", "queries", "search", "import")]

MODEL_OF_THE_CHEAT_SHEET = """\
from weaviate.local import HashingVectorizer
embed = HashingVectorizer()
[vector], vectors = embed(["Tides"]), embed(["Eels"])
articles = [Article(slug="lampreys", title="Eels", word_count=2100)]  # the reader's own, and not the tutorial's
"""


@pytest.fixture
def url(server):
    """With a setting of its own, no other file shares the server and its class names. Each test finds it empty."""
    url = server(NEWEST, env={"CLUSTER_HOSTNAME": "reading-order"}).url
    with weaviate.Client(url) as client:
        client.schema.delete_all()
    return url


@pytest.fixture
def new_folder(tmp_path_factory, monkeypatch):
    """Return a function that enters an empty folder, from which the next import reads the generated modules."""

    def new_folder():
        folder = tmp_path_factory.mktemp("project")
        monkeypatch.chdir(folder)
        monkeypatch.syspath_prepend(folder)
        monkeypatch.delitem(sys.modules, "library", raising=False)
        monkeypatch.delitem(sys.modules, "passages", raising=False)
        return folder

    return new_folder


def pages_to_read():
    """Return the start pages and the guides of the README's table, in its order. The others are for look-up."""
    table = "".join(line for line in README.read_text("utf-8").splitlines() if line.startswith("|"))
    return [ROOT / path for path in re.findall(r"\]\((docs/(?:guides/)?[\w-]+\.md)", table)]


def command_of(page, start):
    """Return the arguments of the page's command that begins with `start`."""
    [command] = (code[0] for _, code in blocks(page, ("sh",)) if code[0].startswith(start))
    return shlex.split(command)[1:]


def follow_the_readme(folder, url):
    done = run_python(ROOT / "scripts" / "run_readme.py", url, cwd=folder)
    assert done.returncode == 0, done.stderr


def follow_the_tutorial(folder, url):
    projects.save_files(projects.TUTORIAL, folder)
    assert codegen([]) == 0
    projects.run(projects.command_for_a_server(projects.TUTORIAL), folder, url)


def generate_the_classes_of_the_guides():
    """Use the schema as it is, although the server has no modules."""
    for schema in LIBRARY_SCHEMA, PASSAGES_SCHEMA:
        shutil.copy(schema, ".")
        command = command_of(GUIDES / "schema.md", f"weaviate-codegen classes --strict --schema {schema.name}")
        assert codegen(command) == 0


def follow(page, url, capsys):
    follow_a_guide(page, url, capsys, compares_output=page.stem not in FIND_EARLIER_ARTICLES)


def empty_the_classes(url):
    with weaviate.Client(url) as client:
        client.schema.delete_all()
        client.schema.ensure(import_module("library"))


@pytest.mark.each_commit
def test_each_page_runs_on_what_the_pages_before_it_have_left(url, new_folder, capsys):
    first, second, *others = pages_to_read()
    deleting = others.index(FIRST_GUIDE_THAT_DELETES)
    assert [first, second] == [projects.TUTORIAL, CHEAT_SHEET]

    follow_the_readme(new_folder(), url)
    follow_the_tutorial(new_folder(), url)
    new_folder()
    asyncio.run(cheat_sheet.run_page(CHEAT_SHEET, url, cheat_sheet.SET_UP + MODEL_OF_THE_CHEAT_SHEET))
    new_folder()
    generate_the_classes_of_the_guides()
    for page in others[:deleting]:
        follow(page, url, capsys)

    with weaviate.Client(url) as client:
        differences = import_module("library").verify(client)
        slugs = {each["properties"].get("slug") for each in client.data_object.iterate("Article")}
    assert [each for each in differences if not each.endswith("is only on the server")] == []  # keys that users chose
    assert {"ocean", "krill", "tide-pools"} <= slugs  # those of the README and the tutorial are still there

    for page in [*others[deleting:], SCHEMA_CHANGES]:
        follow(page, url, capsys)


@pytest.mark.each_commit
def test_with_empty_classes_a_guide_prints_what_it_shows_and_logs_only_what_it_names(url, new_folder, capsys, caplog):
    new_folder()
    generate_the_classes_of_the_guides()

    for page in FIRST_GUIDES:
        empty_the_classes(url)
        follow_a_guide(page, url, capsys)

    renamed = "'Headline' as title, 'Word Count' as wordCount"
    assert set(caplog.messages) == {f"articles.csv: columns are stored under other names: {renamed}"}


def test_the_readme_generates_rest_calls_from_a_server(url, new_folder):
    folder = new_folder()
    arguments = [word.replace(projects.ADDRESS, url) for word in command_of(README, "weaviate-codegen all")]
    program = f"import my_api, weaviate\nprint(weaviate.Client({url!r}, api=my_api).rest.meta.get().version)"
    Path("version.py").write_text(program)

    assert codegen(arguments) == 0
    done = run_python("version.py", cwd=folder)

    assert done.stdout.startswith(f"{NEWEST}."), done.stderr
