"""The calls that are checked. Each has its source code, which sets `result`, and says what is wrong with a result."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, replace
from math import hypot
from typing import TYPE_CHECKING, Any, ClassVar

from tests.search.drawn_classes import EXPIRY_DATE
from tests.search.plain_answers import in_order, numbers_of, page_problem, set_problem, sort_keys, terms_of
from tests.search.program_parts import uid, vector

if TYPE_CHECKING:
    from collections.abc import Iterator

    from tests.search.plain_answers import Contents, Row, Sort

DEFAULT_LIMIT = 100
DEFAULT_LIMIT_WITH_OFFSET = 10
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
    """The function of `program_parts.py` that sends a query."""
    writes: ClassVar[bool] = False

    def code(self, contents: Contents) -> str:
        raise NotImplementedError

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        raise NotImplementedError

    def plain(self, contents: Contents) -> Call | None:
        """Return the same call without workarounds, or None if there is none."""
        return replace(self, way="plain")

    def simpler(self) -> Iterator[Call]:
        """Yield the same call with less in it."""
        for where in _simpler_filters(self.where):
            yield replace(self, where=where)
        if self.where and not self.writes:
            yield replace(self, where=None)

    def _query(self, start: str, where: str | None = None) -> str:
        lines = [f"query = client.query.{start}"]
        if where or self.where:
            lines.append(f"query.with_where({where or self.where})")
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
        code = self._query(f"get(NAME, {list(self.returned)}).with_additional('id')", where)
        if self.sort:
            code += f"\nquery.with_sort({[{'path': [name], 'order': order} for name, order in self.sort]})"
        return code

    def _rows_problem(self, result: list[Row], contents: Contents) -> str | None:
        for row in result:
            key = row["_additional"]["id"]
            stored = contents.rows.get(key, {})
            wanted = {name: stored.get(name) for name in self.returned} | {"_additional": {"id": key}}
            if stored and row != wanted:
                return f"has another row: {row}, not {wanted}"
            if key in contents.expired and EXPIRY_DATE in self.returned:
                return f"has an expired object: {row}"
        return None

    def _walk_problem(self, result: list[Row], matches: dict[str, Row], contents: Contents) -> str | None:
        if problem := set_problem(uuids_of(result), matches, contents):
            return problem
        rows = [matches[key] for key in uuids_of(result)]
        if sort_keys(rows, self.sort) != sort_keys(in_order(rows, self.sort), self.sort):
            return f"is not in order: {numbers_of(uuids_of(result), contents)}"
        return self._rows_problem(result, contents)


def uuids_of(rows: list[Row]) -> list[str]:
    return [row["_additional"]["id"].lower() for row in rows]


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
        return offset if offset >= 0 else max(len(contents.matches(self.where)) + offset, 0)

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
        limit = len(contents.matches(self.where)) // self.pages + 1
        return (
            f"{self._get()}\n"
            "result = []\n"
            f"for offset in range(0, {limit * self.pages}, {limit}):\n"
            f"    result += {self.way}(client, query.with_limit({limit}).with_offset(offset))"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._walk_problem(result, before.matches(self.where), before)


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
            query += f".with_offset([row[{name!r}] for row in result].count(where[{key!r}]))"
        body = [
            *self._get("where").splitlines(),
            f"result += {self.way}(client, {query})",
            "if result:",
            f"    where = where | {{{key!r}: result[-1][{name!r}]}}",
        ]
        start = f"where = {self.where}\nresult = []\nfor _ in range({self.pages}):"
        return "\n    ".join([start, *body])

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._walk_problem(result, before.matches(self.where), before)


@dataclass(frozen=True, kw_only=True)
class Count(Call):
    """An aggregate. It may search by keywords or within a distance, and have groups or the metrics of a property."""

    keywords: tuple[str, str] | None = None
    """A property, and the words to find in it."""
    distance: float | None = None
    group: str | None = None
    measured: str | None = None

    def plain(self, contents: Contents) -> Call | None:
        never_ends = self.distance and contents.definition["vectorIndexType"] != "hnsw"
        return None if self.keywords or never_ends else super().plain(contents)

    def simpler(self) -> Iterator[Call]:
        yield from super().simpler()
        for name in ("keywords", "distance", "group", "measured"):
            if getattr(self, name):
                yield replace(self, **{name: None})

    def code(self, contents: Contents) -> str:
        query = "query.with_meta_count()"
        if self.keywords:
            query += f".with_bm25({self.keywords[1]!r}, [{self.keywords[0]!r}])"
        if self.distance:
            query += f".with_near_vector([1, 0], distance={self.distance})"
        if self.group:
            query += f".with_group_by_filter([{self.group!r}]).with_fields('groupedBy {{ value }}')"
        if self.measured:
            query += f".with_fields('{self.measured} {{ count sum }}')"
        return f"{self._query('aggregate(NAME)')}\nresult = {self.way}(client, {query})"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        rows = [row for row in before.matches(self.where).values() if self._is_found(row, before)]
        living = [row for row in rows if row["_id"] not in before.expired]
        if self.group:
            got = {int(each["groupedBy"]["value"]): each["meta"]["count"] for each in result}
        else:
            got = [result[0]["meta"]["count"]]
            if self.measured:
                got += [result[0][self.measured]["count"] or 0, result[0][self.measured]["sum"] or 0]
        if got in (self._figures(rows), self._figures(living)):
            return None
        return f"has other figures: {got}, not {self._figures(rows)}"

    def _is_found(self, row: Row, contents: Contents) -> bool:
        if self.keywords:
            name, words = self.keywords
            item = contents.properties[name]
            return not set(terms_of(words, item)).isdisjoint(terms_of(row.get(name), item))
        return not self.distance or distance_of(row["n"]) <= self.distance

    def _figures(self, rows: list[Row]) -> Any:
        if self.group:
            return dict(Counter(row[self.group] for row in rows if self.group in row))
        if self.measured:
            values = [row[self.measured] for row in rows if self.measured in row]
            return [len(rows), len(values), sum(values)]
        return [len(rows)]


def distance_of(number: int) -> float:
    """Return the cosine distance of an object from [1, 0]."""
    return 1 - 1 / hypot(*vector(number))


# Jobs


@dataclass(frozen=True, kw_only=True)
class Job(Call):
    """A call that works on all matches. Its plain request is a query for them."""

    def plain(self, contents: Contents) -> Call | None:
        return Page(where=self.where, limit=contents.maximum_results, way="plain")


@dataclass(frozen=True, kw_only=True)
class Iterate(Job):
    options: Row

    def code(self, contents: Contents) -> str:
        return (
            f"result = list(client.data_object.iterate(NAME, where={self.where}, tenant=TENANT{_named(self.options)}))"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        found = [item["id"] for item in result]
        if found != sorted(found):
            return f"is not in order: {numbers_of(found, before)}"
        return _objects_problem(result, self.where, before)


@dataclass(frozen=True, kw_only=True)
class Export(Job):
    options: Row

    def code(self, contents: Contents) -> str:
        return f"result = client.data_object.export(NAME, where={self.where}, tenant=TENANT{_named(self.options)}).to_dicts()"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return _objects_problem(result, self.where, before)


def _named(options: Row) -> str:
    return "".join(f", {name}={value!r}" for name, value in options.items())


def _objects_problem(objects: list[Row], where: Row | None, contents: Contents) -> str | None:
    if problem := set_problem([item["id"] for item in objects], contents.matches(where), contents):
        return problem
    for item in objects:
        if values_of(item["properties"]) != values_of(contents.rows[item["id"]]):
            return f"has another row: {item['properties']}, not {values_of(contents.rows[item['id']])}"
    return None


def values_of(row: Row) -> Row:
    """Return the properties of a row that have a value."""
    return {name: value for name, value in row.items() if value not in (None, []) and name not in _METADATA}


_METADATA = ("_id", "_creationTimeUnix")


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

    def _matches_problem(self, matches: int, done: int, failed: int, before: Contents, after: Contents) -> str | None:
        reached = touched(before, after)
        meant = self.meant(before)
        missed = sorted(meant - before.expired - set(reached))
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

    def plain(self, contents: Contents) -> Call | None:
        return PlainDryRun(where=self.where)

    def code(self, contents: Contents) -> str:
        repeats = self.repeats or len(contents.rows) >= contents.maximum_results
        return f"result = client.batch.delete_objects(NAME, {self.where}, tenant=TENANT, all={repeats})['results']"

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        return self._matches_problem(result["matches"], result["successful"], result["failed"], before, after)


@dataclass(frozen=True, kw_only=True)
class PlainDryRun(Call):
    """The plain batch delete. Its result has the form of a query's."""

    def code(self, contents: Contents) -> str:
        return (
            f"body = {{'match': {{'class': NAME, 'where': {self.where}}}, 'dryRun': True, 'output': 'verbose'}}\n"
            "answer = client.rest.batch.objects_delete(body=body, **({'tenant': TENANT} if TENANT else {})).to_dict()\n"
            "result = [{'_additional': each} for each in answer['results'].get('objects') or [] if 'id' in each]"
        )

    def problem(self, result: Any, before: Contents, after: Contents) -> str | None:
        is_whole = len(result) < before.maximum_results
        return set_problem(uuids_of(result), before.matches(self.where), before, is_whole=is_whole)


@dataclass(frozen=True, kw_only=True)
class Update(Write):
    changes: Row
    """They include a new `mark`, so that each object that the update reaches is different afterward."""

    def code(self, contents: Contents) -> str:
        return f"result = client.batch.update_objects(NAME, {self.changes}, where={self.where}, tenant=TENANT)"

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
