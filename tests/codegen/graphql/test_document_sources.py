"""Where a description of query types comes from: a server, a stored file, or the description of an older version."""

import json

import pytest
from weaviate_codegen import omissions
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.graphql import document as documents
from weaviate_codegen.graphql.document import Document, NoIntrospectionError, Tree, merge, unite, with_unseen
from weaviate_codegen.source import Access

from tests.codegen.graphql.support import introspection, written
from tests.support.stand_ins import answer, serving

KEY = ("authorization", "Bearer key")
META = {"version": "1.39.0"}


def fetch(meta, graphql):
    """Return the document of a server that needs a key, and has these responses."""

    def respond(request):
        if KEY not in request.headers:
            return answer(401)
        if (request.method, request.target) == ("POST", "/v1/graphql"):
            query = json.loads(request.content)["query"]
            return graphql if "__schema" in query and "description" not in query else answer(400)
        return answer(200, meta) if (request.method, request.target) == ("GET", "/v1/meta") else answer(404)

    with serving(respond) as url:
        return documents.fetch(url, Access((KEY,)))


def refusal(status, message):
    return answer(status, {"error": [{"message": message}]})


# Servers


def test_a_server_describes_itself():
    document = fetch(META, answer(200, introspection("1.39-library")))

    assert (document.version, document.facts["Get.limit"]) == ("1.39", "Int")
    assert document.where.endswith("/v1/graphql")


@pytest.mark.parametrize("meta", [{}, {"version": "new"}, []])
def test_a_server_without_a_version_is_refused(meta):
    with pytest.raises(CodegenError, match="names no version"):
        fetch(meta, answer(500))


@pytest.mark.parametrize(
    ("status", "text", "message"),
    [
        (422, "graphql api is disabled", "GraphQL is off on this server"),
        (410, "graphql api is not available with namespaces", "GraphQL is off on this server"),
        (422, "no graphql provider present", "the server has no classes"),
        (422, "there is no GraphQL schema without classes", "the server has no classes"),
    ],
)
def test_a_server_that_has_no_graphql_schema_still_gives_its_version(status, text, message):
    with pytest.raises(NoIntrospectionError) as caught:
        fetch(META, refusal(status, text))

    assert (caught.value.message, caught.value.version) == (message, "1.39")
    assert caught.value.where.endswith("/v1/graphql")


def test_a_server_without_the_endpoint_still_gives_its_version():
    with pytest.raises(NoIntrospectionError, match="this server has no GraphQL"):
        fetch(META, answer(404))


def test_a_schema_of_an_unknown_form_is_ignored_with_a_note():
    schema = {"types": [{"name": "Q", "fields": []}], "queryType": {"name": "Q"}}

    with omissions.allowed() as lines, pytest.raises(NoIntrospectionError, match="unknown form"):
        fetch(META, answer(200, {"data": {"__schema": schema}}))

    assert [line.partition(":")[0] for line in lines] == ["Ignored the server's GraphQL schema"]


@pytest.mark.parametrize(("status", "text"), [(422, "the query is too complex"), (403, "graphql api is not for you")])
def test_another_refusal_does_not_count_as_a_server_without_graphql(status, text):
    with pytest.raises(CodegenError, match=text) as caught:
        fetch(META, refusal(status, text))

    assert not isinstance(caught.value, NoIntrospectionError)


# Stored documents


def stored(folder, version="1.39", **changes):
    content = {"weaviate": version, "classes": 1, "facts": {"Get.limit": "Int"}, **changes}
    return written(folder, f"graphql-{version}.json", content)


def test_a_document_of_an_early_release_has_no_names(tmp_path):
    path = stored(tmp_path)

    assert documents.read(path) == Document("1.39", 1, {"Get.limit": "Int"}, str(path), {})


@pytest.mark.parametrize("changes", [{"weaviate": 1.39}, {"classes": "1"}, {"names": {"Get": 1}}])
def test_a_document_with_a_value_of_the_wrong_type_is_refused(tmp_path, changes):
    with pytest.raises(CodegenError, match="not a stored document"):
        documents.read(stored(tmp_path, **changes))


def test_a_stored_document_tells_what_it_lacks(tmp_path):
    path = stored(tmp_path, **{"x-omitted": ["Typed Get.where as Any"]})

    with pytest.raises(CodegenError, match=r"incomplete\. Typed Get\.where as Any") as caught:
        documents.read(path)

    assert caught.value.where == str(path)


