"""A project that pins weaviate-client 3.23.1 follows the page on switching. Its packages come from the index."""

import os
import re
import subprocess
import sys
import venv

import pytest
from uv import find_uv_bin

from tests.support.pages import blocks
from tests.support.paths import ROOT
from weaviate.local import serve

pytestmark = pytest.mark.tools

PIN = "weaviate-client==3.23.1"
ITS_DEPENDENCIES = ["requests==2.31.0", "tqdm==4.70.2", "validators==0.21.0"]  # v3.txt has no versions that it accepts
[(_, SWITCH)] = blocks(ROOT / "docs" / "switching" / "moving-from-v3.md", ("py",))
PYPROJECT = f"""\
[project]
name = "library"
version = "1.0"
requires-python = "=={sys.version_info.major}.{sys.version_info.minor}.*"
dependencies = ["{PIN}"]

[tool.uv]
environments = ["sys_platform == '{sys.platform}'"]
"""
PROGRAM = """
import os
import weaviate
from weaviate.util import generate_uuid5

client = weaviate.Client(os.environ["WEAVIATE_URL"])
with client.batch as batch:
    batch.add_data_object({"title": "Tides"}, "Article", generate_uuid5("tides"))
print(client.query.get("Article", ["title"]).with_bm25("tides").do())
"""
ANSWER = "{'data': {'Get': {'Article': [{'title': 'Tides'}]}}}\n"


@pytest.fixture(scope="module")
def url():
    with serve(grpc_port=None, env={"DISABLE_GRAPHQL": "true"}) as server:
        yield server.url


@pytest.fixture
def run(url, tmp_path):
    """Run a command in the project's folder. Other packages get our pinned versions where 3.23.1 accepts them."""
    lists = "".join((ROOT / "scripts" / "requirements" / name).read_text() for name in ("runtime.txt", "v3.txt"))
    pins = re.findall(r"^(?!requests|validators|weaviate-client)\S+==\S+", lists, re.MULTILINE) + ITS_DEPENDENCIES
    (tmp_path / "constraints.txt").write_text("\n".join(pins))
    (tmp_path / "pyproject.toml").write_text(f"{PYPROJECT}constraint-dependencies = {pins}\n")
    (tmp_path / "app.py").write_text(PROGRAM)
    env = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "VIRTUAL_ENV"))}
    if "PIP_INDEX_URL" in env:
        env.setdefault("UV_DEFAULT_INDEX", env["PIP_INDEX_URL"])
    venv.create(tmp_path / ".venv", symlinks=os.name != "nt")

    def run(*words, status=0):
        done = subprocess.run(words, cwd=tmp_path, env=env | {"WEAVIATE_URL": url}, capture_output=True, text=True)
        assert done.returncode == status, done.stdout + done.stderr
        return done.stderr if status else done.stdout

    return run


@pytest.fixture
def python(tmp_path):
    return tmp_path / ".venv" / ("Scripts" if os.name == "nt" else "bin") / "python"


@pytest.fixture
def uv(run):
    return lambda *words, status=0: run(find_uv_bin(), *words, status=status)


def test_uv_and_one_line_or_one_command_switch_the_project_and_its_pin_stays(uv, beside_wheel, tmp_path):
    uv("add", beside_wheel)
    assert "graphql api is disabled" in uv("run", "app.py", status=1)

    (tmp_path / "app.py").write_text("\n".join([*SWITCH, PROGRAM]))
    uv("sync", "--locked")

    assert uv("run", "app.py") == ANSWER
    assert PIN in uv("pip", "freeze").split()

    (tmp_path / "app.py").write_text(PROGRAM)
    uv("run", "weaviate-typed", "switch", "on")
    uv("sync", "--locked")
    assert uv("run", "app.py") == ANSWER

    uv("remove", "weaviate-typed-beside")
    assert "graphql api is disabled" in uv("run", "app.py", status=1)


def test_pip_and_one_line_switch_the_project(run, python, beside_wheel, tmp_path):
    (tmp_path / "requirements.txt").write_text(f"{PIN}\n{beside_wheel}\n")
    (tmp_path / "app.py").write_text("\n".join([*SWITCH, PROGRAM]))

    pip_install = (sys.executable, "-m", "pip", "--python", python, "install", "--no-compile")
    run(*pip_install, "-r", "requirements.txt", "-c", "constraints.txt")

    assert run(python, "app.py") == ANSWER


def test_uv_replaces_the_pinned_client_under_an_unchanged_program(uv, wheel, tmp_path):
    uv("sync")

    with (tmp_path / "pyproject.toml").open("a") as file:
        file.write('exclude-dependencies = ["weaviate-client"]\n')
    uv("sync")
    uv("add", wheel)
    uv("sync", "--locked")

    assert uv("run", "app.py") == ANSWER


@pytest.fixture
def uv_pip(uv, python):
    return lambda command, *words: uv("pip", command, "--python", python, *words)


def test_the_original_on_top_of_this_package_is_an_error_that_names_the_repair(run, python, uv_pip, wheel):
    uv_pip("install", "-c", "constraints.txt", wheel)
    uv_pip("install", "-c", "constraints.txt", PIN)

    error = run(python, "app.py", status=1).splitlines()[-1]

    assert error.startswith("ImportError: weaviate-client 3.23.1 has overwritten files of weaviate-typed")
    assert "pip uninstall weaviate-client weaviate-typed" in error


def test_the_original_below_this_package_is_a_warning_and_its_removal_an_error(run, python, uv, uv_pip, wheel):
    uv("sync")
    uv_pip("install", "-c", "constraints.txt", wheel)
    warning = run(python, "-W", "error::RuntimeWarning", "app.py", status=1)
    assert "InstallationWarning: weaviate-client 3.23.1 is installed in the same folder" in warning

    uv_pip("uninstall", "weaviate-client")
    assert "ImportError: files of weaviate-typed are missing. weaviate-client was" in run(python, "app.py", status=1)

    uv_pip("uninstall", "weaviate-typed")
    uv_pip("install", wheel)
    assert run(python, "app.py") == ANSWER
