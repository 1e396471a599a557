"""`fixed=` of a `Fault` turns off its workaround, its warning, and the warning of local mode."""

from dataclasses import replace

import pytest

from weaviate._core import server_faults
from weaviate._query.stages import FOR_EACH_CLASS, STAGES
from weaviate._query.workaround import ForWholeQuery


def test_every_optional_workaround_has_a_fault():
    for_whole_query = [stage.workaround for stage in STAGES if isinstance(stage, ForWholeQuery)]

    assert [
        each for each in (*FOR_EACH_CLASS.workarounds, *for_whole_query) if each.is_optional and not each.fault
    ] == []


@pytest.mark.parametrize(
    ("name", "clause"),
    [
        ("RANGE_PAGE", lambda query: query.with_where({"path": ["n"], "operator": "GreaterThan", "valueNumber": 0})),
        ("KEYWORD_PAGE", lambda query: query.with_bm25("sea").with_offset(1)),
    ],
)
def test_a_fixed_bug_gives_no_warning(weaviate_local, monkeypatch, name, clause):
    for n in (3.5, 2.5, 1.5):
        weaviate_local.data_object.create({"n": n, "title": "sea"}, "Article")
    query = clause(weaviate_local.query.get("Article", ["n"]).with_limit(1))
    with pytest.warns(UserWarning, match="repeat and skip"):
        answer = query.do()

    monkeypatch.setattr(server_faults, name, replace(getattr(server_faults, name), fixed=((1, 39),)))

    assert query.do() == answer
