"""`delete_missing`: after an import or an upsert, deletes the objects of a scope that its source lacks."""

from collections.abc import Sequence
from typing import Any

from weaviate._core.arguments import batched, count_text
from weaviate._core.definitions import expiry_filter, expiry_property
from weaviate._core.uuids import CONTENT, PackedUuids
from weaviate._given.typed_checks import check_typed_arguments
from weaviate._scan.delete_results import count_of
from weaviate._scan.deletion import Deletion
from weaviate._scan.object_reader import WriteTargets
from weaviate._server.catalog import look_up_class
from weaviate._server.error_texts import is_tenant_missing
from weaviate._server.patience import Patience
from weaviate._write.write import way_to_accept
from weaviate.batch.results import FailedItem
from weaviate.connect.flow import Flow
from weaviate.connect.transport import extend_message
from weaviate.exceptions import BatchError, WeaviateBaseError, WriteRefusedError
from weaviate.files.steps.job_context import JobContext
from weaviate.files.steps.row_keys import RowKeys
from weaviate.types import JsonObject

_UUIDS_PER_REQUEST = 1000

_EVERY_OBJECT = {"path": ["id"], "operator": "Like", "valueText": "*"}

_ERASED_VALUES = "erased-values"
_MASS_DELETE = "mass-delete"
_FEWEST_GUARDED = 20
"""A class with fewer objects may shrink by any share."""


def missing_objects_of(job: JobContext) -> MissingObjects | None:
    """Return the deletes of a job, or None if it has no `delete_missing`."""
    return None if job.request.delete_missing is None else MissingObjects(job)


