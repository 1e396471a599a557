"""A migration refuses the values that would harm an index which their class did not have before.

`tests/server/cli/test_refused_values.py` has the same for `weaviate copy`.
"""

import pytest

from tests.support.definitions import ONE, prop, stored
from tests.support.stand_ins import DisguisedLocalMode
from weaviate._write.rules import words_to_accept
from weaviate.exceptions import MigrationError

HARMS = {
    "blank-text": ("", prop("value", "text"), prop("value", "text", tokenization="field")),
    "far-date": ("9999-12-31T00:00:00Z", prop("value", "date", indexFilterable=False), prop("value", "date")),
}
"""The value, a property in which it is harmless, and one in which it is not."""


def note(*properties):
    return {"class": "Note", "properties": list(properties)}


def with_value(word, item):
    client = DisguisedLocalMode().client()
    client.schema.create_class(note(item, prop("old", "int")))
    client.with_options(accept=[word]).data_object.create({"value": HARMS[word][0]}, "Note", ONE)
    return client


def apply(client, item, accept=(), **options):
    indexed = item | {"indexFilterable": True}
    client.schema.apply(note(indexed), drop=["Note.old"], accept=["writers", *accept], **options)


def test_every_rule_for_copies_has_a_case():
    assert sorted([*HARMS, "no-expiry"]) == words_to_accept("copy"), "add the rule's word to HARMS in this file"


@pytest.mark.parametrize("word", HARMS)
def test_a_new_harm_stops_a_migration_until_it_is_accepted(word):
    value, harmless, harmful = HARMS[word]
    client = with_value(word, harmless)
    before = client.schema.get("Note")

    with pytest.raises(MigrationError, match="Note is unchanged") as raised:
        apply(client, harmful)
    assert client.schema.get("Note")["properties"] == before["properties"]
    assert [word in reason for reason in raised.value.failed.values()] == [True]
    apply(client, harmful, [word])

    assert stored(client, "Note") == {ONE: {"value": value}}


@pytest.mark.parametrize("word", HARMS)
@pytest.mark.parametrize("name", ["value", "renamed"])
def test_a_harm_that_the_class_has_already_does_not(word, name):
    value, _, harmful = HARMS[word]
    client = with_value(word, harmful)

    apply(client, harmful | {"name": name}, rename={"Note.value": name} if name != "value" else None)

    assert stored(client, "Note") == {ONE: {name: value}}


def test_a_harm_that_the_class_has_already_excuses_no_new_one():
    _, harmless, harmful = HARMS["blank-text"]
    first = harmful | {"name": "first"}
    client = DisguisedLocalMode().client()
    client.schema.create_class(note(first, harmless))
    client.with_options(accept=["blank-text"]).data_object.create({"first": "", "value": ""}, "Note", ONE)

    with pytest.raises(MigrationError, match="Note is unchanged"):
        client.schema.apply(note(first, harmful), accept=["writers", "filters"])
