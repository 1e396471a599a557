"""The folders of released versions, and which public names today's code has lost."""

from collections.abc import Iterable
from pathlib import Path

HERE = Path(__file__).parent
FORMATS = HERE / "formats"
"""A sample of each stored format. `write_formats.py` says which commit wrote it."""
RELEASES = sorted(HERE.glob("[0-9]*.*.*"), key=lambda folder: [int(part) for part in folder.name.split(".")])
LAST = RELEASES[-1]
"""The only release whose programs must keep working. The folders of the others have only stored data."""


def releases_with(name: str) -> list[Path]:
    return [release for release in RELEASES if release.joinpath(name).exists()]


def lost_names(old: Iterable[str], new: Iterable[str]) -> dict[str, str]:
    """Return the old lines of `public.txt` or `rest.txt` that no longer hold, with the new line."""
    now = {_split(line)[0]: line for line in new}
    lines = ((line, now.get(_split(line)[0])) for line in old)
    return {line: f"now: {found or 'gone'}" for line, found in lines if found is None or not _accepts(found, line)}


def _accepts(new: str, old: str) -> bool:
    """Return True if every call that the old parameters allow is allowed by the new ones."""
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
