"""`weaviate-codegen all`, and what a client does with its package."""

import asyncio
import importlib
import io
import pickle
import runpy
import zipfile
from contextlib import redirect_stdout
from pathlib import Path

import pytest
import weaviate_rest
from weaviate_codegen.cli import main
from weaviate_codegen.installed import version_numbers

import weaviate
from tests.support import newer_server as newer_server_module
from tests.support.back_ends import NO_GRAPHQL
from tests.support.newer_server import ADDITIONS, INSTALLED, SNAPSHOT, newer_server, protoc, write_proto
from tests.support.servers import since
from weaviate.exceptions import QueryTypeError, QueryValueError

TITLE = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
TITLE_MESSAGE = {"operator": "OPERATOR_EQUAL", "target": {"property": "title"}, "valueText": "Tides"}
NEAR = {"vector": [1, 0], "probes": 8}


def run(url, out, *options):
    with redirect_stdout(io.StringIO()) as printed:
        return main(["all", "--url", url, "--out", str(out), *map(str, options)]), printed.getvalue()


def generated(url, out, proto):
    """The imported package, with what the command printed as `report`."""
    status, report = run(url, out, "--proto", proto)
    assert status == 0
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(out.parent)
        package = importlib.import_module(out.name)
    package.report = report
    return package


@pytest.fixture(scope="session")
def running(tmp_path_factory):
    with newer_server(tmp_path_factory.mktemp("proto")) as server:
        yield server


@pytest.fixture(scope="session")
def api(running, tmp_path_factory):
    return generated(running.url, tmp_path_factory.mktemp("packages") / "newer_api", running.proto)


@pytest.fixture
def newer(running, api):
    running.reset()
    return running


@pytest.fixture
def client(newer, api):
    with weaviate.Client(newer.url, api=api) as client:
        yield client


@pytest.mark.stress
def test_a_generated_client_defaults_to_the_package_of_its_module(newer, api, tmp_path, monkeypatch):
    schema, out = tmp_path / "schema.json", tmp_path / "with_newer_api.py"
    schema.write_text('{"class": "Scone"}')
    monkeypatch.syspath_prepend(Path(api.__file__).parents[1])
    assert main(["classes", "--api", api.__name__, "--schema", str(schema), "--out", str(out)]) == 0
    monkeypatch.syspath_prepend(tmp_path)
    module = importlib.import_module(out.stem)

    with module.TypedClient(newer.url) as client, pickle.loads(pickle.dumps(client)) as restored:
        for each in client, restored, client.with_options(tenant="a"):
            assert isinstance(each.rest, api.RestApi)
            assert isinstance(each, module.TypedClient)
            assert isinstance(each, module.TenantClient)
    assert isinstance(module.AsyncTypedClient(newer.url).rest, api.AsyncRestApi)
    for options in {"api": None}, {"query_types": api.graphql}:
        with module.TypedClient(newer.url, **options) as client:
            assert not isinstance(client.rest, api.RestApi)


@pytest.fixture
def query(client):
    return client.query.get("Article", ["title"])


def found(**metadata):
    properties = {"nonRefProps": {"fields": {"title": {"textValue": "Tides"}}}}
    return {"properties": properties, "metadata": {"id": weaviate.util.generate_uuid5(metadata), **metadata}}


def additional(answer):
    assert "errors" not in answer
    return [row["_additional"] for row in answer["data"]["Get"]["Article"]]


# The command


def test_it_says_what_is_new(api):
    assert {
        'the argument query.get(...).with_argument("ef", ...)',
        'the key "probes" of nearVector',
        'the value "NotLike" of where.operator',
        'the metadata with_additional("chance")',
        'the generative provider "acme"',
        "the operation client.rest.search.acme25(), for GET /search/acme25",
        "Meta.motto: property added: string",
    } <= set(map(str.strip, api.report.splitlines()))


@pytest.mark.parametrize("version", since("1.39"))
def test_a_package_has_the_providers_of_its_patch_release(server, version, tmp_path):
    running = server(version, NO_GRAPHQL)
    with weaviate.Client(running.url) as client:
        release = version_numbers(client.get_meta()["version"].partition("-")[0])

    assert run(running.url, tmp_path / "api")[0] == 0

    providers = runpy.run_path(tmp_path / "api" / "graphql" / "tables.py")["INPUTS"]["GenerateSingleResult"]
    assert ("meta" in providers) == (release >= (1, 39, 3))


