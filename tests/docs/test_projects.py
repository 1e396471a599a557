"""The tutorial and the recipes work as they are written. tests/server/docs/test_tutorial.py runs them on real servers.

tests/packaging/test_installed_manual.py follows the whole tutorial, in an environment of its own.
"""

import re

import pytest

from tests.docs import projects
from weaviate.local import serve


@pytest.mark.tools
@pytest.mark.parametrize(
    "page",
    [
        projects.RECIPES / "documents-to-answers.md",
        projects.EXAMPLE_RECIPES / "search-tool.md",
        projects.RECIPES / "nightly-sync.md",
    ],
    ids=lambda page: page.stem,
)
def test_the_commands_of_a_page_print_what_it_shows(page, tmp_path):
    projects.follow(page, tmp_path)


@pytest.mark.tools
def test_with_the_advice_of_the_tutorial_a_new_property_causes_no_warning(tmp_path):
    generate = projects.Command("weaviate-codegen", ["library.py: 1 class"])
    start = projects.command_for_a_server(projects.TUTORIAL)
    [advice] = re.findall(r"write `(required = .*?)`", projects.TUTORIAL.read_text())
    projects.save_files(projects.TUTORIAL, tmp_path)
    schema, settings = tmp_path / "schema.py", tmp_path / "pyproject.toml"

    with serve(grpc_port=None) as server:
        projects.run(generate, tmp_path)
        projects.run(start, tmp_path, server.url)

        schema.write_text(schema.read_text() + 'SCHEMA[0]["properties"].append({"name": "likes", "dataType": ["int"]})')
        settings.write_text(re.sub(r"required = .*", advice, settings.read_text()))
        projects.run(generate, tmp_path)

        projects.run(start, tmp_path, server.url)  # a warning would change its output

    assert "likes" in tmp_path.joinpath("library.py").read_text()
