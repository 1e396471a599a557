"""The shared state of the steps of an import or an update: the arguments, the destinations, look-ups, and notes."""

from abc import ABC, abstractmethod
from collections.abc import Callable
from dataclasses import KW_ONLY, dataclass, replace
from typing import Any

from weaviate._core.arguments import class_name_of
from weaviate._core.uuids import CONTENT
from weaviate._given.typed_objects import model_of
from weaviate._given.user_models import row_names
from weaviate._server.catalog import ClassLookUp, ClassReads
from weaviate._write.write import Target
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.files.import_report import Note
from weaviate.files.options.import_request import ImportRequest
from weaviate.files.plan.plan_maker import PlanMaker
from weaviate.files.rows import Layout, RowShard
from weaviate.files.steps.destination import Destination, ReadPart
from weaviate.files.steps.row_origins import RowOrigins
from weaviate.files.steps.uuid_look_up import UuidLookUp


@dataclass(eq=False)
class JobContext:
    """The state of a job that outlasts a rehearsal. `begin` sets `main`, once the source is surveyed."""

    connection: BaseConnection
    request: ImportRequest
    report: Callable[[Note], None]
    level: str | None
    """The consistency level of the writes."""
    rate: float | None
    """The most texts that a model gets per minute."""
    block: Any
    """The engine of the caller's `with client.batch` block, if that has unsent items."""
    _: KW_ONLY
    is_dry: bool
    is_command: bool = False
    """True for `weaviate import`, where the rows of a backup go to the class and the tenant that they name."""

    def __post_init__(self) -> None:
        connection = self.connection
        names = row_names(self.request.given_class, connection)
        is_strict, is_local = connection.validation == "schema", connection.apis.is_local_mode
        self.request = replace(self.request, row_names=names, is_strict=is_strict, is_local=is_local)
        self.other_destinations: dict[RowShard, Destination] = {}
        """The destinations of rows from a backup or a file of failed objects, by class and tenant."""
        self.look_up = UuidLookUp(connection, self.level)
        self.origins = RowOrigins(self.request, is_command=self.is_command)
        self.first_reads = ClassReads()
        self._reported = set[str]()

    def shared[T](self, flow: Flow[T]) -> Flow[T]:
        """Run a flow that reads before the first write, and send no request that the job has just had answered."""
        return self.first_reads.share(self.connection.apis, flow)

    def begin(self, main: Destination, *, is_export: bool) -> None:
        """Set the class and tenant that the call names. `is_export` is True if the rows come from an `Export`."""
        self.main = main
        self.is_copy = is_export or (bool(self.layout.classes) and not self.request.options.get("schema"))
        """True for an export. Its values were stored by a server, so no rule may refuse or change them."""

    @property
    def layout(self) -> Layout:
        """The layout of the source."""
        return self.main.plan.layout

    @property
    def is_eager(self) -> bool:
        """True if rows are looked up without waiting for more, as those of an update from a generator are."""
        return self.request.policy.is_eager and self.layout.is_stream

    def deferrable_references(self, destination: Destination) -> list[str]:
        """Return the reference properties that may have later targets, and are then stored after their object.

        A missing target in another property fails its row.
        """
        references = destination.reader.references
        if self.is_command or self.layout.classes:
            return list(references)
        if self.layout.is_stream:
            return []
        own_class = (destination.plan.definition or {}).get("class")
        return [name for name, classes in references.items() if own_class in classes]

    def target_of(self, destination: Destination) -> Target:
        """Return a destination as the rules for writes know it."""
        plan = destination.plan
        found = ClassLookUp(plan.definition, may_exist=True) if plan.definition else None
        model = model_of(None, plan.request.given_class)
        return Target(
            self.connection,
            plan.request.policy.kind,
            destination.class_name,
            model,
            destination.tenant,
            self.level,
            found=found,
            is_dry=self.is_dry,
            gets_vectors_later=plan.request.chooses_vectors,
        )

    def say(self, note: Note) -> None:
        """Report a note to the user, unless the same text was already reported."""
        if note.text not in self._reported:
            self._reported.add(note.text)
            self.report(note)

    def destination_of(self, shard: RowShard | None) -> Destination:
        """Return the destination of a chunk of rows. That is `main`, unless they name their class and tenant.

        Such rows come from a backup or a file of failed objects. They have the columns of an export, so the import's
        options for columns don't apply.
        """
        if shard is None:
            return self.main
        self.origins.check_file([shard])  # the survey of a pipe sees only the first rows
        request = self.request
        key = (request.class_name, request.tenant)
        if self.is_command:
            key = (class_name_of(shard[0]), shard[1] or request.tenant)
        if key not in self.other_destinations:
            class_name, tenant = key
            uuid = CONTENT if request.uuid == CONTENT else None
            own = ImportRequest(class_name, uuid, None, tenant, is_local=request.is_local)
            maker = PlanMaker(self.layout, own, ClassLookUp(None, may_exist=False))
            self.other_destinations[key] = Destination(maker, knows_class=False, may_have_objects=False)
        return self.other_destinations[key]


class Step(ABC):
    """A look-up or a check that may send requests, and so takes many chunks of rows at once."""

    def __init__(self, job: JobContext) -> None:
        self._job = job

    def applies_to(self, destination: Destination, /) -> bool:  # noqa: ARG002
        """Return True if the rows of this plan may need the step. Otherwise it never sees them."""
        return True

    def wants(self, read: ReadPart, /) -> bool:  # noqa: ARG002
        """Return True if a chunk must wait for `run`."""
        return True

    @abstractmethod
    def run(self, parts: list[ReadPart]) -> Flow[list[ReadPart]]:
        """Correct the chunks that wait, and return those that go on."""
