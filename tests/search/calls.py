"""The calls that are checked. Each has its source code, which sets `result`, and says what is wrong with a result."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from typing import Any, ClassVar

from tests.search.drawn_classes import TIMESTAMPS, hiding_date
from tests.search.plain_answers import (
    Contents,
    Row,
    Sort,
    conditions,
    meaning_of,
    numbers_of,
    page_problem,
    set_problem,
)
from tests.search.program_parts import uid
from tests.support.real_values import LARGE_INTS

DEFAULT_LIMIT = 100
DEFAULT_LIMIT_WITH_OFFSET = 10
STILL_ESCAPED = "has escaped texts"
"""The problem of facets or groups that are right in all else."""
VALUE_KEYS = {
    "int": "valueInt",
    "number": "valueNumber",
    "date": "valueDate",
    "boolean": "valueBoolean",
    "text": "valueText",
}


@dataclass(frozen=True, kw_only=True)
class Call:
    where: Row | None = None
    way: str = "built"
    """The function of `program_parts.py` that sends a query. With "typed", the call uses a generated class."""
    sent_where: Row | None = None
    """A filter that a query sends in place of `where`. The result is still checked against `where`."""
    names_living: bool = False
    """True if `sent_where` lists only living objects. A walk then has the page size of the typed call."""
    writes: ClassVar[bool] = False

    def code(self, contents: Contents) -> str:
        raise NotImplementedError

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        raise NotImplementedError

    def seen(self, contents: Contents) -> Contents:
        """Return the class by which the call is judged. For a typed call, expired objects don't exist."""
        return contents.living if self.way == "typed" or self.names_living else contents

    def matches(self, contents: Contents) -> dict[str, Row]:
        """Return the rows that the call is about, by uuid."""
        return contents.matches(self.where)

    def wrong_objects(self, result: Any, before: Contents, after: Contents) -> set[str]:
        """Return the uuids that a result wrongly has or lacks. It is empty if the result does not show them."""
        return set()

    def optional(self, contents: Contents) -> set[str]:
        """Return the uuids that the call may reach or not."""
        return contents.expired

    def listing(self, contents: Contents) -> Call:
        """Return a plain request that shows which objects match the call's filter on the server."""
        return Listing(where=self.where, way="plain")

    def plain(self, contents: Contents) -> Call | None:
        """Return the same call without workarounds, or None if there is none."""
        return replace(self, way="plain")

    def best_plain(self, contents: Contents) -> Call | None:
        """Return the plain request that comes closest to the right result. A workaround must do as well."""
        return self.plain(contents)

    def plain_search(self, contents: Contents) -> Call | None:
        """Return a plain request that lists what the call's search finds, if servers get such a search wrong."""
        return None

    def problem_given(self, result: Any, found: Any, contents: Contents) -> str | None:
        """Say what is wrong with a result if `found`, the result of `plain_search`, is taken for right."""
        raise NotImplementedError

    def is_announced(self, problem: str, warned: frozenset[str]) -> bool:
        """Return True if a problem differs from one request to the next, and a warning names just that problem."""
        return problem == STILL_ESCAPED and any("escape" in text for text in warned)

    def simpler(self) -> Iterator[Call]:
        """Yield the same call with less in it."""
        for where in _simpler_filters(self.where):
            yield replace(self, where=where)
        if self.where and not self.writes:
            yield replace(self, where=None)

    def _is_same_row(self, row: Row, wanted: Row, contents: Contents) -> bool:
        return row.keys() == wanted.keys() and all(
            self._is_same(name, row[name], wanted[name], contents) for name in row
        )

    def _is_same(self, name: str, value: Any, stored: Any, contents: Contents) -> bool:
        """Return True if a result has the stored value. A typed object spells a date in its own way."""
        if value is None and stored in LARGE_INTS:
            return self._may_lack_large_ints(contents)
        item = contents.properties.get(name, {}) if self.way == "typed" else {}
        return meaning_of(value, item) == meaning_of(stored, item)

    def _may_lack_large_ints(self, contents: Contents) -> bool:
        return False

    def _properties(self, names: Iterable[str]) -> str:
        return f"typed_properties(Model, {list(names)})" if self.way == "typed" else str(list(names))

    def _query(self, start: str, where: str | None = None) -> str:
        lines = [f"query = client.query.{start}"]
        if self.way == "typed":
            lines = ["Model = typed_class(other, NAME)", lines[0].replace("(NAME", "(Model")]
        if where or self.sent_where or self.where:
            lines.append(f"query.with_where({where or self.sent_where or self.where})")
        lines.append("if TENANT:\n    query.with_tenant(TENANT)")
        return "\n".join(lines)


