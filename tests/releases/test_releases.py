"""What worked with a released version works today, and what was stored with it opens. One folder for each release."""

from __future__ import annotations

import asyncio
import json
import logging
import runpy
import sys
import tarfile
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen
from weaviate_codegen.rest import generate as rest_generator

import weaviate
from tests.docs import cheat_sheet, projects
from tests.releases import stored_library
from tests.releases.public_names import rest_names
from tests.releases.releases import HERE, RELEASES, changes, contents, distinct, lost_names, releases_with
from tests.support.pages import blocks, serve_with_stand_ins, shown_output, uses_library
from tests.support.tools import environment, run_python

TYPED_PROGRAM = HERE / "typed_program.py"


def each_release_with(name):
    return pytest.mark.parametrize("release", releases_with(name), ids=lambda release: release.version)


def each_distinct(name):
    """Run a test for one of the releases that wrote the same file of this name."""
    releases = distinct(releases_with(name), lambda release: [release.files[name]])
    return pytest.mark.parametrize("release", releases, ids=lambda release: release.version)


@pytest.fixture(params=RELEASES, ids=lambda release: release.version)
def release(request):
    return request.param


@pytest.fixture
def folder(release, tmp_path_factory):
    """A temporary folder with all files of the release."""
    return release.restore(tmp_path_factory.mktemp("release"))


@pytest.fixture
def unpack(release, tmp_path, monkeypatch):
    """Unpack an archive of the release into the current folder, a temporary one."""
    monkeypatch.chdir(tmp_path)

    def unpack(name):
        with tarfile.open(release.files[name]) as packed:
            packed.extractall(filter="data")

    return unpack


@pytest.fixture(scope="module")
def names_today():
    return run_python(HERE / "public_names.py", env=environment(), check=True).stdout.splitlines()


@pytest.mark.tools
@pytest.mark.each_commit
def test_every_name_is_still_there_and_takes_the_same_arguments(release, names_today):
    lost = lost_names(release.files["public.txt"].read_text().splitlines(), names_today)

    release.check("names", lost)


@each_release_with("rest.txt")
def test_every_rest_operation_model_and_field_is_still_there(release):
    lost = lost_names(release.files["rest.txt"].read_text().splitlines(), rest_names())

    release.check("rest", lost)


@pytest.mark.tools
@pytest.mark.filterwarnings("ignore")
def test_its_programs_run(release, folder, tmp_path_factory, monkeypatch):
    failed = {}
    for program in sorted(folder.glob("programs/*.py")):
        monkeypatch.chdir(tmp_path_factory.mktemp(program.stem))
        try:
            runpy.run_path(str(program), run_name="__main__")
        except Exception as error:
            failed[program.name] = described(error)

    release.check("programs", failed)


def described(error):
    return f"{type(error).__name__}: {error}"


def test_its_generated_classes_work(release, monkeypatch):
    monkeypatch.syspath_prepend(release.files["library.py"].parent)
    monkeypatch.delitem(sys.modules, "library", raising=False)

    runpy.run_path(str(TYPED_PROGRAM), run_name="__main__")


@pytest.fixture(scope="module")
def failures_by_inputs():
    """The failures of the pages that have run. A page that several releases have with the same inputs runs once."""
    return {}


@pytest.fixture
def run_page(tmp_path_factory, monkeypatch, capsys, caplog):
    """Return a function that runs the examples of a page on a new server, and returns their failures."""
    caplog.set_level(logging.WARNING, "weaviate")  # a page may change it, and the fixture resets it

    def run_page(page):
        monkeypatch.chdir(tmp_path_factory.mktemp(page.stem))
        with serve_with_stand_ins() as server:
            if uses_library(page):
                monkeypatch.syspath_prepend(page.parent)  # it has `passages`, and may have another `library`
                monkeypatch.syspath_prepend(folder_of_library(page))
                monkeypatch.delitem(sys.modules, "library", raising=False)
                monkeypatch.delitem(sys.modules, "passages", raising=False)
            if uses_library(page) or page.name == "upgrading.md":  # its program checks a class that the reader has
                with weaviate.Client(server.url) as client:
                    for schema in schemas_of(page):
                        client.schema.create(str(schema))
            return dict(failures_of(page, server.url, capsys))

    return run_page


@pytest.mark.filterwarnings("ignore")
@pytest.mark.exhaustive
def test_the_examples_of_its_documentation_run(release, folder, run_page, failures_by_inputs):
    failed = {}
    for page in sorted(folder.glob("pages/*.md")):
        inputs = contents(inputs_of(page))
        if inputs not in failures_by_inputs:
            failures_by_inputs[inputs] = run_page(page)
        failed |= failures_by_inputs[inputs]

    release.check("pages", failed)


def inputs_of(page):
    if uses_library(page):
        return [page, folder_of_library(page) / "library.py", *page.parent.glob("passages.py"), *schemas_of(page)]
    return [page]


def schemas_of(page):
    """Return the schema of `library`, and from 0.23.0 on also that of `passages`."""
    return [page.with_name("library.schema.json"), *page.parent.glob("passages.schema.json")]


def folder_of_library(page):
    """Return the folder with the generated module that a page imports. `record.py` keeps these options."""
    text, pages = page.read_text("utf-8"), page.parent
    if pages.joinpath("one_file").exists() and "--client" not in text:
        return pages / "one_file"
    if "classes --strict" in text or not pages.joinpath("library.py").exists():
        return pages / "strict"
    return pages


