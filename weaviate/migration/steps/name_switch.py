"""Give the name of a class to the class that replaces it.

The objects are already in the copy, a new class with the wanted definition. The name becomes either an alias of the
copy, or a recreated class that is then filled from the copy.

The server can't do that atomically. While the name is free, any write lets auto-schema create a class with that name,
and the server acknowledges the write. The objects of this conflicting class are moved to the copy, and the switch is
retried.
"""

from weaviate._core.definitions import has_tenants, vectors_by_name
from weaviate._server import schema_calls
from weaviate._server.catalog import Inventory, read_inventory
from weaviate.connect.flow import Flow, Pause, concurrently
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException
from weaviate.migration.checkpoints import CheckpointKeeper, IncompleteError
from weaviate.migration.checks.evidence import auto_schema_vectors
from weaviate.migration.checks.refill_checks import create_successor
from weaviate.migration.checks.shard_states import Replicas
from weaviate.migration.gate import Gate, delete_if_half_created
from weaviate.migration.objects.object_access import ObjectAccess
from weaviate.migration.objects.value_conversion import ObjectConverter, convert_all
from weaviate.migration.steps.class_mirror import adopt_properties
from weaviate.types import JsonObject

_ATTEMPTS = 50
_RETRY_SECONDS = 0.002

_CLAIM_SECONDS = 0.025
"""The time between two requests for the free name, if the server is far away. At most `_MOST_CLAIMS` are in flight."""

_MOST_CLAIMS = 8

_SETTLE_SECONDS = 0.05
"""The pause for writes in flight to a conflicting class. It is short, since queries miss the old objects meanwhile."""


