"""Local mode refuses what the client refuses on a server. A file that has such values from before stays usable."""

from functools import partial

import pytest

import weaviate
from tests.support.definitions import ONE, TWO, declare, prop, stored, typed
from tests.support.stand_ins import DisguisedLocalMode, serving
from weaviate.cli.command_line import main
from weaviate.connect.transport import Deadline

CASES = {
    "blank text": (prop("value", "text", tokenization="field"), ""),
    "far date": (prop("value", "date"), "9999-12-31T00:00:00Z"),
    "false coordinates": (
        declare("value", "object", *typed(latitude="text", longitude="text")),
        {"latitude": "north", "longitude": "east"},
    ),
    "false references": (
        declare("value", "object[]", *typed(beacon="text", color="text")),
        [{"beacon": "Cape Wrath", "color": "white"}],
    ),
}


def note(*properties):
    return {"class": "Note", "vectorizer": "none", "properties": list(properties)}


@pytest.mark.parametrize("case", CASES)
def test_the_value_is_refused(case):
    item, value = CASES[case]
    client = weaviate.Client(":memory:")
    client.schema.create_class(note(item))

    with pytest.raises(ValueError, match=r"Note\.value"):
        client.data_object.create({"value": value}, "Note")

    assert stored(client, "Note") == {}


@pytest.mark.parametrize("word", ["blank-text", "far-date"])
def test_an_accepted_value_is_stored(word):
    item, value = CASES[word.replace("-", " ")]
    client = weaviate.Client(":memory:").with_options(accept=[word])
    client.schema.create_class(note(item))

    client.data_object.create({"value": value}, "Note", TWO)

    assert stored(client, "Note") == {TWO: {"value": value}}


@pytest.mark.filterwarnings("ignore::weaviate.warnings.ProductionWarning")
@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("case", CASES)
def test_a_file_with_the_value_is_opened_exported_and_migrated(tmp_path, case):
    pytest.importorskip("pyarrow")
    item, value = CASES[case]
    with weaviate.Client(path=tmp_path / "notes.db") as former:
        former.schema.create_class(note(item, prop("old", "int")))
        former.with_options(repairs=False).data_object.create({"value": value}, "Note", ONE)

    with weaviate.Client(path=tmp_path / "notes.db") as client:
        [row] = client.data_object.export("Note").to_arrow().to_pylist()
        client.schema.apply(note(item), drop=["Note.old"], accept=["writers"])

        assert stored(client, "Note") == {ONE: {"value": value}}
    assert (row["id"], row["value"] is not None) == (ONE, True)


def test_a_copy_of_such_a_file_leaves_out_a_value_that_a_server_would_misread(tmp_path):
    item, value = CASES["false references"]
    with weaviate.Client(path=tmp_path / "notes.db") as former:
        former.schema.create_class(note(item))
        former.with_options(repairs=False).data_object.create({"value": value}, "Note", ONE)
        former.data_object.create({}, "Note", TWO)
    server = DisguisedLocalMode()

    with serving(partial(server.send, deadline=Deadline())) as url:
        status = main(["copy", "--from", str(tmp_path / "notes.db"), "--to", url])

    assert (status, stored(server.client(), "Note")) == (1, {TWO: {}})
