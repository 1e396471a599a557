"""Two releases of an application follow "Deploy a change" and "Going back" in docs/operations/schema-changes.md.

The new release renames `description` to `summary`, changes `hours` from `int` to `number`, and adds `level`.
"""

import pytest

from tests.support.definitions import ONE, TWO, stored, typed
from tests.support.indexes import assert_searchable, drawn_vector
from tests.support.servers import WITHOUT_GRAPHQL
from tests.support.tools import generated_module
from weaviate.exceptions import MigrationError, WeaviateGraphQLError
from weaviate.warnings import WeaviateWarning

pytestmark = [
    pytest.mark.since("1.35", usually=["1.39"]),
    pytest.mark.not_for(WITHOUT_GRAPHQL, reason="each migration takes seconds"),
    pytest.mark.not_for("file", "reopened", "http", "http_without_graphql", reason="one form of local mode is enough"),
]


def release(path, name, properties, *options):
    schema = {"classes": [{"class": name, "vectorizer": "none", "properties": properties}]}
    return generated_module(path, schema, "--strict", *options)


@pytest.fixture
def old(name, tmp_path):
    return release(tmp_path / "old.py", name, typed(description="text", hours="int"))


@pytest.fixture
def new(name, tmp_path):
    return release(tmp_path / "new.py", name, typed(summary="text", hours="number", level="text"))


@pytest.fixture(autouse=True)
def _deployed(client, name, old, new):
    """Each release has created one object: the old one before the migration, and the new one after it."""
    client.schema.ensure(old)
    client.data_object.create(getattr(old, name)(uuid=ONE, description="cook", hours=20), vector=drawn_vector(ONE))
    client.schema.apply(new, rename={f"{name}.description": "summary"})
    client.schema.ensure(new)
    client.data_object.create(
        getattr(new, name)(uuid=TWO, summary="pilot", hours=37.5, level="lead"), vector=drawn_vector(TWO)
    )


def test_an_old_worker_runs_after_a_deploy_and_a_second_apply_moves_its_values(client, name, old, new):
    old_job = getattr(old, name)
    rename = {f"{name}.description": "summary"}
    with pytest.raises(WeaviateGraphQLError, match="description"):
        client.query.get(old_job).do()

    with pytest.warns(WeaviateWarning, match="hours") as caught:
        client.schema.ensure(old)
    job = client.query.get(old_job).with_where(old_job.uuid == TWO).first()
    assert not any("description" in str(each.message) for each in caught)
    assert (job.description, job.hours) == (None, 37.5)

    job.description = "captain"
    client.data_object.update(job)
    with pytest.raises(MigrationError, match="summary would be both"):
        client.schema.apply(new, rename=rename)

    client.data_object.update({"summary": None}, name, TWO)
    client.schema.apply(new, rename=rename)
    assert stored(client, name) == {
        ONE: {"summary": "cook", "hours": 20},
        TWO: {"summary": "captain", "hours": 37.5, "level": "lead"},
    }
    assert_searchable(client, name)


def test_an_old_worker_is_warned_of_a_renamed_property_that_it_requires(client, name, tmp_path):
    requiring = release(tmp_path / "requiring.py", name, typed(description="text"), f"--required={name}.description")

    with pytest.warns(WeaviateWarning, match="description"):
        client.schema.ensure(requiring)


def test_the_opposite_rename_goes_back_and_keeps_the_writes_of_both_releases(client, name, old):
    old_job = getattr(old, name)
    opposite = {f"{name}.summary": "description"}
    third = client.data_object.create(old_job(description="nurse", hours=30))
    with pytest.raises(MigrationError, match=r"37\.5"):
        client.schema.apply(old, rename=opposite)

    client.data_object.update({"hours": 38}, name, TWO)
    client.schema.apply(old, rename=opposite)
    client.schema.ensure(old)

    assert {job.description for job in client.query.get(old_job).do()} == {"cook", "pilot", "nurse"}
    assert stored(client, name) == {
        ONE: {"description": "cook", "hours": 20},
        TWO: {"description": "pilot", "hours": 38, "level": "lead"},
        third: {"description": "nurse", "hours": 30},
    }
    assert_searchable(client, name)
