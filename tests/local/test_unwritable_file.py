"""A file that can't be written, as on a full disk: the request fails as a whole, and can be sent again."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from tests.support.definitions import prop, uid
from tests.support.stand_ins import Exchange, exchange_with
from weaviate.local import LocalTransport
from weaviate.local.exchange import Refusal
from weaviate.local.storage.store import Journal, Store

resource = pytest.importorskip("resource")

QUERIES = [
    ("GET", "/v1/schema"),
    ("GET", "/v1/aliases"),
    ("GET", "/v1/schema/M/tenants"),
    ("GET", "/v1/objects?class=A&include=vector"),
    ("GET", "/v1/objects?class=M&tenant=t1"),
    (
        "POST",
        "/v1/graphql",
        {"query": '{Get{A(bm25:{query:"sea"}){t _additional{id score}}} Aggregate{A{meta{count}}}}'},
    ),
]
CHANGES: dict[str, tuple[str, str, Any]] = {
    "new object": ("POST", "/v1/objects", {"class": "A", "id": uid(9), "properties": {"t": "sea"}}),
    "object of a new class": ("POST", "/v1/objects", {"class": "New", "properties": {"t": "sea"}}),
    "changed object": ("PATCH", f"/v1/objects/A/{uid(1)}", {"properties": {"t": "no sea"}}),
    "deleted object": ("DELETE", f"/v1/objects/A/{uid(1)}", None),
    "object of a tenant": ("POST", "/v1/objects", {"class": "M", "id": uid(9), "tenant": "t1"}),
    "batch": ("POST", "/v1/batch/objects", {"objects": [{"class": "A", "id": uid(n)} for n in (1, 2, 8, 9)]}),
    "class": ("POST", "/v1/schema", {"class": "B"}),
    "deleted class": ("DELETE", "/v1/schema/A", None),
    "property": ("POST", "/v1/schema/A/properties", prop("more", "text")),
    "tenant": ("POST", "/v1/schema/M/tenants", [{"name": "t2"}]),
    "deleted tenant": ("DELETE", "/v1/schema/M/tenants", ["t1"]),
    "alias": ("POST", "/v1/aliases", {"alias": "Another", "class": "A"}),
}


@contextmanager
def full_disk() -> Iterator[None]:
    """Make all writes to files fail."""
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)


def fill(exchange: Exchange) -> None:
    exchange("POST", "/v1/schema", {"class": "A", "vectorizer": "none", "properties": [prop("t", "text")]})
    exchange("POST", "/v1/schema", {"class": "M", "multiTenancyConfig": {"enabled": True}})
    exchange("POST", "/v1/schema/M/tenants", [{"name": "t1"}])
    exchange("POST", "/v1/aliases", {"alias": "Other", "class": "A"})
    for number, text in ((2, "the sea"), (1, "sea"), (3, "the long story of the sea")):
        exchange("POST", "/v1/objects", {"class": "A", "id": uid(number), "properties": {"t": text}, "vector": [1, 2]})
    exchange("POST", "/v1/objects", {"class": "M", "id": uid(1), "tenant": "t1"})
    exchange("DELETE", f"/v1/objects/A/{uid(3)}")


def answers(exchange: Exchange) -> list[tuple[int, Any]]:
    return [exchange(*query) for query in QUERIES]


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES)
def test_a_failed_write_changes_nothing_and_can_be_repeated(change: tuple[str, str, Any], tmp_path: Path) -> None:
    path = str(tmp_path / "library.db")
    transport = LocalTransport(path)
    exchange = exchange_with(transport)
    fill(exchange)
    before = answers(exchange)

    with full_disk():
        status, body = exchange(*change)
        during = answers(exchange)
    repeated = exchange(*change)[0]
    after = answers(exchange)
    transport.close()

    assert status == 500
    assert f"can't write to {path}" in body["error"][0]["message"]
    assert during == before
    assert repeated in (200, 204)
    assert after != before
    reopened = LocalTransport(path)
    assert answers(exchange_with(reopened)) == after
    reopened.close()


def test_requests_fail_until_the_file_can_be_read_again() -> None:
    class Broken(Journal):
        def commit(self) -> None:
            raise Refusal("can't write", 500)

        def load(self, store: Store) -> None:
            raise Refusal("can't read", 500)

    store = Store(lambda: 0, Broken())
    store.create_class({"class": "A", "shardingConfig": {"actualCount": 1}})
    with pytest.raises(Refusal, match="can't write"):
        store.commit()
    with pytest.raises(Refusal, match="can't read"):
        store.recover()

    store.journal = Journal()
    store.recover()

    assert store.collections == {}
