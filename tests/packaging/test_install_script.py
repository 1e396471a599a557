"""`scripts/install` takes packages only from where pip would."""

import os
import shutil
import subprocess
import sys

import pytest

from tests.support.paths import ROOT


@pytest.mark.tools
def test_uv_does_not_bypass_the_index_of_a_quiet_pip(tmp_path):
    (tmp_path / "scripts" / "requirements").mkdir(parents=True)
    (tmp_path / "scripts" / "requirements" / "v3.txt").write_text("attrs==26.1.0\n")
    install = shutil.copy(ROOT / "scripts" / "install", tmp_path / "scripts")
    uv = tmp_path / ".venv" / "bin" / "uv"
    uv.parent.mkdir(parents=True)
    uv.write_text("#!/bin/sh\n")  # reports success
    uv.chmod(0o755)
    (tmp_path / "pip.conf").write_text(f"[global]\nquiet = 1\nindex-url = {(tmp_path / 'empty').as_uri()}\n")
    env = {"PATH": os.environ["PATH"], "PYTHON": sys.executable, "PIP_CONFIG_FILE": str(tmp_path / "pip.conf")}

    done = subprocess.run([install, "v3"], env=env, capture_output=True, text=True, check=False)

    assert "No matching distribution found for attrs" in done.stderr
    assert done.returncode == 1
    assert not (tmp_path / ".venv-v3" / "pins").exists()
