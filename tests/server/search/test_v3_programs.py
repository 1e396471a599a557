"""v3 programs run unchanged on a server without GraphQL."""

import pytest

import weaviate
from tests.support.servers import NEWEST
from tests.support.v3_programs import create_classes, functions


@pytest.mark.filterwarnings("ignore:Dep002")
@pytest.mark.parametrize("program", list(functions("batches", "objects", "schema")))
@pytest.mark.starts_server(NEWEST)
def test_a_program_runs(program, server, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    own_server = server(NEWEST, env={"DISABLE_GRAPHQL": "true", "LOG_LEVEL": "error"})

    with weaviate.Client(own_server.url) as client:
        client.schema.delete_all()
        create_classes(client)

        program(client)