class MissingObjects:
    """Lists the scope before the source is read, so that an object which another program adds meanwhile stays.

    A dry run only counts what it would delete. If `keys` is set, the job must add each valid row to it.
    """

    def __init__(self, job: JobContext) -> None:
        self.deleted = 0
        self.keys: RowKeys | None = None
        self._job = job
        self._name = job.request.class_name
        self._tenant = job.request.tenant
        self._title = "the import" if job.request.policy.kind == "import" else "the update"
        self._where = _filter_of(job.request.delete_missing)
        check_typed_arguments(job.request.given_class, job.request.delete_missing)
        self._used = PackedUuids()
        self._listed = set[str]()
        self._definition: JsonObject = {}

    def list_scope(self) -> Flow[None]:
        """Note the objects that may be deleted. A class or tenant that does not exist has none."""
        found = yield from look_up_class(self._name)
        if not found.may_exist:
            return
        self._definition = found.definition or {}
        yield from _refuse_patterns_of_words(self._where, self._name, self._definition)
        try:
            self._listed = yield from self._list()
        except WeaviateBaseError as error:
            if not is_tenant_missing(str(error)):
                raise
        request = self._job.request
        has_named_key = request.uuid and request.uuid != CONTENT and not callable(request.uuid)
        may_erase = request.if_exists == "replace" or _ERASED_VALUES in self._job.connection.accepted
        if self._listed and has_named_key and not may_erase:
            self.keys = RowKeys(self._job, self._definition)

    def _list(self) -> Flow[set[str]]:
        targets = WriteTargets(
            self._job.connection,
            self._name,
            where=self._where,
            exact=True,
            tenant=self._tenant,
            consistency_level=self._job.level or "QUORUM",
            patience=Patience(self._job.connection, self._title),
            deletes=True,
        )
        uuids = set[str]()
        while page := (yield from targets.next_uuids()):
            uuids.update(map(str.lower, page))
        return uuids

    def keep(self, uuids: list[str]) -> None:
        """Note that the source has rows with these uuids."""
        self._used.extend(uuids)

    def delete(self, failed: Sequence[FailedItem], replaced: int) -> Flow[None]:
        """Delete the listed objects that have no row, unless the source may be incomplete or for another scope."""
        if failed:
            error = BatchError(failed)
            extend_message(error, f"delete_missing has deleted nothing: correct these rows, and repeat {self._title}")
            raise error
        missing = self._listed
        before = len(missing)
        missing.difference_update(self._used)
        if not missing:
            return
        self._refuse_shared_keys(replaced)
        has_row_in_scope = bool(self._used)
        if self._where is not None:  # a row or another program may have moved objects
            in_scope = yield from self._list()
            missing &= in_scope
            if not self._job.is_dry:  # a dry run has stored no row
                has_row_in_scope = not in_scope.isdisjoint(self._used)
        if missing and not has_row_in_scope:
            raise WriteRefusedError(
                f"delete_missing would delete all {count_text(len(missing))} of its scope, because no row is in it. "
                f"Nothing was deleted. If you mean that, call {self._call_that_deletes_all()}"
            )
        if self._where is None and 2 * len(missing) > before:
            yield from self._refuse_short_source(before, missing)
        yield from self._refuse_objects_with_rows(sorted(missing))
        if self._job.is_dry:
            self.deleted = len(missing)
        else:
            yield from self._delete(sorted(missing))

    def _refuse_short_source(self, before: int, missing: set[str]) -> Flow[None]:
        """Raise if less than half as many objects would be left. A source that was cut off looks complete."""
        after = len(set(self._used))
        if before < _FEWEST_GUARDED or 2 * after >= before or _MASS_DELETE in self._job.connection.accepted:
            return
        before -= yield from self._count_expired(missing)
        if 2 * after < before:
            place = self._name if self._tenant is None else f"the tenant {self._tenant!r} of {self._name}"
            raise WriteRefusedError(
                f"delete_missing would shrink {place} from {before:,} objects to {after:,}, so the source may be "
                f"incomplete. Nothing was deleted. If you mean it, use {way_to_accept(_MASS_DELETE)}"
            )

    def _refuse_objects_with_rows(self, missing: list[str]) -> Flow[None]:
        """Raise if an object is missing only because its uuid does not come from its key, and it would lose values."""
        if self.keys and (losses := (yield from self.keys.losses(missing))):
            uuid, row_uuid, values = losses[0]
            others = f" The same holds for {count_text(len(losses) - 1, 'other object')}." if losses[1:] else ""
            raise WriteRefusedError(
                f"delete_missing would delete the object {uuid} with {', '.join(values)}, although a row has its key. "
                f"That key leads to the uuid {row_uuid}.{others} Nothing was deleted. Copy the values there, and "
                "delete the old object. Create objects with the uuid that weaviate.util.key_uuid returns. "
                f"To lose the values, use {way_to_accept(_ERASED_VALUES)}"
            )

    def _count_expired(self, uuids: set[str]) -> Flow[int]:
        """Return how many of these objects are hidden already. A complete source may well lack them."""
        from weaviate._query.stages import QueryApi

        if not expiry_filter(self._definition):
            return 0
        date = expiry_property(self._definition)
        queries = QueryApi(self._job.connection)
        shown = yield from queries.among(self._name, self._tenant, sorted(uuids), selected=[date] if date else [])
        return len(uuids) - len(shown)

    def _call_that_deletes_all(self) -> str:
        tenant = "" if self._tenant is None else f", tenant={self._tenant!r}"
        if self._where is None:
            return f"batch.delete_objects({self._name!r}, {_EVERY_OBJECT}{tenant})"
        return f"batch.delete_objects({self._name!r}, scope{tenant}, exact=True), where scope is the same filter"

    def _refuse_shared_keys(self, replaced: int) -> None:
        """Raise for a key such as `Chunk.doc`, which leaves one chunk of each document. Hashes may well repeat."""
        key = self._job.request.uuid
        if replaced and not (key == CONTENT or callable(key)):
            raise WriteRefusedError(
                f"{count_text(replaced, 'row')} had the key of another row, so delete_missing has deleted nothing: "
                'remove the duplicates, or name all properties of the key, as in uuid=["doc", "position"]'
            )

    def _delete(self, uuids: list[str]) -> Flow[None]:
        from weaviate._query.conditions import by_uuids

        for where in map(by_uuids, batched(uuids, _UUIDS_PER_REQUEST)):
            deletion = Deletion(self._job.connection, self._name, where, "minimal", self._tenant, self._job.level)
            answer = yield from deletion.run(dry_run=False, repeat=True, exact=False)
            self.deleted += count_of(answer, "successful")
            if failed := count_of(answer, "failed"):
                raise WeaviateBaseError(
                    f"delete_missing could not delete {count_text(failed)}, as happens in a read-only shard. "
                    f"All rows are stored. Repeat {self._title} when the server accepts deletes"
                )


def _filter_of(scope: Any) -> JsonObject | None:
    """Check the argument `delete_missing`, and return its filter, or None for all objects."""
    from weaviate.gql.where import plain_where  # other jobs need no graphql-core

    advice = 'delete_missing must be a filter such as Chunk.doc == "a.pdf", or "all"'
    if isinstance(scope, bool):  # `chunk.doc == "a.pdf"`, with an object in place of its class
        raise TypeError(f"{advice}, {scope} was given")
    if not isinstance(scope, str):
        return plain_where(scope, "delete_missing")
    if scope != "all":
        raise ValueError(f"{advice}, {scope!r} was given")
    return None


def _refuse_patterns_of_words(where: JsonObject | None, class_name: str, definition: JsonObject) -> Flow[None]:
    """Raise for `Like` on a text that is split into words, where "report*" also matches "old/report.pdf"."""
    from weaviate._query.exact_texts import compared_clauses, owner_of, text_conditions

    patterns = compared_clauses(where, {"Like"})
    classes = {class_name: definition}
    for name in sorted({owner_of(clause, class_name) for clause in patterns} - classes.keys()):
        classes[name] = (yield from look_up_class(name)).definition or {}
    for text in text_conditions(patterns, class_name, classes):
        if text.is_split:
            raise ValueError(
                f"delete_missing can't use Like on {'.'.join(text.path)}, because it may match single words: use == "
                'or contains_any, or a property with the tokenization "field"'
            )
