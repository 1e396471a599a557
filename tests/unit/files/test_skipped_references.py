"""An import with `if_exists="skip"` says if an earlier import has left objects without their references."""

from uuid import UUID

import pytest

import weaviate
from tests.support.cluster import Asked
from tests.support.definitions import prop
from tests.support.migrations import FORBIDDEN, Crash
from tests.support.stand_ins import ScriptedLocalMode

pytestmark = pytest.mark.filterwarnings("error")

CHILD, ROOT, MISSING = (str(UUID(int=number)) for number in (1, 2, 3))
PAGE = {
    "class": "Page",
    "invertedIndexConfig": {"indexNullState": True},
    "properties": [prop("title", "text"), prop("parent", "Page")],
}


def rows_with(*parents):
    return [{"id": CHILD, "title": "child", "parent": list(parents)}, {"id": ROOT, "title": "root"}]


class Site(ScriptedLocalMode):
    """Local mode with a class of pages. An import dies at its request for references with the number `dies_at`."""

    def __init__(self, query_api="auto"):
        super().__init__()
        self.dies_at = None
        self.client = weaviate.Client(
            ":memory:", transport=self, additional_config=weaviate.Config(query_api=query_api)
        )
        self.client.schema.create_class(PAGE)

    def script(self, request, send):
        if self.dies_at is not None and sum("references" in each.target for each in self.requests) >= self.dies_at:
            raise Crash
        return send(request)

    def kill_import(self, rows, at=1):
        self.dies_at = at
        with pytest.raises(Crash):
            self.client.batch.import_objects(rows, "Page")
        self.dies_at = None

    def repeat(self, rows):
        self.requests.clear()
        return self.client.batch.import_objects(rows, "Page", if_exists="skip")

    def count(self, kinds):
        return sum(Asked.of(request).is_one_of(kinds) for request in self.requests)


@pytest.mark.parametrize("query_api", ["graphql", "search"])
@pytest.mark.parametrize(
    ("parents", "at"), [([ROOT], 1), ([MISSING], 2), ([MISSING], 3), ([ROOT, MISSING], 4), ([CHILD, MISSING], 5)]
)
def test_it_warns_and_writes_nothing_wherever_the_earlier_import_has_died(query_api, parents, at):
    site = Site(query_api)
    site.kill_import(rows_with(*parents), at)

    with pytest.warns(UserWarning, match=f"Skipped objects of Page lack references.*{CHILD}.*without skipping"):
        result = site.repeat(rows_with(*parents))

    assert (result.skipped, result.failed) == (2, [])
    assert not any(Asked.of(request).is_write for request in site.requests)


def test_following_the_advice_adds_the_references_and_ends_the_warning():
    site = Site()
    site.kill_import(rows_with(ROOT))

    site.client.batch.import_objects(rows_with(ROOT), "Page")

    assert site.repeat(rows_with(ROOT)).skipped == 2
    assert site.client.data_object.get_by_id(CHILD, class_name="Page")["properties"]["parent"]


@pytest.mark.parametrize("parents", [[], [ROOT], [ROOT, ROOT], [MISSING], [CHILD], [CHILD, MISSING]])
def test_the_repetition_of_a_finished_import_is_silent(parents, caplog):
    site = Site()
    site.client.batch.import_objects(rows_with(*parents), "Page")

    result = site.repeat(rows_with(*parents))

    assert (result.skipped, caplog.text) == (2, "")


def test_another_target_is_an_edit_and_no_reason_to_warn():
    site = Site()
    site.client.batch.import_objects(rows_with(MISSING), "Page")

    assert site.repeat(rows_with(ROOT)).skipped == 2


@pytest.mark.parametrize("rows_between", [0, 1100])
def test_the_references_of_a_row_that_a_later_row_has_replaced_are_not_missed(rows_between):
    site = Site()
    others = [{"id": str(UUID(int=10 + number)), "title": "other"} for number in range(rows_between)]
    rows = [*rows_with(ROOT), *others, {"id": CHILD, "title": "orphan"}]
    site.client.batch.import_objects(rows, "Page")

    assert site.repeat(rows).skipped == len(rows)


@pytest.mark.parametrize("query_api", ["graphql", "search"])
@pytest.mark.parametrize(("parent", "reads"), [(ROOT, 0), (MISSING, 8)])
def test_the_check_takes_one_query_and_a_few_reads(query_api, parent, reads):
    site = Site(query_api)
    rows = [{"id": ROOT}, *({"id": str(UUID(int=10 + number)), "parent": [parent]} for number in range(20))]
    site.client.batch.import_objects(rows, "Page")

    site.repeat(rows)

    assert (site.count("Search|POST /graphql"), site.count("GET /objects/.+")) == (2, reads)


def test_a_check_that_fails_is_logged_and_the_import_goes_on(caplog):
    site = Site()
    site.kill_import(rows_with(ROOT))
    site.answers[f"/objects/Page/{CHILD}"] = FORBIDDEN

    result = site.repeat([*rows_with(ROOT), {"id": MISSING, "title": "new"}])

    assert (result.skipped, result.stored) == (2, 1)
    assert "may lack their references, which could not be read" in caplog.text


def test_it_warns_in_a_tenant():
    client = weaviate.Client(":memory:")
    client.schema.create_class(PAGE | {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}})
    client.batch.import_objects(rows_with(), "Page", tenant="ada")

    with pytest.warns(UserWarning, match=f"Skipped objects of Page lack references.*{CHILD}"):
        client.batch.import_objects(rows_with(ROOT), "Page", tenant="ada", if_exists="skip")