@pytest.mark.parametrize("file", ["models/meta.py", "checked.pyi"])
def test_fields_have_the_descriptions_of_the_server(api, file):
    lines = (Path(api.__file__).parent / "rest" / file).read_text().splitlines()

    field = next(number for number, line in enumerate(lines) if line.startswith("    motto: "))
    assert lines[field + 1] == '    """What the server \'\'\'says/"""'


@pytest.mark.stress
def test_without_definitions_it_says_which_it_took_and_a_check_finds_the_difference(newer, api, capsys):
    status, printed = run(newer.url, Path(api.__file__).parent, "--check")

    assert (status, "messages/numbers.py" in printed, "/rest/" in printed) == (1, True, False)
    notes = capsys.readouterr().err
    assert f"the installed definitions of Weaviate {SNAPSHOT['weaviate']}" in notes
    assert "weaviate/tree/v1.99.2" in notes
    assert "pip download" in notes


@pytest.mark.stress
def test_a_wheel_gives_the_same_package_as_the_source_and_is_not_run(newer, api, tmp_path):
    protoc(newer.proto, f"--python_out={tmp_path}")
    with zipfile.ZipFile(tmp_path / "client.whl", "w") as wheel:
        source = (tmp_path / "v1" / "weaviate_pb2.py").read_text()
        wheel.writestr("weaviate/proto/v1/weaviate_pb2.py", f"raise SystemExit\n{source}")

    assert run(newer.url, Path(api.__file__).parent, "--proto", wheel.filename, "--check") == (0, "")


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("name", ["missing.whl", "other.whl", "folder"])
def test_what_has_no_definitions_writes_nothing(newer, tmp_path, capsys, name):
    zipfile.ZipFile(tmp_path / "other.whl", "w").close()

    assert run(newer.url, tmp_path / "api", "--proto", tmp_path / name) == (1, "")

    assert name in capsys.readouterr().err
    assert not (tmp_path / "api").exists()


@pytest.mark.stress
def test_a_client_works_with_a_package_that_lacks_parts(newer, tmp_path, capsys, monkeypatch):
    served = newer_server_module.swagger()
    served["paths"]["/meta"]["get"]["callbacks"] = {}
    served["definitions"] |= {"Class": {"oneOf": []}, "Clash": {"properties": {"toDict": {}}}}
    monkeypatch.setattr(newer_server_module, "swagger", lambda: served)
    fields = {"SearchRequest.limit": "30 fixed32", "SearchRequest.drift": "92 sint32", "SearchReply.sum": "92 fixed64"}
    proto = write_proto(tmp_path / "proto", INSTALLED | ADDITIONS | fields)

    api = generated(newer.url, tmp_path / "partial_api", proto)

    assert {
        "Left out GET /meta",
        "Left out Clash.toDict",
        "Typed Class as Any",
        "Typed SearchRequest.drift as Any, and the client can't send or read it",
        "Used the installed type of SearchRequest.limit, in place of Any",
    } <= {line.partition(":")[0].strip() for line in capsys.readouterr().err.splitlines()}
    newer.reply = {"results": [found()]}
    with weaviate.Client(newer.url, api=api) as client:
        query = client.query.get("Article", ["title"]).with_limit(3).with_argument("ef", 5)
        assert query.do() == {"data": {"Get": {"Article": [{"title": "Tides"}]}}}
        assert (newer.messages[-1]["limit"], client.get_meta()["version"]) == (3, "1.99.2")
        with pytest.raises(QueryValueError, match="no argument 'drift'"):
            client.query.get("Article", ["title"]).with_argument("drift", 1)


# The client


def test_a_new_operation_and_a_new_key_work_with_asyncio_too(newer, api, client):
    async def ask():
        async with weaviate.AsyncClient(newer.url, api=api) as awaited:
            await awaited.query.get("Article", ["title"]).with_near_vector(NEAR).do()
            return await awaited.rest.search.acme25()

    result = asyncio.run(ask())

    assert result == client.rest.search.acme25()
    assert (result.version, result.motto) == ("1.99.2", weaviate_rest.UNSET)
    assert newer.messages[0]["nearVector"]["probes"] == 8


