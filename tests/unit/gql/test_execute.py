"""Sending queries: `do`, `raw`, errors in answers, validation against the server's schema, and gql sessions."""

import sys

import httpx
import pytest
from gql import GraphQLRequest, gql
from gql.dsl import DSLQuery, DSLSchema, dsl_gql
from gql.transport.exceptions import TransportQueryError
from graphql import GraphQLError

import weaviate
from tests.support.definitions import typed
from tests.support.stand_ins import HIDDEN_CLASS, META, client_by, client_of
from weaviate.exceptions import QueryTypeError, QueryValueError, UnexpectedStatusCodeException, WeaviateGraphQLError
from weaviate.gql.server_schema import ServerFeatures, build_server_schema

CLASSES = [
    {
        "class": "Article",
        "properties": typed(title="text", wordCount="int", tags="text[]", by="Author", key="uuid"),
    },
    {"class": "Author", "properties": [{"name": "born", "dataType": ["date"]}]},
    {"class": "Journal", "multiTenancyConfig": {"enabled": True}, "properties": [{"name": "x", "dataType": ["text"]}]},
]
NO_GRAPHQL = httpx.Response(422, json={"error": [{"message": "no graphql provider present"}]})


def client_with(classes, **config):
    """A client of a server with these classes, and that server. Its answers to queries are empty."""

    def answer(request):
        return httpx.Response(200, json={"classes": classes} if request.url.path == "/v1/schema" else {"data": {}})

    return client_by(answer, additional_config=weaviate.Config(**config))


def sent(server):
    """The queries that a server was sent."""
    return [body["query"] for line, body in zip(server.lines, server.bodies, strict=True) if line.endswith("graphql")]


def where(path, **value):
    return {"path": path, "operator": "Equal", **value}


def titles(query):
    return query.get("Article", ["title"])


class TestDo:
    def test_the_answer_is_returned_as_it_is(self):
        answer = {"data": {"Get": {"Article": [{"title": "x"}]}}}
        client, server = client_of(httpx.Response(200, json=answer))

        assert client.query.get("Article", ["title"]).do() == answer
        assert server.lines == ["GET /v1/schema/Article", "POST /v1/graphql"]
        assert server.bodies == [None, {"query": "{Get{Article{title}}}"}]

    def test_errors_in_the_answer_are_returned_and_logged_once(self, caplog):
        answer = {"errors": [{"message": "no such class"}, {"message": "at all"}]}
        client, _ = client_of(httpx.Response(200, json=answer))

        assert client.query.get("Article", ["title"]).do() == answer
        (record,) = caplog.records
        assert (record.name, record.levelname) == ("weaviate", "WARNING")
        assert "no such class; at all" in record.getMessage()

    def test_errors_in_the_answer_are_raised_if_the_config_says_so(self):
        answer = {"data": {"Get": None}, "errors": [{"message": "bad"}, {"message": "worse"}]}
        config = weaviate.Config(raise_graphql_errors=True)
        client, _ = client_of(httpx.Response(200, json=answer), additional_config=config)

        with pytest.raises(WeaviateGraphQLError, match="bad; worse") as caught:
            client.query.raw("{Get{Article{title}}}")

        assert caught.value.data == {"Get": None}

    def test_an_error_status_raises(self):
        client, _ = client_of(NO_GRAPHQL)

        with pytest.raises(UnexpectedStatusCodeException, match="no graphql provider"):
            client.query.get("Article", ["title"]).do()


class TestRaw:
    def test_the_text_is_sent_as_it_is(self):
        client, server = client_of(httpx.Response(200, json={"data": {}}), definition=HIDDEN_CLASS)

        client.query.raw("{ Get { A { x } } }")

        assert server.bodies == [{"query": "{ Get { A { x } } }"}]

    def test_it_must_be_a_str(self):
        client, _ = client_of()

        with pytest.raises(TypeError, match="gql_query must be str"):
            client.query.raw({"query": "{}"})


