"""What the steps of an import or an update share: the arguments, the destinations, look-ups, and notes."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate._core.arguments import class_name_of
from weaviate._core.uuids import CONTENT
from weaviate._server.catalog import ClassLookUp
from weaviate._write.write import Target, model_of
from weaviate.data.user_models import row_names
from weaviate.files.import_report import Note
from weaviate.files.options.import_request import ImportRequest
from weaviate.files.plan.plan_maker import PlanMaker
from weaviate.files.steps.destination import Destination
from weaviate.files.steps.row_origins import RowOrigins
from weaviate.files.steps.uuid_look_up import UuidLookUp
from weaviate.warnings import warn_caller

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.connect.base_connection import BaseConnection
    from weaviate.files.rows import Layout, Part


class JobContext:
    """The state of a job that outlasts a rehearsal. `main` is set by `begin`, once the source is surveyed.

    `level` is the consistency level of the writes. `is_command` is True for `weaviate import`, where the rows of a
    backup or a file of failed objects go to the class and the tenant that they name. A dry run creates nothing.
    """

    main: Destination

    def __init__(
        self,
        connection: BaseConnection,
        request: ImportRequest,
        say: Callable[[Note], None],
        *,
        level: str | None,
        path: str | None,
        is_export: bool,
        is_command: bool,
        is_dry: bool,
    ) -> None:
        names = row_names(request.given_class, connection)
        is_strict = connection.validation == "schema"
        self.request = replace(request, row_names=names, is_strict=is_strict, is_local=connection.apis.is_local_mode)
        self.connection = connection
        self.path = path
        self.is_command = is_command
        self.is_dry = is_dry
        self.other_destinations: dict[tuple[str, str | None], Destination] = {}
        """The destinations of rows from a backup or a file of failed objects, by class and tenant."""
        self.look_up = UuidLookUp(connection, level)
        self.origins = RowOrigins(self.request, is_command=is_command)
        self._is_export = is_export
        self._level = level
        self._say = say
        self._reported = set[str]()
        self._warned = set[str]()

    def begin(self, main: Destination) -> None:
        """Set the class and tenant that the call names."""
        self.main = main

    @property
    def layout(self) -> Layout:
        """The layout of the source."""
        return self.main.plan.layout

    @property
    def is_copy(self) -> bool:
        """True for an export. Its values were stored by a server, so no rule may refuse or change them."""
        return self._is_export or (bool(self.layout.classes) and not self.request.options.get("schema"))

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
            self._level,
            found=found,
            gets_vectors_later=plan.request.chooses_vectors,
        )

    def say(self, note: Note) -> None:
        """Report a note to the user, unless the same text was already reported."""
        if note.text not in self._reported:
            self._reported.add(note.text)
            self._say(note)

    def warn(self, message: str | Note) -> None:
        """Issue a warning once. It becomes a note on the command line, and in the tasks of Ray."""
        note = Note(message) if isinstance(message, str) else message
        if self.is_command or self.layout.shared is not None:
            self.say(note)
        elif note.text not in self._warned:
            warn_caller(str(note))
            self._warned.add(note.text)

    def destination_of(self, part: Part) -> Destination:
        """Return the destination of a chunk of rows. That is `main`, unless they name their class and tenant.

        Such rows come from a backup or a file of failed objects. They have the columns of an export, so the import's
        options for columns don't apply.
        """
        shard = part.shard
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
