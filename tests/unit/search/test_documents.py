"""Documents in all their forms: variables, fragments, directives, aliases, several operations."""

import pytest

from tests.support.messages import found, message_for, translate

TITLE = {"title": {"textValue": "Dune"}}


def test_variables_and_their_defaults_stand_for_values():
    text = "query($most: Int = 3, $tenant: String) { Get { Article(limit: $most, tenant: $tenant) { title } } }"

    message = message_for(text, tenant="acme")

    assert message["limit"] == 3
    assert message["tenant"] == "acme"


def test_a_variable_without_a_value_is_an_error():
    answer, messages = translate("query($most: Int) { Get { Article(limit: $most) { title } } }")

    assert "$most has no value" in answer["errors"][0]["message"]
    assert not messages


def test_fragments_and_repeated_fields_become_one_selection():
    text = """{ Get { Article { ...Title ... on Article { _additional { id } } _additional { vector } } } }
        fragment Title on Article { title }"""

    message = message_for(text)

    assert message["properties"] == {"nonRefProperties": ["title"]}
    assert message["metadata"] == {"uuid": True, "vector": True}


def test_a_fragment_that_contains_itself_is_an_error():
    answer, _ = translate("{ Get { Article { ...Loop } } } fragment Loop on Article { title ...Loop }")

    assert "contains itself" in answer["errors"][0]["message"]


def test_directives_leave_fields_out():
    text = """query($all: Boolean!) { Get { Article {
        title summary @include(if: $all) url @skip(if: $all) body @include(if: true) } } }"""

    assert message_for(text, all=False)["properties"]["nonRefProperties"] == ["body", "title", "url"]


def test_aliases_name_results():
    answer, _ = translate("{ Get { First: Article { name: title title } } }", found(TITLE))

    assert answer == {"data": {"Get": {"First": [{"name": "Dune", "title": "Dune"}]}}}


def test_keys_come_in_the_order_of_servers():
    answer, _ = translate("{ Get { B: Article { title _additional { id } } A: Article { title } } }", found(TITLE))

    assert list(answer["data"]["Get"]) == ["A", "B"]
    assert list(answer["data"]["Get"]["A"][0]) == ["title"]


def test_every_class_of_a_document_is_asked_for():
    answer, messages = translate(
        "{ Get { Article { title } Author { name } } Aggregate { Article { meta { count } } } }"
    )

    assert [message["collection"] for message in messages] == ["Article", "Article", "Author"]
    assert answer["data"] == {"Aggregate": {"Article": []}, "Get": {"Article": [], "Author": []}}


def test_a_query_with_an_invalid_value_leaves_the_others_their_data():
    answer, _ = translate("{ Get { A(limit: 0) { t } B { t } } }", found({}))

    assert answer["data"]["Get"] == {"A": None, "B": [{"t": None}]}
    assert answer["errors"][0]["path"] == ["Get", "A"]


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("query A { Get { X { t } } } query B { Get { X { t } } }", "has 2 operations"),
        ("mutation { x }", "queries only"),
        ("{ Get { X(limt: 3) { t } } }", "has no key 'limt'"),
        ("{ Get { X(nearVector: {vector: [1], certanty: 1}) { t } } }", "nearVector has no key 'certanty'"),
        ("{ Get { X { a: t a: u } } }", "selected twice"),
    ],
)
def test_invalid_documents_are_answered_with_errors(text, reason):
    answer, messages = translate(text)

    assert reason in answer["errors"][0]["message"]
    assert "data" not in answer
    assert not messages
