"""BM25 scores after writes that change no text."""

from math import log

import pytest

from tests.support.definitions import prop, uid

pytestmark = pytest.mark.only("1.41")  # which local mode follows; 1.39.0 counts the first object again


def test_an_unchanged_text_counts_once_in_the_average_length(client, make_class):
    name = make_class(prop("text", "text"), prop("n", "int"))
    client.schema.property.create(name, prop("cites", name))
    for number, words in enumerate([[f"a{n}" for n in range(90)], [f"b{n}" for n in range(30)]]):
        client.data_object.create({"text": " ".join(words)}, name, uid(number))

    for number in (0, 1):
        client.data_object.update({"n": 1}, name, uid(number))
    with client.batch as batch:
        batch.add_reference(uid(0), name, "cites", uid(1), name)
    (row,) = client.query.get(name).with_bm25("b1").with_additional("score").do()["data"]["Get"][name]

    average = (90 + 30) / 2
    assert float(row["_additional"]["score"]) == pytest.approx(log(2) / (1 + 1.2 * (0.25 + 0.75 * 30 / average)))
