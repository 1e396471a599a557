"""A job checks a wide range itself. GraphQL returns null for a missing int and a large one, so the job asks which."""

import pytest

import weaviate
from tests.support.definitions import prop
from tests.support.filtered_writes import all_of, where
from tests.support.stand_ins import URL, DisguisedLocalMode
from weaviate.connect import caches
from weaviate.util import generate_uuid5

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

SMALL = list(range(1, 21))
ABOVE = 2**31
BELOW = -(2**31) - 1
POSITIVE = where("size", "GreaterThan", 0)
LAST_UUID = "ffffffff-ffff-4fff-bfff-ffffffffffff"


@pytest.fixture(autouse=True)
def _ranges_in_client(monkeypatch):
    monkeypatch.setattr("weaviate._scan.object_reader._UUIDS_PER_PAGE", 5)
    monkeypatch.setattr("weaviate._query.match_finder._OBJECT_COST", 0)
    monkeypatch.setattr("weaviate._query.match_finder._REQUEST_COST", 0)


class Files(DisguisedLocalMode):
    """A server with a file of each `SMALL` size, as many without a size, and one of each `large` size."""

    def __init__(self, *large, **index):
        super().__init__()
        self.direct = weaviate.Client(":memory:", transport=self.local)
        self.direct.schema.create_class({"class": "File", "properties": [prop("size", "int", **index)]})
        for number, size in enumerate([*SMALL, *[None] * len(SMALL), *large]):
            self.direct.data_object.create({"size": size}, "File", generate_uuid5(number))
        self.client = weaviate.Client(URL, transport=self, additional_config=weaviate.Config(query_api="graphql"))

    def iterate(self, given):
        for item in self.client.data_object.iterate("File", where=given, batch_size=5):
            yield item["properties"]["size"]

    def requests_with(self, text):
        return sum(text.encode() in (request.content or b"") for request in self.requests)

    @property
    def lookups(self):
        return self.requests_with(str(ABOVE - 1)) + self.requests_with(str(BELOW + 1))


@pytest.mark.parametrize(
    ("given", "meant"),
    [
        (POSITIVE, [*SMALL, ABOVE]),
        (where("size", "LessThan", 99), [BELOW, *SMALL]),
        (all_of(POSITIVE, where("size", "LessThanEqual", ABOVE)), [*SMALL, ABOVE]),
        (all_of(POSITIVE, where("size", "LessThan", ABOVE)), SMALL),
        (all_of(where("size", "GreaterThanEqual", BELOW), where("size", "LessThan", 99)), [BELOW, *SMALL]),
    ],
)
def test_an_iteration_has_the_large_integers_of_its_range(given, meant):
    assert sorted(Files(ABOVE, BELOW).iterate(given)) == meant


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_range_within_32_bits_needs_no_lookup():
    files = Files(ABOVE, BELOW)

    assert sorted(files.iterate(all_of(POSITIVE, where("size", "LessThan", 99)))) == SMALL
    assert files.lookups == 0


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("large", [[], [BELOW]])
def test_without_a_large_integer_on_its_side_an_iteration_asks_once_and_keeps_scanning(large):
    files = Files(*large)

    assert sorted(files.iterate(POSITIVE)) == SMALL
    assert files.lookups == 1
    assert files.requests_with("GreaterThan") == 2  # the first page and the lookup


def test_an_iteration_asks_again_after_a_minute(monkeypatch):
    files = Files()
    sizes = files.iterate(POSITIVE)
    next(size for size in sizes if files.lookups)

    files.direct.data_object.create({"size": ABOVE}, "File", LAST_UUID)
    monkeypatch.setattr(caches, "MEMORY_SECONDS", 0)

    assert ABOVE in sizes


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_next_iteration_asks_again_at_once():
    files = Files()
    assert ABOVE not in files.iterate(POSITIVE)

    files.direct.data_object.create({"size": ABOVE}, "File")

    assert ABOVE in files.iterate(POSITIVE)


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_update_reaches_an_integer_that_becomes_large_after_the_first_lookup():
    files = Files()
    files.direct.data_object.create({"size": 1}, "File", LAST_UUID)

    def grow_after_the_lookup(request, send):
        response = send(request)
        if str(ABOVE - 1).encode() in (request.content or b"") and files.lookups == 1:
            files.direct.data_object.update({"size": ABOVE}, "File", LAST_UUID)
        return response

    files.script = grow_after_the_lookup
    files.client.batch.update_objects("File", {"seen": True}, where=POSITIVE)

    grown = files.direct.data_object.get_by_id(LAST_UUID, class_name="File")
    assert grown["properties"] == {"size": ABOVE, "seen": True}


def test_with_a_range_index_the_server_compares_the_values():
    files = Files(indexRangeFilters=True)
    sizes = files.iterate(POSITIVE)
    first = next(sizes)

    files.direct.data_object.create({"size": ABOVE}, "File", LAST_UUID)

    assert sorted([first, *sizes]) == [*SMALL, ABOVE]
    assert files.lookups == 0
