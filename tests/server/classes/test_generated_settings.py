"""A module from a file passes `--check` against the class that `ensure` has created from it, on every server."""

import pytest

from tests.codegen.classes.regeneration.user_project import EXPIRY, Project
from tests.support.definitions import prop, text
from tests.support.tools import load_module

SETTINGS = {
    "names of settings": {"properties": [prop("additions", "int"), prop("removals", "int")]},
    "range index": {"properties": [prop("price", "number", indexRangeFilters=True)]},
    "analyzer": {"properties": [prop("title", "text", textAnalyzer={"asciiFold": True})]},
    "null index": {"invertedIndexConfig": {"indexNullState": True, "indexPropertyLength": True}},
    "disabled expiry": {"objectTtlConfig": EXPIRY | {"enabled": False}},
}


@pytest.mark.filterwarnings("ignore:schema.ensure left these changes")  # an old server drops what it does not know
@pytest.mark.parametrize("settings", SETTINGS)
def test_a_module_passes_against_the_class_that_it_has_created(client, tmp_path, settings):
    project = Project(tmp_path)
    project.generate([{"class": "EnsuredPart", "properties": [text()]} | SETTINGS[settings]])
    try:
        client.schema.ensure(load_module(project.module))
        created = client.schema.get("EnsuredPart")
    finally:
        client.schema.delete_class("EnsuredPart")

    assert project.generate([created], "--check") == (0, "")
