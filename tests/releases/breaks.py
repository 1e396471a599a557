"""Reads the upgrade steps of docs/upgrading.md, and `breaks.toml`, which takes them as edits of recorded programs."""

import re
import tomllib
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from tests.releases.releases import HERE
from tests.support.paths import ROOT
from weaviate._core.arguments import release_numbers

UPGRADE_PAGE = ROOT / "docs" / "upgrading.md"
UPGRADE_SECTION = re.compile(r"^### Change your code\n(.*?)(?=^###? |\Z)", re.M | re.S)
ADVICE = """\
A program that follows the manual of the last release keeps working. If users gain from this break, add the upgrade
step to docs/upgrading.md, and an entry to tests/releases/breaks.toml."""


@dataclass(frozen=True)
class Break:
    """An upgrade step, as an edit of one recorded file."""

    step: str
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


def upgrade_steps(page: str, since: str = "0.0.0") -> list[str]:
    """Return the items under "Change your code" whose version is later than `since`."""
    items = re.findall(r"^\* ([\d.]+)(.*)", "".join(UPGRADE_SECTION.findall(page)), re.M)
    return [step for version, step in items if release_numbers(version) > release_numbers(since)]


def unannounced(breaks: Iterable[Break], page: str, version: str) -> list[Break]:
    """Return the entries whose phrase is not among the upgrade steps that came after `version`."""
    steps = "\n".join(upgrade_steps(page, since=version))
    return [entry for entry in breaks if not entry.step.strip() or entry.step not in steps]
