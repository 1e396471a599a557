"""The description and the project URLs that a package index shows."""

import email
import re
import shutil
import tarfile
import zipfile

import pytest

from tests.support.paths import ROOT, copy_sources
from tests.support.tools import run_python
from weaviate import __version__

pytestmark = pytest.mark.tools

ADDRESS = "https://example.com/team/weaviate-typed"
TAG = f"v{__version__}"
BUILDS = {"wheel": ["--wheel", "."], "wheel from the source archive": ["."], "beside": ["--wheel", "beside"]}


def build(folder, repository, arguments, *, on_index=False):
    """Build a copy of the project that has this address and almost no code. Return the metadata of its wheel."""
    for name in ("beside", "docs", "examples", "scripts"):
        copy_sources(ROOT / name, folder / name)
    (folder / "weaviate" / "frameworks").mkdir(parents=True)
    texts = ("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "LICENSE", "NOTICE")
    for name in ("pyproject.toml", "weaviate/__init__.py", "weaviate/frameworks/_metadata.py", *texts):
        shutil.copy(ROOT / name, folder / name)
    settings = (ROOT / "weaviate" / "version.py").read_text("utf-8")
    settings = re.sub(r"(?m)^REPOSITORY = .*", f"REPOSITORY = {repository!r}", settings)
    settings = re.sub(r"(?m)^ON_INDEX = .*", f"ON_INDEX = {on_index}", settings)
    (folder / "weaviate" / "version.py").write_text(settings, "utf-8")

    built = run_python("-m", "build", "--no-isolation", "--outdir", "dist", *arguments, cwd=folder)

    assert built.returncode == 0, built.stdout + built.stderr
    [wheel] = folder.glob("dist/*.whl")
    with zipfile.ZipFile(wheel) as archive:
        [name] = (name for name in archive.namelist() if name.endswith("/METADATA"))
        return email.message_from_string(archive.read(name).decode())


@pytest.mark.parametrize("arguments", BUILDS.values(), ids=BUILDS)
def test_each_link_is_absolute_and_leads_to_a_file_of_the_release(tmp_path, arguments):
    metadata = build(tmp_path, ADDRESS, arguments)

    description = metadata.get_payload()
    paths = re.findall(rf"\]\({ADDRESS}/\w+/{TAG}/([^)#]*)", description)
    assert re.findall(r"\]\((?!https://).*?\)", description) == []
    assert "docs/installation.md" in paths
    assert [path for path in paths if not (ROOT / path).exists()] == []
    assert f"Source, {ADDRESS}" in metadata.get_all("Project-URL")
    assert f"Documentation, {ADDRESS}/tree/{TAG}/docs" in metadata.get_all("Project-URL")
    assert metadata["Description-Content-Type"] == "text/markdown"


def test_pictures_folders_and_sections_have_their_own_addresses(tmp_path):
    description = build(tmp_path, f"{ADDRESS}.git", BUILDS["wheel"]).get_payload()

    assert f"]({ADDRESS}/raw/{TAG}/docs/images/editor.svg)" in description
    assert f"]({ADDRESS}/tree/{TAG}/examples)" in description
    assert f"]({ADDRESS}/blob/{TAG}/README.md#your-first-search)" in description
    assert "](https://github.com/weaviate/weaviate)" in description


@pytest.mark.parametrize(("kind", "package"), [("wheel", "weaviate"), ("beside", "weaviate_typed")])
def test_a_published_package_keeps_the_text_of_its_pages_and_links_to_its_site(tmp_path, kind, package):
    repository = "https://github.com/Team/weaviate-typed"

    metadata = build(tmp_path, repository, BUILDS[kind], on_index=True)

    with zipfile.ZipFile(next(tmp_path.glob("dist/*.whl"))) as archive:
        installation = archive.read(f"{package}/docs/installation.md").decode()
    page = (ROOT / "docs" / "installation.md").read_text("utf-8")
    assert installation == page.replace("(../CHANGELOG.md)", "(changelog.md)")
    assert metadata.get_all("Project-URL") == [
        "Documentation, https://team.github.io/weaviate-typed/",
        f"Source, {repository}",
        f"Issues, {repository}/issues",
        f"Changelog, {repository}/blob/{TAG}/CHANGELOG.md",
    ]


def test_the_upgrade_notes_are_linked_and_in_the_source_archive_and_the_wheel(tmp_path):
    metadata = build(tmp_path, ADDRESS, BUILDS["wheel from the source archive"])

    assert f"Changelog, {ADDRESS}/blob/{TAG}/CHANGELOG.md" in metadata.get_all("Project-URL")
    with tarfile.open(next(tmp_path.glob("dist/*.tar.gz"))) as archive:
        assert f"weaviate_typed-{__version__}/CHANGELOG.md" in archive.getnames()
    with zipfile.ZipFile(next(tmp_path.glob("dist/*.whl"))) as wheel:
        assert "weaviate/docs/changelog.md" in wheel.namelist()


def test_without_an_address_the_description_is_the_readme(tmp_path):
    metadata = build(tmp_path, "", BUILDS["wheel from the source archive"])

    assert metadata.get_payload() == (ROOT / "README.md").read_text("utf-8")
    assert metadata["Project-URL"] is None
