"""On a replicated class, a request fails if another write changes an object while the server repairs its replicas."""

import pytest

import weaviate
from tests.support.cluster import Asked, error, item_errors
from tests.support.definitions import ONE, TWO, prop
from tests.support.stand_ins import URL, UUID, ScriptedLocalMode
from weaviate.exceptions import ObjectAlreadyExistsException, UnexpectedStatusCodeException, WeaviateTimeoutError

# The texts of three nodes of Weaviate 1.39.
REPAIR = 'cannot achieve consistency level "QUORUM": read repair error: '
OVERWRITE = REPAIR + "overwrite source object changed during repair 127.0.0.1:7905: conflict"
FETCH = REPAIR + "fetch new state from 127.0.0.1:7903: source object changed during repair, %!w(<nil>)"

TO_TWO = [{"beacon": f"weaviate://localhost/Page/{TWO}"}]
ONE_OBJECT = "(GET|PUT|PATCH|POST|DELETE) /objects(/.+)?"


class Cluster(ScriptedLocalMode):
    """Two pages, of which the first refers to the second. Each request of some kinds first fails `times` times."""

    def __init__(self, times, status=500, text=OVERWRITE, kinds=ONE_OBJECT):
        super().__init__()
        self.times, self.status, self.text, self.kinds = times, status, text, kinds
        self.conflicts = self.in_a_row = 0
        self.other = weaviate.Client(URL, transport=self.local)
        self.other.schema.create_class({"class": "Page", "properties": [prop("rank", "int"), prop("next", "Page")]})
        self.other.data_object.create({}, "Page", TWO)
        self.other.data_object.create({"rank": 1, "next": TO_TWO}, "Page", ONE)
        config = weaviate.Config(retry=weaviate.Retry(base=0.001))
        self.client = weaviate.Client(URL, transport=self, additional_config=config)

    def script(self, request, send):
        asked = Asked.of(request)
        if not asked.is_one_of(self.kinds):
            return send(request)
        if self.in_a_row == self.times:
            self.in_a_row = 0
            return send(request)
        self.in_a_row += 1
        self.conflicts += 1
        return item_errors(asked, self.text) if self.status == 200 else error(asked, self.status, self.text)

    def page(self, uuid):
        """Return the rank of a page and the number of its references."""
        properties = self.other.data_object.get_by_id(uuid, class_name="Page")["properties"]
        return properties.get("rank"), len(properties.get("next", ()))


WRITES = {
    "upsert of a stored object": (lambda c: c.data_object.replace({"rank": 2}, "Page", ONE, upsert=True), ONE, (2, 0)),
    "upsert of a new object": (
        lambda c: c.data_object.replace({"rank": 2}, "Page", UUID, [], upsert=True),
        UUID,
        (2, 0),
    ),
    "create": (lambda c: c.data_object.create({"rank": 2}, "Page", UUID), UUID, (2, 0)),
    "replace": (lambda c: c.data_object.replace({"rank": 2}, "Page", ONE), ONE, (2, 0)),
    "update": (lambda c: c.data_object.update({"next": TO_TWO}, "Page", ONE), ONE, (1, 2)),
    "add a reference": (lambda c: c.data_object.reference.add(ONE, "next", TWO, "Page", "Page"), ONE, (1, 2)),
    "set references": (lambda c: c.data_object.reference.update(TWO, "next", [ONE], "Page", "Page"), TWO, (None, 1)),
    "delete a reference": (lambda c: c.data_object.reference.delete(ONE, "next", TWO, "Page", "Page"), ONE, (1, 0)),
    "update_objects": (lambda c: c.batch.update_objects("Page", [{"id": ONE, "rank": 2}]), ONE, (2, 1)),
}


@pytest.mark.parametrize(("status", "text"), [(500, OVERWRITE), (422, f"invalid object: invalid cref: {FETCH}")])
@pytest.mark.parametrize("call", WRITES)
def test_a_write_is_sent_again_and_takes_effect_once(call, status, text):
    cluster = Cluster(5, status, text)
    write, uuid, expected = WRITES[call]

    write(cluster.client)

    assert cluster.conflicts >= 5
    assert cluster.page(uuid) == expected


def test_a_read_and_a_validation_are_sent_again():
    client = Cluster(5).client

    assert client.data_object.get_by_id(ONE, class_name="Page")["properties"]["rank"] == 1
    assert client.data_object.validate({"next": TO_TWO}, "Page", UUID)["valid"]


def test_a_batch_sends_an_object_again_whose_target_has_changed():
    cluster = Cluster(2, 200, f"invalid cref: {FETCH}", "BatchObjects|POST /batch/objects")

    result = cluster.client.batch.import_objects([{"id": UUID, "next": [TWO]}], "Page")

    assert (result.stored, cluster.conflicts, cluster.page(UUID)) == (1, 2, (None, 1))


def test_an_import_adds_references_to_missing_objects_in_spite_of_conflicts():
    cluster = Cluster(5, kinds="(PUT|DELETE) .*/references/.*")
    settings = {"invertedIndexConfig": {"indexNullState": True}}
    cluster.other.schema.create_class({"class": "Site", "properties": [prop("next", "Site")]} | settings)

    result = cluster.client.batch.import_objects([{"id": ONE, "next": [UUID]}], "Site")

    stored = cluster.other.data_object.get_by_id(ONE, class_name="Site")["properties"]["next"]
    assert (result.stored, [each["beacon"] for each in stored]) == (1, [f"weaviate://localhost/Site/{UUID}"])


def test_a_conflict_that_lasts_is_raised():
    cluster = Cluster(100)

    with pytest.raises(UnexpectedStatusCodeException, match="changed during repair"):
        cluster.client.data_object.replace({}, "Page", ONE, upsert=True)

    assert cluster.conflicts == 11


@pytest.mark.parametrize(
    "text",
    [
        f"msg:update ref vector code:500 err:find parent 'Page/{ONE}': {OVERWRITE}",
        REPAIR + "conflict: object has been deleted on another replica",
    ],
)
def test_a_request_is_not_sent_again_if_it_has_written_or_met_another_conflict(text):
    cluster = Cluster(1, text=text)

    with pytest.raises(UnexpectedStatusCodeException, match="read repair error"):
        cluster.client.data_object.reference.add(ONE, "next", TWO, "Page", "Page")

    assert cluster.page(ONE) == (1, 1)


def test_a_creation_does_not_take_an_equal_object_of_another_program_for_its_own():
    cluster = Cluster(1)

    with pytest.raises(ObjectAlreadyExistsException):
        cluster.client.data_object.create({}, "Page", TWO)


def test_a_creation_that_timed_out_before_the_conflict_finds_its_own_object():
    cluster = Cluster(1)
    with_conflict = cluster.script

    def store_and_time_out(request, send):
        if request.method != "POST":
            return send(request)
        cluster.script = with_conflict
        send(request)
        raise WeaviateTimeoutError("no response")

    cluster.script = store_and_time_out

    assert cluster.client.data_object.create({"rank": 2}, "Page", UUID) == UUID
