"""The limits of work on one file. They are counted, so that a slow machine gives the same output as a fast one."""

from __future__ import annotations

from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Generator

MOST_BYTES = 200_000_000
"""Of a file. Notebooks are large because of their outputs."""
MOST_CHARACTERS = 2_000_000
"""Of the code in a file."""
MOST_NODES = 500_000
"""Of its syntax tree. Usual code reaches `MOST_CHARACTERS` first."""
MOST_STEPS = 3_000_000
"""A step is an expression that is followed, an item of a value that is read, or `STEP_LENGTH` characters of a text."""
STEP_LENGTH = 20


class TooMuchWorkError(Exception):
    """A file has used up its steps."""


@dataclass
class _Budget:
    steps: int


_BUDGET = ContextVar[_Budget]("budget")


@contextmanager
def counting_steps() -> Generator[None]:
    """Allow `MOST_STEPS` inside of this block."""
    token = _BUDGET.set(_Budget(MOST_STEPS))
    try:
        yield
    finally:
        _BUDGET.reset(token)


def spend(steps: int = 1) -> None:
    """Count work. Raises `TooMuchWorkError` if it is more than is left."""
    budget = _BUDGET.get()
    budget.steps -= steps
    if budget.steps < 0:
        raise TooMuchWorkError
