"""Reads the upgrade steps of the changelog, and `breaks.toml`, which takes them as edits of recorded programs."""

import re
import tomllib
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from tests.releases.releases import HERE

UPGRADE_SECTION = re.compile(r"^### What you must change\n(.*?)(?=^###? |\Z)", re.M | re.S)
ADVICE = """\
A program that follows the manual of the last release keeps working. If users gain from this break, add the upgrade
step to CHANGELOG.md, and an entry to tests/releases/breaks.toml."""


@dataclass(frozen=True)
class Break:
    """An upgrade step of the changelog, as an edit of one recorded file."""

    changelog: str
    file: str
    old: str
    new: str


def parse_breaks(text: str) -> list[Break]:
    tables = tomllib.loads(text)
    assert tables.keys() <= {"break"}, f"an entry begins with [[break]], but the file has {list(tables)}"
    return [Break(**entry) for entry in tables.get("break", [])]


BREAKS = parse_breaks(HERE.joinpath("breaks.toml").read_text("utf-8"))


def upgraded(release: Path, file: str, breaks: Iterable[Break]) -> str:
    """Return the text of a recorded file after the upgrade steps for it."""
    text = release.joinpath(file).read_text("utf-8")
    for entry in breaks:
        if entry.file == file:
            count = text.count(entry.old)
            assert count == 1, f"{file} must have the old text once, but has it {count} times: {entry.old!r}"
            text = text.replace(entry.old, entry.new)
    return text


def upgrade_steps(changelog: str) -> list[str]:
    """Return the bullets under "What you must change"."""
    return re.findall(r"^\* (.*)", "".join(UPGRADE_SECTION.findall(changelog)), re.M)


def unannounced(breaks: Iterable[Break], changelog: str, version: str) -> list[Break]:
    """Return the entries whose phrase is not among the upgrade steps that came after `version`."""
    since_the_release, _, _ = changelog.partition(f"\n## {version} ")
    steps = "\n".join(upgrade_steps(since_the_release))
    return [entry for entry in breaks if not entry.changelog.strip() or entry.changelog not in steps]