def _simpler_filters(where: Row | None) -> Iterator[Row]:
    operands = (where or {}).get("operands", [])
    yield from operands
    for index, operand in enumerate(operands):
        for simpler in _simpler_filters(operand):
            yield where | {"operands": [*operands[:index], simpler, *operands[index + 1 :]]}


# Queries


@dataclass(frozen=True, kw_only=True)
class Get(Call):
    sort: Sort = ()
    returned: tuple[str, ...] = ()

    def simpler(self) -> Iterator[Call]:
        yield from super().simpler()
        if self.sort:
            yield replace(self, sort=self.sort[:-1])
        if self.returned:
            yield replace(self, returned=())

    def _get(self, where: str | None = None) -> str:
        code = self._query(f"get(NAME, {self._properties(self.returned)}).with_additional('id')", where)
        if self.sort:
            code += f"\nquery.with_sort({[{'path': [name], 'order': order} for name, order in self.sort]})"
        return code

    def wrong_objects(self, result: Any, before: Contents, after: Contents) -> set[str]:
        return set(uuids_of(result)) ^ self.matches(before).keys()

    def _may_lack_large_ints(self, contents: Contents) -> bool:
        """GraphQL returns null for them, and only a typed query has a workaround."""
        is_repaired = self.way == "typed" and contents.repairs_large_ints
        return self.way == "plain" or (contents.uses_graphql and not is_repaired)

    def _rows_problem(self, result: list[Row], contents: Contents) -> str | None:
        problem = self._other_row(result, contents)
        if problem and not self._other_row(result, replace(contents, repairs_large_ints=False)):
            return "has None for large integers"
        return problem

    def _other_row(self, result: list[Row], contents: Contents) -> str | None:
        for row in result:
            key = row["_additional"]["id"]
            stored = contents.rows.get(key, {})
            wanted = {name: stored.get(name) for name in self.returned} | {"_additional": {"id": key}}
            if stored and not self._is_same_row(row, wanted, contents):
                return f"has another row: {row}, not {wanted}"
            if key in contents.expired and hiding_date(contents.definition) in (*self.returned, *TIMESTAMPS):
                return f"has an expired object: {row}"
        return None

    def _walk_problem(self, result: list[Row], matches: dict[str, Row], contents: Contents) -> str | None:
        if problem := set_problem(uuids_of(result), matches, contents):
            return problem
        rows = [matches[key] for key in uuids_of(result)]
        if contents.sort_keys(rows, self.sort) != contents.sort_keys(contents.in_order(rows, self.sort), self.sort):
            return f"is not in order: {numbers_of(uuids_of(result), contents)}"
        return self._rows_problem(result, contents)


def uuids_of(rows: list[Row]) -> list[str]:
    return [row["_additional"]["id"].lower() for row in rows]


