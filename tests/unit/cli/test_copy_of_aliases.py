"""The summary of `weaviate copy` names the aliases that it left out."""

import pytest

import weaviate
from tests.support.stand_ins import ScriptedLocalMode, answer, serving
from weaviate.connect import Deadline

EQUAL = "Copy checked, 1 object: all are equal at the target."


@pytest.fixture
def server():
    return ScriptedLocalMode()


@pytest.fixture
def source(server):
    """A client of the source, which has an object in `Article`, and an empty class `Draft`."""
    with weaviate.Client(":memory:", transport=server.local) as client:
        client.data_object.create({"title": "Tides"}, "Article")
        client.schema.create_class({"class": "Draft"})
        yield client


@pytest.fixture
def target(tmp_path):
    return tmp_path / "target.db"


@pytest.fixture
def copy(command, server, target):
    def run(*options):
        with serving(lambda request: server.send(request, Deadline())) as url:
            done = command("copy", "--from", url, "--to", target, *options)
        assert done.status == 0, done.err
        return done.out.rstrip()

    return run


def test_the_aliases_of_the_copied_classes_are_named(source, copy):
    for alias, name in ("News", "Article"), ("Live", "Article"), ("Next", "Draft"):
        source.alias.create(alias, name)

    assert copy("--class", "Article").startswith(
        f"{EQUAL} Aliases that were not copied: Live for Article, News for Article. "
    )


def test_an_alias_is_named_until_it_leads_to_the_copy(source, copy, target):
    source.alias.create("Live", "Article")
    copy()

    with weaviate.Client(path=target) as client:
        client.alias.create("Live", "Draft")
    assert "Live for Article" in copy()

    with weaviate.Client(path=target) as client:
        client.alias.update("Live", "Article")
    assert copy() == EQUAL


def test_an_alias_that_gives_the_copy_its_name_is_not_left_out(source, copy):
    source.alias.create("Live", "Article")
    source.alias.create("News", "Article")

    assert "not copied: News for Live. " in copy("--class", "Live")


def test_the_alias_of_a_versioned_class_is_copied_and_not_named(source, copy, target):
    source.schema.create_class({"class": "Book_v2"})
    source.alias.create("Book", "Book_v2")

    assert copy() == EQUAL
    with weaviate.Client(path=target) as client:
        assert client.alias.exists("Book")


@pytest.mark.parametrize("status", [401, 403, 404, 405, 500])
def test_the_copy_goes_on_if_the_aliases_can_t_be_read(source, server, copy, status):
    source.alias.create("Live", "Article")
    server.answers["/v1/aliases"] = answer(status)

    assert copy() == EQUAL
