"""Replace a class by a changed one with the same objects: copy, switch, refill if there is no alias, and clean up.

Each step can be repeated, and what it is about to do is in the checkpoint before it does it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate.class_parts import reference_targets, without_properties
from weaviate.connect.flow import Pause
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException, WeaviateBaseError
from weaviate.migration import schema_calls
from weaviate.migration.checkpoints import REFILL_MARK, TakenOverError, is_source_in_use
from weaviate.migration.class_comparison import compare_class
from weaviate.migration.class_mirror import ClassMirror
from weaviate.migration.class_refill import ClassRefill
from weaviate.migration.name_switch import NameSwitch
from weaviate.migration.wanted_schema import WantedClass

if TYPE_CHECKING:
    from collections.abc import Callable
    from contextlib import AbstractContextManager

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow, Steps
    from weaviate.migration.checkpoints import CheckpointKeeper
    from weaviate.types import JsonObject

_ROUNDS = 10

_FEW_CHANGES = 1_000
"""A round with at most this number of changes is short enough to refuse writes for the next."""

_SETTLE_SECONDS = 0.2
"""The time for writes that the server had begun when a class became read-only."""


class ClassReplacement:
    """Carries out the order of a checkpoint. `bar` shows a progress bar with a title."""

    def __init__(
        self,
        connection: BaseConnection,
        keeper: CheckpointKeeper,
        version: tuple[int, ...],
        bar: Callable[[str], AbstractContextManager[Callable[[int], None]]],
    ) -> None:
        self._connection = connection
        self._steps = connection.steps
        self._keeper = keeper
        self._version = version
        self._bar = bar
        self._order = keeper.state.order
        self._mirror = ClassMirror(keeper, version)
        self._switch = NameSwitch(connection, keeper, version)

    def run(self, wanted: WantedClass) -> Steps[None]:
        """Go on from the checkpoint to the end."""
        keeper, order = self._keeper, self._order
        if (yield from self._steps(self._is_source_in_use())):
            yield from self._steps(self._create_copy(wanted))
            yield from self._retire_source()
        if keeper.state.phase == "copy":
            raise MigrationError(f"{order.source} was replaced while it was copied: apply the schema again")
        if keeper.state.phase == "switch":
            yield from self._switch.finish()
        if order.refills and keeper.state.phase != "clean up":
            yield from self._refill()
        yield from self._steps(self._clean_up())

    def discard(self) -> Flow[None]:
        """Give up before the switch: restore the source, and delete the copy."""
        if not (yield from self._is_source_in_use()):
            raise MigrationError(f"another run has switched {self._order.name} meanwhile: apply the schema again")
        yield from self._release()
        catalog = yield from schema_calls.read_catalog(self._version)
        if self._switch.spare_alias in catalog.aliases:
            yield from schema_calls.delete_alias(self._switch.spare_alias)
        if self._order.copy in catalog.classes:
            yield from schema_calls.delete_class(self._order.copy)
        yield from self._keeper.delete()

    def _is_source_in_use(self) -> Flow[bool]:
        return (yield from is_source_in_use(self._keeper.state, (yield from schema_calls.read_catalog(self._version))))

    def _create_copy(self, wanted: WantedClass) -> Flow[None]:
        """Create the copy unless it exists. If the server does not take its definition, nothing is left behind."""
        order, catalog = self._order, (yield from schema_calls.read_catalog(self._version))
        is_deleted = yield from schema_calls.delete_if_half_created(order.copy, catalog)
        is_new = is_deleted or order.copy not in catalog.classes
        try:
            if is_new:
                yield from schema_calls.create_class(order.definition)
            yield from schema_calls.add_vectors(order.copy, order.definition)
            yield from check_settings(wanted, order.copy, self._version)
            yield from self._switch.rehearse()
        except (UnexpectedStatusCodeException, MigrationError):
            if is_new:
                yield from self.discard()
            raise

    def _retire_source(self) -> Steps[None]:
        """Copy the objects and begin the switch. After an error or Ctrl-C, the source takes writes again."""
        is_switching = False
        try:
            yield from self._steps(self._copy())
            copy = yield from self._steps(self._copy_the_rest())
            is_switching = True
            yield from self._switch.begin(copy)
        except GeneratorExit:
            raise
        except BaseException as error:
            # Without a clear refusal, the server may still delete the class, and with it any later write.
            is_refused = isinstance(error, UnexpectedStatusCodeException) and error.status_code < 500
            is_released = False
            try:
                yield from self._steps(self._keeper.check())
                if (is_refused or not is_switching) and (yield from self._steps(self._is_source_in_use())):
                    yield from self._steps(self._release())
                    is_released = True
            except TakenOverError:
                raise
            except WeaviateBaseError:
                pass  # the first error says more
            if self._keeper.state.is_read_only and not is_released:
                error.add_note(f"{self._order.name} may be read-only or missing until the schema is applied again.")
            raise

    def _copy(self) -> Flow[None]:
        """Copy while other programs write, until few changes are left or their number stops falling."""
        if self._keeper.state.phase == "copy":
            yield from self._allow_writes()
        changes = yield from self._round("copy")
        while changes > _FEW_CHANGES:
            before, changes = changes, (yield from self._round("catch up"))
            if changes > before // 2:
                break

    def _copy_the_rest(self) -> Flow[JsonObject]:
        """Make the source read-only, and go on until a whole round finds no change. Return the copy's definition."""
        order, was_quiet = self._order, False
        yield from self._keeper.save(is_read_only=True)
        for _ in range(_ROUNDS):
            yield from schema_calls.set_shards(order.source, (yield from self._mirror.shards()), "READONLY")
            if self._keeper.state.is_contended:
                yield Pause(_SETTLE_SECONDS)
            is_quiet = not (yield from self._round("compare"))
            if is_quiet and (yield from self._mirror.has_all_tenants()):
                # A shard forgets that it is read-only when it is loaded again. Then one quiet round proves too little.
                statuses = (yield from schema_calls.read_shards(order.source)).values()
                if was_quiet or set(statuses) <= {"READONLY"}:
                    copy = yield from self._check_references()
                    yield from self._keeper.save(phase="switch")
                    if (yield from self._mirror.has_all_tenants()):
                        return copy
            was_quiet = is_quiet
        raise MigrationError(
            f"{order.name} keeps changing although it is read-only: pause the programs that add or deactivate "
            "tenants, then apply the schema again"
        )

    def _check_references(self) -> Flow[JsonObject]:
        """Stop if a reference to the class was added since the plan chose an alias. Return the copy's definition."""
        order, catalog = self._order, (yield from schema_calls.read_catalog(self._version))
        for name, definition in catalog.classes.items():
            if not order.refills and any(order.source in each for each in reference_targets(definition).values()):
                raise MigrationError(f"{name} refers to {order.source} now: apply the schema again for a new plan")
        return catalog.classes[order.copy]

    def _round(self, title: str) -> Flow[int]:
        with self._bar(f"{self._order.name}: {title}") as advance:
            return (yield from self._mirror.catch_up(advance))

    def _allow_writes(self) -> Flow[None]:
        if self._keeper.state.is_read_only:
            yield from self._keeper.save(phase="copy")
            yield from schema_calls.set_shards(self._order.source, (yield from self._mirror.shards()), "READY")
            yield from self._keeper.save(is_read_only=False)

    def _release(self) -> Flow[None]:
        """Give the shards and tenants of the source the statuses that they had."""
        yield from self._keeper.check()
        yield from self._allow_writes()
        if self._keeper.state.inactive_tenants:
            yield from self._deactivate_tenants(self._order.source)
            yield from self._deactivate_tenants(self._order.copy)
            yield from self._keeper.save(inactive_tenants=())

    def _deactivate_tenants(self, name: str) -> Flow[None]:
        definition = self._order.definition | {"class": name}
        yield from schema_calls.set_tenants(definition, self._keeper.state.inactive_tenants, "COLD")

    def _refill(self) -> Steps[None]:
        copy = yield from self._steps(schema_calls.read_class(self._order.copy))
        refill = ClassRefill(self._connection, self._keeper, copy)
        if self._keeper.state.phase == "switch":
            yield from self._steps(refill.prepare())
            yield from self._steps(self._keeper.save(phase="refill", is_source_gone=True))
        yield from self._steps(self._check_refilled_class())
        with self._bar(f"{self._order.name}: refill") as advance:
            yield from refill.run(advance)
        yield from self._steps(self._check_refilled_class())

    def _check_refilled_class(self) -> Flow[None]:
        """Go back to the switch if someone deleted the half-filled class, as its objects would be missing."""
        order, catalog = self._order, (yield from schema_calls.read_catalog(self._version))
        if order.name not in catalog.classes or catalog.classes[order.name].get("description") != REFILL_MARK:
            yield from self._keeper.save(phase="switch", refilled_to=("", ""))
            raise MigrationError(
                f"{order.name} was deleted or changed while it was filled. Its objects are safe in {order.copy}: "
                "apply the schema again"
            )

    def _clean_up(self) -> Flow[None]:
        order = self._order
        yield from self._keeper.save(phase="clean up", is_source_gone=True)
        catalog = yield from schema_calls.read_catalog(self._version)
        successor = yield from schema_calls.read_class(order.name if order.refills else order.copy)
        if successor.get("description") == REFILL_MARK:
            yield from schema_calls.update_class(successor | {"description": order.definition.get("description", "")})
        yield from self._deactivate_tenants(successor["class"])
        for name in (order.source, order.copy):
            if name in catalog.classes and name not in {order.name, successor["class"]}:
                yield from schema_calls.delete_class(name)
        yield from self._keeper.delete()


def check_settings(wanted: WantedClass, name: str, version: tuple[int, ...]) -> Flow[None]:
    """Raise `MigrationError` if the server accepted settings without storing them. Each run would try again."""
    expected = WantedClass(without_properties(wanted.definition, reference_targets(wanted.definition)), {})
    if left := compare_class(expected, (yield from schema_calls.read_class(name)), version).taking("call", "copy"):
        raise MigrationError(
            f"{wanted.name}: the server does not {'; '.join(left)}. Remove that setting from the wanted schema"
        )
