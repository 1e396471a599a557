"""Compare class definitions of two servers for `weaviate copy`, and adapt definitions to the target server."""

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

# Settings that don't affect the contents of a class.
_NOT_COMPARED = CHOSEN_BY_THE_SERVER | COMPRESSION | {"description", "replicationConfig", "vectorIndexType"}


def differences(wanted: JsonObject, existing: JsonObject) -> list[str]:
    """Describe each difference between the wanted class definition and the target's existing definition.

    Ignores settings that don't affect the stored data, and settings that the target's server version does not have.
    """
    stored = vectors_by_name(existing)
    vectors = {name: _comparable(vector, stored.get(name, vector)) for name, vector in vectors_by_name(wanted).items()}
    found = mismatches(*(omit_everywhere(_NOT_COMPARED, each) for each in (with_vectors(wanted, vectors), existing)))
    return [each.text for each in found if each.kind != "unset"]


def _comparable(vector: JsonObject, stored: JsonObject) -> JsonObject:
    """Return a vector's settings for a comparison with `stored`.

    If the index types differ, only the distance and the multi-vector flag of the index settings are kept. Other index
    settings may be missing or have other defaults.
    """
    if vector.get("vectorIndexType") == stored.get("vectorIndexType"):
        return vector
    distance, multivector = section(vector, "vectorIndexConfig").get("distance"), {"enabled": is_multi_vector(vector)}
    return vector | {"vectorIndexConfig": {"distance": distance, "multivector": multivector}}
