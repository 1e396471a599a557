"""Where the checkout and the shared inputs of tests are."""

import shutil
from pathlib import Path

ROOT = Path(__file__).parents[2]
SCHEMA = ROOT / "tests" / "data" / "introspection" / "library.schema.json"
"""The classes of `tests/typing/typed_library.py`."""


def copy_sources(folder, target):
    """Copy a folder of the checkout without its bytecode, which another test process may be writing."""
    shutil.copytree(folder, target, ignore=shutil.ignore_patterns("__pycache__"), dirs_exist_ok=True)
