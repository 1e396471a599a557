"""Typed writes of single uuids, for which an expired object counts as missing."""

from dataclasses import dataclass
from typing import Any

from tests.search.calls import Import, values_of
from tests.search.plain_answers import Contents
from tests.search.program_parts import uid

_CODES = {
    "raise": (
        "result = 0\n"
        "for row in rows:\n"
        "    with contextlib.suppress(weaviate.ObjectAlreadyExistsException):\n"
        "        client.data_object.create(row, Model, uid(row['n']), vector(row['n']), tenant=TENANT)\n"
        "        result += 1"
    ),
    "skip": "result = client.batch.import_objects(rows, Model, if_exists='skip', **options).stored",
    "update": "result = client.batch.update_objects(Model, rows, upsert=True, **options).created",
}
WAYS_TO_REFILL = tuple(_CODES)


@dataclass(frozen=True, kw_only=True)
class Refill(Import):
    """A create, an import or an upsert, as `if_exists` says. Its result is the number of new objects."""

    def meant(self, contents: Contents) -> set[str]:
        keys = {uid(row["n"]) for row in self.rows}
        return keys if self.if_exists == "update" else keys - (contents.rows.keys() - contents.expired)

    def code(self, contents: Contents) -> str:
        return (
            f"rows = {self.rows}\n"
            "Model = typed_class(other, NAME)\n"
            "options = dict(uuid=lambda row: uid(row['n']), vector=lambda row: vector(row['n']), tenant=TENANT)\n"
            f"{_CODES[self.if_exists]}"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        living = before.rows.keys() - before.expired
        for row in self.rows:
            key = uid(row["n"])
            wanted = before.rows[key] | (row if self.if_exists == "update" else {}) if key in living else row
            if values_of(after.rows.get(key, {})) != values_of(wanted):
                return f"stores another row: {after.rows.get(key)}, not {wanted}"
            if before.border and key in after.expired:
                return f"leaves an object hidden: {after.rows[key]}"
        new = sum(uid(row["n"]) not in living for row in self.rows)
        return None if result == new else f"reports another count: {result} new objects, not {new}"