class TestValidation:
    @pytest.mark.parametrize(
        ("build", "message"),
        [
            (lambda query: query.get("Nope", ["x"]), "Nope"),
            (lambda query: query.get("Article", ["titel"]), "titel"),
            (lambda query: query.get("Article", ["by { ... on Article { title } }"]), "Article"),
            (lambda query: query.get("Article", ["title { x }"]), "title"),
            (lambda query: query.get("Article", ["title"]).with_tenant("t"), "tenant"),
            (lambda query: query.get("Journal", ["x"]), "multi-tenant"),
            (lambda query: query.aggregate("Article").with_fields("title { mean }"), "mean"),
            (
                lambda query: query.get("Article", ["title"]).with_where(where(["title"], valueInt=1)),
                "where: title is of type text and takes valueText, not valueInt",
            ),
            (lambda query: query.get("Article", ["title"]).with_where(where(["nope"], valueInt=1)), "no property nope"),
            (
                lambda query: query.get("Article", ["title"]).with_where(
                    {"operator": "Or", "operands": [where(["by", "Author", "born"], valueText="x")]}
                ),
                r"where\.operands\[0\]: by\.Author\.born is of type date",
            ),
            (lambda query: titles(query).with_sort({"path": ["titel"]}), "sort.0..path: .* did you mean 'title'"),
            (lambda query: titles(query).with_sort({"path": ["title", "wordCount"]}), "give a list of sorts"),
            (lambda query: titles(query).with_sort({"path": ["by"]}), "don't sort by uuids or references"),
            (lambda query: titles(query).with_sort({"path": ["key"]}), "don't sort by uuids or references"),
            (lambda query: titles(query).with_bm25("x", ["title^2", "tag"]), "bm25.properties: .* no property tag"),
            (lambda query: titles(query).with_hybrid("x", properties=["tag"]), "hybrid.properties: .* no property tag"),
            (lambda query: titles(query).with_bm25("x").with_group_by(["tag"], 1, 1), "groupBy: .* no property tag"),
            (lambda query: query.aggregate("Article").with_meta_count().with_group_by_filter(["tag"]), "property tag"),
        ],
    )
    def test_a_query_that_does_not_fit_the_schema_is_not_sent(self, build, message):
        client, server = client_with(CLASSES, validation="schema")

        with pytest.raises(QueryValueError, match=message):
            build(client.query).do()

        assert sent(server) == []

    @pytest.mark.parametrize(
        ("content", "message"),
        [
            (where(["titel"], operator="IsNull", valueBoolean=True), "no property titel"),
            (where(["title"], operator="IsNull", valueText="x"), "takes valueBoolean"),
            (where(["len(titel)"], valueInt=1), "no property len.titel."),
            (where(["len(title)"], valueText="x"), "takes valueInt"),
            (where(["by"], valueText="x"), "takes valueInt"),
            (where(["id"], valueInt=1), "takes valueText"),
            (where(["_creationTimeUnix"], valueInt=1), "takes valueDate"),
            (where(["by", "born"], valueText="x"), "a reference, its class and a property"),
            (where(["by", "Autor", "born"], valueText="x"), "a reference, its class and a property"),
            (where(["by", "Author", "bron"], valueText="x"), "class Author has no property bron, did you mean 'born'"),
            (where(["by", "Author", "born"], valueDate="2020-01-01"), "a time and a zone"),
            (where(["by", "Author", "born"], valueDate="2020-13-01T00:00:00Z"), "a time and a zone"),
            (where(["key"], valueText="x"), "takes a uuid"),
        ],
    )
    def test_a_filter_that_does_not_fit_is_not_sent(self, content, message):
        client, _ = client_with(CLASSES, validation="schema")

        with pytest.raises(QueryValueError, match=message):
            titles(client.query).with_where(content).do()

    def test_values_are_checked_after_a_query_of_the_same_shape(self):
        client, _ = client_with(CLASSES, validation="schema")
        titles(client.query).with_bm25("x", ["title"]).do()

        with pytest.raises(QueryValueError, match="no property titel"):
            titles(client.query).with_bm25("x", ["titel"]).do()

    @pytest.mark.parametrize(
        "build",
        [
            lambda query: query.get("Article", ["title", "by { ... on Author { born } }"]).with_limit(1),
            lambda query: query.get("Journal", ["x"]).with_tenant("t"),
            lambda query: query.get("Article", "title").with_where(where(["tags"], valueText="x")),
            lambda query: query.get("Article", "title").with_where(where(["by"], valueInt=0)),
            lambda query: query.get("Article", "title").with_where(where(["id"], valueText="x")),
            lambda query: query.get("Article", "title").with_near_vector({"vector": [0.1] * 300}),
            lambda query: query.aggregate("Article").with_meta_count(),
            lambda query: titles(query).with_sort([{"path": ["_creationTimeUnix"]}, {"path": ["title"]}]),
            lambda query: titles(query).with_bm25("x", ["Title^2"]),
            lambda query: titles(query).with_hybrid("x", alpha=1, properties=["unread"]),
            lambda query: titles(query).with_where(where(["len(title)"], valueInt=3)),
            lambda query: titles(query).with_where(where(["key"], valueText="0" * 32)),
            lambda query: titles(query).with_where(where(["by", "Author", "born"], valueDate="2020-02-29T10:00:00.5Z")),
        ],
    )
    def test_a_query_that_fits_is_sent(self, build):
        client, server = client_with(CLASSES, validation="schema")

        build(client.query).do()

        assert len(sent(server)) == 1

    def test_the_schema_is_fetched_once(self):
        client, server = client_with(CLASSES, validation="schema")

        for limit in range(1, 4):
            query = client.query.get("Article", ["title"]).with_limit(limit)
            query.with_near_vector({"vector": [0.1] * limit}).with_where(where(["title"], valueText="x" * limit)).do()
        client.query.get("Author", ["born"]).do()

        assert server.lines.count("GET /v1/schema") == 1

    def test_the_schema_is_fetched_again_for_a_new_class(self):
        classes = CLASSES[:2]
        client, server = client_with(classes, validation="schema")
        client.query.get("Article", ["title"]).do()
        classes.append(CLASSES[2])

        client.query.get("Journal", ["x"]).with_tenant("t").do()

        assert server.lines.count("GET /v1/schema") == 2

    def test_a_server_without_classes(self):
        client, _ = client_with([], validation="schema")

        with pytest.raises(QueryValueError, match="no classes"):
            client.query.get("Article", ["title"]).do()

    def test_by_default_only_arguments_are_checked(self):
        client, server = client_with(CLASSES)

        client.query.get("Nope", ["x"]).do()

        assert sent(server) == ["{Get{Nope{x}}}"]

    def test_without_validation_unknown_keys_and_values_are_sent(self):
        client, server = client_with(CLASSES, validation="off")
        query = client.query.get("A", ["x"]).with_near_vector({"vector": [1], "new": {"a": ["b", 1, 0.5, True]}})

        query.with_sort({"path": "x", "order": "up"}).with_where(
            {"path": ["x"], "operator": "Near", "valueColor": "red", "slack": 2}
        ).do()

        assert sent(server) == [
            '{Get{A(where:{path:["x"] operator:Near valueColor:"red" slack:2} '
            'nearVector:{vector:[1] new:{a:["b",1,0.5,true]}} sort:[{path:["x"] order:up}]){x}}}'
        ]

    def test_without_validation_names_must_still_be_names(self):
        client, _ = client_with(CLASSES, validation="off")

        with pytest.raises(QueryValueError, match="key of nearVector"):
            client.query.get("A", ["x"]).with_near_vector({"vector": [1], "a:1 b": 2})


