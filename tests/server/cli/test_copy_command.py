"""`weaviate copy` from local mode to real servers and back."""

from collections.abc import Iterator
from pathlib import Path

import pytest

import weaviate
from tests.server.roles_guide import SETTINGS
from tests.server.text_model import MODULE, serving_model
from tests.support import copied_library
from tests.support.indexes import assert_searchable
from tests.support.servers import NEWEST, Server, ServerFactory
from weaviate.cli.command_line import main
from weaviate.rbac import Permissions


@pytest.fixture
def target(weaviate_server: Server) -> Iterator[Server]:
    """Each real server in turn. The copied classes are deleted after the test."""
    yield weaviate_server
    with weaviate.Client(weaviate_server.url) as client:
        for name in copied_library.CLASSES:
            client.schema.delete_class(name)


def test_a_file_is_equal_after_a_copy_to_a_server_and_back(target: Server, tmp_path: Path) -> None:
    first, second = str(tmp_path / "first.db"), str(tmp_path / "second.db")
    with weaviate.Client(path=first) as client:
        copied_library.create(client)
        old = copied_library.contents(client)

    assert main(["copy", "--from", first, "--to", target.url]) == 0
    assert main(["copy", "--from", first, "--to", target.url]) == 0
    classes = [f"--class={name}" for name in copied_library.CLASSES]
    assert main(["copy", "--from", target.url, "--to", second, *classes]) == 0

    for arguments in ({"url": target.url}, {"path": second}):
        with weaviate.Client(**arguments) as client:
            new = copied_library.contents(client)
        if target.version != NEWEST:  # older servers have fewer settings in the definitions of classes
            new |= {name: old[name] for name in copied_library.CLASSES}
        assert new == old
    with weaviate.Client(target.url) as client:
        assert_searchable(client, "CopiedAuthor")
        assert_searchable(client, "CopiedBook")
        assert_searchable(client, "CopiedNote", tenant="ada")


@pytest.mark.starts_server(NEWEST)
def test_hashes_of_blobs_are_not_copied(server: ServerFactory, capsys: pytest.CaptureFixture[str]) -> None:
    """The target would take a hash for a blob, and store the hash of it."""
    source, target = server(NEWEST).url, server(NEWEST, {"DISABLE_GRAPHQL": "true"}).url
    properties = [{"name": "title", "dataType": ["text"]}, {"name": "cover", "dataType": ["blobHash"]}]
    with weaviate.Client(source) as old, weaviate.Client(target) as new:
        try:
            old.schema.create_class({"class": "CopiedCover", "properties": properties})
            copy = ["copy", "--from", source, "--to", target, "--class", "CopiedCover"]
            without_objects = main(copy)
            old.data_object.create({"title": "Tides", "cover": "YWJj"}, "CopiedCover")

            unasked, accepted = main(copy), main([*copy, "--accept", "hashes"])

            assert [item["properties"] for item in new.data_object.iterate("CopiedCover")] == [{"title": "Tides"}]
        finally:
            for client in (old, new):
                client.schema.delete_class("CopiedCover")
    assert (without_objects, unasked, accepted) == (0, 1, 0)
    assert "because the source has only their hashes: CopiedCover.cover." in capsys.readouterr().out


def test_an_alias_is_copied_unless_the_target_is_too_old(target: Server, tmp_path: Path) -> None:
    source = str(tmp_path / "source.db")
    with weaviate.Client(path=source) as client:
        client.data_object.create({"name": "Ann"}, "CopiedAuthor")
        client.alias.create("CopiedWriter", "CopiedAuthor")
    copy = ["copy", "--from", source, "--to", target.url]

    statuses = main(copy), main([*copy, "--accept", "aliases"])

    if target.version < "1.32":
        assert statuses == (1, 0)
        return
    with weaviate.Client(target.url) as client:
        found = [item["properties"] for item in client.data_object.iterate("CopiedWriter")]
        client.alias.delete("CopiedWriter")
    assert (statuses, found) == ((0, 0), [{"name": "Ann"}])


