"""The advice of a refusal also works for a key that may not read the class."""

import pytest

from tests.support.definitions import ONE, prop, stored
from tests.support.expiring_classes import typed
from tests.support.stand_ins import DisguisedLocalMode, answer

OF_TEXT = {"text2vec-openai": {"properties": ["text"], "vectorizeClassName": False}}
NOTE = {
    "class": "Note",
    "properties": [prop("text", "text")],
    "vectorConfig": {
        "body": {"vectorizer": OF_TEXT, "vectorIndexType": "flat"},
        "own": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"},
    },
}


@pytest.mark.parametrize("text", [None, ""])
def test_a_text_is_taken_out_of_its_vector_by_a_replacement(text):
    server = DisguisedLocalMode(vectorizer=lambda texts: [[float("salary" in each), 1.0] for each in texts])
    admin = server.client()
    admin.schema.create_class(NOTE)
    admin.data_object.create({"text": "salary"}, "Note", ONE, {"own": [5.0, 5.0]})
    server.answers = {"/v1/schema": answer(403)}
    client = server.client()
    note = client.data_object.get_by_id(ONE, class_name=typed(NOTE))
    note.text = text

    with pytest.raises(ValueError, match=r"Use data_object\.replace"):
        client.data_object.update(note)
    client.data_object.replace(note)

    server.answers = {}
    vectors = stored(admin, "Note", "vectors")[ONE]
    assert vectors["own"] == [5, 5]
    assert vectors.get("body") != [1, 1]
