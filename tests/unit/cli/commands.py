"""The result of a command, and the type of the fixture `command`."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import TypeAlias


@dataclass(frozen=True)
class Finished:
    status: int
    out: str
    err: str


Command: TypeAlias = Callable[..., Finished]
