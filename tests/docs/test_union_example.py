"""The manual's example of `into` for a cross-reference to several classes, which the module `library` does not have."""

import sys

import pytest

from tests.support.pages import blocks, shown_output
from tests.support.paths import ROOT
from tests.support.tools import generated_module

PAGE = ROOT / "docs" / "reference" / "typed-classes.md"
NAME = {"name": "name", "dataType": ["text"]}
CLASSES = [
    {"class": "Person", "properties": [NAME]},
    {"class": "Company", "properties": [NAME]},
    {"class": "Patent", "properties": [{"name": "holders", "dataType": ["Person", "Company"]}]},
]


@pytest.fixture
def patents(tmp_path, monkeypatch):
    module = generated_module(tmp_path / "patent_holders.py", {"classes": CLASSES}, "--strict")
    monkeypatch.setitem(sys.modules, "patents", module)  # another test file has a module of this name
    return module


def test_each_holder_of_a_patent_gets_the_class_that_the_page_shows(patents, capsys):
    [(_, code)] = blocks(PAGE, ("py",))
    holders = [patents.Person(name="Ada"), patents.Company(name="Gears")]
    with patents.TypedClient(":memory:") as client:
        client.schema.ensure(patents)
        for holder in holders:
            client.data_object.create(holder)
        client.data_object.create(patents.Patent(holders=holders))

        exec("\n".join(code), {"__name__": "__main__", "client": client})

    assert capsys.readouterr().out.splitlines() == list(shown_output(code))
