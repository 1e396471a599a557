"""Access tokens are refreshed in time, after status 401, once for all threads, and after failures with pauses."""

import asyncio
import io
import logging
import os
import pickle
import threading
import warnings
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest

import weaviate
from tests.support.stand_ins import Clock, ScriptedTransport, answer, connection_over
from tests.unit.connect.login_world import TOKEN_ENDPOINT, WEAVIATE, Login, World, failing, status
from weaviate.auth import AuthApiKey, AuthBearerToken, AuthClientCredentials, AuthClientPassword
from weaviate.config import Retry
from weaviate.connect.identity_provider import IdentityProvider
from weaviate.connect.oidc import Token, log_in
from weaviate.connect.transport import Deadline
from weaviate.exceptions import (
    AuthenticationFailedException,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
    WeaviateTimeoutError,
)

POST = f"POST {TOKEN_ENDPOINT}"
PASSWORD = AuthClientPassword("ann", "secret")
APPLICATION = AuthClientCredentials("secret", "a")
BEARER = AuthBearerToken("mine", 300, "refresh-0")
EVERY = pytest.mark.parametrize(
    "credentials", [PASSWORD, APPLICATION, BEARER], ids=["password", "application", "bearer"]
)


@EVERY
def test_a_token_is_used_until_half_a_minute_before_its_end(credentials):
    world, clock = World(expires_in=300), Clock()
    login = world.log_in(credentials, clock)
    first = login.header()
    logins = len(world.forms)

    clock.sleep(269.9)
    assert login.header() == first
    assert len(world.forms) == logins

    clock.sleep(0.1)
    assert login.header() == f"Bearer access-{world.issued}" != first
    assert len(world.forms) == logins + 1


@EVERY
def test_renewals_go_on_for_as_long_as_the_client_is_used(credentials):
    world, clock = World(expires_in=300), Clock()
    login = world.log_in(credentials, clock)
    before = world.issued

    for _ in range(10):
        clock.sleep(280)
        assert login.header() == f"Bearer access-{world.issued}"

    assert world.issued - before == 10


def test_a_token_of_unknown_lifetime_is_never_due():
    world, clock = World(expires_in=None), Clock()
    login = world.log_in(PASSWORD, clock)

    clock.sleep(1e9)

    assert login.header() == "Bearer access-1"


def test_a_refresh_token_is_replaced_by_the_one_that_comes_with_the_next_token():
    world, clock = World(expires_in=300), Clock()
    login = world.log_in(BEARER, clock)

    for _ in range(3):
        clock.sleep(280)
        login.header()

    assert [form.split("&")[1] for form in world.forms] == [f"refresh_token=refresh-{n}" for n in (0, 1, 2)]


def test_a_refresh_token_that_is_not_replaced_stays_good():
    world, clock = World(expires_in=300, refreshes=False), Clock()
    login = world.log_in(BEARER, clock)

    for _ in range(3):
        clock.sleep(280)
        login.header()

    assert [form.split("&")[1] for form in world.forms] == ["refresh_token=refresh-0"] * 3


def test_without_a_refresh_token_the_password_logs_in_again():
    world, clock = World(expires_in=300, refreshes=False), Clock()
    with pytest.warns(UserWarning, match="Auth002"):
        login = world.log_in(PASSWORD, clock)

    clock.sleep(280)

    assert login.header() == "Bearer access-2"
    assert world.forms[1].startswith("grant_type=password&")


def test_a_refresh_token_that_is_refused_is_made_up_for_by_the_password():
    world, clock = World(expires_in=300), Clock()
    login = world.log_in(PASSWORD, clock)
    world.answers[POST] = [status(400, {"error": "invalid_grant"}), world.issue]

    clock.sleep(5000)

    assert login.header() == "Bearer access-2"
    assert [form.split("&")[0] for form in world.forms[1:]] == ["grant_type=refresh_token", "grant_type=password"]


FAILURES = [
    ("refused", status(400, {"error": "invalid_grant"}), AuthenticationFailedException),
    ("status", status(503), AuthenticationFailedException),
    ("redirect", status(307, location="https://elsewhere.test"), AuthenticationFailedException),
    ("no JSON", status(200, "<html>"), AuthenticationFailedException),
    ("no token", status(200, {"token_type": "Bearer"}), AuthenticationFailedException),
    ("connection", failing(httpx.ConnectError("refused")), WeaviateConnectionError),
    ("time", failing(httpx.ReadTimeout("slow")), WeaviateTimeoutError),
]


