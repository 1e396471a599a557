"""Class definitions on their way from one server to another: what is copied, and what counts as different."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import (
    CHOSEN_BY_THE_SERVER,
    COMPRESSION,
    as_allowed,
    is_multi_vector,
    names_of_hashes,
    omit_everywhere,
    portable,
    section,
    vectors_by_name,
    with_vectors,
)
from weaviate.migration.class_comparison import mismatches

if TYPE_CHECKING:
    from weaviate.types import JsonObject

__all__ = ["as_allowed", "differences", "names_of_hashes", "portable"]

# What doesn't change the contents of a class.
_NOT_COMPARED = CHOSEN_BY_THE_SERVER | COMPRESSION | {"description", "replicationConfig", "vectorIndexType"}


def differences(wanted: JsonObject, existing: JsonObject) -> list[str]:
    """Return what is different at the target, without the settings that its version of the server does not have."""
    stored = vectors_by_name(existing)
    vectors = {name: _comparable(vector, stored.get(name, vector)) for name, vector in vectors_by_name(wanted).items()}
    found = mismatches(*(omit_everywhere(_NOT_COMPARED, each) for each in (with_vectors(wanted, vectors), existing)))
    return [each.text for each in found if each.kind != "unset"]


def _comparable(vector: JsonObject, stored: JsonObject) -> JsonObject:
    """Return a vector without the settings that another type of index lacks, or has with other defaults."""
    if vector.get("vectorIndexType") == stored.get("vectorIndexType"):
        return vector
    distance, multivector = section(vector, "vectorIndexConfig").get("distance"), {"enabled": is_multi_vector(vector)}
    return vector | {"vectorIndexConfig": {"distance": distance, "multivector": multivector}}
