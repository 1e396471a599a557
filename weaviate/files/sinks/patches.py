"""Applies the change of an update to one object: a patch, or in an upsert a creation."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING, Any, Literal, NamedTuple

from weaviate._core.definitions import omit, section
from weaviate._core.objects import ExtraRow, vector_argument, vectors_of
from weaviate._given.object_kinds import traits_of
from weaviate._given.typed_objects import Sent, model_of
from weaviate._objects import objects
from weaviate._objects.expired_objects import ExpiredObjectError, ExpiringClass
from weaviate._objects.kept_vectors import KeptVectors
from weaviate._server.catalog import ClassNotLoadedError
from weaviate._server.error_texts import EXISTS, is_tenant_missing
from weaviate._write.write import Kind, Target
from weaviate.classes.record import Model
from weaviate.connect import operations
from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Flow
from weaviate.connect.operations import Operation, expect
from weaviate.connect.transport import Response
from weaviate.exceptions import (
    HasStatusAndBody,
    ObjectAlreadyExistsException,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
)
from weaviate.files.options.import_request import ImportRequest
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.classes.record_writes import Patch


class Change(NamedTuple):
    """The patch for one object, and the references to replace.

    `number` is the zero-based index of the row or match. `creation` is the body that an upsert sends if the object does
    not exist. `error` is set if the row in `body` can't be sent. `expiring` is set in an upsert whose object may
    have expired.

    `sent` and `patch` are set for a typed object. `own_uuids` are the uuids to try before the one that its key gives.
    `queued_targets` are the uuids of the unfinished rows that the row of an upsert referred to when it was queued.
    `extra_row` is set for a row of `with_extra_properties`.
    `for_matches` is the argument `changes` of an update by a filter, as the program gave it.
    `embedded` has the properties that each `Embed` of the call reads, by the name of its vector.

    `needs_look_up` is True until the row is compared with its object. With `may_skip`, that takes the equal values out
    of the patch. `is_unchanged` is True if nothing is left to write. `is_indexed` is True if a check has shown that no
    index lacks the object. `is_new` is True if the row of an upsert has neither an object nor an earlier row.
    """

    number: int
    body: JsonObject
    references: Mapping[str, list[JsonObject]]
    sent: Sent | None = None
    creation: JsonObject | None = None
    error: Exception | None = None
    line: int | None = None
    size: int = 0
    expiring: ExpiringClass | None = None
    own_uuids: Sequence[str] = ()
    patch: Patch | None = None
    queued_targets: Sequence[str] = ()
    extra_row: ExtraRow | None = None
    for_matches: object = None
    embedded: Mapping[str, Collection[str]] | None = None
    needs_look_up: bool = False
    may_skip: bool = False
    is_unchanged: bool = False
    is_indexed: bool = False
    is_new: bool = False

    @property
    def typed(self) -> Model | None:
        """The row, if it is a typed object."""
        return self.sent.model if self.sent else None

    @property
    def is_empty(self) -> bool:
        """True if there is nothing to change."""
        return not (self.body["properties"] or self.references or "vector" in self.body or "vectors" in self.body)

    @property
    def whole_body(self) -> JsonObject:
        """The body with the references added to its properties."""
        return {**self.body, "properties": {**self.body["properties"], **self.references}}

    def targets(self) -> list[str]:
        """Return the uuids of the objects that must exist before an upsert."""
        references = dict(self.references)
        if self.typed:  # it is created with all its references, changed or not
            from weaviate.classes.record_writes import references_for_creation

            references |= references_for_creation(self.typed)
        return [each["beacon"].rpartition("/")[2] for beacons in references.values() for each in beacons]

    def refuse_incomplete_patch(self) -> None:
        """Raise `ValueError` if an existing object would get less than the program has set."""
        if self.typed and self.patch:
            self.patch.refuse(self.typed)


@dataclass(frozen=True, slots=True)
class Failure:
    """The reason why a change failed, and the number of attempts.

    `stored` is False if the server did not apply the change, and None if it may have applied it. It is never True.
    `placeholders` has the values that were stored in place of None, by the first of two patches.
    """

    error: Exception
    attempts: int
    stored: bool | None
    placeholders: JsonObject | None = None

    @property
    def reason(self) -> str:
        """The text of the error. It also names the placeholders that may still be stored."""
        if not self.placeholders:
            return str(self.error)
        return f"{self.error} The object may have {self.placeholders} in place of None. Repeat its update."


type Outcome = Literal["created", "updated", "unchanged"] | Failure

IN_FLIGHT = Failure(WeaviateBaseError("the update stopped before the server's response"), 1, stored=None)


@dataclass(frozen=True, slots=True)
class Patches:
    """Applies changes to the objects of one class. `target` has that class, unless it is missing or hidden.

    `creation` returns the body that creates the object of a change. `exists_after_all` checks a 404 again, by the
    class, tenant and uuid. It is None if the class has no objects.
    """

    target: Target
    request: ImportRequest
    vectors: KeptVectors
    creation: Callable[[Change], JsonObject]
    exists_after_all: Callable[[str, str | None, str], Flow[bool]] | None

    @property
    def definition(self) -> JsonObject | None:
        """The class, or None if it is missing or hidden."""
        return self.target.found.definition if self.target.found else None

    def find_living(self, changes: list[Change]) -> Flow[list[Change]]:
        """Return the changes, without `expiring` where one query for all of them shows that the object lives."""
        living: set[tuple[ExpiringClass | None, str]] = set()
        for expiring in {change.expiring for change in changes if change.expiring}:
            uuids = [change.body["id"] for change in changes if change.expiring == expiring]
            with suppress(WeaviateBaseError):  # each object is then read alone
                shown = yield from expiring.shown(uuids)
                living.update((expiring, uuid) for uuid in shown)
        return [it._replace(expiring=None) if (it.expiring, it.body["id"]) in living else it for it in changes]

    def _make_room(self, change: Change, *, dry_run: bool = False) -> Flow[bool]:
        """Remove an expired object that is in the way of an upsert. Return True if the uuid is known to be free.

        If the row is not enough for a new object, its error is raised, and the expired object stays.
        """
        if change.expiring is None:
            return False
        try:
            check = partial(self.creation, change)
            return (yield from change.expiring.make_room(change.body["id"], check, dry_run=dry_run))
        except ExpiredObjectError:
            if not change.expiring.is_renewed_by(change.body["properties"]):
                raise
            return False

    def locate(self, change: Change) -> Flow[Change]:
        """Return the change for the first of its `own_uuids` that may have an object, or else the change as it is."""
        for uuid in change.own_uuids:
            body = change.body | {"id": uuid}
            if (yield from self._may_exist(body)):
                return change._replace(body=body)
        return change

    def _may_exist(self, body: JsonObject) -> Flow[bool]:
        response = yield self._head(body)
        if self._is_missing(body, response):
            yield from self._check_missing(body, response)
            return False
        if response.status_code >= 429:  # the patch reports other errors, and needs no permission to read
            expect(response, f"Update object {body['id']}", *EXISTS)
        return True

    def _head(self, body: JsonObject) -> Operation[Any]:
        return operations.objects_class_head.build(
            body["class"], body["id"], consistency_level=self.target.level, tenant=body.get("tenant")
        )

    def _is_missing(self, body: JsonObject, head: Response) -> bool:
        """Return True if the response to a HEAD shows no object, or no tenant where a write would create one."""
        creates_tenants = section(self.definition or {}, "multiTenancyConfig").get("autoTenantCreation")
        return head.status_code == 404 or bool(head.status_code == 422 and creates_tenants and "tenant" in body)

    def apply(self, change: Change, stored_placeholders: JsonObject) -> Flow[bool]:
        """Patch an object, or create it in an upsert. Return True if it was created. The operation is idempotent.

        For `stored_placeholders`, see `KeptVectors.patch`.
        """
        if change.is_new and (yield from self._create(change)):
            return True
        change = yield from self.locate(change)
        change = change._replace(body=(yield from self._checked("bulk patch", change.body, change)))
        if (yield from self._make_room(change)):
            yield from self._check_missing(change.body, Response(404))
        elif (yield from self._patch_if_found(change, stored_placeholders)):
            return False
        if (yield from self._create(change)):
            return True
        yield from self._patch(change, stored_placeholders)
        return False

    def _create(self, change: Change) -> Flow[bool]:
        """Create an object. Return False if another client has created it in the meantime."""
        creation = yield from self.checked_creation(change)
        try:
            yield from objects.create_object(self.target.connection.apis, creation, self.target.level, change.sent)
        except ObjectAlreadyExistsException:
            return False
        return True

    def checked_creation(self, change: Change) -> Flow[JsonObject]:
        """Return the body that creates the object of a change, after the rules for writes."""
        return self._checked("create", self.creation(change), change)

    def _checked(self, kind: Kind, body: JsonObject, change: Change) -> Flow[JsonObject]:
        given: object = change.typed if change.extra_row is None else change.extra_row
        if change.for_matches is not None:
            kind, given = "filter patch", change.for_matches
        model = model_of(given, self.request.given_class)
        is_dry = self.target.is_dry or "id" not in body
        tenant = body.get("tenant")
        target = replace(self.target, kind=kind, model=model, tenant=tenant, is_dry=is_dry, embedded=change.embedded)
        body, _ = yield from objects.checked_body(target, body, vector_argument(vectors_of(body)), traits_of(given))
        return body

    def check_for_matches(self, change: Change) -> Flow[None]:
        """Run the rules on the values for a filter, before any match is written. Raises `WriteRefusedError`."""
        yield from self._checked("filter patch", omit(change.body, "id"), change)

    def _patch(self, change: Change, stored_placeholders: JsonObject) -> Flow[None]:
        change.refuse_incomplete_patch()
        apis, level = self.target.connection.apis, self.target.level
        return self.vectors.patch(apis, change.body, change.references, level, change.sent, stored_placeholders)

    def _patch_if_found(self, change: Change, stored_placeholders: JsonObject) -> Flow[bool]:
        """Patch an object. Return False if it is missing, and an upsert should create it."""
        if change.patch and change.patch.left_out and not (yield from self._may_exist(change.body)):
            return False  # the patch would be refused, but a new object gets all values
        try:
            yield from self._patch(change, stored_placeholders)
        except UnexpectedStatusCodeException as error:
            if not (self.request.creates and (error.status_code == 404 or is_tenant_missing(str(error)))):
                raise
            yield from self._check_missing(change.body, error.response)
            return False
        return True

    def check(self, change: Change) -> Flow[bool]:
        """Do a dry run of `apply`: return True if an upsert would create the object, and False if the object exists.

        Raises the errors that can be detected without a write, for example if the object is missing without `upsert`.
        """
        change = yield from self.locate(change)
        body = yield from self._checked("bulk patch", change.body, change)
        encode_json(change.whole_body, "changes")
        response = yield self._head(body)
        if response.status_code in EXISTS and (yield from self._make_room(change, dry_run=True)):
            return True
        is_missing = self._is_missing(body, response)
        if is_missing and self.request.creates:
            yield from self._check_missing(body, response)
            self.creation(change)
        else:
            action = f"Update object {body['id']}"
            if is_missing:
                action += ", which does not exist"
            expect(response, action, *EXISTS)
            change.refuse_incomplete_patch()
        return is_missing

    def _check_missing(self, body: JsonObject, response: HasStatusAndBody) -> Flow[None]:
        """Raise `ClassNotLoadedError` if the server returned 404 for an object that does exist.

        A node that is starting can return such a 404. It would also let the upsert overwrite the existing object.
        """
        if response.status_code != 404 or not self.exists_after_all:
            return
        exists = yield from self.exists_after_all(body["class"], body.get("tenant"), body["id"])
        if exists:
            raise ClassNotLoadedError.of(body["class"], response)