class TestGqlSessions:
    @pytest.mark.parametrize(
        ("query", "values", "text"),
        [
            ("query ($n: Int) { Get { C(limit: $n) { p } } }", {"n": 5}, "{Get{C(limit:5){p}}}"),
            (
                "query Q($t: String!) { Get { C(tenant: $t) { p } } }",
                {"t": 'a "b"'},
                r'query Q{Get{C(tenant:"a \"b\""){p}}}',
            ),
            (
                "query ($v: [Float!]!) { Get { C(nearVector: {vector: $v}) { p } } }",
                {"v": [1, 0.5]},
                "{Get{C(nearVector:{vector:[1,0.5]}){p}}}",
            ),
            ("query ($n: Int = 3) { Get { C(limit: $n) { p } } }", {}, "{Get{C(limit:3){p}}}"),
            ("{ Get { C { p } } }", {}, "{Get{C{p}}}"),
        ],
    )
    def test_variables_are_replaced_by_their_values(self, query, values, text):
        client, server = client_of(
            httpx.Response(200, json={"data": {"Get": {"C": [{"p": 1}]}}}), definition=HIDDEN_CLASS
        )

        with client.graphql.session() as session:
            result = session.execute(GraphQLRequest(gql(query), variable_values=values))

        assert result == {"Get": {"C": [{"p": 1}]}}
        assert server.bodies == [{"query": text}]

    def test_the_place_of_a_variable_tells_if_it_is_an_enum_value(self):
        client, server = client_of(httpx.Response(200, json={"data": {}}))
        query = "query ($s: Any) { Get { C(consistencyLevel: $s, tenant: $s) { p } } }"

        with client.graphql.session() as session:
            session.execute(GraphQLRequest(gql(query), variable_values={"s": "ONE"}))

        assert sent(server) == ['{Get{C(consistencyLevel:ONE tenant:"ONE"){p}}}']

    def test_a_value_that_is_not_json_is_refused(self):
        client, _ = client_of()
        request = GraphQLRequest(gql("query ($n: Int) { Get { C(limit: $n) { p } } }"), variable_values={"n": object()})

        with client.graphql.session() as session, pytest.raises(QueryTypeError, match=r"\$n"):
            session.execute(request)

    def test_errors_in_the_answer_are_those_of_gql(self):
        client, _ = client_of(httpx.Response(200, json={"errors": [{"message": "no such class", "path": ["Get"]}]}))

        with client.graphql.session() as session, pytest.raises(TransportQueryError, match="no such class"):
            session.execute(gql("{ Get { C { p } } }"))

    def test_an_error_can_be_read_by_key_and_by_attribute(self):
        sent = {"message": "no such class", "path": ["Get"], "locations": [{"line": 1, "column": 3}]}
        client, _ = client_of(httpx.Response(200, json={"errors": [sent]}))

        with client.graphql.session() as session, pytest.raises(TransportQueryError) as caught:
            session.execute(gql("{ Get { C { p } } }"))

        (error,) = caught.value.errors
        assert (error["message"], dict(error)) == ("no such class", sent)
        assert ("path" in error, "extensions" in error, error.get("extensions", {})) == (True, False, {})
        assert (error.message, error) == ("no such class", GraphQLError("no such class", path=["Get"]))

    def test_an_error_status_raises_as_in_do(self):
        client, _ = client_of(NO_GRAPHQL)

        with (
            client.graphql.session() as session,
            pytest.raises(UnexpectedStatusCodeException, match="no graphql provider"),
        ):
            session.execute(gql("{ Get { C { p } } }"))

    def test_the_dsl_builds_queries(self):
        client, server = client_with(CLASSES)

        with client.graphql.session(with_schema=True) as session:
            schema = DSLSchema(session.client.schema)
            article = schema.GetObjectsObj.Article(limit=1).select(schema.Article.title)
            session.execute(dsl_gql(DSLQuery(schema.WeaviateObj.Get.select(article))))

        assert sent(server) == ["{Get{Article(limit:1){title}}}"]

    @pytest.mark.parametrize("type_name", ["GetObjectsArticleWhereInpObj", "GetObjects_WhereInpObj"])
    def test_a_variable_has_the_type_name_of_the_server_or_the_shared_one(self, type_name):
        client, server = client_with(CLASSES)
        text = f"query ($where: {type_name}) {{ Get {{ Article(where: $where) {{ title }} }} }}"
        where = {"path": ["title"], "operator": "Equal", "valueText": "a"}

        with client.graphql.session(with_schema=True) as session:
            session.execute(GraphQLRequest(text, variable_values={"where": where}))
            with pytest.raises(GraphQLError, match="Unknown type 'GetObjectsNopeWhereInpObj'"):
                session.execute(gql(text.replace(type_name, "GetObjectsNopeWhereInpObj")))
            with pytest.raises(GraphQLError, match="used in position expecting type 'Int'"):
                session.execute(gql(text.replace("(where:", "(limit:")))

        assert sent(server) == ['{Get{Article(where:{path:["title"] operator:Equal valueText:"a"}){title}}}']

    def test_the_schema_knows_the_types_of_the_server_and_lists_none_twice(self):
        properties = typed(at="geoCoordinates", phone="phoneNumber", n="int")
        classes = [*CLASSES, {"class": "Obj", "properties": properties, "vectorConfig": {"cover": {}}}]
        client, _ = client_with(classes)
        of_server = build_server_schema({"classes": classes}, ServerFeatures.from_meta(META), exact=True)

        with client.graphql.session(with_schema=True) as session:
            schema = session.client.schema

        unknown = [name for name in of_server.type_map if schema.get_type(name) is None]
        assert unknown == ["ObjcoverNearVectorVectorScalar"]  # the scalar of a result, which no query can name
        assert all(name == each.name for name, each in schema.type_map.items())
        assert DSLSchema(schema).AggregateArticlewordCountObj.mean.name == "mean"

    def test_with_the_schema_a_wrong_query_is_not_sent(self):
        client, server = client_with(CLASSES)

        with client.graphql.session(with_schema=True) as session, pytest.raises(GraphQLError, match="Nope"):
            session.execute(gql("{ Get { Nope { p } } }"))

        assert sent(server) == []

    def test_without_the_package_the_extra_is_named(self, monkeypatch):
        client, _ = client_of()
        monkeypatch.setitem(sys.modules, "gql", None)

        with pytest.raises(ImportError, match=r"pip install .*\[gql\]"):
            client.graphql.session()