def test_a_new_operation_has_the_summary_of_the_server(client):
    assert client.rest.search.acme25.__doc__.startswith("Find '''words/.")


@pytest.mark.parametrize(
    ("name", "value", "sent"),
    [
        ("ef", 0, {"ef": 0}),
        ("bm25", {"query": "tide", "fuzzy": True}, {"bm25Search": {"query": "tide", "fuzzy": True}}),
        ("where", TITLE | {"operator": "NotLike"}, {"filters": TITLE_MESSAGE | {"operator": "OPERATOR_NOT_LIKE"}}),
        ("where", TITLE | {"ignoreCase": True}, {"filters": TITLE_MESSAGE | {"ignoreCase": True}}),
        ("sample", {"among": [TITLE]}, {"sample": {"among": [TITLE_MESSAGE]}}),
        ("sample", {"method": "roundRobin"}, {"sample": {"method": "SAMPLE_METHOD_ROUND_ROBIN"}}),
        ("sample", {"shares": {"a": 0.5}, "token": "AAE="}, {"sample": {"shares": {"a": 0.5}, "token": "AAE="}}),
        (
            "boost",
            {"conditions": [{"filter": TITLE}], "depth": 50, "seed": 7},
            {"boost": {"conditions": [{"filter": TITLE_MESSAGE}], "depth": 50, "seed": 7}},
        ),
    ],
)
def test_a_new_field_is_sent_by_its_name(newer, query, name, value, sent):
    assert query.with_argument(name, value).do() == {"data": {"Get": {"Article": []}}}

    assert {key: newer.messages[0][key] for key in sent} == sent


@pytest.mark.parametrize(
    ("value", "complaint"),
    [
        ("valueNumber: true", "a finite number"),
        ("valueInt: 1.5", "a whole number"),
        ("valueGeoRange: {geoCoordinates: {latitude: 52}, distance: {max: 9}}", "needs the key 'longitude'"),
    ],
)
def test_a_filter_in_a_new_argument_is_checked_like_any_other(newer, client, value, complaint):
    among = f'{{path: "size", operator: Equal, {value}}}'

    answer = client.query.raw(f"{{ Get {{ Article(sample: {{among: {among}}}) {{ title }} }} }}")

    assert complaint in answer["errors"][0]["message"]
    assert newer.messages == []


def test_a_repeated_query_sends_its_own_values(newer, query):
    newer.reply = {"results": [found()]}
    for number in range(5):
        query.copy().with_near_vector(NEAR | {"probes": number}).with_argument("ef", number).do()

    assert [(each["ef"], each["nearVector"]["probes"]) for each in newer.messages] == [(n, n) for n in range(5)]


def test_new_keys_of_inner_searches_diversity_and_reranking_are_sent(newer, query):
    query.with_hybrid("tide", searches=[{"nearVector": NEAR}]).with_argument(
        "mmr", {"limit": 2, "balance": 1, "window": 3}
    )

    query.with_additional(({"rerank": ["score"]}, {"property": "title", "top": 4})).do()

    hybrid, rerank = newer.messages[-1]["hybridSearch"], newer.messages[-1]["rerank"]
    assert (hybrid["nearVector"]["probes"], hybrid["selection"]["mmr"]["window"], rerank["top"]) == (8, 3, 4)


@pytest.mark.parametrize("validation", ["static", "schema"])
def test_new_metadata_is_asked_for_and_read(newer, api, validation):
    marked = [{"text": "Tid", "method": "SAMPLE_METHOD_ROUND_ROBIN"}]
    results = [found(chance=0.5, chancePresent=True, highlights=marked), found(chancePresent=True), found()]
    newer.reply = {"results": results, "totalHits": 70}

    with weaviate.Client(newer.url, api=api, additional_config=weaviate.Config(validation=validation)) as client:
        query = client.query.get("Article", ["price"]).with_near_vector(NEAR).with_argument("ef", 1)
        query.with_where(TITLE | {"operator": "NotLike"})
        answer = query.with_additional(["chance", "totalHits", "highlights { method }"]).do()

    assert newer.messages[0]["metadata"] == {"chance": True}
    assert additional(answer) == [
        {"chance": 0.5, "highlights": [{"method": "roundRobin"}], "totalHits": 70},
        {"chance": 0, "highlights": [], "totalHits": 70},
        {"chance": None, "highlights": [], "totalHits": 70},
    ]