@pytest.mark.starts_server(NEWEST)
def test_a_key_at_the_target_needs_the_permission_to_create_aliases(
    server: ServerFactory, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    source, target = str(tmp_path / "source.db"), server(NEWEST, SETTINGS).url
    with weaviate.Client(path=source) as client:
        client.data_object.create({"name": "Ann"}, "Author")
        client.alias.create("Writer", "Author")
    copy = ["copy", "--from", source, "--to", target, "--to-api-key-env", "KEY"]
    actions = {"create": True, "read": True, "update": True}

    with weaviate.Client(target, weaviate.AuthApiKey("root-key")) as admin:
        admin.roles.create("copier", Permissions.classes("*", **actions) + Permissions.data("*", **actions))
        monkeypatch.setenv("KEY", admin.users.create("copier"))
        admin.users.assign_roles("copier", "copier")
        without = main(copy)
        admin.roles.add_permissions("copier", Permissions.aliases("*", create=True))

        assert (without, main(copy), main(copy)) == (1, 0, 0)
        assert admin.alias.exists("Writer")


@pytest.mark.starts_server("1.30")
def test_a_target_that_is_too_old_for_an_analyzer_needs_any_definition(
    server: ServerFactory, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    source, target = str(tmp_path / "source.db"), server("1.30").url
    name = {"name": "name", "dataType": ["text"], "textAnalyzer": {"asciiFold": True}}
    with weaviate.Client(path=source) as client:
        client.schema.create_class({"class": "CopiedShop", "properties": [name]})
        client.data_object.create({"name": "café"}, "CopiedShop")
    copy = ["copy", "--from", source, "--to", target]

    statuses = [main(copy), main(copy), main([*copy, "--any-definition"])]

    with weaviate.Client(target) as client:
        client.schema.delete_class("CopiedShop")
    assert statuses == [2, 2, 0]
    assert "the target is too old for settings of CopiedShop" in capsys.readouterr().err


@pytest.mark.starts_server(NEWEST)
def test_classes_with_a_vectorizer_are_copied_to_a_file_and_back(server: ServerFactory, tmp_path: Path) -> None:
    """The file lacks the module, so the classes come back with their vectors, but without a vectorizer."""
    file = str(tmp_path / "copy.db")
    title = {"name": "title", "dataType": ["text"], "moduleConfig": {MODULE: {"skip": False}}}
    named = {"text": {"vectorizer": {MODULE: {}}, "vectorIndexType": "hnsw"}}
    classes = {"Unnamed": {"vectorizer": MODULE}, "Named": {"vectorConfig": named}}

    def contents(client: weaviate.Client) -> list[object]:
        objects = [item for name in classes for item in client.data_object.iterate(name, include=["vector"])]
        return [(item["id"], item["properties"], item.get("vector") or item["vectors"]) for item in objects]

    with serving_model() as settings, weaviate.Client(url := server(NEWEST, settings).url) as client:
        for name, vectors in classes.items():
            client.schema.create_class({"class": name, "properties": [title], **vectors})
            client.data_object.create({"title": "Tides"}, name)
        before = contents(client)
        assert main(["copy", "--from", url, "--to", file]) == 0
        client.schema.delete_all()

        assert main(["copy", "--from", file, "--to", url]) == 0
        assert main(["copy", "--from", file, "--to", url]) == 0

        assert contents(client) == before
        assert client.schema.get("Unnamed")["vectorizer"] == "none"
        for name in classes:
            assert_searchable(client, name)


def test_a_target_that_allows_one_vector_index(
    server: ServerFactory, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """As some clusters of Weaviate Cloud do."""
    target, source = server(NEWEST, {"ALLOWED_VECTOR_INDEX_TYPES": "hfresh"}).url, str(tmp_path / "source.db")
    with weaviate.Client(path=source) as client:
        client.schema.create_class({"class": "Article", "vectorIndexConfig": {"distance": "l2-squared"}})
        client.schema.update_config("Article", {"vectorConfig": {"two": {"vectorizer": {"none": {}}}}})
        client.data_object.create({"title": "Tides"}, "Article", vector=[1.0, 2.0])

    statuses = [main(["copy", "--from", source, "--to", target]) for _ in range(2)]

    assert statuses == [0, 0]
    assert "Article: the target allows only hfresh as vector index, and uses its default" in capsys.readouterr().err
    with weaviate.Client(target) as client:
        copied = client.schema.get("Article")
        assert [copied["vectorIndexType"], copied["vectorConfig"]["two"]["vectorIndexType"]] == ["hfresh", "hfresh"]
        assert copied["vectorIndexConfig"]["distance"] == "l2-squared"
        assert [item["properties"] for item in client.data_object.iterate("Article")] == [{"title": "Tides"}]
        assert_searchable(client, "Article")
