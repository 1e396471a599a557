"""The quickstart and the README run the same on every back end."""

import re
from pathlib import Path

import pytest

import weaviate
from tests.support import local_mode, servers
from tests.support.pages import blocks, shown_output
from tests.support.paths import ROOT
from tests.support.tools import run_python

pytestmark = [pytest.mark.same_on_all_versions, pytest.mark.tools]

QUICKSTART = ROOT / "examples" / "quickstart.py"


def tour(*arguments):
    return run_python(QUICKSTART, *arguments)


def story(where):
    """What the quickstart prints after its first line, which says where it runs."""
    finished = tour(where)
    assert finished.returncode == 0, finished.stderr
    return finished.stdout.split("\n", 1)[1].replace(where, "ADDRESS")


def results(told):
    """The lines that the code of the steps has printed."""
    return [line.removeprefix("   > ") for line in told.splitlines() if line.startswith("   > ")]


@pytest.fixture(scope="session")
def told_in_memory():
    return story(":memory:")


@pytest.mark.not_for("file", "reopened", reason="the example takes a URL or :memory:")
def test_the_story_is_the_same_everywhere(address, told_in_memory):
    told = story(address)

    assert told == told_in_memory
    assert "36 rows stored, 0 failed" in results(told)
    assert "> Mapping the Gulf Stream: 2600 words, July 2022\n   > The long journey of the eel: 2100 words" in told
    assert {"How the moon moves the ocean (sea)", "{'title': 'How the moon moves the ocean'}"} < set(results(told))


@pytest.mark.tools
def test_a_type_checker_finds_the_typo_of_the_tour_and_nothing_else(told_in_memory):
    (error,) = (line for line in results(told_in_memory) if re.match(r"\S+:\d+:", line))

    assert error.startswith("tour.py:")
    assert "titel" in error


def test_the_tour_ends_with_pages_of_the_manual_and_their_folder(told_in_memory):
    ending = told_in_memory.split("Read next:")[1]
    folder = re.search(r"The manual is in (.+) \(", ending)[1]

    assert [Path(folder, page).is_file() for page in re.findall(r"(?m)^  (\S+)", ending)] == [True] * 3


def test_the_tour_leaves_a_server_as_it_was():
    with local_mode.serving({}) as url, weaviate.Client(url) as client:
        client.data_object.create({"title": "Mine"}, "Article")
        before = client.schema.get(), client.data_object.get(class_name="Article")

        story(url)

        assert (client.schema.get(), client.data_object.get(class_name="Article")) == before


def test_the_tour_replaces_the_class_of_an_interrupted_tour(told_in_memory):
    with local_mode.serving({}) as url, weaviate.Client(url) as client:
        client.schema.create(str(ROOT / "examples" / "tour" / "schema.json"))
        client.data_object.create({"title": "Left over", "topic": "sea", "wordCount": 9000}, "QuickstartArticle")

        assert story(url) == told_in_memory


def test_the_tour_spares_another_class_of_the_same_name():
    with local_mode.serving({}) as url, weaviate.Client(url) as client:
        uuid = client.data_object.create({"title": "Mine"}, "QuickstartArticle")

        finished = tour(url)

        assert finished.returncode == 1
        assert "needs the class name QuickstartArticle" in finished.stderr
        assert client.data_object.exists(uuid, "QuickstartArticle")


@pytest.mark.starts_server(servers.NEWEST)
def test_the_tour_logs_in_with_a_key_that_it_does_not_show(server, monkeypatch):
    url = server(servers.NEWEST, env=servers.CLOUD_SETTINGS).url
    monkeypatch.setenv("TOUR_KEY", servers.CLOUD_KEY)

    refused, finished = tour(url), tour(url, "--api-key-env", "TOUR_KEY")

    assert (refused.returncode, finished.returncode) == (1, 0), finished.stderr
    assert "--api-key-env" in refused.stderr
    assert "36 rows stored, 0 failed" in results(finished.stdout)
    assert servers.CLOUD_KEY not in finished.stdout


@pytest.mark.parametrize(
    ("argument", "status", "advice"), [("--help", 0, "usage:"), ("127.0.0.1:8080", 1, "Use 'http://127.0.0.1:8080'")]
)
def test_an_argument_that_is_no_url_gets_advice_and_no_traceback(argument, status, advice):
    finished = tour(argument)

    assert finished.returncode == status
    assert advice in finished.stdout + finished.stderr
    assert "Traceback" not in finished.stderr


@pytest.mark.not_for("file", "reopened", reason="the README takes a URL or :memory:")
@pytest.mark.each_commit
def test_the_readme_prints_what_it_shows(address, capsys):
    for line, code in blocks(ROOT / "README.md"):
        program = "\n".join(code).replace('":memory:"', repr(address))
        try:
            exec(program, {"__name__": "__main__"})
        finally:
            with weaviate.Client(address) as client:
                for name in ("Article", "Report"):
                    client.schema.delete_class(name)
        shown = list(shown_output(code))
        assert capsys.readouterr().out.splitlines() == shown or not shown, f"README.md:{line}"