def test_a_search_with_a_depth_gets_new_metadata_from_its_search(newer, query):
    marked = [{"text": "Tid"}]
    newer.reply = {"results": [found(chance=0.5, chancePresent=True, highlights=marked)], "totalHits": 70}

    answer = query.with_bm25("tide", depth=9).with_additional(["chance", "totalHits", "highlights { text }"]).do()

    search, objects = newer.messages
    assert search["metadata"]["chance"]
    assert "chance" not in objects["metadata"]
    assert additional(answer) == [{"chance": 0.5, "highlights": marked, "totalHits": 70}]


def test_a_new_provider_works_like_the_others(newer, query):
    text = {"result": "Waves", "metadata": {"acme": {"usage": {"totalTokens": 9}}}}
    newer.reply = {"results": [found() | {"generative": {"values": [text]}}]}
    options = {"singleResult": {"prompt": "{title}", "acme": {"model": "m", "stop": ["."]}}}

    answer = query.with_additional(({"generate": ["singleResult", "acme { usage { total_tokens } }"]}, options)).do()

    assert additional(answer) == [{"generate": {"singleResult": "Waves", "acme": {"usage": {"total_tokens": 9}}}}]
    (sent,) = newer.messages[-1]["generative"]["single"]["queries"]
    assert sent == {"acme": {"model": "m", "stop": {"values": ["."]}}, "returnMetadata": True}


@pytest.mark.parametrize(
    ("provider", "options", "sent"),
    [("acme", {"baseURL": "u"}, {"baseUrl": "u"}), ("ollama", {"seeds": [1]}, {"seeds": ["1"]})],
)
def test_with_generate_takes_new_providers_and_new_options(newer, query, provider, options, sent):
    query.with_generate(grouped_task="Sum up", provider=provider, model="m", options=options).do()

    assert newer.messages[-1]["generative"]["grouped"]["queries"] == [{provider: {"model": "m", **sent}}]
    assert newer.graphql_queries == 0


def test_an_aggregate_has_new_arguments_and_metrics(newer, client):
    newer.reply = {
        "singleResult": {"aggregations": {"aggregations": [{"property": "price", "number": {"deviation": 2.5}}]}}
    }

    answer = client.query.aggregate("Article").with_fields("price { deviation mean }").with_argument("exact", True).do()

    assert answer == {"data": {"Aggregate": {"Article": [{"price": {"deviation": 2.5, "mean": None}}]}}}
    assert newer.messages[0]["exact"]
    assert newer.messages[0]["aggregations"] == [{"property": "price", "number": {"deviation": True, "mean": True}}]


def test_a_query_that_graphql_would_get_takes_messages_for_a_new_field(newer, client, query):
    client.query.multi_get([query.copy().with_alias("a"), query.with_argument("ef", 5).with_alias("b")]).do()

    assert ([each.get("ef") for each in newer.messages], newer.graphql_queries) == ([None, 5], 0)


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        ("ef: -1", "ef must be a whole number from 0 to 4294967295"),
        ('nearVector: {vector: [1], probes: "8"}', "nearVector.probes must be a whole number"),
        ("sample: {method: random}", "sample.method must be one of roundRobin"),
        ("sample: {rate: 0.5, size: 3}", "rate and size exclude each other"),
        ("sample: {sise: 3}", "sample has no key 'sise'"),
        ('bm25: {query: "a", probes: 8}', "bm25 has no key 'probes'"),
        ('collection: "Secret"', "has no key 'collection'"),
    ],
)
def test_a_wrong_value_is_not_sent(newer, client, arguments, error):
    answer = client.query.raw(f"{{Get{{Article({arguments}){{title}}}}}}")

    assert error in answer["errors"][0]["message"]
    assert newer.messages == []


