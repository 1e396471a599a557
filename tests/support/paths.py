"""Where the checkout and the shared inputs of tests are."""

from pathlib import Path

ROOT = Path(__file__).parents[2]
SCHEMA = ROOT / "tests" / "data" / "introspection" / "library.schema.json"
"""The classes of `tests/typing/typed_library.py`."""
