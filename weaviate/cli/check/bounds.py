"""Limits on the work of checking one file. Work is counted, not timed, so that every machine gives the same output."""

from collections.abc import Generator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

MOST_BYTES = 200_000_000
"""The maximum size of a file. Notebooks are large because of their outputs."""
MOST_CHARACTERS = 2_000_000
"""The maximum length of the code in a file."""
MOST_NODES = 500_000
"""The maximum number of nodes in a file's syntax tree. Typical code reaches `MOST_CHARACTERS` first."""
MOST_STEPS = 3_000_000
"""The maximum work per file. A step is one evaluated expression, one item of a value, or `STEP_LENGTH` characters."""
STEP_LENGTH = 20


class TooMuchWorkError(Exception):
    """Checking a file took more than `MOST_STEPS` steps."""


@dataclass
class _StepBudget:
    steps: int


_BUDGET = ContextVar[_StepBudget]("budget")


@contextmanager
def counting_steps() -> Generator[None]:
    """Start a new budget of `MOST_STEPS` steps for the calls of `spend` inside the `with` block."""
    token = _BUDGET.set(_StepBudget(MOST_STEPS))
    try:
        yield
    finally:
        _BUDGET.reset(token)


def spend(steps: int = 1) -> None:
    """Subtract steps from the budget of the current file. Raises `TooMuchWorkError` if the budget is exceeded."""
    budget = _BUDGET.get()
    budget.steps -= steps
    if budget.steps < 0:
        raise TooMuchWorkError
