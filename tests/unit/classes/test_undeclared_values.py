"""Values that the server has and the module lacks. tests/server/classes/test_older_module.py crosses all reads and writes."""

import copy

import pytest

from tests.support.definitions import ONE, TWO, declare, stored, typed
from tests.support.tools import generated_module
from weaviate.exceptions import BatchError

PAY = {"low": 1, "period": "year"}
VALUES = {"title": "cook", "memo": "of the north", "pay": PAY}


def definition(properties, *pay):
    return {
        "class": "Job",
        "properties": [*properties, declare("pay", "object", *pay)],
        "multiTenancyConfig": {"enabled": True},
    }


@pytest.fixture(scope="module")
def older(tmp_path_factory):
    bonus = declare("bonus", "object", *typed(cents="int"))
    job = definition(typed(title="text", hours="int", days="int[]"), *typed(low="int"), bonus)
    return generated_module(tmp_path_factory.mktemp("older") / "older_jobs.py", {"classes": [job]}, "--strict")


@pytest.fixture
def north(client):
    bonus = declare("bonus", "object", *typed(cents="int", reason="text"))
    properties = typed(title="text", hours="number", days="number[]", memo="text", tags="text[]")
    client.schema.create_class(definition(properties, *typed(low="int", period="text"), bonus))
    client.schema.add_class_tenants("Job", ["north", "south"])
    return client.with_options(tenant="north")


@pytest.fixture
def read(north, older):
    """Store values as the newer release, and read them as the older one."""

    def read(values):
        north.data_object.create(values, "Job", ONE)
        return north.data_object.get_by_id(ONE, class_name=older.Job)

    return read


COPIES = {
    "create": lambda client, job: client.data_object.create(job, tenant="south"),
    "replace": lambda client, job: client.data_object.replace(job, tenant="south", upsert=True),
    "upsert": lambda client, job: client.batch.update_objects(type(job), [job], tenant="south", upsert=True),
    "import": lambda client, job: client.batch.import_objects([job], type(job), tenant="south"),
    "block": lambda client, job: add_in_block(client, job, tenant="south"),
}


def add_in_block(client, job, tenant):
    with client.batch as batch:
        batch.add_data_object(job, tenant=tenant)


@pytest.mark.parametrize("write", COPIES)
def test_a_copy_that_would_lack_a_value_is_refused(client, read, write):
    job = read({"title": "cook", "memo": "of the north"})

    with pytest.raises((ValueError, BatchError), match=r"stored without them: memo.*erased-values"):
        COPIES[write](client, job)

    assert stored(client, "Job", tenant="south") == {}


@pytest.mark.parametrize("write", COPIES)
def test_another_tenant_gets_no_property_that_the_program_cannot_see(client, read, write):
    job = read({"title": "cook", "memo": "of the north"})

    COPIES[write](client.with_options(accept=["erased-values"]), job)

    assert list(stored(client, "Job", tenant="south").values()) == [{"title": "cook"}]


def test_a_whole_write_does_not_erase_a_value_that_the_module_lacks(north, older, read):
    job = read({"memo": "kept"})

    with pytest.raises(ValueError, match="memo"):
        north.data_object.replace(job)
    with pytest.raises(BatchError, match="memo"), north.batch as batch:
        batch.add_data_object(job, older.Job, ONE)
    with pytest.raises(BatchError, match="memo"):
        north.batch.import_objects([job], older.Job, uuid=lambda each: each.uuid)

    assert stored(north, "Job") == {ONE: {"memo": "kept"}}


def test_an_empty_list_is_no_value(north, read):
    north.data_object.replace(read({"title": "cook", "tags": []}))

    assert stored(north, "Job") == {ONE: {"title": "cook"}}


def test_a_new_object_removes_newer_values_without_a_warning(north, older, read):
    job = read(VALUES)

    north.data_object.replace(older.Job(uuid=job.uuid, title=job.title))

    assert stored(north, "Job") == {ONE: {"title": "cook"}}


def test_a_new_object_takes_only_the_declared_fields_of_a_nested_object(north, older, read):
    new = older.Job(uuid=TWO, pay=read(VALUES).pay)

    north.batch.import_objects([new], older.Job)

    assert new == older.Job(uuid=TWO, pay=older.JobPay(low=1))
    assert stored(north, "Job")[TWO] == {"pay": {"low": 1}}


def test_a_new_nested_object_replaces_all_stored_fields(north, older, read):
    job = read(VALUES)
    job.pay = older.JobPay(low=2)

    north.data_object.update(job)

    assert stored(north, "Job")[ONE] == VALUES | {"pay": {"low": 2}}


def test_an_update_keeps_newer_fields_at_each_depth_also_after_a_copy(north, read):
    job = copy.deepcopy(read({"pay": PAY | {"bonus": {"cents": 1, "reason": "nights"}}}))
    job.pay.bonus.cents = 2

    north.data_object.update(job)

    assert stored(north, "Job")[ONE] == {"pay": PAY | {"bonus": {"cents": 2, "reason": "nights"}}}


def test_a_strict_update_by_a_filter_refuses_newer_fields(north, older, read):
    job = read(VALUES)
    job.pay.low = 2

    with pytest.raises(ValueError, match="period"):
        north.batch.update_objects(older.Job, job, all_objects=True)

    assert stored(north, "Job") == {ONE: VALUES}


def test_an_object_from_before_a_migration_brings_a_dropped_field_back(client, north, read):
    job = read(VALUES)
    client.schema.apply(definition([], *typed(low="int")), drop=["Job.pay.period"])
    assert stored(north, "Job")[ONE]["pay"] == {"low": 1}
    job.pay.low = 2

    north.data_object.update(job)

    assert stored(north, "Job")[ONE]["pay"] == {"low": 2, "period": "year"}


def test_an_int_that_has_become_a_number_keeps_its_fraction(read):
    job = read({"hours": 37.5, "days": [4.0, 4.5]})

    assert repr([job.hours, job.days]) == "[37.5, [4, 4.5]]"


def test_aggregates_keep_fractions(north, older):
    north.batch.import_objects([{"hours": hours} for hours in (0.5, 0.5, 4, 4.5)], "Job")
    hours = older.Job.hours
    metrics = [hours.agg.sum, hours.agg.minimum, hours.agg.maximum, hours.agg.mode]

    (total,) = north.query.aggregate(older.Job).with_fields(*metrics).do()
    groups = north.query.aggregate(older.Job).with_group_by_filter([hours]).with_meta_count().do()

    assert [total[metric] for metric in metrics] == [9.5, 0.5, 4.5, 0.5]
    assert {group[hours]: group.count for group in groups} == {0.5: 2, 4: 1, 4.5: 1}
