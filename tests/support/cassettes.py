"""vcrpy for the tests that ask for it.

A client skips some lookups in a program that has imported vcrpy. Imported at the top of one test file, it would change
the tests of all files, but only in a whole run.
"""

import sys
from functools import cache

import pytest


@cache
def _import_unseen():
    import vcr

    return vcr, sys.modules.pop("vcr.errors")


@pytest.fixture(name="vcr")
def imported_vcr(monkeypatch):
    """The package `vcr`. Clients see it only during this test."""
    package, errors = _import_unseen()
    monkeypatch.setitem(sys.modules, "vcr.errors", errors)
    return package
