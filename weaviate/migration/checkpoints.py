"""The state of an unfinished copy. It is one object in a class of its own, so that any machine can continue."""

from __future__ import annotations

from dataclasses import asdict, dataclass, field, replace
from typing import TYPE_CHECKING, Any, Literal
from uuid import uuid4

import orjson

from weaviate._core.definitions import has_tenants, section
from weaviate._core.marks import (
    CHECKPOINT_MARK,
    CHECKPOINT_UUID,
    alias_mark,
    copy_mark,
    marked_alias,
    marks_of,
    with_marks,
)
from weaviate._server import schema_calls
from weaviate._server.catalog import send_when_loaded
from weaviate._server.error_texts import is_name_taken, is_uuid_taken
from weaviate.connect import operations
from weaviate.connect.operations import decode_object, expect_success
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException, WeaviateConnectionError
from weaviate.migration.object_access import ObjectAccess

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from weaviate._server.catalog import Inventory
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject

# Later versions recognize interrupted runs by the marks, and by the fields of the classes below.
REFILL_MARK = "Incomplete: `weaviate schema apply` is filling this class from its copy."

FILLED_AT = "filled at "
"""Begins an identity that is a time. No name of a shard has a space."""

_INFERRED = "inferred later"
"""Follows an identity that the run which filled the successor has not stored."""

FORMAT = 2
"""Format 1, of version 0.3.0, has no number. Its copy has no mark, and its order lacks the source's definition."""


class TakenOverError(MigrationError):
    """Another run continues this migration."""


class IncompleteError(MigrationError):
    """The server refused a class or objects, as it does while one of its nodes restarts."""

    may_pass = True


SERVER_ERRORS = (UnexpectedStatusCodeException, WeaviateConnectionError, IncompleteError)


@dataclass(frozen=True)
class CopyOrder:
    """The instructions for replacing one class.

    The objects of `source` go to `copy`. Then `name` becomes an alias of the copy, or with `refills` a new class that
    is filled from it. `request` is the digest of the wanted class.
    """

    request: str
    name: str
    source: str
    copy: str
    refills: bool
    definition: JsonObject
    kept_vectors: dict[str, str]
    renames: dict[str, str]
    drops: list[str]
    source_definition: JsonObject = field(default_factory=dict[str, Any])
    """The source as the plan saw it."""

    @property
    def successor(self) -> str:
        """The class that has the objects in the end."""
        return self.name if self.refills else self.copy

    @property
    def spare_alias(self) -> str:
        """The name of an alias that exists only for a moment."""
        return f"{self.copy}_migration_alias"

    def marked(self, definition: JsonObject) -> JsonObject:
        """Return the copy or the successor with its marks. An alias that the user made does not become ours."""
        name = definition["class"]
        alias = marked_alias(self.source_definition) or (self.name if self.name == self.source else None)
        marks = [copy_mark(self.request, name)] if name == self.copy else []
        if alias is not None and name == self.successor != alias:
            marks.append(alias_mark(alias, name))
        return with_marks(definition, marks)

    def is_copy(self, definition: JsonObject | None) -> bool:
        """Return True if a class has the mark of this order."""
        return definition is not None and copy_mark(self.request, self.copy) in marks_of(definition)


@dataclass(frozen=True)
class Checkpoint:
    """The progress of a copy, and the statuses to restore afterwards."""

    order: CopyOrder
    shards: dict[str, str]
    """The shards of a source without tenants at the start. Their names tell it from later classes of its name."""
    phase: Literal["copy", "switch", "refill", "clean up"] = "copy"
    is_read_only: bool = False
    is_source_gone: bool = False
    inactive_tenants: Sequence[str] = ()
    is_contended: bool = False
    """True if another program was seen to replace objects."""
    refilled_to: Sequence[str] = ("", "")
    """The tenant and the uuid of the last object that is back."""
    refilled_shards: Sequence[str] | None = None
    """The result of `evidence.identify` for the successor. Version 0.4.0 stored only the shards after a refill."""
    read_only_shards: Sequence[str] = ()
    """The shards or tenants of the source that were read-only before the migration."""
    compressed: Sequence[str] = ()
    """The tenants with a trained compression, or "" for the whole class."""
    has_deletes: bool = False
    """True if another program was seen to delete objects."""
    doubt: str = ""
    """A description of the writes of other programs while the class was missing or incomplete.

    The name is part of the stored format.
    """
    keeps_source: bool = False
    format: int = FORMAT


def checkpoint_class(name: str) -> str:
    """Return the name of the class that holds the checkpoint of a class."""
    return f"{name}_migration"


def has_checkpoint_class(name: str, catalog: Inventory) -> bool:
    """Return True if a migration of this class has begun and not ended."""
    return catalog.classes.get(checkpoint_class(name), {}).get("description") == CHECKPOINT_MARK


def read_checkpoint(name: str, catalog: Inventory) -> Flow[Checkpoint | None]:
    """Return the state of the unfinished migration of a class."""
    if not has_checkpoint_class(name, catalog) or (
        yield from schema_calls.is_half_created(checkpoint_class(name), catalog)
    ):
        return None
    stored = yield from _read(checkpoint_class(name))
    return None if stored is None else _decoded(stored["properties"]["state"])


def is_source_in_use(checkpoint: Checkpoint, catalog: Inventory) -> Flow[bool]:
    """Return True if programs still reach the old class. From the moment they don't, only the copy counts."""
    order = checkpoint.order
    found = catalog.classes.get(order.source)
    if found is None or checkpoint.is_source_gone or catalog.resolve(order.name) != order.source:
        return False
    if found.get("description") == REFILL_MARK or has_tenants(found) != has_tenants(order.definition):
        return False
    if has_tenants(found) and checkpoint.phase == "switch" and order.copy in catalog.classes:
        return (yield from is_older_than_copy(found, catalog.classes[order.copy]))
    return (yield from has_shards(found, checkpoint.shards))


