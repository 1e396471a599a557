"""Drawn pairs of class definitions: `apply` ends with the wanted class and equal data, or deletes nothing.

tests/programs/migrate_pairs.py is the long form.
"""

from itertools import count

import pytest

import weaviate
from tests.server.migration.class_pairs import Pair
from tests.server.migration.pair_runs import EXPECTED_WARNINGS, FINISHED, check_migration
from tests.server.migration.two_models import DIMENSIONS
from tests.support import local_mode
from tests.support.servers import VERSIONS
from weaviate.local import HashingVectorizer

pytestmark = pytest.mark.filterwarnings(f"ignore:{EXPECTED_WARNINGS}")

SEEDS = {"1.24": [0, 1], "1.30": [2, 3], "1.37": [4, 5], "1.39": [6, 7]}
OTHER_SEEDS = [8, 9, 10]


@pytest.fixture
def local_client():
    with weaviate.Client(":memory:", vectorizer=HashingVectorizer(DIMENSIONS)) as client:
        yield client


def loses_a_target_before_its_refill(pair):
    """Return True if books refer to a tenant of shelves that becomes inactive, and that no migration activates."""
    keeps_shelves = pair.wanted[1:] == pair.stored[1:]
    return pair.links == "mutual" and keeps_shelves and pair.has_idle_tenant and pair.late_property is not None


@pytest.mark.parametrize(
    ("version", "seed"), [(version, seed) for version in VERSIONS for seed in SEEDS.get(version, OTHER_SEEDS)]
)
def test_a_pair_is_migrated_on_a_server(server, models, version, seed):
    with weaviate.Client(server(version, models.server_settings(version)).url) as client:
        assert check_migration(client, Pair(seed, version, models)) == FINISHED


@pytest.mark.parametrize(
    "seed", [*range(3), *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(3, 10))]
)
def test_a_pair_is_migrated_in_local_mode(local_client, models, seed):
    assert check_migration(local_client, Pair(seed, local_mode.VERSION, models)) == FINISHED


def test_a_pair_that_could_not_be_refilled_keeps_its_data(local_client, models):
    pairs = (Pair(seed, local_mode.VERSION, models) for seed in count())
    pair = next(filter(loses_a_target_before_its_refill, pairs))

    assert "stays, because it refers to the tenant" in check_migration(local_client, pair)
