"""An installation explains itself without a clone: from a wheel or a git URL, and under both import names."""

import os
import re
import shutil
import subprocess
import sys
import venv
import zipfile
from pathlib import Path
from typing import NamedTuple

import pytest
from uv import find_uv_bin

from tests.docs import projects
from tests.support.links import leads_somewhere, links_of, pages_named_in
from tests.support.pages import blocks
from tests.support.paths import ROOT, copy_sources

pytestmark = pytest.mark.tools

SOURCE_FOLDERS = ("beside", "codegen", "docs", "examples", "generated", "scripts", "weaviate")
LINKED_EXAMPLE = "examples/loader_metadata/metadata.py"
PINS = ROOT / "scripts" / "requirements"


class Installation(NamedTuple):
    """A virtual environment that has this package under one import name, and knows no clone."""

    folder: Path
    name: str

    @property
    def packages(self):
        return next(self.folder.glob("lib/*/site-packages"))

    @property
    def manual(self):
        return self.packages / self.name / "docs"


def run(*words, cwd):
    environ = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "GIT_"))}
    if "PIP_INDEX_URL" in environ:
        environ.setdefault("UV_DEFAULT_INDEX", environ["PIP_INDEX_URL"])
    done = subprocess.run(words, cwd=cwd, env=environ, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def git_url(tmp_path_factory):
    """The URL of a repository with the files of this checkout, including changes that are not committed."""
    folder = tmp_path_factory.mktemp("repository")
    for name in SOURCE_FOLDERS:
        copy_sources(ROOT / name, folder / name)
    for path in ROOT.iterdir():
        if path.is_file() and path.name != ".git":
            shutil.copy(path, folder)
    folder.joinpath(LINKED_EXAMPLE).write_text(str((ROOT / LINKED_EXAMPLE).readlink()))  # as git on Windows does
    author = ("-c", "user.name=Test", "-c", "user.email=test@example.com")
    run("git", "init", cwd=folder)
    run("git", "add", ".", cwd=folder)
    run("git", *author, "commit", "--no-gpg-sign", "--message", "Add the sources", cwd=folder)
    return f"git+{folder.as_uri()}"


@pytest.fixture(scope="module", params=["weaviate", "weaviate_typed"])
def installation(request, git_url, tmp_path_factory):
    """What the first step of the tutorial installs from a git URL."""
    folder = tmp_path_factory.mktemp("environment")
    source = git_url if request.param == "weaviate" else f"{git_url}#subdirectory=beside"
    for name in "runtime.txt", "dev.txt":  # uv would split a path that has spaces
        shutil.copy(PINS / name, folder)
    pins = ("--constraints", "runtime.txt", "--constraints", "dev.txt", "--build-constraints", "dev.txt")
    venv.create(folder, symlinks=True)
    run(find_uv_bin(), "pip", "install", "--python", folder, *pins, source, "mypy", "pytest", cwd=folder)
    return Installation(folder, request.param)


def test_the_wheel_has_the_files_that_the_git_url_installs(installation, wheel, beside_wheel):
    with zipfile.ZipFile(wheel if installation.name == "weaviate" else beside_wheel) as archive:
        packed = {name: archive.read(name) for name in archive.namelist() if not name.endswith("/RECORD")}
    manual = {path.relative_to(installation.packages).as_posix() for path in installation.manual.rglob("*.*")}

    assert [name for name in packed if packed[name] != (installation.packages / name).read_bytes()] == []
    assert manual <= packed.keys()


def test_the_commands_of_the_installed_tutorial_print_what_it_shows(installation, tmp_path):
    tutorial = installation.manual / "tutorial.md"
    path = os.pathsep.join([str(installation.folder / "bin"), os.defpath])

    assert "EXAMPLES" not in tutorial.read_text("utf-8")
    projects.follow(tutorial, tmp_path, PATH=path, PYTHONPATH="", PYTHONDONTWRITEBYTECODE="")


def test_the_examples_are_unpacked_and_run_as_the_installed_manual_says(installation, tmp_path):
    [commands] = (code for _, code in blocks(installation.manual / "installation.md", ("sh",)) if "MANUAL" in code[0])

    for program, *words in map(str.split, commands):
        arguments = [word.replace("MANUAL", str(installation.manual)) for word in words]
        printed = run(installation.folder / "bin" / program, *arguments, cwd=tmp_path)

    assert "rows stored, 0 failed" in printed
    examples = run("git", "ls-files", "examples", cwd=ROOT).splitlines()
    assert [name for name in examples if not (tmp_path / name).is_file()] == []


def test_the_example_for_metadata_is_the_module_that_the_stores_use(installation):
    with zipfile.ZipFile(installation.manual / "examples.zip") as archive:
        example = archive.read(LINKED_EXAMPLE)

    assert example == (installation.packages / installation.name / "frameworks" / "_metadata.py").read_bytes()


def test_each_link_leads_to_an_installed_file_and_its_section(installation):
    links = [(page, link) for page in installation.manual.rglob("*.md") for link in links_of(page)]

    targets = {link for _, link in links}
    assert {"index.md#documentation", "changelog.md", "images/editor.svg"} <= targets
    assert {"../api/batch.rst", "../library.schema.json"} <= targets
    assert [f"{page.name}: {link}" for page, link in links if not leads_somewhere(page, link)] == []


def test_no_page_only_includes_a_file_of_the_repository(installation):
    pages = {page.name: page.read_text("utf-8") for page in installation.manual.glob("*.md")}

    assert [name for name, text in pages.items() if "```{include}" in text] == []
    assert "Examples (`examples` in the repository)" in pages["index.md"]
    assert "[What stays supported](installation.md#what-stays-supported)" in pages["changelog.md"]


def test_the_pages_about_the_official_client_keep_its_import_name(installation):
    page = installation.manual / "switching" / "moving-from-v4.md"

    assert "from weaviate.classes.config import Configure" in page.read_text("utf-8")


def test_each_page_that_a_message_or_a_docstring_names_is_installed(installation):
    sources = "".join(path.read_text("utf-8") for path in installation.packages.glob("weaviate*/**/*.py"))

    named = pages_named_in(sources)

    assert {"cheat-sheet.md", "reference/server-bugs.md"} <= named
    assert [page for page in named if not (installation.manual / page).is_file()] == []


@pytest.mark.parametrize("command", ["weaviate-typed", "weaviate-codegen"])
def test_the_help_of_a_command_names_the_folder_of_the_manual(installation, command, tmp_path):
    shown = run(installation.folder / "bin" / command, "--help", cwd=tmp_path)

    assert f" {installation.manual} " in shown.splitlines()[-1]


def test_the_license_of_the_api_descriptions_is_installed(installation):
    [notice] = installation.packages.glob("weaviate_typed*.dist-info/licenses/NOTICE")

    assert re.search(r"Copyright .* Weaviate B\.V\.", notice.read_text("utf-8"))


def test_an_editable_installation_has_no_copy_of_the_manual(tmp_path):
    run(sys.executable, "-m", "hatchling", "build", "--target", "wheel:editable", "--directory", tmp_path, cwd=ROOT)

    with zipfile.ZipFile(next(tmp_path.glob("*.whl"))) as archive:
        assert [name for name in archive.namelist() if name.startswith("weaviate/")] == []
