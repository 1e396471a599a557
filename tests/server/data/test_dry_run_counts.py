"""Dry runs by prefixes find each object once, however a REST batch has spelled its uuid."""

from uuid import UUID

import httpx
import pytest

import weaviate
from tests.support.servers import NEWEST, since
from weaviate._server.replicas import MatchesOnAnyReplica

SPELLINGS = [str, str.upper, str.title, lambda uuid: uuid.replace("-", ""), "{{{}}}".format, "urn:uuid:{}".format]
SIMILAR = [f"abcdefab-cdef-{n:x}abc-8def-000000000000" for n in range(12)]
UUIDS = [*SIMILAR, *(str(UUID(int=n * 2**122)) for n in range(1, 64, 3))]


def uuids_by_parts(matches):
    uuids = []
    while (part := (yield from matches.next_part())) is not None:
        uuids += part.uuids
    return uuids


@pytest.mark.parametrize("version", since("1.24", usually=["1.24", "1.30", NEWEST]))
def test_all_spellings_are_listed_and_counted_also_while_read_only(server, version):
    url = server(version, {"QUERY_MAXIMUM_RESULTS": "5"}).url
    with weaviate.Client(url) as client, httpx.Client(trust_env=False) as http:
        client.schema.create_class({"class": "Spelled", "shardingConfig": {"desiredCount": 2}})
        for n, uuid in enumerate([*UUIDS, *SIMILAR[1:4]]):  # some are written twice, in different spellings
            item = {"class": "Spelled", "id": SPELLINGS[n % len(SPELLINGS)](uuid)}
            if http.post(f"{url}/v1/batch/objects", json={"objects": [item]}).status_code != 200:
                # Old servers refuse some spellings.
                http.post(f"{url}/v1/batch/objects", json={"objects": [item | {"id": uuid}]}).raise_for_status()
        run = client._connection.run

        assert sorted(run(uuids_by_parts(MatchesOnAnyReplica("Spelled", None)))) == sorted(UUIDS)
        client.schema.update_class_shard("Spelled", "READONLY")
        assert run(MatchesOnAnyReplica("Spelled", None).count()) == len(UUIDS)
