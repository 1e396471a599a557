"""Where the checkout and the shared inputs of tests are."""

from pathlib import Path

ROOT = Path(__file__).parents[2]
INTROSPECTIONS = ROOT / "tests" / "data" / "introspection"
SCHEMA = INTROSPECTIONS / "library.schema.json"
"""The classes of `tests/typing/typed_library.py`."""