def failures_of(page, url, capsys):
    namespace = {"__name__": "__main__"}
    for line, code in blocks(page):
        source = "\n" * line + "\n".join(code).replace("http://localhost:8080", url)
        try:
            exec(compile(source, page, "exec", dont_inherit=True), namespace)  # without this file's __future__ import
        except Exception as error:
            yield f"{page.name}:{line}", described(error)
            continue
        printed, shown = capsys.readouterr().out.splitlines(), list(shown_output(code))
        if shown and printed != shown:
            yield f"{page.name}:{line}", f"shows {shown}, prints {printed}"


@pytest.mark.tools
@each_distinct("tutorial.md")
def test_the_commands_of_its_tutorial_print_what_it_shows(release, tmp_path):
    page = release.files["tutorial.md"]

    projects.follow(page, tmp_path, left_out=("mypy mistakes.py",))  # the texts of errors may change


@each_release_with("cheat-sheet.md")
def test_each_line_of_its_cheat_sheet_does_its_task(release, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    with serve_with_stand_ins() as server:
        results = asyncio.run(cheat_sheet.run_page(release.files["cheat-sheet.md"], server.url))

    cheat_sheet.assert_tasks_are_done(results)


def test_its_file_opens_and_can_be_written(release, unpack):
    unpack("stored.tar.xz")
    stored = json.loads(release.files["stored.json"].read_text())

    with release.opening("library.db"), weaviate.Client(path="library.db") as client:
        release.check("stored", dict(changes(stored, {**stored, **stored_library.read(client)})))
        stored_library.write(client)
        written = stored_library.objects(client)
    with weaviate.Client(path="library.db") as client:
        read_again = stored_library.objects(client)

    different = {uuid for uuid, each in written.items() if each != stored["objects"].get(uuid)}
    assert read_again == written
    assert different == {stored_library.uuid(number) for number in (11, 14, 42)}
    assert len(written) == len(stored["objects"]) + 1  # two added, one deleted


def test_its_backup_can_be_restored(release, unpack, monkeypatch):
    unpack("stored.tar.xz")
    monkeypatch.setenv("BACKUP_FILESYSTEM_PATH", "backups")
    stored = json.loads(release.files["stored.json"].read_text())

    with release.opening("backups/everything"), weaviate.Client(":memory:") as client:
        client.backup.restore("everything", "filesystem", wait_for_completion=True)
        restored = stored_library.read(client)

    release.check("stored", dict(changes(stored, {**stored, **restored})))


def test_a_file_whose_writer_was_killed_opens_whole(release, unpack):
    unpack("stored.tar.xz")
    acknowledged = json.loads(release.files["stored.json"].read_text())["acknowledged before the kill"]

    with release.opening("killed.db"), weaviate.Client(path="killed.db") as client:
        found = client.data_object.get(class_name="Counted", with_vector=True, limit=1000)["objects"]
        numbers = {each["properties"]["number"]: each["vector"] for each in found}

    assert acknowledged >= 50
    assert len(numbers) in (acknowledged, acknowledged + 1)
    assert numbers == {number: [number, 1] for number in range(len(numbers))}


@pytest.mark.tools
def test_its_generated_classes_are_up_to_date_if_the_schema_is_the_same(release, folder, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    sources = {folder / "library.py": ["classes", "--schema", HERE / "library.schema.json"]}
    for module in folder.glob("pages/one_file/library.py"):
        sources[module] = ["classes", "--strict", "--schema", folder / "pages" / "library.schema.json"]

    release.check("generated", out_of_date(sources, capsys))


@pytest.fixture(scope="module")
def generate_once():
    """The generator of REST packages, with a cache. It takes seconds, and releases have the same document."""
    generate, packages = rest_generator.generate, {}

    def generate_once(*documents):
        key = json.dumps(documents)
        if key not in packages:
            packages[key] = generate(*documents)
        return dict(packages[key])

    return generate_once


@pytest.mark.tools
@each_distinct("packages.tar.xz")
def test_its_generated_packages_are_up_to_date_if_the_server_is_the_same(
    release, unpack, generate_once, monkeypatch, capsys
):
    monkeypatch.setattr(rest_generator, "generate", generate_once)
    unpack("packages.tar.xz")
    (document,) = Path().glob("graphql-*.json")
    sources = {"my_rest": ["rest", "--spec", "openapi.json"], "my_graphql": ["graphql", "--introspection", document]}

    release.check("packages", out_of_date(sources, capsys))


def out_of_date(sources, capsys):
    """Run the command of each output with `--check`, and return the outputs that fail, with what was printed."""
    statuses = {out: codegen([*map(str, command), "--out", str(out), "--check"]) for out, command in sources.items()}
    printed = capsys.readouterr().out
    return {Path(out).name: printed for out, status in statuses.items() if status}


@each_distinct("packages.tar.xz")
def test_a_client_takes_its_generated_packages(release, unpack, monkeypatch):
    unpack("packages.tar.xz")
    monkeypatch.syspath_prepend(".")
    for name in [name for name in sys.modules if name.partition(".")[0] in ("my_rest", "my_graphql")]:
        monkeypatch.delitem(sys.modules, name)
    import my_graphql
    import my_rest

    with weaviate.Client(":memory:", rest=my_rest.RestApi, query_types=my_graphql) as client:
        client.data_object.create({"title": "Tides"}, "Article")
        query = client.query.get("Article", ["title"]).with_limit(1)

        assert client.rest.schema.objects_get("Article").class_ == "Article"
        assert query.do()["data"]["Get"]["Article"] == [{"title": "Tides"}]
