"""Tell the user which changes took effect before a run of `schema.apply` failed."""

from collections.abc import Iterator, Mapping, Sequence

from weaviate._core.time_to_live import TimeToLive
from weaviate._server.catalog import Inventory, read_inventory
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.migration.definitions.class_comparison import compare_class
from weaviate.migration.definitions.wanted_schema import WantedClass
from weaviate.migration.migration_plan import ClassPlan
from weaviate.migration.steps.class_replacement import ClassReplacement
from weaviate.migration.steps.replacement_states import State


class RunOutcome:
    """Records the plans of a run, and finds out after an error which of their changes took effect.

    It reads the server's schema for that, because the responses of the run prove nothing. The server can store half of
    an update and report success, or carry out a request whose response is lost.
    """

    def __init__(self) -> None:
        self.finished: set[str] = set()
        """The classes whose changes the server has all confirmed."""
        self.switched: set[str] = set()
        """The classes that a copy has replaced."""
        self._switching: set[str] = set()
        self._states: list[str] = []
        self._plans: dict[str, ClassPlan] = {}
        self._wanted: dict[str, WantedClass] = {}
        self._before: Inventory | None = None

    @property
    def has_begun(self) -> bool:
        """True if the run may have written to the server."""
        return self._before is not None

    def begin(self, plans: Sequence[ClassPlan], classes: Sequence[WantedClass], inventory: Inventory) -> None:
        """Record plans that are about to be carried out. `inventory` has the server's classes at that moment."""
        self._before = self._before or inventory
        self._states.clear()
        self._switching.clear()
        self._plans |= {plan.name: plan for plan in plans}
        self._wanted |= {each.name: each for each in classes}
        self.switched -= {plan.name for plan in plans}

    def stop(self, unfinished: Mapping[str, ClassReplacement]) -> None:
        """Record the state in which an error leaves the classes that are being replaced."""
        for name, replacement in unfinished.items():
            if text := replacement.describe():
                self._states.append(text)
            if replacement.state is State.SWITCHED:
                self.switched.add(name)
            elif text and not replacement.state.is_in_use:
                self._switching.add(name)

    def read_notes(self) -> Flow[list[str]]:
        """Return the sentences that tell the user which changes took effect, according to the server's schema.

        If the server is down, this method does not wait, and returns `confirmed_notes`.
        """
        before = self._before
        assert before is not None
        try:
            now = yield from read_inventory(before.version)
        except WeaviateBaseError:
            return self.confirmed_notes()
        notes = [note for plan in self._plans.values() for note in self._notes_on(plan, before, now)]
        return [*notes, *self._states] or ["So far, no change took effect."]

    def confirmed_notes(self) -> list[str]:
        """Return the sentences that tell the user which changes the server has confirmed. Sends no request."""
        notes = [f"All changes of {name} took effect." for name in self._plans if name in self.finished]
        unknown = [
            name
            for name, plan in self._plans.items()
            if name not in self.finished and (plan.order is None or name in self.switched)
        ]
        if unknown:
            notes.append(f"Changes of {', '.join(unknown)} may have taken effect: schema diff shows what is left.")
        return [*notes, *self._states]

    def _notes_on(self, plan: ClassPlan, before: Inventory, now: Inventory) -> Iterator[str]:
        old = before.find(plan.name)
        new = now.find(plan.name)
        changes = list(_discarded_copy(plan, before, now))
        if new is None or plan.name in self._switching:  # the name may lead to a class that auto-schema has created
            new = old
        elif plan.name in self.switched:
            left = compare_class(self._wanted[plan.name], new, now.version).taking("call", "copy")
            changes += [each.text for each in plan.changes if each.takes != "nothing" and each.text not in left]
        elif old is None:
            changes.append("create the class")
        else:
            reached = WantedClass(new, {}, self._wanted[plan.name].drops)
            changes += compare_class(reached, old, now.version).taking("call", "copy")
        if changes:
            yield f"These changes of {plan.name} took effect: {'; '.join(changes)}."
        ttl = TimeToLive.of(new or {})
        if ttl and ttl != TimeToLive.of(old or {}):
            yield f"Each object of {plan.name} now expires {ttl}."


def _discarded_copy(plan: ClassPlan, before: Inventory, now: Inventory) -> Iterator[str]:
    if plan.interrupted and not plan.is_continued:
        copy = plan.interrupted.order.copy
        if copy in before.classes and copy not in now.classes:
            yield f"delete the unfinished copy {copy}"
