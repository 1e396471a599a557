"""The results of a batch: failed items, counts, and the result of an import."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, NamedTuple

from weaviate._core.arguments import count_text
from weaviate._core.pickles import upgrade_pickles
from weaviate.batch.payloads import item_of
from weaviate.display.html_tables import MOST_ROWS, rows_html

if TYPE_CHECKING:
    from weaviate.batch.payloads import Kind
    from weaviate.types import JsonObject


@upgrade_pickles()
@dataclass(frozen=True, slots=True)
class FailedItem:
    """An object or reference that was not stored, or may not have been.

    `stored` is False if it is not on the server, and None if that is unknown. `uuid` and `class_name` belong to the
    object, or to the object that the reference starts from. `index` counts the items that were added before it since
    the outermost `with` block began: in an import, it is the number of the row. `line` is its line in an imported file.
    """

    kind: Kind
    class_name: str
    uuid: str
    tenant: str | None
    payload: bytes | JsonObject = field(repr=False)
    reason: str
    status: int | None
    attempts: int
    stored: bool | None
    index: int
    line: int | None = None

    @property
    def item(self) -> JsonObject:
        """The item as it was added, in the form of the batch endpoint. Vectors may have the precision of the server."""
        return self.payload if isinstance(self.payload, dict) else item_of(self.payload, self.kind)

    @property
    def object(self) -> Any:
        """The properties of an object as they were added, which may be a dataclass or the like. None for references."""
        return self.item.get("properties")


@dataclass(frozen=True, slots=True)
class BatchSnapshot:
    """The number of items in each state, all at the same moment. `added` is the sum of the others."""

    added: int
    stored: int
    failed: int
    unknown: int
    pending: int
    sent: int


class SkippedRow(NamedTuple):
    """A row of a file that is no object, such as a title or a row without values."""

    line: int
    reason: str


@upgrade_pickles()
@dataclass(frozen=True, slots=True)
class UpdateResult:
    """The result of `batch.update_objects`. With `dry_run`, the numbers say what would happen.

    Each of the `matches`, which are the rows or the objects that the filter found, is counted in `updated`, `created`
    or `unchanged`, or listed in `failed`. Unchanged are rows without values and typed objects without changes.
    """

    matches: int
    updated: int
    created: int
    unchanged: int
    failed: list[FailedItem]
    dry_run: bool
    seconds: float


@upgrade_pickles()
@dataclass(frozen=True, slots=True)
class ImportResult:
    """The result of an import: `read` is the sum of `stored`, `len(failed)`, `skipped` and `replaced`.

    `skipped` counts the rows of a file that are no objects, and `skipped_rows` has line and reason of the first 1,000.
    `replaced` counts the rows whose uuid a later row has too.
    `without_key` counts the rows that got a random uuid because their key is blank, so each import stores them again.
    `rows_without_key` has the indexes of the first 1,000.
    """

    read: int
    stored: int
    failed: list[FailedItem]
    seconds: float
    skipped: int = 0
    replaced: int = 0
    skipped_rows: tuple[SkippedRow, ...] = field(default=(), repr=False)
    without_key: int = 0
    rows_without_key: tuple[int, ...] = field(default=(), repr=False)

    @property
    def number_errors(self) -> int:
        """The number of objects that were not stored, or may not have been."""
        return len(self.failed)

    @property
    def refused(self) -> list[FailedItem]:
        """The items of `failed` that were never sent, because they have a value that can't be sent, for example."""
        return [item for item in self.failed if item.attempts == 0]

    def _repr_html_(self) -> str:
        title = f"Stored {self.stored:,} of {count_text(self.read)} in {self.seconds:.1f} s"
        counts = {"skipped": self.skipped, "replaced": self.replaced, "without a key": self.without_key}
        title += "".join(f", {count:,} {name}" for name, count in counts.items() if count)
        failed = [{"index": item.index, "uuid": item.uuid, "reason": item.reason} for item in self.failed[:MOST_ROWS]]
        return rows_html(f"{title}, {len(self.failed):,} failed", failed, len(self.failed))