@EVERY
@pytest.mark.parametrize(("answer", "kind"), [row[1:] for row in FAILURES], ids=[row[0] for row in FAILURES])
class TestFailure:
    def test_the_old_token_is_used_while_it_is_good(self, credentials, answer, kind):
        world, clock = World(expires_in=300), Clock()
        login = world.log_in(credentials, clock)
        first = login.header()
        world.answers[POST] = answer

        clock.sleep(275)
        with pytest.warns(UserWarning, match="^Con001: ") as caught:
            assert login.header() == first

        assert "weaviate/connect" not in caught[0].filename

    def test_it_is_raised_when_the_old_token_has_expired(self, credentials, answer, kind):
        world, clock = World(expires_in=300), Clock()
        login = world.log_in(credentials, clock)
        world.answers[POST] = answer

        clock.sleep(300)
        with pytest.warns(UserWarning, match="^Con001: ") as caught, pytest.raises(kind) as raised:
            login.header()

        assert str(raised.value) in str(caught[0].message)

    def test_it_is_got_over(self, credentials, answer, kind):
        world, clock = World(expires_in=300), Clock()
        login = world.log_in(credentials, clock)
        world.answers[POST] = answer
        clock.sleep(275)
        with pytest.warns(UserWarning, match="^Con001: "):
            login.header()

        world.answers[POST] = world.issue
        clock.sleep(1)

        assert login.header() == f"Bearer access-{world.issued}"


def test_a_failing_provider_is_asked_at_growing_intervals():
    world, clock = World(expires_in=300), Clock()
    login = world.log_in(APPLICATION, clock)
    tries = []

    def refuse(_):
        tries.append(clock.now - began)
        return httpx.Response(503)

    world.answers[POST] = refuse
    clock.sleep(300)
    began = clock.now
    with pytest.warns(UserWarning, match="Con001") as caught:
        for _ in range(260):
            with pytest.raises(AuthenticationFailedException):
                login.header()
            clock.sleep(1)

    assert tries == [0, 1, 3, 7, 15, 31, 63, 123, 183, 243]
    assert len(caught) == 1


def test_each_series_of_failures_is_told_once():
    world, clock = World(expires_in=300), Clock()
    login = world.log_in(APPLICATION, clock)

    with pytest.warns(UserWarning, match="Con001") as caught:
        for _ in range(3):
            world.answers[POST] = [status(503), status(500), failing(httpx.ReadError("cut")), world.issue]
            for seconds in (275, 1, 2, 4):
                clock.sleep(seconds)
                login.header()

    assert len(caught) == 3
    assert login.header() == "Bearer access-4"


def test_a_warning_that_the_program_makes_an_error_breaks_nothing():
    world, clock = World(expires_in=300), Clock()
    login = world.log_in(APPLICATION, clock)
    world.answers[POST] = [status(503), world.issue]
    clock.sleep(275)

    with pytest.raises(UserWarning, match="Con001"):
        login.header()

    assert login.header() == "Bearer access-1"
    clock.sleep(1)
    assert login.header() == "Bearer access-2"


class ScriptedLogin:
    """A login that plays a script of headers. None means that the refresh fails."""

    outage = None

    def __init__(self, *headers):
        self.headers = list(headers)
        self.renewed = []
        self.deadlines = []

    def header(self, deadline):
        yield from ()
        self.deadlines.append(deadline)
        if isinstance(self.headers[0], Exception):
            raise self.headers.pop(0)
        return self.headers[0]

    def renew(self, used, deadline):
        yield from ()
        self.renewed.append(used)
        self.deadlines.append(deadline)
        if len(self.headers) == 1 or self.headers[1] is None:
            return False
        self.headers.pop(0)
        return True


def connection_with(login, *script, **settings):
    transport = ScriptedTransport(script)
    connection = connection_over(transport, **settings)
    connection.use_login(login)
    return connection, transport


def sent(transport):
    return [dict(request.headers).get("authorization") for request in transport.requests]


