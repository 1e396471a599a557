"""Our two packages share files. If uninstalling one deletes them, the error of the other names a repair that works."""

import os
import re
import subprocess
import sys
import sysconfig
import venv

import pytest
from uv import find_uv_bin

from tests.support.paths import ROOT
from tests.support.tools import run_python

pytestmark = pytest.mark.tools

IMPORT_NAMES = {"weaviate-typed": "weaviate", "weaviate-typed-beside": "weaviate_typed"}
DEPENDENCIES = sysconfig.get_path("purelib")


class Environment:
    """A virtual environment that borrows the dependencies of the tests, but does not see the checkout."""

    def __init__(self, folder, installer):
        venv.create(folder, symlinks=True)
        self.folder = folder
        self.installer = installer
        self.python = folder / "bin" / "python"

    def run(self, *words, status=0):
        environ = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
        done = subprocess.run(words, cwd=self.folder, env=environ, input="y\n", capture_output=True, text=True)
        assert done.returncode == status, done.stdout + done.stderr
        return done.stderr if status else done.stdout

    def pip(self, *words):
        if self.installer == "uv pip":
            self.run(find_uv_bin(), "pip", *words, "--no-cache", "--python", self.python)
        else:
            self.run(sys.executable, "-m", "pip", "--python", self.python, *words)

    def install(self, wheel):
        self.pip("install", "--no-deps", "--no-index", "--no-compile", wheel)

    def run_program(self, program, status=0):
        return self.run(self.python, "-c", f"import sys; sys.path.append({DEPENDENCIES!r}); {program}", status=status)


@pytest.mark.parametrize("installer", ["pip", "uv pip"])
@pytest.mark.parametrize("kept", IMPORT_NAMES)
def test_the_error_names_the_cause_and_a_repair_that_works(kept, installer, wheel, beside_wheel, tmp_path):
    wheels = {"weaviate-typed": wheel, "weaviate-typed-beside": beside_wheel}
    [removed] = wheels.keys() - {kept}
    program = f"from {IMPORT_NAMES[kept]} import Client; print(Client(':memory:').schema.exists('Article'))"
    environment = Environment(tmp_path, installer)
    environment.install(wheels[removed])
    environment.install(wheels[kept])

    environment.pip("uninstall", removed)
    error = environment.run_program(program, status=1).splitlines()[-1]

    assert "weaviate-typed and weaviate-typed-beside share" in error

    [advice] = re.findall(rf": {installer} (uninstall [\w-]+)", error)
    environment.pip(*advice.split())
    environment.install(wheels[kept])

    assert environment.run_program(program) == "False\n"
    assert (tmp_path / "bin" / "weaviate-codegen").exists()


def run_with_only(folders, program):
    paths = [*map(str, folders), DEPENDENCIES]
    return run_python("-I", "-S", "-c", f"import sys; sys.path += {paths}; {program}")


@pytest.mark.parametrize(
    "module", ["classes", "client", "local", "exceptions", "responses", "schema.types", "cli.command_line"]
)
def test_importing_a_module_names_the_cause_even_if_empty_folders_are_left(module, tmp_path):
    for name in "weaviate_rest", "weaviate_codegen":
        (tmp_path / name / "__pycache__").mkdir(parents=True)

    done = run_with_only([ROOT, tmp_path], f"import weaviate.{module}")

    assert "uninstalling one deletes files of the other" in done.stderr


def test_in_a_clone_the_generator_starts_without_its_output():
    done = run_with_only([ROOT, ROOT / "codegen"], "import weaviate_codegen.cli")

    assert done.returncode == 0, done.stderr
