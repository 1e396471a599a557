"""The published weaviate-client 3.26 works with `python -m weaviate.local`."""

from pathlib import Path

import pytest

from tests.support.v3_programs import run_with_version_3

from .processes import serving

pytestmark = pytest.mark.tools


def test_a_program_for_version_3(tmp_path: Path) -> None:
    with serving(env={"BACKUP_FILESYSTEM_PATH": str(tmp_path)}) as served:
        done = run_with_version_3(served.url)

    assert (done.returncode, done.stdout.splitlines()[-1:]) == (0, ["done"]), done.stderr
