"""Users with roles share a gateway to a real server."""

import httpx
import pytest

from tests.gateway import users
from tests.gateway.process import gateway_process
from tests.support.servers import NEWEST


@pytest.mark.starts_server(NEWEST)
def test_nobody_learns_the_names_that_another_user_may_see(server):
    upstream = server(NEWEST, users.SETTINGS).url
    users.create(upstream)

    with gateway_process(upstream) as (_, port), httpx.Client(timeout=60) as client:

        def ask(key, query):
            headers = {"authorization": f"Bearer {key}"} if key else {}
            return client.post(f"http://127.0.0.1:{port}/v1/graphql", json={"query": query}, headers=headers)

        for user in users.CLASSES:
            for query, expected in users.queries(user):
                assert [ask(key, query).status_code for key in ("root", "wrong", None)] == [200, 401, 401]
                response = ask(user, query).text
                assert expected in response
                assert users.foreign_names(user, query, response) == []
