"""An error of `schema.apply` says which changes took effect."""

import pytest

import weaviate
from tests.support.migrations import FORBIDDEN, OLD, TOKENIZED, WANTED, RefusedIndex, Scene
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException

DATE = {"name": "at", "dataType": ["date"]}
NOTE = {"class": "Note", "description": "new", "properties": [DATE]}


def notes_of(scene, classes, before, error=UnexpectedStatusCodeException):
    scene.before, scene.after = before, lambda _: None
    with pytest.raises(error) as raised:
        weaviate.Client(":memory:", transport=scene).schema.apply({"classes": classes})
    return raised.value.__notes__


def refusing(part):
    return lambda text: FORBIDDEN if part in text else None


def test_a_setting_that_half_took_effect_is_named():
    client = weaviate.Client(":memory:")
    client.schema.create_class(NOTE)
    ttl = {"enabled": True, "deleteOn": "at", "defaultTtl": 0, "gracePeriod": 60}

    with pytest.warns(UserWarning, match="gracePeriod"), pytest.raises(MigrationError) as raised:
        client.schema.apply(NOTE | {"objectTtlConfig": ttl})

    assert "change objectTtlConfig.enabled from nothing to true" in str(raised.value).partition("took effect")[2]
    assert "Each object of Note now expires 0 seconds after its date in at." in str(raised.value)


def test_a_rejected_update_names_the_class_and_the_property_that_came_before():
    article = {"class": "Article", "description": "new", "properties": [DATE]}

    assert notes_of(Scene("new alias"), [NOTE, article], refusing("PUT /v1/schema/Article")) == [
        "These changes of Note took effect: create the class.",
        "These changes of Article took effect: add at (date).",
    ]


def test_a_finished_copy_is_named():
    scene = Scene("new alias")
    scene.client.schema.create_class(NOTE | {"description": "old"})

    assert notes_of(scene, [WANTED, NOTE], refusing("PUT /v1/schema/Note")) == [
        "These changes of Article took effect: convert words from text to int."
    ]


def test_a_rejected_first_write_changed_nothing():
    assert notes_of(Scene("new alias"), [NOTE], refusing("")) == ["So far, no change took effect."]


def test_after_ctrl_c_only_confirmed_changes_are_named():
    def interrupt(text):
        if text.startswith("PUT"):
            raise KeyboardInterrupt

    assert notes_of(Scene("new alias"), [NOTE, OLD | {"description": "new"}], interrupt, KeyboardInterrupt) == [
        "All changes of Note took effect.",
        "Changes of Article may have taken effect: schema diff shows what is left.",
    ]


def test_a_second_plan_that_is_not_confirmed_says_what_the_first_one_did():
    with pytest.raises(MigrationError, match="the plan had none.*So far, no change took effect"):
        RefusedIndex().apply(TOKENIZED)
