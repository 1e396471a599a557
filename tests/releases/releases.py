"""The folders of released versions, the breaks that were decided, and how today's code differs from a folder."""

from __future__ import annotations

import shutil
import tomllib
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar

from tests.releases.repeats import LIST, files_of
from weaviate.exceptions import WeaviateBaseError

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator

T = TypeVar("T")

HERE = Path(__file__).parent
DECIDED = HERE / "decided_breaks.toml"
PROGRAMS = "Programs written against a released version keep working."
FILES = "What users stored opens in every later version, and reads the same."
REPAIR = f"""\
Repair it so that programs for all releases work. If no code can serve them all, add the line to {DECIDED.name}
with the reason, and the step for users to docs/development/upgrading.md. CONTRIBUTING.md has the rules."""
MIGRATE = f"""\
Read the old format too, or migrate it when the file is opened. Only a corrected wrong result may differ: add it to
{DECIDED.name} with the reason."""
RETAIN = """\
If a new snapshot has removed it, add it to RETAINED in codegen/weaviate_codegen/repository.py, and run scripts/codegen.
docs/development/changes.md has examples."""
PARAMETERS_OF_ENUM = "(value, names=, *module=, *qualname=, *type=, *start=, *boundary=)"
"""The records up to 0.19.0 have these for each enum. They belong to Python 3.11, so only the enum's name must stay."""


@dataclass(frozen=True)
class Release:
    """A released version, and the files that it wrote."""

    folder: Path

    @property
    def version(self) -> str:
        return self.folder.name

    @cached_property
    def files(self) -> dict[str, Path]:
        """The files by their names, such as "pages/batch.md". A repeated one is in an earlier release's folder."""
        return files_of(self.folder)

    def restore(self, target: Path) -> Path:
        """Copy all files to `target`, and return it. That is for files that need their neighbors."""
        for name, stored in self.files.items():
            target.joinpath(name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(stored, target / name)
        return target

    def check(self, kind: str, found: dict[str, str]) -> None:
        """Fail unless `found`, what broke and how, is exactly what was decided for this kind of thing."""
        promise, advice = {"stored": (FILES, MIGRATE), "rest": (PROGRAMS, RETAIN)}.get(kind, (PROGRAMS, REPAIR))
        decided = tomllib.loads(DECIDED.read_text("utf-8")).get(self.version, {}).get(kind, {})
        broken = "".join(f"  {name}\n      {found[name]}\n" for name in found if name not in decided)
        assert not broken, f"{promise}\nThis worked in {self.version} and does not any more:\n{broken}{advice}"
        repaired = [name for name in decided if name not in found]
        assert not repaired, f"These work as in {self.version} again: delete them from {DECIDED.name}: {repaired}"

    @contextmanager
    def opening(self, file: str) -> Iterator[None]:
        """Report a file that can't be opened like a value that changed."""
        try:
            yield
        except WeaviateBaseError as error:
            self.check("stored", {file: str(error)})
            raise


RELEASES = [Release(path.parent) for path in sorted(HERE.glob(f"*/{LIST}"))]
RECORDS = {f"{release.version}/{name}": path for release in RELEASES for name, path in release.files.items()}
"""Where the files of all releases are stored, by names such as "0.5.0/library.py"."""


def releases_with(name: str) -> list[Release]:
    return [release for release in RELEASES if name in release.files]


def contents(files: Iterable[Path]) -> tuple[tuple[str, bytes], ...]:
    """Return the names and bytes of files. Many releases wrote the same ones, which need only one test."""
    return tuple((file.name, file.read_bytes()) for file in files)


def distinct(items: Iterable[T], files_for: Callable[[T], Iterable[Path]]) -> list[T]:
    """Keep one of the items whose files have the same contents."""
    return list({contents(files_for(item)): item for item in items}.values())


def lost_names(old: Iterable[str], new: Iterable[str]) -> dict[str, str]:
    """Return the old lines of `public.txt` or `rest.txt` that no longer hold, with the new line."""
    now = {_split(line)[0]: line for line in new}
    lines = ((line, now.get(_split(line)[0])) for line in old)
    return {line: f"now: {found or 'gone'}" for line, found in lines if found is None or not _accepts(found, line)}


def _accepts(new: str, old: str) -> bool:
    """Return True if every call that the old parameters allow is allowed by the new ones."""
    old = old.removesuffix(PARAMETERS_OF_ENUM)
    before, after = _split(old)[1], _split(new)[1]
    by_position = [name.strip("=") for name in before if name[0] != "*"]
    required = {name.strip("*") for name in after if name[-1] != "="}
    return not old.endswith(")") or (
        {name.strip("*=") for name in before} <= {name.strip("*=") for name in after}
        and [name.strip("=") for name in after if name[0] != "*"][: len(by_position)] == by_position
        and required <= {name.strip("*") for name in before if name[-1] != "="}
    )


def _split(line: str) -> tuple[str, list[str]]:
    """Return the name and the parameters of a line."""
    if not line.endswith(")"):
        return line, []
    name, _, parameters = line[:-1].rpartition("(")
    return name, parameters.split(", ") if parameters else []


def changes(old: Any, new: Any, path: str = "") -> Iterator[tuple[str, str]]:
    """Yield the place of each old value that is different now, and both values. New keys are no change."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key, value in old.items():
            yield from changes(value, new.get(key), f"{path}/{key}")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, value in enumerate(old):
            yield from changes(value, new[index], f"{path}/{index}")
    elif old != new:
        yield path, f"was {old!r}, is {new!r}"