def test_a_stored_document_keeps_its_characters():
    assert '"Größe"'.encode() in Document("1.39", 1, {"Get.a": "{}"}, "", {"Get.a": "Größe"}).to_bytes()


def test_documents_of_one_version_are_named_in_an_error_and_in_their_union():
    first, other = (Document("1.39", 1, {"Get.limit": type_}, type_) for type_ in ("Int", "Float"))

    assert unite([first, first]).where == "Int"
    with pytest.raises(CodegenError) as caught:
        unite([first, other])
    assert caught.value.where == "Float"


def test_a_union_has_the_names_of_all_its_documents():
    first, other = (Document("1.39", 1, {"Get.limit": "Int"}, "", {path: "Name"}) for path in ("Get", "Explore"))

    assert unite([first, other]).names == {"Explore": "Name", "Get": "Name"}


# What a newer description inherits


@pytest.mark.parametrize(
    ("path", "newer", "is_kept"),
    [
        ("Get.autocut", {}, False),
        ("Get.tenant", {}, True),
        ("Explore.limit", {}, True),
        ("Explore.limit", {"Explore": "{}"}, False),
        ("Get.nearText.certainty", {"Get.nearText": "{}"}, True),
    ],
)
def test_a_missing_fact_is_kept_only_if_the_newer_server_could_not_show_it(path, newer, is_kept):
    assert (path in with_unseen({path: "Int"}, newer)) == is_kept


@pytest.mark.parametrize("untyped", ["Json", "scalar"])
def test_a_fact_that_could_not_be_translated_keeps_its_known_type(untyped):
    known = {"Get.group": "{}", "Get.group.force": "Float", "Get.groupBy": "Int", "Get.color": "scalar"}
    seen = {"Get.group": untyped, "Get.groupBy": "String", "Get.color": untyped, "Get.limit": "Int"}

    with omissions.allowed() as lines:
        merged = merge([Document("1.39", 1, seen, "")], [Document("1.39", 1, known, "")])

    types = {path: fact.type for path, fact in merged.facts.items()}
    assert types == seen | {"Get.group": "{}", "Get.group.force": "Float"}
    assert lines == ["Used the installed type of Get.group, in place of Any: the client needs it"]


def test_an_enum_that_becomes_another_type_has_no_values():
    old, new = Document("1.38", 1, {"Get.order": "<asc|desc>"}, ""), Document("1.39", 1, {"Get.order": "String"}, "")

    assert merge([old, new]).facts["Get.order"].values == {}


def test_a_snapshot_inherits_the_facts_that_it_could_not_show_with_their_names(tmp_path):
    older = dict.fromkeys(["Get.ask", "Get.group", "Get.sort", "Get.where"], "{}")
    newer = dict.fromkeys(["Get.sort", "Get.where"], "{}")
    stored(tmp_path, "1.38", facts=older, names=dict.fromkeys(older, "Old"))
    stored(tmp_path, "1.39", facts=newer, names={"Get.where": "New"})

    _, completed = documents.read_all(tmp_path)

    assert list(completed.facts) == ["Get.ask", "Get.sort", "Get.where"]
    assert completed.names == {"Get.ask": "Old", "Get.where": "New"}


def test_a_fact_below_a_condition_ends_if_a_newer_server_meets_the_condition_and_lacks_the_fact():
    older = Document("1.38", 1, {"Explore": "{}", "Explore.limit": "Int"}, "")

    assert merge([older, Document("1.39", 1, {"Explore": "{}"}, "")]).facts["Explore.limit"].until == "1.38"


# The tree


@pytest.fixture
def tree():
    paths = [
        "_additional",
        "_additional.id",
        "_additional.rerank",
        "_additional.rerank(query)",
        "_additional.rerank.score",
    ]
    return Tree(merge([Document("1.39", 1, dict.fromkeys(paths, "{}"), "")]))


def test_the_fields_of_a_path_are_told_from_its_arguments(tree):
    assert tree.fields("_additional.rerank") == {"score": "_additional.rerank.score"}
    assert tree.arguments("_additional.rerank") == {"query": "_additional.rerank(query)"}


@pytest.mark.parametrize(
    ("path", "is_conditional"),
    [("_additional.id", False), ("Get.limit", False), ("_additional.rerank", True), ("_additional.rerank.score", True)],
)
def test_a_condition_holds_for_all_below_its_path(tree, path, is_conditional):
    assert tree.is_conditional(path) is is_conditional
