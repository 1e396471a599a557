"""After a migration has made a name an alias, each call returns and stores what it does by the name of a class."""

from contextlib import closing

import pytest

import weaviate
from tests.gateway.process import BlockingGateway
from tests.server.by_alias import further_calls
from tests.server.by_alias.memos import COPY, MEMO, Memos, Outcome, definition
from tests.server.cluster_reads.stale_replicas import embed
from tests.support import local_mode
from tests.support.blocking_facade import blocking_client
from tests.support.cluster import CLASS
from tests.support.indexes import assert_searchable
from tests.support.servers import WITHOUT_GRAPHQL
from tests.support.stand_ins import disguised, serving
from tests.unit.conditions.calls import CALLS, Caller, Note, NoteOfTenant
from tests.unit.conditions.faults import ONE, TENANT, TWO
from weaviate.classes import with_class_name
from weaviate.connect import Deadline
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.exceptions import ClassNotFoundError, UnexpectedStatusCodeException

pytestmark = [
    pytest.mark.since("1.32", usually=["1.37", "1.39"]),
    pytest.mark.not_for(*local_mode.BACK_ENDS, reason="the conditions table has aliases in local mode"),
]

SHORT_WAITS = weaviate.Config(retry=weaviate.Retry(base=0.01))
"""A batch that takes an alias for a class that is still loading would wait for two minutes."""


@pytest.fixture(scope="module")
def vectorizer():
    with serving(embed) as url:
        yield url


@pytest.fixture
def url(url_with, vectorizer):
    modules = "backup-filesystem,text2vec-transformers"
    return url_with({"ENABLE_MODULES": modules, "TRANSFORMERS_INFERENCE_API": vectorizer})


@pytest.fixture
def admin(url, monkeypatch):
    monkeypatch.setattr("weaviate.migration.steps.class_replacement._WATCH_SECONDS", 0.0)  # nobody else writes
    with weaviate.Client(url) as admin:
        yield admin


@pytest.fixture
def transport(url):
    with closing(HttpTransport(ServerUrl.parse(url))) as transport:
        yield transport


@pytest.fixture
def behind_gateway(url, transport, back_end):
    """A client that sends GraphQL to a gateway. It needs its workarounds only if the gateway passes that on."""
    config = weaviate.Config(query_api="graphql", repairs="DISABLE_GRAPHQL" not in back_end.env)
    with (
        serving(BlockingGateway(url, transport).respond) as gateway,
        weaviate.Client(gateway, additional_config=config) as client,
    ):
        yield client


def wrong_outcomes(memos, client, name, tenant, calls):
    """Make the calls in their order, and return the outcomes that are not the expected ones."""
    caller = Caller(client.with_options(tenant=tenant), name, None, None, tenant)
    wrong = {}
    for title, call in calls.items():
        caller.batch.configure(callback=None, raise_on_error=True).start()
        outcome = memos.outcome_of(call, caller)
        if outcome != Outcome(call.returns, call.stores):
            wrong[title] = outcome
    return wrong


@pytest.mark.parametrize("is_alias", [False, True], ids=["class", "alias"])
@pytest.mark.parametrize(
    ("make_client", "tenant"), [(weaviate.Client, None), (blocking_client, TENANT)], ids=["plain", "asyncio_tenant"]
)
def test_each_call_has_the_same_outcome(url, admin, behind_gateway, make_client, tenant, is_alias):
    memos = Memos(admin, tenant, is_alias=is_alias)
    typed_class = with_class_name(NoteOfTenant if tenant else Note, MEMO)
    common = CALLS | further_calls.OBJECTS | further_calls.CLASSES | (further_calls.TENANTS if tenant else {})
    typed = {title: call for title, call in common.items() if title != "query.raw"}
    queries = {title: call for title, call in CALLS.items() if title.startswith("query.")} | further_calls.QUERIES

    with make_client(url=url, additional_config=SHORT_WAITS) as client:
        wrong = {
            "string": wrong_outcomes(memos, client, MEMO, tenant, common | queries),
            "typed": wrong_outcomes(memos, client, typed_class, tenant, typed),
            "gateway": wrong_outcomes(memos, behind_gateway, MEMO, tenant, queries),
            "commands": wrong_outcomes(memos, client, MEMO, tenant, further_calls.commands(url)),
            "changes": wrong_outcomes(memos, client, MEMO, tenant, further_calls.CHANGES),
        }

    lines = [f"{way}, {title}: {outcome}" for way, outcomes in wrong.items() for title, outcome in outcomes.items()]
    assert not lines, "\n".join(lines)


@pytest.mark.not_for(WITHOUT_GRAPHQL, reason="a backup takes seconds, and sends no query")
def test_the_class_is_backed_up_deleted_and_restored_by_its_alias(admin):
    Memos(admin, None, is_alias=True)
    admin.backup.create("memos", "filesystem", include_classes=[MEMO], wait_for_completion=True)

    admin.schema.delete_class(MEMO)
    assert not admin.schema.exists(COPY)
    with pytest.raises(ClassNotFoundError):
        admin.batch.wait_for_vector_indexing([weaviate.Shard(MEMO)])

    admin.backup.restore("memos", "filesystem", include_classes=[MEMO], wait_for_completion=True)
    assert [memo["id"] for memo in admin.data_object.iterate(MEMO)] == [ONE, TWO]


@pytest.mark.since("1.32", usually=["1.37"])
def test_a_classification_and_another_alias_need_the_name_of_the_class(admin):
    Memos(admin, None, is_alias=True)
    classification = admin.classification.schedule().with_type("knn").with_k(1).with_class_name(MEMO)

    with pytest.raises(UnexpectedStatusCodeException, match=MEMO):
        classification.with_based_on_properties(["title"]).with_classify_properties(["next"]).do()
    with pytest.raises(UnexpectedStatusCodeException, match="Create alias Letter"):
        admin.alias.create("Letter", MEMO)


@pytest.mark.since("1.32", usually=["1.37"])
@pytest.mark.parametrize("delayed", ["request", "response"])
def test_a_reference_is_stored_once_if_a_migration_overtakes_it(admin, transport, back_end, delayed, monkeypatch):
    monkeypatch.setattr("weaviate.migration.steps.kept_class._TIMEOUT_SECONDS", 0)  # the held request outlasts the wait

    def migrate_during(part, request):
        is_write = request.target.endswith(("/batch/references", "/BatchReferences"))
        if part == delayed and is_write and accepted_name.encode() in request.content:
            admin.schema.apply(definition(None, number="number"), keep_old=True)

    def slow_link(request):
        migrate_during("request", request)
        response = transport.send(request, Deadline())
        migrate_during("response", request)
        return disguised(response)  # the header of a chunked body must not be passed on

    Memos(admin, None, is_alias=True)
    accepted_name = MEMO if back_end.version >= "1.38" else COPY

    with (
        serving(slow_link) as link,
        weaviate.Client(link, additional_config=SHORT_WAITS) as client,
        client.batch.configure(raise_on_error=True) as batch,
    ):
        batch.add_reference(TWO, MEMO, "next", ONE, CLASS)

    memo = admin.data_object.get_by_id(TWO, class_name=f"{MEMO}_v3")
    assert [link["beacon"][-36:] for link in memo["properties"]["next"]] == [ONE]
    assert_searchable(admin, MEMO)
