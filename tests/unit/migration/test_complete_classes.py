"""`schema.ensure` creates no class that would lack one of its cross-references."""

import pytest

import weaviate

TICKET = {"class": "Ticket", "vectorizer": "none", "properties": [{"name": "product", "dataType": ["text"]}]}
FLAT = TICKET | {"vectorIndexType": "flat"}


def comment(target):
    return {"class": "Comment", "vectorizer": "none", "properties": [{"name": "ticket", "dataType": [target]}]}


@pytest.fixture
def schema():
    with weaviate.Client(":memory:") as client:
        client.schema.ensure(TICKET)
        client.data_object.create({"product": "Cloud"}, "Ticket")
        yield client.schema


@pytest.mark.parametrize(
    ("follow_advice", "target"),
    [
        (lambda schema: schema.apply({"classes": [FLAT, comment("Ticket")]}), "Ticket"),
        (lambda schema: schema.ensure(comment("Ticket_v2")), "Ticket_v2"),
    ],
)
def test_a_class_that_refers_to_an_alias_is_refused_with_two_ways_out(schema, follow_advice, target):
    schema.apply(FLAT)

    with pytest.raises(ValueError, match=r"can't create Comment.*an alias of Ticket_v2\. Run schema\.apply"):
        schema.ensure({"classes": [FLAT, comment("Ticket")]})
    assert not schema.exists("Comment")

    follow_advice(schema)
    assert schema.get("Comment")["properties"][0]["dataType"] == [target]


def test_a_class_that_refers_to_an_unfinished_migration_is_refused(schema):
    schema.apply(FLAT, switch=False)

    with pytest.raises(ValueError, match="Ticket, whose migration is running or was interrupted"):
        schema.ensure(comment("Ticket"))

    assert not schema.exists("Comment")


def test_a_class_that_refers_to_a_missing_class_is_refused(schema):
    with pytest.raises(ValueError, match="Tiket, which does not exist"):
        schema.ensure(comment("Tiket"))

    assert not schema.exists("Comment")