def test_with_argument_checks_like_the_other_methods(query):
    with pytest.raises(QueryTypeError, match="ef must be int"):
        query.with_argument("ef", "64")
    with pytest.raises(QueryValueError, match="at least 1"):
        query.with_argument("limit", 0)


def test_an_older_server_does_not_get_a_field_that_it_would_ignore(newer, api):
    newer.version = "1.39.0"
    with weaviate.Client(newer.url, api=api) as client:
        answer = client.query.get("Article", ["title"]).with_near_vector(NEAR).do()

    assert "needs Weaviate 1.99.0" in answer["errors"][0]["message"]
    assert newer.messages == []


def test_another_client_does_not_know_the_fields_and_names_the_command(newer, query):
    with weaviate.Client(newer.url) as plain:
        other = plain.query.get("Article", ["title"])
        with pytest.raises(QueryValueError, match="weaviate-codegen all"):
            other.with_argument("ef", 64)
        with pytest.raises(QueryValueError, match="weaviate-codegen all"):
            other.with_additional("chance")
        with pytest.raises(QueryValueError, match="weaviate-codegen all"):
            other.with_generate("{title}", provider="acme")
        with pytest.raises(QueryValueError, match="probes.*weaviate-codegen all"):
            other.with_near_vector(NEAR)
        for each in (query.with_near_vector(NEAR), other.with_near_vector(NEAR["vector"]), query):
            each.do()
        assert "weaviate-codegen all" in plain.query.raw(query.build())["errors"][0]["message"]

    assert [each["nearVector"].get("probes") for each in newer.messages] == [8, None, 8]


def test_copies_of_a_client_keep_its_package(newer, client):
    with pickle.loads(pickle.dumps(client)) as copy:
        copy.with_options(timeout=30).query.get("Article", ["title"]).with_argument("ef", 3).do()

    assert newer.messages[0]["ef"] == 3


def test_only_a_whole_package_is_an_api(api):
    with pytest.raises(TypeError, match="package of `weaviate-codegen all`"):
        weaviate.Client(":memory:", api=api.rest)
    with pytest.raises(TypeError, match="either api"):
        weaviate.Client(":memory:", api=api, query_types=api.graphql)


# A real server


@pytest.mark.only("1.39")
def test_a_field_is_unknown_until_the_definitions_have_it_and_then_changes_the_answer(weaviate_url, tmp_path):
    """Under other names, fields of the server are new to this package too, so no translation by hand helps."""
    names = {"SearchRequest.autocut": "SearchRequest.jumps", "NearVector.selection": "NearVector.variety"}
    names |= {place: place.replace("distance", "gap") for place in INSTALLED if place.startswith("Metadata")}
    lacking = write_proto(tmp_path / "a", {place: fact for place, fact in INSTALLED.items() if "autocut" not in place})
    complete = write_proto(tmp_path / "b", {names.get(place, place): fact for place, fact in INSTALLED.items()})

    with weaviate.Client(weaviate_url, api=generated(weaviate_url, tmp_path / "api_before", lacking)) as client:
        client.schema.create_class({"class": "Regenerated", "vectorIndexConfig": {"distance": "manhattan"}})
        for number in (1, 2, 3, 50, 51):
            client.data_object.create({"number": number}, "Regenerated", vector=[number, 0])
        for name in ("autocut", "jumps"):
            with pytest.raises(QueryValueError, match=f"no argument '{name}'"):
                client.query.get("Regenerated", ["number"]).with_argument(name, 1)
    with weaviate.Client(weaviate_url, api=generated(weaviate_url, tmp_path / "api_after", complete)) as client:
        query, near = client.query.get("Regenerated").with_additional("gap").with_limit(5), {"vector": [0, 0]}
        answers = [
            query.copy().with_near_vector(near).do(),
            query.copy().with_near_vector(near).with_argument("jumps", 1).do(),
            query.copy().with_near_vector(near | {"variety": {"mmr": {"limit": 2, "balance": 0}}}).do(),
        ]
        client.schema.delete_class("Regenerated")

    gaps = [[row["_additional"]["gap"] for row in answer["data"]["Get"]["Regenerated"]] for answer in answers]
    assert gaps == [[1, 2, 3, 50, 51], [1, 2, 3], [1, 51]]
