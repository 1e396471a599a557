"""`weaviate copy` creates the aliases of the copied classes, and fails if it leaves one out."""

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
            return command("copy", "--from", url, "--to", target, *options)

    return run


def aliases_in(path):
    with weaviate.Client(path=path) as client:
        return {each.name: each.class_name for each in client.alias.get_all()}


def test_the_aliases_of_the_copied_classes_are_created(source, copy, target):
    for alias, name in ("News", "Article"), ("Live", "Article"), ("Next", "Draft"):
        source.alias.create(alias, name)

    runs = [copy("--class", "Article") for _ in range(2)]

    assert [(done.status, done.out) for done in runs] == [(0, f"{EQUAL}\n")] * 2
    assert aliases_in(target) == {"News": "Article", "Live": "Article"}


def test_a_copy_that_stops_early_creates_no_alias(source, server, copy, target):
    source.schema.create_class({"class": "Book_v2"})
    source.alias.create("Book", "Book_v2")
    server.answers["/v1/objects"] = answer(403)

    assert (copy().status, aliases_in(target)) == (1, {})


def test_an_alias_of_the_target_is_not_moved(source, copy, target):
    source.alias.create("Live", "Article")
    with weaviate.Client(path=target) as client:
        client.schema.create_class({"class": "Serving"})
        client.alias.create("Live", "Serving")

    failed, accepted = copy(), copy("--accept", "aliases")

    assert (failed.status, accepted.status) == (1, 0)
    assert failed.out.startswith(f"{EQUAL} Aliases that were not copied: Live for Article. ")
    assert "it leads to Serving at the target" in failed.err
    assert "add --accept aliases" in failed.err
    assert aliases_in(target) == {"Live": "Serving"}


def test_an_alias_whose_name_a_class_has_fails_the_copy_and_the_others_are_created(source, copy, target):
    source.alias.create("Live", "Article")
    source.alias.create("News", "Article")
    with weaviate.Client(path=target) as client:
        client.schema.create_class({"class": "Live"})

    done = copy()

    assert (done.status, aliases_in(target)) == (1, {"News": "Article"})
    assert "not copied: Live for Article. " in done.out


def test_a_class_that_is_copied_under_one_alias_gets_the_others(source, copy, target):
    source.alias.create("Live", "Article")
    source.alias.create("News", "Article")

    assert (copy("--class", "Live").status, aliases_in(target)) == (0, {"News": "Live"})


def test_the_alias_of_a_versioned_class_is_copied(source, copy, target):
    source.schema.create_class({"class": "Book_v2"})
    source.alias.create("Book", "Book_v2")

    assert (copy().status, aliases_in(target)) == (0, {"Book": "Book_v2"})


def test_an_alias_leads_to_a_class_that_the_target_has_migrated(source, copy, target):
    copy()
    with weaviate.Client(path=target) as client:
        client.schema.apply({"class": "Article", "invertedIndexConfig": {"indexNullState": True}})
    source.alias.create("Live", "Article")

    assert (copy().status, aliases_in(target)) == (0, {"Article": "Article_v2", "Live": "Article_v2"})


@pytest.mark.parametrize("status", [401, 403, 404, 405, 500])
def test_a_failed_list_of_aliases_fails_the_copy_after_its_objects(source, server, copy, status):
    source.alias.create("Live", "Article")
    server.answers["/v1/aliases"] = answer(status)

    failed, accepted = copy(), copy("--accept", "aliases")

    assert (failed.status, accepted.status) == (1, 0)
    assert failed.out == f"{EQUAL} Aliases were not copied, because the source did not list them.\n"


def test_the_summary_says_if_the_key_may_hide_aliases(source, server, copy):
    reads_classes = {"action": "read_collections", "collections": {"collection": "*"}}
    server.answers["/own-info"] = answer(200, {"roles": [{"name": "job", "permissions": [reads_classes]}]})

    done = copy()

    assert done.status == 0
    assert "without any aliases that the key may not read" in done.out
