"""`weaviate-typed switch` gives this client to every process of an environment."""

import os
import subprocess
import sysconfig
import venv
import zipfile

import pytest

from weaviate.cli.command_line import main

WHICH = "import weaviate; print(weaviate.__name__)"


@pytest.fixture(scope="module")
def installed(beside_wheel, tmp_path_factory):
    folder = tmp_path_factory.mktemp("beside")
    with zipfile.ZipFile(beside_wheel) as archive:
        archive.extractall(folder)
    return folder


@pytest.fixture
def site_packages(installed, tmp_path):
    """That of a new virtual environment, which has an official client, this package and its dependencies."""
    venv.create(tmp_path / "env", symlinks=os.name != "nt")
    [folder] = (tmp_path / "env").glob("[Ll]ib/**/site-packages")
    (folder / "weaviate.py").touch()
    (folder / "packages.pth").write_text(f"{installed}\n{sysconfig.get_path('purelib')}\n")
    return folder


@pytest.fixture
def python(site_packages, tmp_path):
    def run(*arguments, status=0, typed=""):
        program = tmp_path / "env" / ("Scripts" if os.name == "nt" else "bin") / "python"
        command = [program, "-E", "-W", "error", *arguments]
        done = subprocess.run(command, cwd=tmp_path, input=typed, capture_output=True, text=True, check=False)
        assert done.returncode == status, done.stdout + done.stderr
        return done.stdout + done.stderr

    return run


@pytest.fixture
def switch(python):
    return lambda state: python("-m", "weaviate_typed", "switch", state)


def test_on_and_off_decide_what_new_processes_import(python, switch, site_packages):
    before = set(site_packages.glob("*.pth"))

    assert switch("on").startswith("The switch is on")
    assert switch("status").startswith("The switch is on")
    assert python("-c", WHICH) == "weaviate_typed\n"

    assert switch("off").startswith("The switch is off")
    assert python("-c", WHICH) == "weaviate\n"
    assert set(site_packages.glob("*.pth")) == before


def test_nothing_is_imported_before_the_name_is_and_then_each_module_exists_once(python, switch):
    modules = "import sys; print(sorted(sys.modules))"
    program = """
import importlib.util, sys
assert importlib.util.find_spec("weaviate").origin.endswith("__init__.py") and "weaviate_typed" not in sys.modules
from weaviate.util import generate_uuid5
import weaviate, weaviate_typed.util
weaviate_typed.install_as_weaviate()
assert weaviate is weaviate_typed and generate_uuid5 is weaviate_typed.util.generate_uuid5
assert weaviate.__spec__.name == "weaviate_typed"
"""
    before = python("-c", modules)

    switch("on")

    assert python("-c", modules) == before
    assert python("-c", program) == ""
    assert python("-m", "weaviate", "switch", "status").startswith("The switch is on")


def test_without_the_package_the_file_does_nothing(python, switch, site_packages):
    switch("on")

    (site_packages / "packages.pth").unlink()
    assert python("-c", WHICH) == "weaviate\n"

    (site_packages / "weaviate_typed" / "__pycache__").mkdir(parents=True)  # as an installer may leave it
    assert python("-c", WHICH) == "weaviate\n"


@pytest.mark.parametrize(
    ("has_terminal", "typed", "options", "status", "message"),
    [
        (False, "y\n", [], 2, "There is no terminal to confirm that: add --yes"),
        (False, "", ["--yes"], 0, "The switch is on"),
        (True, "\n", [], 1, "Nothing was changed"),
        (True, "y\n", [], 0, "The switch is on"),
    ],
)
def test_outside_a_virtual_environment_it_asks_first(python, has_terminal, typed, options, status, message):
    program = f"""
import sys
from weaviate_typed.cli.command_line import main
sys.base_prefix, sys.stdin.isatty = sys.prefix, lambda: {has_terminal}
sys.exit(main())
"""

    assert message in python("-c", program, "switch", "on", *options, typed=typed, status=status)
    assert python("-c", WHICH) == ("weaviate\n" if status else "weaviate_typed\n")


def test_the_package_that_has_the_name_needs_no_switch(capsys):
    assert main(["switch", "status"]) == 0
    assert "is this client already" in capsys.readouterr().out
