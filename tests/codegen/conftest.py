"""Generated packages of every version kept, made once for all processes."""

import sys

import pytest

from tests.codegen.rest.support import packages_by_version
from tests.support.shared_work import locked


@pytest.fixture(scope="session")
def rest_packages(shared_folder):
    """By version: the package generated from it. The newest is the one that is committed."""
    folder = shared_folder / "rest-packages"
    with locked(folder.with_suffix(".lock")):
        packages = packages_by_version(folder)
    yield packages
    sys.path.remove(str(folder))
