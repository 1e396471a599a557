"""`client.with_options(...)`: other settings over the same connections and credentials."""

import pytest

import weaviate
from weaviate.connect.transport import Response
from weaviate.exceptions import QueryValueError


class Recorder:
    """A transport that remembers what it was sent and how long it might have taken."""

    def __init__(self, status=200):
        self.status = status
        self.sent = []
        self.closed = 0

    def send(self, request, deadline):
        self.sent.append((request, deadline))
        return Response(200 if request.template == "/meta" else self.status, {}, b'{"version":"1.39.0","classes":[]}')

    def close(self):
        self.closed += 1


@pytest.fixture
def transport():
    return Recorder()


@pytest.fixture
def client(transport):
    key = weaviate.AuthApiKey("key")
    headers = {"X-A": "1", "X-B": "1"}
    return weaviate.Client("http://t", key, additional_headers=headers, startup_period=None, transport=transport)


def headers_of(transport):
    return dict(transport.sent[-1][0].headers)


def test_headers_are_added_and_replaced(client, transport):
    client.with_options(headers={"x-b": "2", "X-C": "3"}).schema.get()

    assert headers_of(transport) == {
        "content-type": "application/json",
        "authorization": "Bearer key",
        "user-agent": f"weaviate-typed/{weaviate.__version__}",
        "x-a": "1",
        "x-b": "2",
        "x-c": "3",
    }


def test_an_authorization_header_takes_the_place_of_the_credentials(client, transport):
    client.with_options(headers={"Authorization": "Bearer other"}).schema.get()

    names = [name for name, _ in transport.sent[-1][0].headers]
    assert headers_of(transport)["authorization"] == "Bearer other"
    assert names.count("authorization") == 1


@pytest.mark.parametrize("key", ["Bearer other", lambda: "Bearer other"])
def test_multi_get_sends_no_query_with_another_key_than_its_own(client, key):
    user = client.with_options(headers={"Authorization": key})

    with pytest.raises(QueryValueError, match=r"get_builder\[1\] is from a client with another authorization header"):
        client.query.multi_get([client.query.get("Author", "name"), user.query.get("Book", "title")])


def test_multi_get_takes_queries_whose_headers_it_sends(client):
    query = client.with_options(tenant="acme", timeout=5).query.get("Book", "title")

    both = client.with_options(headers={"X-C": "3"}).query.multi_get([query, client.query.get("Author", "name")])

    assert both.build() == '{Get{Book(tenant:"acme"){title} Author{name}}}'


def test_a_copy_can_send_the_queries_of_its_original_with_its_own_key(client, transport):
    user = client.with_options(headers={"Authorization": "Bearer other"}, repairs=False)

    user.query.multi_get([client.query.get("Book", "title")]).do()

    assert headers_of(transport)["authorization"] == "Bearer other"


def test_multi_get_sends_no_query_to_another_server_than_its_own(client):
    with weaviate.Client(":memory:") as first, weaviate.Client(":memory:") as second:
        for other in (client, second):
            with pytest.raises(QueryValueError, match="from a client with another server"):
                first.query.multi_get([other.query.get("Book", "title")])


def test_timeouts_hold_for_the_copy_alone(client, transport):
    client.with_options(timeout=(1, 2)).schema.get()
    copy_of_deadline = transport.sent[-1][1]
    client.schema.get()

    assert (copy_of_deadline.connect, copy_of_deadline.read) == (1, 2)
    assert (transport.sent[-1][1].connect, transport.sent[-1][1].read) == (10, 60)


def test_retries_can_be_turned_off(client, transport):
    transport.status = 503

    with pytest.raises(weaviate.UnexpectedStatusCodeException):
        client.with_options(retry=False).schema.get()

    assert [request.template for request, _ in transport.sent].count("/schema") == 1


def test_resources_of_the_copy_are_its_own(client, transport):
    original = client.schema
    fork = client.with_options(headers={"x-a": "9"})

    fork.schema.get()

    assert fork.schema is not original
    assert headers_of(transport)["x-a"] == "9"


def test_closing_the_copy_leaves_the_connections_open(client, transport):
    client.with_options(timeout=1).close()
    assert transport.closed == 0

    client.close()
    assert transport.closed == 1


@pytest.mark.parametrize(
    ("options", "error"),
    [({"timeout": 0}, ValueError), ({"timeout": "5"}, TypeError), ({"headers": {"a b": "x"}}, ValueError)],
)
def test_bad_options_are_refused(client, options, error):
    with pytest.raises(error):
        client.with_options(**options)


def test_the_batch_starts_with_what_was_configured_and_then_has_its_own_settings(client):
    client.batch.configure(consistency_level="ALL", raise_on_error=True, callback=None, objects_per_minute=60)

    anna = client.with_options(tenant="anna").with_options()

    assert anna.batch.settings == client.batch.settings
    anna.batch.configure(batch_size=7)
    assert (anna.batch.consistency_level, client.batch.consistency_level, client.batch.batch_size) == (None, "ALL", 50)


def test_the_default_time_of_a_batch_request_follows_the_new_timeout(client):
    client.batch.configure(batch_size=7)
    assert client.with_options(timeout=5).batch.creation_time == 0.5

    client.batch.configure(creation_time=3)
    assert client.with_options(timeout=5).batch.creation_time == 3
