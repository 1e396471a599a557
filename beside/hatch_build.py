"""Builds the project in the folder above with the import name `weaviate_typed`. No source file changes.

Renamed are imports, `python -m weaviate`, and `weaviate.NAME` where the package has that name, also in docstrings,
error messages and the code that `weaviate-codegen` writes. Everything else stays, because servers and stored data rely
on it: `weaviate://`, `weaviate.v1.`, host names, file names. A line that ends with `# the official client` stays too.
Texts name the command `weaviate-typed` in place of `weaviate`, except a constant `..._MARK`, which servers store.
The installed manual is renamed too, except the pages that explain both names or the repository.
"""

from __future__ import annotations

import ast
import re
import runpy
import shutil
import tempfile
import tomllib
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from hatchling.builders.wheel import WheelBuilder
from hatchling.metadata.plugin.interface import MetadataHookInterface

PROJECT = Path(__file__).resolve().parents[1]
GUIDE = "docs/switching/moving-from-v3.md"
NEW_NAME = "weaviate_typed"
OFFICIAL = "# the official client"
COMMAND = re.compile(r"(?<![\w./-])(?<!from )weaviate(?= (?:check|copy|export|import|schema|switch)\b)")
STORED_TEXT = re.compile(r"\w+_MARK = ")
RENAMED_FOLDERS = ("weaviate/", "weaviate_codegen/")
RENAMED_PAGES = (
    "tutorial.md",
    "cheat-sheet.md",
    "performance.md",
    "api/*",
    "guides/*",
    "operations/*",
    "recipes/*",
    "reference/*",
)
LEFT_OUT = ("weaviate/compat.py", "weaviate.py")
"""The stand-in for weaviate-client would replace the official client, and the name `weaviate` is not ours here."""


class Renamer:
    """Replaces the name of the package in source code."""

    def __init__(self) -> None:
        names = "|".join(_names_in_package())
        self._uses = re.compile(
            rf"""
            (?<=\bimport\ ) weaviate (?![\w:/-])
            | (?<=\bfrom\ ) weaviate (?=\ import\b)
            | (?<=-m\ ) weaviate (?![\w-])
            | (?<![\w./@-]) weaviate (?=\.(?:(?:{names})\b|\{{))  # the brace is that of an f-string
            """,
            re.VERBOSE,
        )

    def __call__(self, source: str) -> str:
        """Return the source with the new name."""
        return "".join(map(self._renamed, source.splitlines(keepends=True)))

    def _renamed(self, line: str) -> str:
        if line.rstrip().endswith(OFFICIAL) or STORED_TEXT.match(line):
            return line
        return COMMAND.sub("weaviate-typed", self._uses.sub(NEW_NAME, line))


def _names_in_package() -> list[str]:
    """Return the modules of the package, and its `__all__`. It can't be imported while it is built."""
    folder = PROJECT / "weaviate"
    names = [path.stem for path in folder.iterdir() if path.stem.isidentifier()]
    for statement in ast.parse((folder / "__init__.py").read_bytes()).body:
        if isinstance(statement, ast.Assign) and ast.unparse(statement.targets[0]) == "__all__":
            names += ast.literal_eval(statement.value)
    return names


class ProjectMetadata(MetadataHookInterface):
    """Takes the version, dependencies, extras and commands from the project."""

    def update(self, metadata: dict[str, Any]) -> None:
        """Fill the fields that are `dynamic`."""
        project = tomllib.loads(Renamer()((PROJECT / "pyproject.toml").read_text("utf-8")))["project"]
        project["version"] = WheelBuilder(str(PROJECT)).metadata.version
        project["optional-dependencies"] = {
            extra: [each.replace(f"{project['name']}[", f"{metadata['name']}[") for each in requirements]
            for extra, requirements in project["optional-dependencies"].items()
            if extra != "dev"
        }
        index_page = runpy.run_path(str(PROJECT / "scripts" / "index_page.py"))["index_page"]
        project.update(index_page(GUIDE))
        plugins = project["entry-points"]["pytest11"]
        plugins[NEW_NAME] = plugins.pop("weaviate")
        metadata.update({field: project[field] for field in metadata["dynamic"]})


class RenamedFiles(BuildHookInterface):
    """Fills the wheel with the files of the project's wheel."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Write the renamed files to a temporary folder."""
        if (self.target_name, version) != ("wheel", "standard"):
            raise ValueError(
                "weaviate-typed-beside is a renamed copy, so it has no editable installation and no source archive: "
                "use `pip install ./beside` or `pip wheel --no-deps ./beside`"
            )
        self._folder = Path(tempfile.mkdtemp(prefix="weaviate-typed-beside-"))
        rename, included = Renamer(), build_data["force_include"]
        for file in WheelBuilder(str(PROJECT)).recurse_included_files():
            source, name = Path(file.path), Path(file.distribution_path).as_posix()
            if name in LEFT_OUT:
                continue
            if name.startswith(RENAMED_FOLDERS) and name.endswith((".py", ".pyi")):
                copy = self._folder / name
                copy.parent.mkdir(parents=True, exist_ok=True)
                copy.write_bytes(rename(source.read_text("utf-8")).encode())
                source = copy
            included[str(source)] = re.sub(r"^weaviate/", f"{NEW_NAME}/", name)
        included[str(self._write_manual(rename))] = f"{NEW_NAME}/docs"
        for name in "LICENSE", "NOTICE":
            included[str(PROJECT / name)] = f"{self.build_config.builder.project_id}.dist-info/licenses/{name}"

    def _write_manual(self, rename: Renamer) -> Path:
        """Write the manual with the new name in its examples, and return its folder."""
        write_manual = runpy.run_path(str(PROJECT / "scripts" / "installed_manual.py"))["write_manual"]
        manual: Path = write_manual(self._folder, rename)
        for pattern in RENAMED_PAGES:
            for page in manual.glob(pattern):
                page.write_bytes(rename(page.read_text("utf-8")).encode())
        return manual

    def finalize(self, *_: object) -> None:
        """Remove the temporary folder."""
        shutil.rmtree(self._folder)