class TestConnection:
    @pytest.mark.parametrize("method", ["get", "head", "delete"])
    def test_a_refused_request_is_sent_once_more(self, method):
        login = ScriptedLogin("old", "new")
        connection, transport = connection_with(login, answer(401), answer(200, {}))

        assert getattr(connection, method)("/meta").status_code == 200

        assert sent(transport) == ["old", "new"]
        assert login.renewed == ["old"]

    @pytest.mark.parametrize("method", ["post", "put", "patch"])
    def test_so_is_a_write_that_may_not_be_repeated_since_it_was_not_carried_out(self, method):
        connection, transport = connection_with(ScriptedLogin("old", "new"), answer(401), answer(200, {}))

        assert getattr(connection, method)("/schema", {"class": "A"}).status_code == 200

        first, second = transport.requests
        assert (first.method, first.target, first.content) == (second.method, second.target, second.content)

    def test_only_once(self):
        login = ScriptedLogin("old", "new", "newer")
        connection, transport = connection_with(login, answer(401))

        assert connection.get("/meta").status_code == 401

        assert sent(transport) == ["old", "new"]
        assert login.renewed == ["old"]

    def test_an_attempt_after_a_pause_has_the_token_of_then(self):
        connection, transport = connection_with(
            ScriptedLogin("old", "new"), answer(401), answer(503), answer(200, {}), retry=Retry(attempts=1)
        )

        assert connection.get("/meta").status_code == 200
        assert sent(transport) == ["old", "new", "new"]

    def test_a_provider_that_is_not_reached_counts_as_an_attempt(self, clock):
        login = ScriptedLogin(WeaviateConnectionError("provider"), "new")
        connection, transport = connection_with(login, answer(200, {}), retry=Retry(attempts=1), clock=clock)

        assert connection.get("/meta").status_code == 200

        assert clock.slept == [0.5]
        assert sent(transport) == ["new"]

    def test_a_refused_login_is_raised_at_once(self):
        login = ScriptedLogin(AuthenticationFailedException("refused"), "new")
        connection, transport = connection_with(login, answer(200, {}), retry=Retry(attempts=5))

        with pytest.raises(AuthenticationFailedException, match="^refused$"):
            connection.get("/meta")

        assert transport.requests == []

    def test_the_login_ends_with_the_call(self):
        login = ScriptedLogin("old", "new")
        connection, transport = connection_with(login, answer(401), answer(200, {}))

        connection.get("/meta")

        assert len(login.deadlines) == 3
        assert {id(deadline) for deadline in login.deadlines} == {id(transport.deadlines[0])}

    def test_both_exchanges_are_in_the_log_without_a_header(self, caplog):
        caplog.set_level(logging.DEBUG, "weaviate")
        connection, _ = connection_with(ScriptedLogin("canary-1", "canary-2"), answer(401), answer(200, {}))

        connection.get("/meta")

        assert [message.partition(" 0.0 ms")[0] for message in caplog.messages] == ["GET /meta 401", "GET /meta 200"]
        assert "canary" not in caplog.text


@pytest.mark.parametrize("credentials", [AuthApiKey("key"), AuthBearerToken("key")])
@pytest.mark.filterwarnings("ignore:Auth002")
def test_what_cannot_be_renewed_is_not(credentials):
    world = World()
    client = world.client(credentials)
    world.accepted = "Bearer another"

    with pytest.raises(UnexpectedStatusCodeException) as caught:
        client.get_meta()

    assert caught.value.status_code == 401
    assert world.authorizations == ["Bearer key", "Bearer key"]
    assert world.forms == []


@pytest.mark.parametrize("credentials", [PASSWORD, APPLICATION, AuthBearerToken("mine", 300, "refresh-0")])
def test_a_token_that_was_revoked_is_renewed(credentials):
    world = World()
    client = world.client(credentials)
    before = world.issued
    world.accepted = f"Bearer access-{before + 1}"

    assert client.get_meta()["version"]

    assert world.issued == before + 1
    assert world.authorizations[-2:] == [world.authorizations[0], world.accepted]


def test_sixteen_threads_that_see_401_make_one_request_for_a_token():
    world = World()
    client = world.client(APPLICATION)
    together = threading.Barrier(16)

    def meet(request):
        if request.headers["authorization"] == "Bearer access-1":
            together.wait(10)
            return status(401)(request)
        return status(200, {"version": "1.39.0"})(request)

    world.answers[f"GET {WEAVIATE}/v1/meta"] = meet
    with ThreadPoolExecutor(16) as threads:
        versions = list(threads.map(lambda _: client.get_meta()["version"], range(16)))

    assert versions == ["1.39.0"] * 16
    assert len(world.forms) == 2
    assert world.authorizations[-16:] == ["Bearer access-2"] * 16


def test_a_thread_that_comes_late_uses_the_token_of_the_others():
    world = World()
    login = world.log_in(APPLICATION, Clock())
    login.renew("Bearer access-1")

    assert login.renew("Bearer access-1") is True
    assert login.header() == "Bearer access-2"
    assert len(world.forms) == 2


