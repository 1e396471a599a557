"""The places in `rules.py` that are known to matter. Each reason names the earlier and the later rules."""

import pytest

from weaviate._write import classes, names, open_texts, origins, values, vectors
from weaviate._write.rules import RULES


def but(*rules):
    return [rule for rule in RULES if rule not in rules]


CREATING = [classes.DECLARED_CLASS, open_texts.OPEN_TEXTS]
ORDER = {
    "the other rules take each key for a property of its own": ([names.ONE_SPELLING], but(names.ONE_SPELLING)),
    "a hash that is left out changes no source of a vector": ([values.HASHED_TWICE], [vectors.EMPTIED_VECTOR]),
    "the shape of a stored vector needs no check": ([vectors.VECTOR_SHAPE], [origins.OWN_VECTORS]),
    "a write that would erase values needs no vectors": ([origins.UNREAD_VALUES], [origins.OWN_VECTORS]),
    "a vector that is kept is not dead": ([origins.OWN_VECTORS], [vectors.DEAD_VECTOR]),
    "update_objects is no way out for a multimodal vector": ([vectors.KEPT_PART], [vectors.KEPT_TEXT]),
    "a refused write leaves no class behind": (but(*CREATING), CREATING),
    "a property needs its class": ([classes.DECLARED_CLASS], [open_texts.OPEN_TEXTS]),
}


@pytest.mark.parametrize(("earlier", "later"), ORDER.values(), ids=ORDER)
def test_the_order_of_the_rules(earlier, later):
    assert max(map(RULES.index, earlier)) < min(map(RULES.index, later))
