"""The pytest plugin of each wheel leaves the rest of the wheel alone, however it is loaded."""

import os
import zipfile
from importlib.metadata import entry_points

import pytest

from tests.support.tools import run_python

OTHER_PACKAGES = "weaviate_codegen.errors, weaviate_graphql.features, weaviate_messages.tables, weaviate_rest.types"
TEST = """
import sys

def test_only_the_users_code_is_rewritten(weaviate_local_options):
    import {name}.exceptions, {others}

    loaders = {{name: getattr(module, "__loader__", None) for name, module in sys.modules.items()}}
    rewritten = {{name for name, loader in loaders.items() if type(loader).__name__ == "AssertionRewritingHook"}}
    assert __name__ in rewritten
    assert {{name for name in rewritten if name.startswith("weaviate")}} <= {{"{name}", "{name}.pytest_plugin"}}
"""


@pytest.fixture(scope="module", params=["weaviate", "weaviate_typed"])
def name(request):
    return request.param


@pytest.fixture(scope="module")
def site(name, wheel, beside_wheel, tmp_path_factory):
    folder = tmp_path_factory.mktemp("site")
    with zipfile.ZipFile(wheel if name == "weaviate" else beside_wheel) as archive:
        archive.extractall(folder)
    return folder


@pytest.fixture
def run_pytest(name, site, tmp_path):
    """Run a user's test with warnings as errors and without other plugins, and return the output."""
    tmp_path.joinpath("test_application.py").write_text(TEST.format(name=name, others=OTHER_PACKAGES))
    blocked = [f"-pno:{each.name}" for each in entry_points(group="pytest11") if each.name != name]

    def run_pytest(*options, imports="pytest", **variables):
        program = f"import {imports}, pytest; pytest.main()"
        environ = os.environ | {"PYTHONPATH": str(site), **variables}
        done = run_python("-c", program, "-W", "error", *blocked, *options, cwd=tmp_path, env=environ)
        return done.stdout + done.stderr

    return run_pytest


def test_pytest_does_not_rewrite_what_a_conftest_or_a_test_imports(run_pytest, name, tmp_path):
    tmp_path.joinpath("conftest.py").write_text(f"import {name}.config")

    assert "1 passed" in run_pytest()


def test_a_program_may_import_the_packages_before_it_starts_pytest(run_pytest, name):
    assert "1 passed" in run_pytest(imports=f"{name}.config, {OTHER_PACKAGES}")


@pytest.mark.parametrize("plugin", ["{}", "{}.pytest_plugin"])
def test_an_option_loads_the_plugin(run_pytest, name, plugin):
    assert "1 passed" in run_pytest("-p", plugin.format(name), PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")


def test_a_conftest_loads_the_plugin(run_pytest, name, tmp_path):
    plugin = f"{name}.pytest_plugin"
    tmp_path.joinpath("conftest.py").write_text(f"import {plugin}\npytest_plugins = [{plugin!r}]")

    assert "1 passed" in run_pytest(PYTEST_DISABLE_PLUGIN_AUTOLOAD="1")