class TestServerThatAcceptsNothing:
    def test_new_tokens_are_asked_for_at_growing_intervals(self):
        world, clock = World(expires_in=10**6), Clock()
        login = world.log_in(APPLICATION, clock)
        renewed = []

        for second in range(400):
            if login.renew(login.header()):
                renewed.append(second)
            clock.sleep(1.01)

        assert renewed == [0, 1, 2, 3, 4, 6, 10, 18, 34, 66, 126, 186, 246, 306, 366]

    def test_after_a_good_while_a_refusal_is_a_first_one_again(self):
        world, clock = World(expires_in=10**6), Clock()
        login = world.log_in(APPLICATION, clock)
        for _ in range(100):
            login.renew(login.header())
            clock.sleep(1)
        issued = world.issued

        clock.sleep(120)

        assert [login.renew(login.header()) for _ in range(5)] == [True, True, True, True, False]
        assert world.issued == issued + 4


def test_a_renewal_that_fails_leaves_the_servers_answer_and_warns_once(monkeypatch):
    monkeypatch.setitem(log_in.__kwdefaults__, "clock", Clock())  # after a second, the client would try again
    world = World()
    client = world.client(APPLICATION)
    world.accepted = "Bearer another"
    world.answers[POST] = status(503)

    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        for _ in range(3):
            with pytest.raises(UnexpectedStatusCodeException, match="401"):
                client.get_meta()

    assert [str(warning.message)[:6] for warning in caught] == ["Con001"]
    assert caught[0].filename == __file__
    assert len(world.forms) == 2


def header_or_error(login):
    try:
        return login.header()
    except AuthenticationFailedException as error:
        return error


def hold_answer(world, *later_answers):
    """Let the provider set the first event when it is asked for a token, and answer when the second is set."""
    asked, release = threading.Event(), threading.Event()

    def hold(request):
        asked.set()
        assert release.wait(10)
        return world.issue(request)

    world.answers[POST] = [hold, *later_answers]
    return asked, release


class TestThreads:
    """Threads meet at the provider: its answer is held back until the test lets it go."""

    def test_an_expired_token_is_renewed_once_for_all(self):
        world, clock = World(expires_in=300), Clock()
        login = world.log_in(APPLICATION, clock)
        asked, release = hold_answer(world)
        clock.sleep(300)

        with ThreadPoolExecutor(16) as threads:
            headers = [threads.submit(login.header) for _ in range(16)]
            assert asked.wait(10)
            release.set()
            found = {header.result(10) for header in headers}

        assert found == {"Bearer access-2"}
        assert len(world.forms) == 2

    def test_nobody_waits_while_the_old_token_is_good(self):
        world, clock = World(expires_in=300), Clock()
        login = world.log_in(APPLICATION, clock)
        asked, release = hold_answer(world)
        clock.sleep(280)

        with ThreadPoolExecutor(1) as threads:
            renewing = threads.submit(login.header)
            assert asked.wait(10)
            meanwhile = [login.header() for _ in range(5)]
            release.set()

        assert set(meanwhile) == {"Bearer access-1"}
        assert renewing.result() == "Bearer access-2"
        assert len(world.forms) == 2

    def test_waiting_for_another_thread_ends_with_the_call(self):
        world, clock = World(expires_in=300), Clock()
        login = world.log_in(APPLICATION, clock)
        asked, release = hold_answer(world)
        clock.sleep(300)

        with ThreadPoolExecutor(1) as threads:
            renewing = threads.submit(login.header)
            assert asked.wait(10)
            over = Deadline(at=clock.now, clock=clock)
            with pytest.raises(WeaviateTimeoutError, match="refresh timed out"):
                login.header(over)
            assert login.renew("Bearer access-1", over) is False
            release.set()

        assert renewing.result() == "Bearer access-2"

    def test_a_refresh_outlives_the_timeout_of_its_call(self):
        world, clock = World(expires_in=300), Clock()
        login = world.log_in(BEARER, clock)
        _, release = hold_answer(world)
        clock.sleep(300)

        with pytest.raises(WeaviateTimeoutError, match="refresh timed out"):
            login.header(Deadline(at=clock.now, clock=clock))
        release.set()

        assert login.header() == "Bearer access-1"
        assert len(world.forms) == 1

    def test_a_failure_is_met_by_all_and_asked_for_once(self):
        world, clock = World(expires_in=300), Clock()
        login = world.log_in(APPLICATION, clock)
        world.answers[POST] = status(503)
        clock.sleep(300)

        with warnings.catch_warnings(record=True) as caught, ThreadPoolExecutor(16) as threads:
            warnings.simplefilter("always")
            errors = list(threads.map(header_or_error, [login] * 16))

        assert all(isinstance(error, AuthenticationFailedException) for error in errors)
        assert len(world.forms) == 2
        assert len(caught) == 1


