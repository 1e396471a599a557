"""Jobs wait while the identity provider restarts, as they wait while Weaviate restarts."""

import math

import httpx
import pytest

import weaviate
from tests.support.stand_ins import Clock
from tests.unit.connect.login_world import TOKEN_ENDPOINT, WEAVIATE, World, status
from weaviate.exceptions import AuthenticationFailedException, UnauthorizedException
from weaviate.local.server import Server

pytestmark = pytest.mark.filterwarnings("ignore:Con001")

APPLICATION = weaviate.AuthClientCredentials("secret", "a")


class Restarting(World):
    """Local mode behind a login. After `restart`, the token is invalid and the provider is down for some seconds."""

    def __init__(self, login):
        super().__init__(expires_in=None if login == "unknown lifetime" else 300)
        self.clock, self.server = Clock(), Server()
        self.back_at, self.fault, self.expired = 0, 503, None
        self.requests_until_restart = math.inf
        self.answers[f"POST {TOKEN_ENDPOINT}"] = self.issue_unless_down
        credentials = weaviate.AuthBearerToken(self.token) if login == "function" else APPLICATION
        self.user = self.client(credentials, additional_config=weaviate.Config())
        connection = self.user._connection
        connection.clock, connection._sleep = self.clock, self.clock.sleep
        if login != "function":
            connection.use_login(self.log_in(APPLICATION, self.clock).inner)
        self.user.batch.import_objects([{"title": "Tides"}], "Note")

    def restart(self, seconds):
        self.clock.sleep(300)
        self.back_at, self.expired = self.clock() + seconds, f"Bearer access-{self.issued}"

    def token(self):
        if self.clock() < self.back_at:
            raise httpx.ConnectError("refused")
        return "from-function"

    def issue_unless_down(self, request):
        return status(self.fault)(request) if self.clock() < self.back_at else self.issue(request)

    def __call__(self, request):
        if not str(request.url).startswith(WEAVIATE) or ".well-known" in request.url.path:
            return super().__call__(request)
        if request.headers["authorization"] == self.expired:
            return httpx.Response(401)
        self.requests_until_restart -= 1
        if self.requests_until_restart == 0:
            self.restart(100)
        answer = self.server.answer(request.method, request.url.raw_path.decode(), request.content, "application/json")
        return httpx.Response(answer.status_code, content=answer.content)


def run_import(world, seconds):
    def rows():
        yield from ({"title": f"before {number}"} for number in range(30))
        world.restart(seconds)
        yield from ({"title": f"after {number}"} for number in range(30))

    world.user.batch.configure(batch_size=10, dynamic=False)
    return world.user.batch.import_objects(rows(), "Note").stored


def run_iteration(world, seconds):
    world.user.batch.import_objects([{"title": str(number)} for number in range(59)], "Note")
    objects = iter(world.user.data_object.iterate("Note", batch_size=5))
    first = next(objects)
    world.restart(seconds)
    return len([first, *objects])


LOGINS = pytest.mark.parametrize("login", ["known lifetime", "unknown lifetime", "function"])
JOBS = pytest.mark.parametrize("job", [run_import, run_iteration])


@JOBS
@LOGINS
def test_a_job_outlasts_the_restart(login, job, caplog):
    assert job(Restarting(login), seconds=100) == 60
    assert "The login is unavailable" in caplog.text


ALL = {"path": ["title"], "operator": "Like", "valueText": "*"}
AS_FIELD = {"class": "Note", "properties": [{"name": "title", "dataType": ["text"], "tokenization": "field"}]}


@LOGINS
@pytest.mark.parametrize(
    ("job", "titles"),
    [
        (lambda client: client.batch.update_objects("Note", {"title": "Sea"}, all_objects=True), ["Sea"]),
        (lambda client: client.batch.delete_objects("Note", ALL, all=True), []),
        (lambda client: client.schema.apply(AS_FIELD), ["Tides"]),
    ],
    ids=["update", "delete", "schema change"],
)
def test_other_jobs_outlast_it_too(login, job, titles, caplog):
    world = Restarting(login)
    world.requests_until_restart = 1

    job(world.user)

    assert [each["properties"]["title"] for each in world.user.data_object.iterate("Note")] == titles
    assert "The login is unavailable" in caplog.text


@JOBS
@LOGINS
def test_a_job_ends_if_the_provider_stays_down(login, job):
    with pytest.raises(AuthenticationFailedException):
        job(Restarting(login), seconds=100_000)


@JOBS
def test_a_job_does_not_wait_for_a_provider_that_rejects_the_credentials(job):
    world = Restarting("known lifetime")
    world.fault = 400

    with pytest.raises(AuthenticationFailedException, match="status 400"):
        job(world, seconds=100)

    assert world.clock.slept == [300]


@pytest.mark.filterwarnings("ignore:Auth002")
def test_the_advice_for_an_expired_bearer_token_is_about_tokens():
    world = World()
    client = world.client(weaviate.AuthBearerToken("old"))
    world.accepted = "Bearer new"

    with pytest.raises(UnauthorizedException, match="If an AuthBearerToken has expired, pass a new token") as caught:
        client.get_meta()

    assert "AuthApiKey" not in str(caught.value)
