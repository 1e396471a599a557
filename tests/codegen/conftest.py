"""Generated packages of every version kept, made once per session."""

import sys

import pytest

from tests.codegen.rest.support import packages_by_version


@pytest.fixture(scope="session")
def rest_packages(tmp_path_factory):
    """By version: the package generated from it. The newest is the one that is committed."""
    folder = tmp_path_factory.mktemp("packages")
    yield packages_by_version(folder)
    sys.path.remove(str(folder))