def test_a_refresh_finishes_when_its_request_is_canceled():
    world = World()

    async def main():
        asked, release = asyncio.Event(), asyncio.Event()

        async def handle(request):
            response = world(request)  # from now on, the provider refuses the old refresh token
            if request.method == "POST":
                asked.set()
                await release.wait()
            return response

        async with weaviate.AsyncClient(WEAVIATE, BEARER, transport=httpx.MockTransport(handle)) as client:
            world.accepted = "Bearer access-1"
            request = asyncio.create_task(client.get_meta())
            await asked.wait()
            request.cancel()
            with pytest.raises(asyncio.CancelledError):
                await request
            release.set()
            return await client.get_meta()

    assert asyncio.run(main())["version"] == "1.39.0"
    assert len(world.forms) == 1


@pytest.mark.skipif(not hasattr(os, "fork"), reason="there is no fork here")
@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_child_that_was_forked_during_a_renewal_renews_by_itself():
    world, clock = World(expires_in=300), Clock()
    login = world.log_in(APPLICATION, clock)
    asked, release = hold_answer(world, world.issue)
    clock.sleep(300)
    renewing = threading.Thread(target=login.header)
    renewing.start()
    assert asked.wait(10)

    child = os.fork()
    if not child:
        os._exit(0 if login.header(Deadline(at=clock.now + 5, clock=clock)) == "Bearer access-2" else 1)
    release.set()
    renewing.join()

    assert os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) == 0


class Copier(pickle.Pickler):
    """Pickles all but the world of the test and its clock, which the copy shares."""

    def persistent_id(self, value):
        return id(value) if isinstance(value, (IdentityProvider, Clock)) else None


def copy(login):
    inner, buffer = login.inner, io.BytesIO()
    Copier(buffer).dump(inner)
    buffer.seek(0)
    shared = {id(value): value for value in (inner._clock, inner._issuer.provider)}

    class Unpickler(pickle.Unpickler):
        def persistent_load(self, pid):
            return shared[pid]

    return Login(Unpickler(buffer).load())


class TestPickle:
    @pytest.mark.parametrize("credentials", [PASSWORD, APPLICATION, BEARER], ids=["password", "application", "bearer"])
    def test_the_copy_uses_the_token_until_the_server_refuses_it(self, credentials):
        world, clock = World(expires_in=300), Clock()
        login = world.log_in(credentials, clock)
        token = login.header()

        twin = copy(login)
        clock.sleep(10_000)

        assert twin.header() == token
        assert twin.renew(token) is True
        assert twin.header() == f"Bearer access-{world.issued}" != token


@pytest.mark.parametrize(
    ("expires_in", "lifetime"),
    [
        (300, 300),
        (300.4, 300),
        ("3600", 3600),
        (1, 1),
        (None, None),
        (0, None),
        (-5, None),
        ("soon", None),
        ("nan", None),
        ("-inf", None),
        (10**400, None),
        (True, None),
        ([300], None),
    ],
)
def test_what_is_said_of_the_lifetime(expires_in, lifetime):
    token = Token.read({"access_token": "t", "expires_in": expires_in}, None, now=50.0)

    assert token.lifetime == lifetime


@pytest.mark.parametrize(
    ("lifetime", "due"), [(3600, 3570), (61, 31), (60, 30), (40, 20), (10, 5), (1, 0.5), (0, 0), (-10, -10)]
)
def test_a_token_is_due_half_a_minute_before_its_end_or_at_half_of_a_short_life(lifetime, due):
    token = Token.issue("Bearer t", None, lifetime, now=1000.0)

    assert not token.is_due(1000.0 + due - 0.001)
    assert token.is_due(1000.0 + due)
    assert not token.is_expired(1000.0 + lifetime - 0.001)
    assert token.is_expired(1000.0 + lifetime)


@pytest.mark.parametrize("document", [{}, {"access_token": None}, {"access_token": ""}, {"access_token": ["t"]}])
def test_an_answer_without_a_token(document):
    with pytest.raises(AuthenticationFailedException, match="no access_token"):
        Token.read(document, None, now=0.0)


@pytest.mark.parametrize("access_token", ["canary\r\nx-admin: 1", "canary\0", "canäry"])
def test_a_token_that_would_split_a_request(access_token):
    with pytest.raises(AuthenticationFailedException, match="contains control characters or non-ASCII") as caught:
        Token.read({"access_token": access_token}, None, now=0.0)

    assert "can" not in str(caught.value)
