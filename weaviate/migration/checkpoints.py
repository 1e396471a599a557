"""The state of an unfinished copy. It is one object in a class of its own, so that any machine can continue."""

from __future__ import annotations

from dataclasses import asdict, dataclass, replace
from typing import TYPE_CHECKING, Any, Literal
from uuid import uuid4

import orjson

from weaviate.class_parts import has_tenants
from weaviate.connect import operations
from weaviate.connect.operations import decode_object, expect_success
from weaviate.exceptions import MigrationError
from weaviate.migration import schema_calls

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.connect.flow import Flow
    from weaviate.migration.schema_calls import Catalog
    from weaviate.types import JsonObject

# Later versions recognize interrupted runs by these texts, and by the fields of the classes below.
CHECKPOINT_MARK = "The state of an unfinished `weaviate schema apply`. Run it again to finish."
REFILL_MARK = "Incomplete: `weaviate schema apply` is filling this class from its copy."

_UUID = "00000000-0000-4000-8000-000000000001"


class TakenOverError(MigrationError):
    """Another run continues this migration."""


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


def checkpoint_class(name: str) -> str:
    """Return the name of the class that holds the checkpoint of a class."""
    return f"{name}_migration"


def has_checkpoint_class(name: str, catalog: Catalog) -> bool:
    """Return True if a migration of this class has begun and not ended."""
    return catalog.classes.get(checkpoint_class(name), {}).get("description") == CHECKPOINT_MARK


def read_checkpoint(name: str, catalog: Catalog) -> Flow[Checkpoint | None]:
    """Return the state of the unfinished migration of a class."""
    stored = (yield from _read(checkpoint_class(name))) if has_checkpoint_class(name, catalog) else None
    if stored is None:
        return None
    fields = orjson.loads(stored["state"])
    return Checkpoint(CopyOrder(**fields.pop("order")), **fields)


def is_source_in_use(checkpoint: Checkpoint, catalog: Catalog) -> Flow[bool]:
    """Return True if programs still reach the old class. From the moment they don't, only the copy counts."""
    order = checkpoint.order
    found = catalog.classes.get(order.source)
    if found is None or checkpoint.is_source_gone or catalog.resolve(order.name) != order.source:
        return False
    if found.get("description") == REFILL_MARK or has_tenants(found) != has_tenants(order.definition):
        return False
    return has_tenants(found) or (yield from schema_calls.read_shards(order.source)).keys() == checkpoint.shards.keys()


class CheckpointKeeper:
    """Stores the checkpoints of one run. The run that started last owns the migration, and earlier ones stop."""

    def __init__(self, name: str, state: Checkpoint) -> None:
        self.state = state
        self._class_name = checkpoint_class(name)
        self._owner = f"run {uuid4().hex}"

    def create(self, catalog: Catalog) -> Flow[None]:
        """Store the first checkpoint."""
        name = self._class_name
        if name not in catalog.classes or (yield from schema_calls.delete_if_half_created(name, catalog)):
            text = {"dataType": ["text"], "indexFilterable": False, "indexSearchable": False}
            properties = [{"name": "owner", **text}, {"name": "state", **text}]
            yield from schema_calls.create_class(
                {"class": name, "description": CHECKPOINT_MARK, "vectorizer": "none", "properties": properties}
            )
        body = {"class": name, "id": _UUID, "properties": {"owner": self._owner, "state": _encoded(self.state)}}
        expect_success((yield operations.objects_create.build(body=body)), f"Write the state to {name}")

    def take_over(self) -> Flow[None]:
        """Become the owner. The state is read again, because the other run may have been alive until now."""
        yield from self._write({"owner": self._owner})
        fields = orjson.loads((yield from self.check())["state"])
        if CopyOrder(**fields.pop("order")) != self.state.order:
            raise TakenOverError(f"another run has changed the plan for {self.state.order.name}: start again")
        self.state = Checkpoint(self.state.order, **fields)

    def check(self) -> Flow[JsonObject]:
        """Raise `TakenOverError` unless this run is the owner."""
        stored = yield from _read(self._class_name)
        if stored is None or stored["owner"] != self._owner:
            raise TakenOverError(f"another run has taken over the migration of {self.state.order.name}: let it finish")
        return stored

    def save(self, **changes: Any) -> Flow[None]:
        """Change fields of the checkpoint."""
        yield from self.check()
        self.state = replace(self.state, **changes)
        yield from self._write({"state": _encoded(self.state)})

    def delete(self) -> Flow[None]:
        """End the migration."""
        yield from schema_calls.delete_class(self._class_name)

    def _write(self, properties: JsonObject) -> Flow[None]:
        name = self._class_name
        response = yield operations.objects_class_patch.build(
            name, _UUID, body={"class": name, "properties": properties}
        )
        expect_success(response, f"Write the state to {name}")


def _encoded(state: Checkpoint) -> str:
    return orjson.dumps(asdict(state)).decode()


def _read(class_name: str) -> Flow[JsonObject | None]:
    response = yield operations.objects_class_get.build(class_name, _UUID)
    return None if response.status_code == 404 else decode_object(response, f"Read {class_name}")["properties"]
