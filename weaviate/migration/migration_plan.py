"""The plan of a migration: what is different, what each change takes, and what programs will notice."""

from __future__ import annotations

import logging
import textwrap
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, Literal, TypeAlias

from weaviate._core.arguments import count_text
from weaviate.exceptions import MigrationError

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable
    from os import PathLike

    from weaviate.migration.checkpoints import Checkpoint, CopyOrder

Cost: TypeAlias = Literal["nothing", "call", "copy"]

HARMS = ("replicas", "ttl", "writers")
"""The harms that stop a run unless the user accepts them."""

LOG = logging.getLogger("weaviate.migration")
PLAN_LOG = LOG.getChild("plan")

_WIDTH = 100


@dataclass(frozen=True)
class ApplyOptions:
    """The arguments of `schema.apply` that say how a plan is carried out. They may differ between runs."""

    accept: frozenset[str]
    keep_old: bool
    switch: bool = True
    backup: Path | None = None
    confirm: Callable[[MigrationPlan], bool] | None = None
    progress: bool | None = None


def accepted_harms(accept: Iterable[str]) -> frozenset[str]:
    """Check the argument `accept`."""
    names = [accept] if isinstance(accept, str) else list(accept)
    for name in names:
        if name not in HARMS:
            raise ValueError(f"accept takes {', '.join(HARMS)}; {name!r} was given")
    return frozenset(names)


def backup_path(backup: str | PathLike[str] | None) -> Path | None:
    """Check the argument `backup`."""
    if backup is None:
        return None
    path = Path(backup)
    if path.suffix != ".jsonl":
        raise ValueError(f"a backup has JSON lines, so its file must end in .jsonl; {path} was given")
    if not path.parent.is_dir():
        raise ValueError(f"the folder of the backup {path} does not exist: create it")
    return path


@dataclass(frozen=True)
class SchemaChange:
    """One difference in words, and what it takes: "nothing", a "call", or a "copy" of the class."""

    text: str
    takes: Cost


@dataclass(frozen=True)
class ClassPlan:
    """The changes of one class.

    `stored_as` differs from `name` if that is an alias. `objects` is the number of objects to copy, without those of
    inactive tenants. `effects` says what other programs will notice, `obstacles` why the changes can't be made.
    """

    name: str
    stored_as: str
    changes: tuple[SchemaChange, ...]
    objects: int = 0
    effects: tuple[str, ...] = ()
    obstacles: tuple[str, ...] = ()
    read_only_seconds: int = 0
    """An estimate of the time in which writes are refused."""
    unavailable_seconds: int = 0
    """An estimate of the time in which queries fail or miss objects."""
    order: CopyOrder | None = field(default=None, repr=False, compare=False)
    interrupted: Checkpoint | None = field(default=None, repr=False, compare=False)
    is_continued: bool = field(default=False, repr=False, compare=False)
    """True if the copy of an interrupted run is used."""
    is_switched: bool = field(default=False, repr=False, compare=False)
    """True if that run has taken the old class out of use."""
    refused_index: str = field(default="", repr=False, compare=False)
    """The index that an earlier plan of this run would have changed in place, without this copy."""

    def __bool__(self) -> bool:
        return bool(self.obstacles) or any(change.takes != "nothing" for change in self.changes)

    def __str__(self) -> str:
        title = self.name if self.name == self.stored_as else f"{self.name} (alias of {self.stored_as})"
        if self.order is not None:
            title += f": a copy of {count_text(self.objects)}"
        lines = [(f"  {change.takes:9}", change.text) for change in self.changes]
        lines += [("  * ", text) for text in self.effects]
        lines += [("  Not possible: ", text) for text in self.obstacles]
        return "\n".join([title, *(_wrapped(label, text) for label, text in lines)])


@dataclass(frozen=True)
class MigrationPlan:
    """The changes that `schema.apply` makes. An empty plan is false. Print a plan to read it."""

    classes: tuple[ClassPlan, ...]

    @property
    def obstacles(self) -> tuple[str, ...]:
        """The reasons why `schema.apply` refuses this plan."""
        return tuple(f"{each.name}: {text}" for each in self.classes for text in each.obstacles)

    def __bool__(self) -> bool:
        return any(self.classes)

    def __str__(self) -> str:
        return "\n".join([*map(str, self.classes), *([] if self else ["Nothing to change."])])


def check_unasked(plan: MigrationPlan) -> None:
    """Raise `MigrationError` if a plan does more than the one that it replaces, and nobody is asked."""
    for each in plan.classes:
        if each.refused_index:
            raise MigrationError(
                f"the server refuses to change {each.refused_index} in place. A copy of {each.name} would do, but "
                "the plan had none: to confirm one, apply the schema again without --yes, or with confirm= in Python"
            )


def _wrapped(label: str, text: str) -> str:
    indent = " " * len(label)
    return textwrap.fill(
        text, _WIDTH, initial_indent=label, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False
    )
