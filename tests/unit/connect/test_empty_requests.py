"""Requests in which the server would read an empty list or text as "all" are not sent."""

import inspect
import re

import httpx
import numpy as np
import pytest
from weaviate_rest import operations
from weaviate_rest.models import BackupCreateRequest, ReplicationReplicateForceDeleteRequest

import weaviate
from tests.support.stand_ins import UUID, client_of
from weaviate.exceptions import UnexpectedStatusCodeException


@pytest.mark.parametrize("repairs", [True, False])
@pytest.mark.parametrize("nothing", [list, tuple, set, lambda: iter(())])
def test_removing_no_tenants_sends_nothing(nothing, repairs):
    client, server = client_of()

    client.with_options(repairs=repairs).schema.remove_class_tenants("Note", nothing())

    assert server.requests == []


def rebuild(rest, tenants):
    rest.schema.objects_index_rebuild("Note", "n", "filterable", tenants=tenants)


def force_delete(rest, **fields):
    rest.replication.force_delete_replications(body=ReplicationReplicateForceDeleteRequest(**fields))


def save(rest, **fields):
    rest.backups.create("s3", body=BackupCreateRequest(id="b", **fields))


def grant(rest, **limits):
    rest.authz.add_permissions("r", body={"permissions": [{"action": "delete_data", "data": limits}]})


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda rest: rest.schema.tenants_delete("Note", body=()), "erase the objects of all tenants"),
        (lambda rest: rest.schema.tenants_delete("Note", body=np.array([], str)), "erase the objects of all tenants"),
        (lambda rest: rest.schema.tenants_delete("Note", body=b"[ ]"), "erase the objects of all tenants"),
        (lambda rest: rebuild(rest, []), "index of all tenants"),
        (lambda rest: rebuild(rest, ["", " "]), "index of all tenants"),
        (lambda rest: save(rest, include=[]), "take all classes"),
        (lambda rest: save(rest, include_users=[]), "save all users"),
        (lambda rest: save(rest, include_roles=[]), "save all roles"),
        (lambda rest: rest.backups.restore("s3", "b", body={"include": [], "exclude": None}), "take all classes"),
        (lambda rest: rest.export.create("s3", body={"id": "e", "include": ()}), "take all classes"),
        (lambda rest: grant(rest, collection="Note", tenant=""), r'data\.tenant of a permission is empty.*pass "\*"'),
        (lambda rest: force_delete(rest, collection=""), "of every collection"),
        (lambda rest: force_delete(rest, id=""), "of every id"),
        (lambda rest: force_delete(rest, node=""), "of every node"),
        (lambda rest: force_delete(rest, collection="Note", shard=""), "of every shard"),
    ],
)
def test_an_empty_selection_is_refused(call, message):
    client, server = client_of()

    with pytest.raises(ValueError, match=message):
        call(client.with_options(repairs=False).rest)

    assert server.requests == []


@pytest.mark.parametrize(
    "call",
    [
        lambda rest: rest.schema.tenants_delete("Note", body=["ada"]),
        lambda rest: rest.schema.tenants_update("Note", body=[]),
        lambda rest: rest.objects.class_references_put("Note", UUID, "link", body=[]),
        lambda rest: rebuild(rest, None),
        lambda rest: rebuild(rest, ["ada"]),
        save,
        lambda rest: save(rest, exclude=[]),
        lambda rest: save(rest, include=[], exclude=[]),
        lambda rest: save(rest, include=[], exclude=["Note"]),
        lambda rest: grant(rest, collection="*", object=""),
        force_delete,
        lambda rest: force_delete(rest, collection="Note"),
    ],
)
def test_a_named_or_omitted_selection_is_sent(call):
    client, server = client_of(httpx.Response(403))

    with pytest.raises(UnexpectedStatusCodeException):
        call(client.rest)

    assert len(server.requests) == 1


def test_the_asyncio_client_refuses_too():
    client = weaviate.AsyncClient("http://localhost:1")

    with pytest.raises(ValueError, match="erase the objects of all tenants"):
        client.rest.schema.tenants_delete("Note", body=[]).send(None)


def test_no_empty_value_in_a_path_turns_a_change_into_another_operation():
    client, server = client_of()
    tried = 0
    for name in operations.__all__:
        build = getattr(operations, name).build
        parameters = inspect.signature(build).parameters.values()
        values = {each.name: "a" for each in parameters if each.default is each.empty}
        if build(**values).method in {"GET", "HEAD"}:
            continue
        for key in values.keys() - {"body"}:
            for nothing in "", [], (), set(), iter(()), {}:
                with pytest.raises((TypeError, ValueError), match=re.compile("must be")):
                    client._connection.send(build(**values | {key: nothing}))
                tried += 1

    assert tried > 400
    assert server.requests == []