@dataclass(frozen=True, kw_only=True)
class Listing(Get):
    """All matches of a filter. If they may exceed the server's maximum, they are also read a few uuids at a time."""

    def code(self, contents: Contents) -> str:
        most = contents.maximum_results
        code = f"{self._get()}\nresult = {self.way}(client, query.with_limit({most}))"
        if len(contents.rows) < most // 2:
            return code
        uuids = sorted(contents.rows)
        parts = [uuids[start : start + most // 2] for start in range(0, len(uuids), most // 2)]
        operands = f"{self.where}, among" if self.where else "among"
        return (
            f"{code}\n"
            f"for part in {parts} if len(result) >= {most // 2} else []:\n"
            "    among = {'path': ['id'], 'operator': 'ContainsAny', 'valueTextArray': part + [*map(str.upper, part)]}\n"
            f"    query.with_where({{'operator': 'And', 'operands': [{operands}]}})\n"
            f"    result += [row for row in {self.way}(client, query) if row not in result]"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._walk_problem(result, self.matches(before), before)


@dataclass(frozen=True, kw_only=True)
class Page(Get):
    limit: int | None = None
    offset: int | None = None
    """A negative one counts from the last match."""

    def simpler(self) -> Iterator[Call]:
        yield from super().simpler()
        if self.offset is not None:
            yield replace(self, offset=None)

    def _start(self, contents: Contents) -> int:
        offset = self.offset or 0
        if offset >= 0:
            return offset
        return max(len(contents.matches(self.where).keys() ^ contents.misjudged) + offset, 0)  # the true matches

    def wrong_objects(self, result: Any, before: Contents, after: Contents) -> set[str]:
        return set(uuids_of(result)) - self.matches(before).keys()

    def code(self, contents: Contents) -> str:
        query = "query"
        if self.limit:
            query += f".with_limit({self.limit})"
        if self.offset is not None:
            query += f".with_offset({self._start(contents)})"
        return f"{self._get()}\nresult = {self.way}(client, {query})"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        start = self._start(before)
        limit = self.limit or (DEFAULT_LIMIT if self.offset is None else DEFAULT_LIMIT_WITH_OFFSET)
        page = slice(start, start + limit)
        problem = page_problem(uuids_of(result), before.matches(self.where), before, self.sort, page)
        return problem or self._rows_problem(result, before)


@dataclass(frozen=True, kw_only=True)
class OffsetWalk(Get):
    """All pages by offset. Together they have each match once."""

    pages: int

    def code(self, contents: Contents) -> str:
        matches = len(contents.matches(self.where))
        limit = matches // self.pages + 1
        return (
            f"{self._get()}\n"
            "result = []\n"
            f"for offset in range(0, {limit * self.pages + len(contents.rows)}, {limit}):\n"
            f"    if offset >= {limit * self.pages} and len(result) <= {matches}:  # a server may find too many\n"
            "        break\n"
            f"    result += {self.way}(client, query.with_limit({limit}).with_offset(offset))"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._walk_problem(result, before.matches(self.where), before)


@dataclass(frozen=True, kw_only=True)
class CursorWalk(Get):
    """All objects of a typed class in the order of their uuids: a first page, and then a cursor."""

    limit: int
    sort: Sort = (("_id", "asc"),)

    def simpler(self) -> Iterator[Call]:
        return iter(())

    def plain(self, contents: Contents) -> Call | None:
        return self.listing(contents)

    def code(self, contents: Contents) -> str:
        return (
            f"{replace(self, sort=())._get()}\n"
            f"result = page = {self.way}(client, query.with_limit({self.limit}))\n"
            f"while len(page) == {self.limit}:\n"
            f"    page = {self.way}(client, query.with_after(page[-1]['_additional']['id']))\n"
            "    result = result + page"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._walk_problem(result, before.rows, before)


@dataclass(frozen=True, kw_only=True)
class KeyWalk(Get):
    """All pages by key. `where` is a range on the key, whose bound moves to the last value of each page.

    If the range includes its bound, an offset skips the tied objects of the pages before.
    """

    pages: int

    def simpler(self) -> Iterator[Call]:
        return iter(())

    def code(self, contents: Contents) -> str:
        name = self.sort[0][0]
        key = next(key for key in self.where if key.startswith("value"))
        query = f"query.with_limit({len(contents.matches(self.where)) // self.pages + 1})"
        if self.where["operator"].endswith("Equal"):
            query += f".with_offset(count_ties(keys, where[{key!r}]))"
        body = [
            *self._get("where").splitlines(),
            f"page = {self.way}(client, {query})",
            "result += page",
            f"keys += [key_of(other, NAME, TENANT, row, {name!r}) for row in page]",
            "if keys:",
            f"    where = where | {{{key!r}: keys[-1]}}",
        ]
        start = f"where = {self.where}\nresult = []\nkeys = []\nfor _ in range({self.pages}):"
        return "\n    ".join([start, *body])

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._walk_problem(result, before.matches(self.where), before)


# Jobs


@dataclass(frozen=True, kw_only=True)
class Job(Call):
    """A call that works on all matches. Its plain request is a query for them."""

    def plain(self, contents: Contents) -> Call | None:
        return self.listing(contents)


@dataclass(frozen=True, kw_only=True)
class Reader(Job):
    options: Row

    def _arguments(self) -> str:
        subject = "typed_class(other, NAME)" if self.way == "typed" else "NAME"
        return f"{subject}, where={self.where}, tenant=TENANT{_named(self.options)}"

    def wrong_objects(self, result: Any, before: Contents, after: Contents) -> set[str]:
        return {item["id"] for item in result} ^ self.matches(before).keys()

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        if problem := set_problem([item["id"] for item in result], self.matches(before), before):
            return problem
        names = self.options.get("properties", before.properties)
        for item in result:
            wanted = values_of({name: before.rows[item["id"]].get(name) for name in names})
            if not self._is_same_row(values_of(item["properties"]), wanted, before):
                return f"has another row: {item['properties']}, not {wanted}"
        return None


@dataclass(frozen=True, kw_only=True)
class Iterate(Reader):
    def code(self, contents: Contents) -> str:
        item = "stored_form(each)" if self.way == "typed" else "each"
        return f"result = [{item} for each in client.data_object.iterate({self._arguments()})]"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        found = [item["id"] for item in result]
        if found != sorted(found):
            return f"is not in order: {numbers_of(found, before)}"
        return super().problem(result, before, after)


@dataclass(frozen=True, kw_only=True)
class Export(Reader):
    def code(self, contents: Contents) -> str:
        return f"result = client.data_object.export({self._arguments()}).to_dicts()"


def _named(options: Row) -> str:
    return "".join(f", {name}={value!r}" for name, value in options.items())


def values_of(row: Row) -> Row:
    """Return the properties of a row that have a value."""
    return {name: value for name, value in row.items() if value not in (None, []) and name not in _METADATA}


_METADATA = ("_id", *TIMESTAMPS)


# Writes


def touched(before: Contents, after: Contents) -> list[str]:
    """Return the uuids of the objects that were created, changed or deleted."""
    keys = sorted(before.rows.keys() | after.rows.keys())
    return [key for key in keys if values_of(before.rows.get(key, {})) != values_of(after.rows.get(key, {}))]


@dataclass(frozen=True, kw_only=True)
class Write(Job):
    writes: ClassVar[bool] = True
    may_fail: bool = False
    """True while a shard is read-only."""

    def meant(self, contents: Contents) -> set[str]:
        """Return the uuids of the objects that the call may touch."""
        return set(contents.matches(self.where))

    def optional(self, contents: Contents) -> set[str]:
        """A write must reach the expired matches of its filter, unless an index of the filter can be wrong for them."""
        clauses = [(each["operator"], each["path"][0]) for each in conditions(self.where)]
        is_unsure = any(kind in ("IsNull", "WithinGeoRange") or "(" in name or name == "_id" for kind, name in clauses)
        return contents.expired if is_unsure or not clauses else contents.expired - contents.matches(self.where).keys()

    def _with_expired(self, contents: Contents) -> set[str]:
        """Return what a delete may reach. No lookup sees what has expired by a timestamp, which counts as deleted."""
        is_unseen = hiding_date(contents.definition) in TIMESTAMPS
        return set(contents.matches(self.where)) | (contents.expired if is_unseen else set())

    def reached(self, result: Any, before: Contents, after: Contents) -> set[str]:
        """Return the uuids of the objects that the call has touched."""
        return set(touched(before, after))

    def wrong_objects(self, result: Any, before: Contents, after: Contents) -> set[str]:
        return self.reached(result, before, after) ^ self.meant(before)

    def _matches_problem(self, matches: int, done: int, failed: int, before: Contents, after: Contents) -> str | None:
        reached = touched(before, after)
        meant = self.meant(before)
        missed = sorted(meant - self.optional(before) - set(reached))
        if done != len(reached):
            return f"reports another count: {done} done, but it changed {len(reached)}"
        if matches != done + failed or matches > len(meant):
            return f"reports another count: {matches} matches, {done} done, {failed} failed, but {len(meant)} match"
        if len(missed) > (failed if self.may_fail else 0):
            return f"lacks objects: {numbers_of(missed, before)} of {len(meant)} matches, and reports {failed} failed"
        return None


@dataclass(frozen=True, kw_only=True)
class Delete(Write):
    repeats: bool

    def meant(self, contents: Contents) -> set[str]:
        return self._with_expired(contents)

    def plain(self, contents: Contents) -> Call | None:
        # A dry run does not list the objects of a read-only shard.
        is_listed_whole = len(contents.rows) < contents.maximum_results and not self.may_fail
        return PlainDryRun(where=self.where) if is_listed_whole else self.listing(contents)

    def code(self, contents: Contents) -> str:
        repeats = self.repeats or len(contents.rows) >= contents.maximum_results
        arguments = f"NAME, {self.where}, exact=False, tenant=TENANT, all={repeats}"
        return f"result = client.batch.delete_objects({arguments})['results']"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._matches_problem(result["matches"], result["successful"], result["failed"], before, after)


@dataclass(frozen=True, kw_only=True)
class DryRun(Write):
    """A delete that only lists its objects. It tries the workarounds for writes, and leaves the class for later calls."""

    def meant(self, contents: Contents) -> set[str]:
        return self._with_expired(contents)

    def plain(self, contents: Contents) -> Call | None:
        return PlainDryRun(where=self.where)

    def code(self, contents: Contents) -> str:
        arguments = f"NAME, {self.where}, output='verbose', dry_run=True, exact=False, tenant=TENANT"
        return f"result = client.batch.delete_objects({arguments})['results']"

    def reached(self, result: Any, before: Contents, after: Contents) -> set[str]:
        return {*touched(before, after), *(each["id"].lower() for each in (result or {}).get("objects") or ())}

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        if changed := touched(before, after):
            return f"changes objects: {numbers_of(changed, before)}"
        meant = {key: before.rows[key] for key in self.meant(before)}
        return set_problem(sorted(self.reached(result, before, after)), meant, before)


@dataclass(frozen=True, kw_only=True)
class PlainDryRun(Listing):
    """The plain batch delete. Its result has the form of a query's."""

    def code(self, contents: Contents) -> str:
        return (
            f"body = {{'match': {{'class': NAME, 'where': {self.where}}}, 'dryRun': True, 'output': 'verbose'}}\n"
            "answer = client.rest.batch.objects_delete(body=body, **({'tenant': TENANT} if TENANT else {})).to_dict()\n"
            "result = [{'_additional': each} for each in answer['results'].get('objects') or [] if 'id' in each]"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return set_problem(uuids_of(result), self.matches(before), before)


@dataclass(frozen=True, kw_only=True)
class Update(Write):
    changes: Row
    """They include a new `mark`, so that each object that the update reaches is different afterward."""

    def meant(self, contents: Contents) -> set[str]:
        matches = super().meant(contents)
        would_renew = hiding_date(contents.definition) == "_lastUpdateTimeUnix"
        return matches - contents.expired if would_renew else matches

    def code(self, contents: Contents) -> str:
        arguments = f"NAME, {self.changes}, where={self.where}, exact=False, tenant=TENANT"
        return f"result = client.batch.update_objects({arguments})"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        for key in touched(before, after):
            wanted = values_of(before.rows[key] | self.changes)
            if values_of(after.rows.get(key, {})) != wanted:
                return f"stores another row: {after.rows.get(key)}, not {wanted}"
        return self._matches_problem(result.matches, result.updated, len(result.failed), before, after)


@dataclass(frozen=True, kw_only=True)
class Import(Write):
    rows: list[Row]
    """Each has a new `mark`."""
    if_exists: str

    def plain(self, contents: Contents) -> Call | None:
        return None

    def simpler(self) -> Iterator[Call]:
        if half := len(self.rows) // 2:
            yield replace(self, rows=self.rows[:half])
            yield replace(self, rows=self.rows[half:])

    def meant(self, contents: Contents) -> set[str]:
        keys = {uid(row["n"]) for row in self.rows}
        return keys - (contents.rows.keys() - contents.expired) if self.if_exists == "skip" else keys

    def code(self, contents: Contents) -> str:
        return (
            f"rows = {self.rows}\n"
            "result = client.batch.import_objects(\n"
            "    rows, NAME, uuid=lambda row: uid(row['n']), vector=lambda row: vector(row['n']),\n"
            f"    tenant=TENANT, if_exists={self.if_exists!r},\n"
            ")"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        reached = touched(before, after)
        for row in self.rows:
            key = uid(row["n"])
            if key in reached and values_of(after.rows.get(key, {})) != values_of(row):
                return f"stores another row: {after.rows.get(key)}, not {row}"
        failed = len(result.failed)
        if result.read != len(self.rows) or result.read != result.stored + failed + result.skipped:
            return f"reports another count: {result!r:.200} for {len(self.rows)} rows"
        # A server can fail after it has stored an object. The client then says that it does not know.
        maybe_stored = sum(item.stored is None and item.uuid in reached for item in result.failed)
        done = result.stored + maybe_stored
        return self._matches_problem(result.stored + failed, done, failed - maybe_stored, before, after)