class NameSwitch:
    """Switches a class name from the old class (the source) to the class that replaces it (the successor)."""

    def __init__(
        self, keeper: CheckpointKeeper, gate: Gate, replicas: Replicas, version: tuple[int, ...], round_trip: float
    ) -> None:
        self._round_trip = round_trip
        self._keeper = keeper
        self._gate = gate
        self._replicas = replicas
        self._version = version
        self._order = keeper.state.order
        self._is_freeing = False

    def check_alias_permissions(self) -> Flow[None]:
        """Create, move and delete a temporary alias, to detect a missing permission before the source is deleted."""
        if not self._order.refills:
            yield from self._gate.delete_temporary_alias()
            yield from schema_calls.create_alias(self._order.temporary_alias, self._order.copy)
            yield from schema_calls.move_alias(self._order.temporary_alias, self._order.copy)
            yield from self._gate.delete_temporary_alias()

    def begin(self, copy: JsonObject) -> Flow[None]:
        """Take the source class out of use: move its alias, or free its name and try to give it to the replacement.

        The source must be read-only and equal to the copy, the new class that has received the objects. `copy` is the
        definition of the copy.
        """
        order = self._order
        if order.name == order.source or order.refills:
            yield from self._replace(self._gate.free_name(), copy)
        else:
            yield from schema_calls.move_alias(order.name, order.copy)

    def finish(self) -> Flow[None]:
        """Retry until the name leads to the new class, then move all other aliases of the source to the new class.

        If another program has created a class under the name in the meantime, its objects are written to the copy, the
        class with the migrated objects. The other program's class is then deleted.
        """
        order = self._order
        rejection = None
        for _ in range(_ATTEMPTS):
            inventory = yield from read_inventory(self._version)
            yield from self._keeper.check_unless_recent()
            copy = self._gate.own_copy(inventory)
            if (yield from delete_if_half_created(order.name, inventory)):
                continue
            found = inventory.classes.get(order.name)
            if found is not None and not order.is_refilled(found):
                yield from self._remove_conflicting(found, is_hidden=order.name in inventory.aliases)
            elif found is not None or order.name in inventory.aliases:
                if not (yield from self._has_hidden_conflict()):
                    yield from self._move_aliases(inventory)
                    return
            else:
                rejection = yield from self._claim(copy)
        reason = rejection or "other programs create it again and again by writing to it. Pause them"
        raise IncompleteError(
            f"{order.name} is not available: {reason}. Its objects are safe in {order.copy}: apply the schema again"
        )

    def _replace(self, free: Flow[None], copy: JsonObject) -> Flow[None]:
        """Run the flow `free`, which frees the name, and concurrently try to create an alias or class with that name.

        If the creation waited for the response to the delete, a busy writer would always take the name first. For the
        same reason, the requests to a distant server overlap.
        """
        self._is_freeing = True
        count = min(int(self._round_trip / _CLAIM_SECONDS), _MOST_CLAIMS)
        later = [self._claim_after(self._round_trip * number / count, copy) for number in range(1, count)]
        flows: list[Flow[object]] = [self._free(free), self._claim(copy), *later]
        yield from concurrently(flows, len(flows))

    def _claim_after(self, seconds: float, copy: JsonObject) -> Flow[None]:
        yield Pause(seconds)
        if self._is_freeing:
            yield from self._claim(copy)

    def _free(self, free: Flow[None]) -> Flow[None]:
        try:
            yield from free
        finally:
            self._is_freeing = False

    def _claim(self, copy: JsonObject) -> Flow[Exception | None]:
        """Create the alias or the class to refill, and retry while the request that frees the name is in flight.

        Returns None on success, or else the last error.
        """
        order = self._order
        while True:
            is_last = not self._is_freeing
            try:
                if order.refills:
                    yield from create_successor(self._keeper.state, copy)
                else:
                    yield from schema_calls.create_alias(order.name, order.copy)
            except (UnexpectedStatusCodeException, MigrationError) as error:
                if is_last:
                    return error
                yield Pause(_RETRY_SECONDS)
            else:
                return None

    def _has_hidden_conflict(self) -> Flow[bool]:
        """Return True if auto-schema created a class with the same name as the new alias, which hides that class.

        Both can exist because the server checks a name before it queues the schema change.
        """
        order = self._order
        if order.refills or order.name != order.source:
            return False
        # This request changes nothing, but returns only after the queued schema changes are applied.
        yield from schema_calls.move_alias(order.name, order.copy)
        inventory = yield from read_inventory(self._version)
        return order.name in inventory.classes

    def _remove_conflicting(self, conflicting: JsonObject, *, is_hidden: bool) -> Flow[None]:
        """Save the objects of a class that another program created during the switch, then delete that class.

        The objects go to the copy, the new class with the migrated objects. `is_hidden` is True if an alias has the
        same name as the conflicting class.
        """
        name = self._order.name
        if is_hidden:  # the name leads to the copy, so the class is read through a temporary alias
            yield from self._gate.delete_temporary_alias()
            yield from schema_calls.create_alias(self._order.temporary_alias, name)
            conflicting = conflicting | {"class": self._order.temporary_alias}
        copy, saved = yield from self._save_objects(conflicting)
        delete = self._gate.delete_stray(conflicting, saved)
        if is_hidden:
            yield from delete
        else:
            yield from self._replace(delete, copy)

    def _save_objects(self, conflicting: JsonObject) -> Flow[tuple[JsonObject, dict[str, JsonObject]]]:
        """Make a class that another program created during the switch read-only, and write its objects to the copy.

        Returns the definition of the copy, and the objects of the conflicting class by uuid.
        """
        order = self._order
        vectors = vectors_by_name(conflicting).keys()
        unplanned_vectors = vectors - {*order.kept_vectors.values(), *order.drops}
        if has_tenants(conflicting) or (len(vectors) > 1 and unplanned_vectors):
            raise MigrationError(
                f"another program has created {order.name} during the switch. The old objects are safe in "
                f"{order.copy}, and only {order.name} has the later writes: pause its writers and export it with "
                "vectors=True. With that export complete, free the name, apply the schema again, and import the export"
            )
        if self._keeper.state.has_deletes or (yield from schema_calls.may_have_several_nodes()):
            yield from self._keeper.save(doubt="another program created an empty class with its name during the switch")
        if conflicting["class"] == order.name:
            yield from self._replicas.repair(conflicting)
        shards = yield from self._stop_writes(conflicting)
        saved: dict[str, JsonObject] = {}
        while True:
            yield from self._keeper.check()
            definition = yield from schema_calls.read_class(conflicting["class"])
            conflicting = definition | {"class": conflicting["class"]}  # the name may be the temporary alias
            copy = yield from adopt_properties(conflicting, order)
            objects = yield from self._gate.read_stray(conflicting)
            changed = {uuid: item for uuid, item in objects.items() if saved.get(uuid) != item}
            if not changed:
                return copy, saved
            if failed := (yield from self._merge(changed, conflicting, copy)):
                yield from schema_calls.set_shards(order.name, shards, "READY")
                raise MigrationError(
                    f"objects that were written during the switch don't fit the new class. The others are safe in "
                    f"{order.copy}. Correct or delete these in {conflicting['class']}, then apply the schema again",
                    {(None, uuid): reason for uuid, reason in failed.items()},
                )
            saved = objects

    def _stop_writes(self, conflicting: JsonObject) -> Flow[list[str]]:
        """Make a class that another program created during the switch read-only, and return its shard names.

        Waits until the server reports that status.
        """
        for _ in range(_ATTEMPTS):
            shards = yield from schema_calls.read_shards(conflicting["class"])
            if set(shards.values()) == {"READONLY"}:
                return list(shards)
            yield from schema_calls.set_shards(self._order.name, shards, "READONLY")
            yield Pause(_SETTLE_SECONDS)
        raise MigrationError(
            f"auto-schema has created {self._order.name} during the switch, and it does not become read-only. The old "
            f"objects are safe in {self._order.copy}: check that all nodes are up, then apply the schema again"
        )

    def _merge(self, objects: dict[str, JsonObject], conflicting: JsonObject, copy: JsonObject) -> Flow[dict[str, str]]:
        """Write objects of a class that another program created during the switch to the copy, with converted values.

        Returns the reason for each uuid that failed.
        """
        order = self._order
        target = ObjectAccess(copy, None, transfer=self._gate.stray_transfer)
        vectors = auto_schema_vectors(order, conflicting, copy)
        converter = ObjectConverter(conflicting, copy, vectors, order.renames, order.drops)
        contents, failed = convert_all(converter, objects)
        for uuid, content in contents.items():
            if conflicting["class"] == order.temporary_alias:  # programs already write to the copy: keep newer versions
                stored = yield from target.read([uuid])
                if stored and stored[uuid]["lastUpdateTimeUnix"] >= objects[uuid]["lastUpdateTimeUnix"]:
                    continue
            _, rejected = yield from target.write_verified({uuid: content})
            failed |= rejected
        return failed

    def _move_aliases(self, inventory: Inventory) -> Flow[None]:
        order = self._order
        successor = self._order.successor
        for alias, target in inventory.aliases.items():
            if alias == self._order.temporary_alias:
                yield from self._gate.delete_temporary_alias()
            elif target == order.source and order.source != successor:
                yield from schema_calls.move_alias(alias, successor)
