"""Create classes, and change them by the calls that the server has."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.definitions import (
    omit,
    properties_by_name,
    reference_targets,
    section,
    vectors_by_name,
    with_vectors,
    without_properties,
)
from weaviate._core.marks import marks_of, with_marks
from weaviate._server import schema_calls
from weaviate.exceptions import MigrationError
from weaviate.migration.class_comparison import NEW_VECTOR, compare_class
from weaviate.migration.shard_states import compressions
from weaviate.migration.wanted_schema import WantedClass

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


def create_without_references(wanted: JsonObject) -> Flow[None]:
    """Create a class without its references, which may lead to classes that come later."""
    definition = without_properties(omit(wanted, "vectorConfig"), reference_targets(wanted))
    if vectors := section(wanted, "vectorConfig"):
        definition["vectorConfig"] = {name: NEW_VECTOR | vector for name, vector in vectors.items()}
    yield from schema_calls.create_class(definition)
    yield from schema_calls.add_vectors(wanted["class"], definition)


def change_by_calls(wanted: JsonObject, version: tuple[int, ...]) -> Flow[None]:
    """Add the missing properties, and change the settings that the server can change."""
    stored = yield from schema_calls.read_class(wanted["class"])
    name = stored["class"]
    yield from schema_calls.add_properties(name, omit(properties_by_name(wanted), *properties_by_name(stored)).values())
    stored = yield from schema_calls.read_class(name)
    difference = compare_class(WantedClass(wanted, {}), stored, version)
    if difference.taking("call"):
        # Old servers compare these two with what they have, where null is not the same as empty.
        definition = difference.definition | {"properties": difference.definition["properties"] or stored["properties"]}
        if not section(wanted, "moduleConfig") and "moduleConfig" in stored:
            definition["moduleConfig"] = stored["moduleConfig"]
        yield from schema_calls.update_class(with_marks(definition, marks_of(stored)))


def check_settings(wanted: JsonObject, name: str, version: tuple[int, ...]) -> Flow[None]:
    """Raise `MigrationError` if the server accepted settings without storing them. Each run would try again."""
    expected = WantedClass(without_properties(wanted, reference_targets(wanted)), {})
    if left := compare_class(expected, (yield from schema_calls.read_class(name)), version).taking("call", "copy"):
        raise MigrationError(
            f"{wanted['class']}: the server does not {'; '.join(left)}. Remove that setting from the wanted schema"
        )


def without_default_compression(planned: JsonObject, stored: JsonObject) -> JsonObject:
    """Return a definition that opts out of DEFAULT_QUANTIZATION where the server applied it against the plan."""
    vectors = vectors_by_name(planned)
    skip = {"skipDefaultQuantization": True}
    for name, _ in compressions(stored) - compressions(planned):
        index = section(vectors.get(name, {}), "vectorIndexConfig")
        if index.keys() & {"bq", "hnsw"}:  # a new index has no such settings, and gets the server's default
            parts = {key: index[key] | skip for key in ("hnsw", "flat") if key in index}
            vectors[name] = vectors[name] | {"vectorIndexConfig": index | (parts or skip)}
    return planned if vectors == vectors_by_name(planned) else with_vectors(planned, vectors)
