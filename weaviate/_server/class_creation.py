"""Creates a class while other programs may create or migrate it too. `ensure`, `apply` and typed writes share this."""

from collections.abc import Callable, Iterable
from functools import partial

from weaviate._core.definitions import (
    NEW_VECTOR,
    VECTOR_KEYS,
    omit,
    reference_targets,
    section,
    with_skipped_dates,
    without_properties,
)
from weaviate._core.marks import CHECKPOINT_MARK, checkpoint_class
from weaviate._core.time_to_live import TimeToLive
from weaviate._server import schema_calls
from weaviate._server.catalog import Catalog, find_class, look_up_class
from weaviate._server.definition_checks import default_vector, with_whole_bm25
from weaviate._server.error_texts import is_rejected_after_storing
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.types import JsonObject


def despite_other_runs(name: str, change: Callable[[], Flow[str | None]]) -> Flow[str | None]:
    """Run the idempotent flow `change()`. Run it again if the server rejects it, and the class has changed meanwhile.

    The flow reports a rejection by raising it, or by returning its description.
    """
    while True:
        before = yield from find_class(name)
        try:
            rejection = yield from change()
        except UnexpectedStatusCodeException as error:
            if not _may_be_from_other_run(error) or (yield from find_class(name)) == before:
                raise
        else:
            if rejection is None or (yield from find_class(name)) == before:
                return rejection


def _may_be_from_other_run(error: MigrationError | UnexpectedStatusCodeException) -> bool:
    """Return True if the server may have rejected a change only because another program has just made it."""
    is_forbidden = getattr(error, "status_code", None) in {401, 403}
    return not is_forbidden and not is_rejected_after_storing(str(error))


def is_freed_by_migration(name: str) -> Flow[bool]:
    """Return True if a class may be missing only because an unfinished migration has freed its name."""
    checkpoint = yield from look_up_class(checkpoint_class(name), follows_alias=False)
    return (checkpoint.definition or {}).get("description") == CHECKPOINT_MARK


def create_without_references(
    connection: BaseConnection, wanted: JsonObject, check_rival: Callable[[JsonObject, JsonObject], None] | None = None
) -> Flow[bool]:
    """Create a class without its cross-reference properties, whose target classes may not exist yet.

    Returns False if another program has just created the class. `check_rival(wanted, stored)` may raise in that case.
    """
    name = wanted["class"]
    unset = [key for key in VECTOR_KEYS if not wanted.get(key)]  # to servers, even `{}` asks for an unnamed vector
    definition = without_properties(omit(wanted, "vectorConfig", *unset), reference_targets(wanted))
    if vectors := section(wanted, "vectorConfig"):
        definition["vectorConfig"] = {name: NEW_VECTOR | vector for name, vector in vectors.items()}
    is_created = True
    sent = with_whole_bm25(with_skipped_dates(definition)) if connection.repairs else definition
    try:
        yield from schema_calls.create_class(sent | default_vector(connection, wanted))
    except (MigrationError, UnexpectedStatusCodeException) as error:  # the class may also have used up the limit
        if not _may_be_from_other_run(error) or not (stored := (yield from find_class(name))):
            raise
        if check_rival:
            check_rival(definition, stored)
        is_created = False
    yield from despite_other_runs(name, partial(schema_calls.add_vectors, name, definition))
    return is_created


def remember_created(connection: BaseConnection, classes: Iterable[JsonObject]) -> None:
    """Let later calls by a class name know the time to live of new classes."""
    for definition in classes:
        if TimeToLive.of(definition):
            # It is not kept under the name alone: queries must not take it for the definition that the server has.
            Catalog.of(connection).keep(("created", definition["class"]), definition)
            connection.apis.caches.classes_with_ttl.add(definition["class"])