def has_shards(definition: JsonObject, shards: Collection[str]) -> Flow[bool]:
    """Return True if a class has these shards, whose names are random. A class with tenants counts as having none."""
    found = {} if has_tenants(definition) else (yield from schema_calls.read_shards(definition["class"]))
    return set(found) == set(shards)


def is_older_than_copy(found: JsonObject, copy: JsonObject) -> Flow[bool]:
    """Tell a source with tenants from a class that a program created in its place: it had a copied object first."""
    tenants, is_empty = (yield from schema_calls.read_tenants(found)), True
    for tenant in filter(None, (yield from schema_calls.active_tenants(copy))):
        if tenants.get(tenant, "HOT") != "HOT":
            continue
        copies = yield from ObjectAccess(copy, tenant).page("", vectors=False)
        originals = (yield from ObjectAccess(found, tenant).page("", vectors=False)) if tenant in tenants else {}
        shared = originals.keys() & copies.keys()
        if any(originals[uuid]["creationTimeUnix"] <= copies[uuid]["lastUpdateTimeUnix"] for uuid in shared):
            return True
        is_empty = is_empty and not copies
    return is_empty


class CheckpointKeeper:
    """Stores the checkpoints of one run. The run that started last owns the migration, and earlier ones stop."""

    def __init__(self, name: str, state: Checkpoint) -> None:
        self.name = name
        self.state = state
        self._class_name = checkpoint_class(name)
        self._owner = f"run {uuid4().hex}"

    def create(self, *, has_class: bool) -> Flow[None]:
        """Store the first checkpoint."""
        name = self._class_name
        text = {"dataType": ["text"], "indexFilterable": False, "indexSearchable": False}
        properties = [{"name": "owner", **text}, {"name": "state", **text}]
        body = {
            "class": name,
            "id": CHECKPOINT_UUID,
            "properties": {"owner": self._owner, "state": _encoded(self.state)},
        }
        try:
            if not has_class:
                yield from schema_calls.create_class(
                    {"class": name, "description": CHECKPOINT_MARK, "vectorizer": "none", "properties": properties}
                )
            expect_success((yield operations.objects_create.build(body=body)), f"Write the state to {name}")
        except UnexpectedStatusCodeException as error:
            if is_name_taken(str(error)) or is_uuid_taken(str(error), CHECKPOINT_UUID):
                raise TakenOverError(f"another run has just begun to change {self.name}: let it finish") from error
            raise

    def take_over(self) -> Flow[None]:
        """Become the owner. The state is read again, because the other run may have been alive until now."""
        stored = yield from _read(self._class_name)
        yield from self._write({"owner": self._owner} | (_missing_identity(stored) if stored else {}))
        state = _decoded((yield from self.check())["state"])
        if state.order != self.state.order:
            raise TakenOverError(f"another run has changed the plan for {self.state.order.name}: start again")
        self.state = state

    def check(self) -> Flow[JsonObject]:
        """Raise `TakenOverError` unless this run is the owner."""
        stored = yield from _read(self._class_name)
        if stored is None or stored["properties"]["owner"] != self._owner:
            raise TakenOverError(f"another run has taken over the migration of {self.state.order.name}: let it finish")
        return section(stored, "properties")

    def save(self, **changes: Any) -> Flow[None]:
        """Change fields of the checkpoint."""
        yield from self.check()
        self.state = replace(self.state, **changes)
        yield from self._write({"state": _encoded(self.state)})

    def _write(self, properties: JsonObject) -> Flow[None]:
        name = self._class_name
        body = {"class": name, "properties": properties}
        response = yield from send_when_loaded(
            name, operations.objects_class_patch.build(name, CHECKPOINT_UUID, body=body)
        )
        if response.status_code == 404:
            raise TakenOverError(f"another run has finished the migration of {self.name}: apply the schema again")
        expect_success(response, f"Write the state to {name}")


def _missing_identity(stored: JsonObject) -> JsonObject:
    """Return the state with an identity for the successor, if an earlier version has filled that and stored none.

    The successor had its objects when the checkpoint was last written. The next write loses that time, so it has to
    store it. After a run that saw writes of others, the time proves nothing: they may have replaced the class.
    """
    state = _decoded(stored["properties"]["state"])
    is_filled = any(state.refilled_to) if state.order.refills else state.phase != "copy"
    if state.refilled_shards or state.doubt or not is_filled:
        return {}
    identity = [f"{FILLED_AT}{stored['lastUpdateTimeUnix']}", _INFERRED]
    return {"state": _encoded(replace(state, refilled_shards=identity))}


def has_own_identity(state: Checkpoint) -> bool:
    """Return True if the run that filled the successor has stored how to recognize it."""
    return bool(state.refilled_shards) and _INFERRED not in (state.refilled_shards or ())


def _encoded(state: Checkpoint) -> str:
    return orjson.dumps(asdict(state)).decode()


def _decoded(text: str) -> Checkpoint:
    fields: JsonObject = {"format": 1} | orjson.loads(text)
    if fields["format"] > FORMAT:
        raise MigrationError(f"a newer version of this client began a migration (format {fields['format']}): use that")
    return Checkpoint(CopyOrder(**fields.pop("order")), **fields)


def _read(class_name: str) -> Flow[JsonObject | None]:
    response = yield from send_when_loaded(class_name, operations.objects_class_get.build(class_name, CHECKPOINT_UUID))
    return None if response.status_code == 404 else decode_object(response, f"Read {class_name}")
