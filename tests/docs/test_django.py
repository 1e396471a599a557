"""The recipe for Django works as it is written, and does what its text says."""

from pathlib import Path

import pytest

from tests.docs import projects

pytestmark = [pytest.mark.large_package, pytest.mark.tools]

MORE_TESTS = Path(__file__).parents[1] / "data" / "django_site" / "more_tests.py.txt"


def test_the_commands_print_what_the_page_shows_and_the_site_does_what_it_says(tmp_path):
    projects.follow(projects.RECIPES / "django.md", tmp_path)

    (tmp_path / "shop" / "test_more.py").write_text(MORE_TESTS.read_text())
    passed = [f"{'.......':73}[100%]", "7 passed"]
    projects.run(projects.Command("pytest -q shop/test_more.py", passed), tmp_path)
