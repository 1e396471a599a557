"""The wheel that replaces `weaviate-client`, installed by pip and uv.

The installers see one folder and no index. It has the wheels of this package and of the replacement, a package that
requires v3, and empty wheels for all dependencies.
"""

import base64
import hashlib
import json
import os
import shutil
import subprocess
import sys
import venv
import zipfile

import pytest
from uv import find_uv_bin

from tests.support.tools import run_python
from weaviate.compat import main, write_wheel

CONSUMER = "made-for-v3"
OTHERS = {
    CONSUMER: ("1.0", ["weaviate-client~=3.23.1"]),
    "attrs": ("99.0", []),
    "graphql-core": ("3.2.99", []),
    "httpcore2": ("2.99", []),
    "httpx2": ("2.99", []),
    "orjson": ("99.0", []),
    "requests": ("2.99", []),
}


def empty_wheel(folder, name, version, requires):
    """A wheel of this name without code."""
    stem = f"{name.replace('-', '_')}-{version}"
    lines = [
        "Metadata-Version: 2.1",
        f"Name: {name}",
        f"Version: {version}",
        *(f"Requires-Dist: {r}" for r in requires),
    ]
    with zipfile.ZipFile(folder / f"{stem}-py3-none-any.whl", "w") as archive:
        archive.writestr(f"{stem}.dist-info/METADATA", "\n".join(lines) + "\n")
        archive.writestr(f"{stem}.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n")
        archive.writestr(f"{stem}.dist-info/RECORD", "")


@pytest.fixture
def wheels(wheel, tmp_path):
    folder = tmp_path / "wheels"
    folder.mkdir()
    shutil.copy(wheel, folder)
    for name, (version, requires) in OTHERS.items():
        empty_wheel(folder, name, version, requires)
    run_python("-m", "weaviate.compat", folder, "--version", "3.23.1", check=True)
    return folder


class Environment:
    """A fresh virtual environment without pip, which pip and uv install into from outside."""

    def __init__(self, folder, wheels):
        venv.create(folder, with_pip=False, symlinks=os.name != "nt")
        self.python = folder / ("Scripts" if os.name == "nt" else "bin") / "python"
        self._from = ["--no-index", "--find-links", str(wheels)]

    def pip(self, *arguments):
        return _run([sys.executable, "-m", "pip", "--isolated", "--python", self.python, *arguments])

    def install(self, *arguments):
        return self.pip("install", "--no-compile", *self._from, *arguments)

    def uv(self, *arguments):
        command = [find_uv_bin(), "pip", "install", "--offline", "--no-config", "--python", self.python]
        return _run([*command, *self._from, *arguments])

    def version_of(self, name):
        code = f"import importlib.metadata as m, json; print(json.dumps(m.version({name!r})))"
        return json.loads(_run([self.python, "-I", "-c", code]))


def _run(command):
    clean = {name: value for name, value in os.environ.items() if not name.startswith(("PIP_", "UV_", "PYTHON"))}
    finished = subprocess.run(command, env=clean, capture_output=True, text=True, check=False)
    assert finished.returncode == 0, finished.stdout + finished.stderr
    return finished.stdout


@pytest.fixture
def environment(tmp_path, wheels):
    return Environment(tmp_path / "venv", wheels)


def test_the_wheel_is_what_its_record_says(tmp_path):
    path = write_wheel(tmp_path / "new" / "folder")

    assert path.name == "weaviate_client-3.26.7+typed-py3-none-any.whl"
    with zipfile.ZipFile(path) as archive:
        files = {name.partition("/")[2]: archive.read(name) for name in archive.namelist()}
    assert set(files) == {"METADATA", "WHEEL", "RECORD"}
    metadata = files["METADATA"].decode().splitlines()
    assert {"Name: weaviate-client", "Version: 3.26.7+typed"} < set(metadata)
    assert [line for line in metadata if line.startswith("Requires-Dist")] == [
        "Requires-Dist: weaviate-typed",
        "Requires-Dist: requests",
    ]
    for line in files["RECORD"].decode().splitlines()[:-1]:
        name, digest, size = line.split(",")
        content = files[name.partition("/")[2]]
        assert digest == "sha256=" + base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
        assert int(size) == len(content)


def test_it_is_the_same_every_time(tmp_path):
    assert write_wheel(tmp_path / "a").read_bytes() == write_wheel(tmp_path / "b").read_bytes()


def test_the_command_prints_the_path(tmp_path, capsys):
    main([str(tmp_path)])

    assert capsys.readouterr().out == f"{tmp_path / 'weaviate_client-3.26.7+typed-py3-none-any.whl'}\n"


def test_the_command_needs_a_folder(capsys):
    with pytest.raises(SystemExit):
        main([])
    assert "DIR" in capsys.readouterr().err


@pytest.mark.parametrize("version", ["4.9.0", "~=3.24", "3.24.*", "3.1/../x", "3.23.1\n", ""])
def test_the_command_refuses_what_is_no_version_of_v3(tmp_path, capsys, version):
    with pytest.raises(SystemExit):
        main([str(tmp_path), "--version", version])

    assert f"such as 3.23.1, not {version!r}" in capsys.readouterr().err
    assert list(tmp_path.iterdir()) == []


def test_pip_installs_it_for_a_package_that_requires_v3(environment, wheels, tmp_path):
    environment.install(CONSUMER)

    assert environment.version_of("weaviate-client") == "3.23.1+typed"
    assert environment.version_of("requests") == "2.99"
    assert "No broken requirements" in environment.pip("check")
    code = "import weaviate; print(weaviate.__file__, weaviate.AuthApiKey('a').api_key)"
    file, key = _run([environment.python, "-I", "-c", code]).split()
    assert file.startswith(str(environment.python.parents[1]))
    assert key == "a"

    # Upgrades keep it: the original 3.23.1 counts as older, and a constraint excludes v4.
    empty_wheel(wheels, "weaviate-client", "3.23.1", [])
    environment.install("--upgrade", CONSUMER, "weaviate-client<4")
    assert environment.version_of("weaviate-client") == "3.23.1+typed"
    empty_wheel(wheels, "weaviate-client", "4.99", [])
    (tmp_path / "constraints.txt").write_text("weaviate-client==3.23.1+typed\n")
    environment.install("--upgrade", "--constraint", str(tmp_path / "constraints.txt"), "weaviate-client")
    assert environment.version_of("weaviate-client") == "3.23.1+typed"


CONNECT = "import weaviate; weaviate.Client(':memory:').close()"


def test_the_original_in_the_same_environment_is_reported(tmp_path, wheel):
    with zipfile.ZipFile(wheel) as archive:
        archive.extractall(tmp_path)
    (tmp_path / "weaviate_client-3.26.7+typed.dist-info").mkdir()
    alone = run_python("-c", CONNECT, cwd=tmp_path, check=True)
    (tmp_path / "weaviate_client-3.26.7.dist-info").mkdir()
    beside = run_python("-c", CONNECT, cwd=tmp_path, check=True)

    assert alone.stderr == ""
    assert "weaviate-client 3.26.7 is installed in the same folder" in beside.stderr
    assert "pip uninstall weaviate-client weaviate-typed" in beside.stderr


def test_uv_installs_it_for_a_package_that_requires_v3(environment):
    environment.uv(CONSUMER)

    assert environment.version_of("weaviate-client") == "3.23.1+typed"
