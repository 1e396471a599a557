"""Variables of gql sessions give the same answer on every back end."""

import pytest
from gql import GraphQLRequest
from gql.dsl import DSLQuery, DSLSchema, DSLVariableDefinitions, dsl_gql

from tests.support.definitions import prop

pytestmark = [
    pytest.mark.same_on_all_versions,
    pytest.mark.not_for("file", "reopened", reason="the same as other forms"),
]
ANNA = {"path": ["owner"], "operator": "Equal", "valueText": "anna"}
DESCENDING = {"path": ["n"], "order": "desc"}


@pytest.fixture
def name(client, make_class):
    name = make_class(prop("owner", "text"), prop("n", "int"), prop("unused", "text"))
    for n, owner in enumerate(["anna", "ben", "anna", "cleo"]):
        client.data_object.create({"owner": owner, "n": n}, name, vector=[1, n])
    return name


def numbers(client, name, definitions, arguments, **values):
    text = f"query ({definitions}) {{ Get {{ {name}({arguments}) {{ n unused }} }} }}"
    with client.graphql.session() as session:
        return [row["n"] for row in session.execute(GraphQLRequest(text, variable_values=values))["Get"][name]]


def test_a_filter_and_a_sort_apply_as_when_they_are_posted(client, name, back_end):
    definitions = f"$where: GetObjects{name}WhereInpObj, $sort: [GetObjects{name}SortInpObj]"
    values = {"where": ANNA, "sort": [DESCENDING]}

    assert numbers(client, name, definitions, "where: $where, sort: $sort", **values) == [2, 0]
    assert numbers(client, name, definitions, "where: $where, sort: $sort", sort=DESCENDING) == [3, 2, 1, 0]
    if not back_end.is_local and "DISABLE_GRAPHQL" not in back_end.env:
        text = f"query ({definitions}) {{ Get {{ {name}(where: $where, sort: $sort) {{ n }} }} }}"
        posted = client.rest.graphql.post(body={"query": text, "variables": values})
        assert posted.to_dict()["data"]["Get"][name] == [{"n": 2}, {"n": 0}]


def test_enum_values_and_lists_inside_an_input_object(client, name):
    definitions = f"$operator: GetObjects{name}WhereOperatorEnum, $owners: TextGetObjects{name}, $order: Any = desc"
    arguments = 'where: {path: "owner", operator: $operator, valueText: $owners}, sort: {path: "n", order: $order}'

    assert numbers(client, name, definitions, arguments, operator="ContainsAny", owners=["ben", "cleo"]) == [3, 1]


def test_searches(client, name):
    hybrid = {"query": "ben", "vector": [1.0, 1.0], "fusionType": "rankedFusion"}

    assert numbers(client, name, "$x: Any, $n: Int", "hybrid: $x, limit: $n", x=hybrid, n=1) == [1]
    assert numbers(client, name, "$x: Any", "nearVector: {vector: $x}, limit: 2", x=[1.0, 3.0]) == [3, 2]


def test_fragments_directives_and_several_operations(client, name):
    text = f"""
        query List($where: GetObjects{name}WhereInpObj, $all: Boolean = false) {{ Get {{ ...Rows }} }}
        query Count($where: AggregateObjects{name}WhereInpObj!) {{
            Aggregate {{ {name}(where: $where) {{ meta {{ count }} }} }}
        }}
        fragment Rows on GetObjectsObj {{ {name}(where: $where) {{ owner n @include(if: $all) }} }}
    """

    with client.graphql.session() as session:
        rows = session.execute(GraphQLRequest(text, variable_values={"where": ANNA}, operation_name="List"))
        count = session.execute(GraphQLRequest(text, variable_values={"where": ANNA}, operation_name="Count"))

    assert rows == {"Get": {name: [{"owner": "anna"}] * 2}}
    assert count == {"Aggregate": {name: [{"meta": {"count": 2}}]}}


def test_variables_of_the_dsl(client, name):
    with client.graphql.session(with_schema=True) as session:
        schema = DSLSchema(session.client.schema)
        variables = DSLVariableDefinitions()
        sort = [{"path": ["n"], "order": variables.order}]
        rows = getattr(schema.GetObjectsObj, name)(where=variables.where, sort=sort, limit=variables.limit)
        query = DSLQuery(schema.WeaviateObj.Get.select(rows.select(getattr(schema, name).n)))
        query.variable_definitions = variables

        data = session.execute(GraphQLRequest(dsl_gql(query), variable_values={"where": ANNA, "order": "desc"}))

    assert data == {"Get": {name: [{"n": 2}, {"n": 0}]}}
