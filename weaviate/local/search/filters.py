"""Filters: parse a `where` clause, check it against the schema, and find its matches."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from copy import copy
from dataclasses import dataclass
from functools import reduce
from typing import Any

from weaviate._core import server_faults
from weaviate._core.definitions import (
    base_type_of,
    data_type_of,
    has_filterable_index,
    has_range_index,
    has_searchable_index,
    is_reference,
    measured_property,
)
from weaviate._core.objects import COMPARISONS, RANGES, meters_between
from weaviate._core.server_faults import USUAL_DAYS, overflowed
from weaviate._core.tokenization import Analyzer, like_pattern
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import excerpt, objects, parse_uuid, sequence
from weaviate.local.objects.property_values import nanoseconds
from weaviate.local.schema.properties import CLASS, FLAGS, NESTED, PROPERTY
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.partition import Partition, StoredObject, Term, TermIndex
from weaviate.local.storage.store import Store
from weaviate.types import is_list

# The syntax of a clause, and the type of value that each path takes.


BRANCHES = frozenset({"And", "Or", "Not"})
CONTAINS = frozenset({"ContainsAny", "ContainsAll", "ContainsNone"})
KINDS = ("int", "number", "boolean", "text", "string", "date", "geoCoordinates")
VALUES: Mapping[str, str] = {
    "valueGeoRange": "geoCoordinates",
    **{f"value{kind.capitalize()}{suffix}": kind for kind in KINDS[:-1] for suffix in ("", "Array")},
}
"""Maps each value key of a `where` clause, such as `valueInt`, to its data type."""
IDS = frozenset({"id", "_id"})
TIMES = frozenset({"_creationTimeUnix", "_lastUpdateTimeUnix"})


@dataclass(frozen=True, slots=True)
class WhereClause:
    """A parsed `where` clause: operands, or a path with a value.

    A path is a property, or property, class, property and so on through references. `kind` is the data type that the
    value's key stands for.
    """

    operator: str
    operands: tuple[WhereClause, ...] = ()
    path: tuple[str, ...] = ()
    kind: str = ""
    value: Any = None


def parse_filter(where: Mapping[str, Any], collection: Collection, store: Store) -> WhereClause:
    """Parse a `where` clause and check that it fits the schema."""
    parsed = _parse(where)
    _check(parsed, collection, store)
    return parsed


def _parse(where: Mapping[str, Any]) -> WhereClause:
    """Parse a `where` clause of the REST API, or a `where` argument of GraphQL, which has the same keys."""
    from weaviate.gql.argument_checker import WHERE_OPERATORS  # loads graphql-core, which is slow

    operator: str = where.get("operator") or ""
    if operator not in WHERE_OPERATORS:
        raise Refusal(f"unknown filter operator '{operator}': use one of {', '.join(WHERE_OPERATORS)}")
    given = [key for key in VALUES if where.get(key) not in (None, [])]
    if operator in BRANCHES:
        operands = objects(where.get("operands"))
        if where.get("path") is not None or given or not operands:
            raise Refusal(f"operator {operator} needs operands, and takes no path and no value")
        return WhereClause(operator, tuple(map(_parse, operands)))
    if len(given) != 1:
        raise Refusal(f"operator {operator} needs exactly one value, {', '.join(given) or 'none'} was given")
    value = where[given[0]]
    if given[0] == "valueGeoRange" and value["distance"]["max"] < 0:
        raise Refusal("distance.max of valueGeoRange must not be negative")
    return WhereClause(operator, (), parse_path(sequence(where.get("path"))), VALUES[given[0]], value)


def parse_path(path: Sequence[str | None]) -> tuple[str, ...]:
    """Validate a filter path, and return it as a tuple.

    Properties and classes must alternate, and a property is last.
    """
    names = tuple(each or "" for each in path)
    nested = len(names) == 1 and ("." in names[0] or "[" in names[0])
    properties = all(PROPERTY.fullmatch(measured_property(name) or name) for name in names[::2])
    alternates = len(names) % 2 == 1 and properties and all(map(CLASS.fullmatch, names[1::2]))
    if not (nested or alternates):
        raise Refusal(f'invalid path {excerpt(path)}: use ["property"] or ["reference", "Class", "property"]')
    return names


def value_key(kind: str) -> str:
    """Return the value key of a `where` clause for a data type, such as `valueInt` for "int"."""
    return f"value{kind[0].upper()}{kind[1:]}"


def _check(clause: WhereClause, collection: Collection, store: Store) -> None:
    """Raise `Refusal` if a filter's properties or value types do not match the schema."""
    for operand in clause.operands:
        _check(operand, collection, store)
    if clause.operands:
        return
    element = clause.path[-1]
    if element in IDS | TIMES:
        if clause.kind not in ("text", "string") and not (element in TIMES and clause.kind == "date"):
            raise Refusal(f"'{element}' needs valueText, {value_key(clause.kind)} was given")
        return
    measured = measured_property(element)
    definition = definition_at(clause.path, measured or element, collection, store)
    if clause.operator == "IsNull":
        if clause.kind != "boolean":
            raise Refusal(f"IsNull needs valueBoolean, {value_key(clause.kind)} was given")
    elif measured is not None:
        if clause.kind != "int" or clause.operator not in COMPARISONS or clause.value < 0:
            raise Refusal(f"'{element}' needs a comparison with a valueInt that is not negative")
    else:
        _check_kind(clause, definition)


def definition_at(path: Sequence[str], element: str, collection: Collection, store: Store) -> Mapping[str, Any]:
    """Return the definition of the property `element` in the class that a filter's `path` ends in.

    Raises `Refusal` if the class or property does not exist, or if the property is an object.
    """
    target = collection if len(path) == 1 else store.collections.get(path[-2])
    if target is None:
        raise Refusal(f"class '{path[-2]}' does not exist")
    name = re.split(r"[.\[]", element, maxsplit=1)[0]
    definition = target.require_property(name)
    if data_type_of(definition) in NESTED:
        raise Refusal(f"'{name}' is an object property: filters can't use it")
    return definition


def _check_kind(clause: WhereClause, definition: Mapping[str, Any]) -> None:
    """Raise `Refusal` if the type of a filter's value does not match the property's data type."""
    name, data_type = definition["name"], data_type_of(definition)
    if is_reference(definition):
        if clause.kind != "int":
            raise Refusal(
                f"'{name}' is a reference: use valueInt to filter by the number of references, or a path like"
                f' ["{name}", "{data_type}", "<property>"] to filter by a property of the target'
            )
        return
    base = data_type.removesuffix("[]")
    if base == "uuid" and clause.operator not in COMPARISONS.keys() | CONTAINS:
        raise Refusal(f"'{name}' is of type {data_type}: filters can't use {clause.operator}")
    # The server converts nothing here: it even rejects valueInt for a number. A uuid takes valueText.
    wanted = "text" if base == "uuid" else base
    if clause.kind != wanted and not (clause.kind == "string" and wanted == "text"):
        raise Refusal(f"'{name}' is of type {data_type}: use {value_key(wanted)}, not {value_key(clause.kind)}")


# Find the documents that match a filter, and record warnings where a server bug would give other matches.


class OnlyStopwords(Refusal):
    """The error for a text filter whose value has no tokens other than stopwords."""

    def __init__(self) -> None:
        super().__init__("the filter value has only stopwords: see invertedIndexConfig.stopwords of the class")


class Evaluation:
    """Evaluates filters on the objects of one class, or of one tenant. Callers must not modify the returned sets."""

    def __init__(self, collection: Collection, tenant: str, store: Store) -> None:
        self._enough: int | None = None
        self._ids_as_written = False
        self._stale_reference: tuple[str, str] | None = None
        self.collection = collection
        self.tenant = tenant
        self.store = store
        self.partition: Partition = collection.partition(tenant if collection.multi_tenant else "")
        self.settings: Mapping[str, Any] = collection.document["invertedIndexConfig"]

    def found_by_server(self, clause: WhereClause, limit: int) -> tuple[str, set[int]] | None:
        """Simulate a server that stops reading a filter's index after `limit` matches.

        Returns the property name and the documents that the server would find. Returns None for filters that a server
        reads completely: only a single range or `Like` condition without a range index stops early.
        """
        # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/searcher_doc_bitmap.go
        while len(clause.operands) == 1 and clause.operator != "Not":
            (clause,) = clause.operands
        if clause.operator not in {*RANGES, "Like"} or len(clause.path) != 1:
            return None
        if has_range_index(self.collection.properties.get(clause.path[0], {})):
            return None
        limited = copy(self)
        limited._enough = limit
        return clause.path[0], limited._found(clause)

    def found(self, clause: WhereClause) -> set[int]:
        """Return the document numbers of the objects that match a filter."""
        found = self._found(clause)
        if self.partition.spellings and _has_id(clause):
            self.note_spellings(clause, found)
        self.note_stale_references(clause, found)
        return found

    def _found(self, clause: WhereClause) -> set[int]:
        if clause.operands:
            return self.combined(clause.operator, [self._found(operand) for operand in clause.operands])
        if clause.operator in CONTAINS:
            return self.contained(clause)
        name = clause.path[0]
        if name in IDS:
            return self.by_id(clause)
        if name in TIMES:
            return self.compared(clause, self.time_index(name), [_time_term(clause)])
        measured = measured_property(name)
        definition = self.collection.require_property(measured or name)
        if is_reference(definition) and len(clause.path) == 1:
            return self.by_own_references(clause, definition)
        if measured is not None:
            index = self.length_index(definition)
            found = self.compared(clause, index, [clause.value])
            from_index = index.having(clause.value) if clause.operator == "NotEqual" else found
            self.note_late_objects(measured, from_index)
            self.note_underscore(measured, from_index)
            return found
        if is_reference(definition):
            return self.referring(clause)
        if clause.operator == "IsNull":
            found = self.null_index(definition).having(_single(clause))
            self.note_late_objects(name, found)
            if clause.value:
                self.note_underscore(name, found)
            return found
        return self.matching(clause, definition)

    def by_own_references(self, clause: WhereClause, definition: Mapping[str, Any]) -> set[int]:
        """Return the documents that match IsNull, `len(...)` or a count on a cross-reference."""
        kind, name = _index_of(clause)
        if kind == "count":
            index = self.partition.index(f"count {name}", lambda stored: (len(stored.properties.get(name, ())),))
        elif kind == "indexNullState":
            index = self.null_index(definition)
        else:
            index = self.length_index(definition)
        found = self.compared(clause, index, [_single(clause)])
        is_complement = clause.operator == "NotEqual"
        if kind != "count":
            self.note_late_objects(name, index.having(clause.value) if is_complement else found)
        if self._stale_reference != (kind, name):
            return found
        stale = self.partition.stale_states[kind, name]
        compare = COMPARISONS[clause.operator if clause.operator in RANGES else "Equal"]
        matching = {each for each in stale if any(compare(it, clause.value) for it in stale[each]) != is_complement}
        return (found - stale.keys()) | matching

    def note_stale_references(self, clause: WhereClause, found: set[int]) -> None:
        """Record a warning if the stale index entries of a cross-reference give a real server other matches."""
        for kind, name in _indexes_of(clause):
            if name in self.collection.references and self.partition.stale_states.get((kind, name)):
                as_indexed = copy(self)
                as_indexed._stale_reference = kind, name
                if as_indexed._found(clause) != found:
                    fault = server_faults.ZERO_REFERENCES if kind == "count" else server_faults.NULL_REFERENCES
                    self.store.note_fault(fault, name)

    def by_id(self, clause: WhereClause) -> set[int]:
        """Return the document numbers of the objects that match a filter condition on the object's uuid."""
        id = _single(clause)
        if self._ids_as_written:
            return self.compared(clause, self.partition.written_ids(), [id])
        if clause.operator == "Equal":  # needs no index
            stored = self.partition.objects.get(id)
            return set() if stored is None else {stored.document}
        return self.compared(clause, self.partition.index("_id", lambda stored: (stored.id,)), [id])

    def note_late_objects(self, name: str, documents: set[int]) -> None:
        """Record a `LATE_PROPERTY` warning if one of `documents` predates the property `name` and has no value for it.

        A real server's null and length indexes miss such an object, even after an update that leaves the property out.
        """
        tenant = self.tenant if self.collection.multi_tenant else ""
        if added := self.collection.history.late_properties.get(name, {}).get(tenant):
            first_document, _ = added
            older = (self.partition.documents[each] for each in documents if each < first_document)
            if any(name not in each.properties for each in older):
                self.store.note_fault(server_faults.LATE_PROPERTY, name)

    def note_underscore(self, name: str, documents: set[int]) -> None:
        """Record an `UNDERSCORE_NAME` warning if `name` starts with `_` and one of `documents` has a value for it.

        A real server treats such a property as internal.
        """
        if name.startswith("_") and any(name in self.partition.documents[each].properties for each in documents):
            self.store.note_fault(server_faults.UNDERSCORE_NAME, name)

    def note_blank_texts(self, definition: Mapping[str, Any]) -> None:
        """Record a `BLANK_TEXT` warning for a filter that reads the keyword index of a property with a blank text."""
        name = definition["name"]
        is_exposed = has_searchable_index(definition) and definition["tokenization"] == "field"
        if is_exposed and self.partition.text_index(name, Analyzer.of(definition)).blanks:
            self.store.note_fault(server_faults.BLANK_TEXT, self.collection.name, name)

    def note_spellings(self, clause: WhereClause, found: set[int]) -> None:
        """Record a `UUID_SPELLING` warning if a real server's matches for a filter would differ from `found`.

        A server indexes a uuid as a batch spelled it, for example in uppercase.
        """
        as_written = copy(self)
        as_written._ids_as_written = True
        if different := as_written._found(clause) ^ found:
            self.store.note_fault(server_faults.UUID_SPELLING, self.partition.spellings[min(different)])

    def note_far_dates(self, clause: WhereClause, index: TermIndex, term: int, found: set[int]) -> None:
        """Record a `FAR_DATE` warning if a real server's matches for a date range filter would differ from `found`.

        A server indexes dates as 64-bit nanoseconds, which overflow before the year 1678 and after 2262. The client
        corrects that, except for the stored dates that overflow into `USUAL_DAYS`.
        """
        dates = index.terms.values
        if clause.operator in RANGES and any(each != overflowed(each) for each in (*dates[:1], *dates[-1:])):
            name = clause.path[0]
            wrong = self.partition.index(f"int64 {name}", lambda stored: map(_as_a_client_sees, index.terms_of(stored)))
            if self.compared(clause, wrong, [term]) != found:
                self.store.note_fault(server_faults.FAR_DATE, name)

    def combined(self, operator: str, results: list[set[int]]) -> set[int]:
        """Combine sets of documents by `operator`: return their intersection, union, or the union's complement."""
        if operator in ("And", "ContainsAll"):
            return reduce(set[int].intersection, sorted(results, key=len))
        if operator == "Not" and len(results) > 1:
            raise Refusal(f"Not takes one operand, {len(results)} were given")
        union = set[int]().union(*results)
        return union if operator in ("Or", "ContainsAny") else self.partition.documents.keys() - union

    def contained(self, clause: WhereClause) -> set[int]:
        """Return the document numbers of the objects that match `ContainsAny`, `ContainsAll` or `ContainsNone`.

        `ContainsAny` skips values that have only stopwords. The other two operators raise `OnlyStopwords`.
        """
        if not is_list(clause.value):
            raise Refusal(f"{clause.operator} needs a list of values, {excerpt(clause.value)} was given")
        results: list[set[int]] = []
        for value in clause.value:
            try:
                results.append(self._found(WhereClause("Equal", (), clause.path, clause.kind, value)))
            except OnlyStopwords:
                if clause.operator != "ContainsAny":
                    raise
        if not results:
            raise OnlyStopwords
        return self.combined(clause.operator, results)

    def matching(self, clause: WhereClause, definition: Mapping[str, Any]) -> set[int]:
        """Return the documents that match a condition on the value of a property that is not a cross-reference."""
        name, data_type = definition["name"], data_type_of(definition)
        if data_type == "geoCoordinates":
            if not has_filterable_index(definition):
                raise _missing_index(name)
            found = self.nearby(name, clause.value)
            if len(found) > server_faults.GEO_MATCHES * len(self.partition.shards):
                self.store.note_fault(server_faults.GEO_LIMIT, name)
            return found
        if clause.operator == "WithinGeoRange":
            return set()
        _check_indexed(definition)
        base: str = data_type.removesuffix("[]")
        terms = self.text_terms(clause, definition) if base == "text" else [TERMS[base](clause)]
        found = self.compared(clause, self.value_index(definition), terms)
        if base == "date":
            self.note_far_dates(clause, self.value_index(definition), terms[0], found)
        is_filterable = has_filterable_index(definition)
        if clause.operator in {*RANGES, "Like"} and not is_filterable and name in self.partition.left:
            self.store.note_fault(server_faults.OLD_WORDS, name)
        if found and not is_filterable:
            self.note_blank_texts(definition)
        if clause.operator == "NotEqual" and not is_filterable and not has_searchable_index(definition):
            # The range index does not contain objects without a value.
            return {document for document in found if name in self.partition.documents[document].properties}
        return found

    def text_terms(self, clause: WhereClause, definition: Mapping[str, Any]) -> list[Term]:
        """Return the distinct tokens of a text filter's value, or its patterns for `Like`.

        Stopwords are dropped, except for `Like`. Raises `OnlyStopwords` if no token is left.
        """
        text, analyzer = _single(clause), Analyzer.of(definition)
        if clause.operator == "Like":
            tokens = analyzer.patterns(text)
            if analyzer.tokenization == "trigram" and not all(map(str.isascii, tokens)):
                self.store.note_fault(server_faults.TRIGRAM_PATTERN, definition["name"])
        else:
            stopwords = self.collection.stopwords(definition["name"])
            tokens = [token for token in analyzer.tokens(text) if token not in stopwords]
        if not tokens:
            raise OnlyStopwords
        return list(dict.fromkeys(tokens))

    def compared(self, clause: WhereClause, index: TermIndex, terms: Sequence[Term]) -> set[int]:
        """Return the document numbers of the objects that satisfy the operator for every term."""
        enough = self._enough if len(terms) == 1 else None
        return reduce(set[int].intersection, [self.satisfying(clause.operator, index, term, enough) for term in terms])

    def satisfying(self, operator: str, index: TermIndex, term: Term, enough: int | None) -> set[int]:
        """Return the document numbers of the objects whose indexed value satisfies `operator` for the value `term`.

        Range and `Like` scans stop early at `enough` matches. None finds all matches.
        """
        match operator:
            case "NotEqual":
                return self.partition.documents.keys() - index.having(term)
            case "GreaterThan" | "GreaterThanEqual":
                return index.between(term, None, with_low=operator.endswith("Equal"), with_high=True, enough=enough)
            case "LessThan" | "LessThanEqual":
                return index.between(None, term, with_low=True, with_high=operator.endswith("Equal"), enough=enough)
            case "Like" if not isinstance(term, str | bool):
                raise Refusal(f"Like needs a text, {term} was given")
            case "Like" if isinstance(term, str) and ("*" in term or "?" in term):
                prefix = re.split(r"[*?]", term, maxsplit=1)[0]
                if term == f"{prefix}*":
                    return index.between(prefix, f"{prefix}\U0010ffff", with_low=True, with_high=False, enough=enough)
                return index.having_any(filter(like_pattern(term).fullmatch, index.terms.values), enough)
            case _:
                return index.having(term)

    def referring(self, clause: WhereClause) -> set[int]:
        """Return the documents with a reference to an object that matches the rest of the path."""
        name, class_name, *rest = clause.path
        target = self.store.collections.get(class_name)
        if target is None:
            raise Refusal(f"class '{class_name}' does not exist")
        inner = Evaluation(target, self.tenant, self.store)
        documents = inner.found(WhereClause(clause.operator, (), tuple(rest), clause.kind, clause.value))

        def targets(stored: StoredObject) -> Iterable[Term]:
            return {each["beacon"].removeprefix("weaviate://localhost/") for each in stored.properties.get(name, ())}

        index = self.partition.index(f"->{name}", targets)
        found: set[int] = set()
        for document in documents:
            id = inner.partition.documents[document].id
            found |= index.having(id)
            found |= index.having(f"{target.name}/{id}")
        return found

    def nearby(self, name: str, area: Mapping[str, Any]) -> set[int]:
        """Return the document numbers of the objects whose geo property `name` is inside the circle `area`.

        `area` has the center in `geoCoordinates`, and the radius in meters in `distance.max`.
        """
        center, furthest = area["geoCoordinates"], area["distance"]["max"]
        if not -90 <= center["latitude"] <= 90 or not -180 <= center["longitude"] <= 180:
            return set()
        return {
            document
            for document, stored in self.partition.documents.items()
            if name in stored.properties and meters_between(center, stored.properties[name]) <= furthest
        }

    def value_index(self, definition: Mapping[str, Any]) -> TermIndex:
        """Return the inverted index of a property's values, or of its tokens for text. It is built on first use."""
        name, base = definition["name"], base_type_of(definition)
        split: Callable[[Any], Iterable[Term]] = lambda value: (value,)  # noqa: E731 - one of four
        if base == "text":
            split = Analyzer.of(definition).tokens
        elif base == "date":
            split = lambda value: (nanoseconds(value),)  # noqa: E731
        elif base in ("int", "number"):
            split = lambda value: (float(value),)  # noqa: E731

        def terms(stored: StoredObject) -> Iterable[Term]:
            value = stored.properties.get(name)
            if value is None:
                return ()
            values = value if is_list(value) else (value,)
            return {term for each in values for term in split(each)}

        return self.partition.index(name, terms)

    def null_index(self, definition: Mapping[str, Any]) -> TermIndex:
        """Return the index for `IsNull` filters on a property. Empty texts and empty lists count as null."""
        name: str = definition["name"]
        if not self.settings.get("indexNullState"):
            raise _missing_index(name, "invertedIndexConfig.indexNullState")
        _check_indexed(definition)
        if data_type_of(definition) in server_faults.WITHOUT_NULL_INDEX:
            self.store.note_fault(server_faults.NULL_WITHOUT_INDEX, name)
        return self.partition.index(f"null {name}", lambda stored: (stored.properties.get(name) in (None, "", []),))

    def length_index(self, definition: Mapping[str, Any]) -> TermIndex:
        """Return the index for `len(...)` filters on a property. Missing values have length 0."""
        name, data_type = definition["name"], data_type_of(definition)
        if not self.settings.get("indexPropertyLength"):
            raise _missing_index(f"len({name})", "invertedIndexConfig.indexPropertyLength")
        _check_indexed(definition)
        if not (data_type in ("text", "uuid") or data_type.endswith("[]") or is_reference(definition)):
            raise Refusal(f"'{name}' has no length: its data type is {data_type}")

        def lengths(stored: StoredObject) -> Iterable[Term]:
            value = stored.properties.get(name)
            if value is None:
                return (0,)
            return () if data_type == "uuid" else (len(value),)

        return self.partition.index(f"len {name}", lengths)

    def time_index(self, name: str) -> TermIndex:
        """Return the index of creation times or last update times. Its terms are milliseconds, as strings."""
        if not self.settings.get("indexTimestamps"):
            raise _missing_index(name, "invertedIndexConfig.indexTimestamps")
        if name == "_creationTimeUnix":
            return self.partition.index(name, lambda stored: (str(stored.created),))
        return self.partition.index(name, lambda stored: (str(stored.updated),))


def _has_id(clause: WhereClause) -> bool:
    """Return True if a filter has a condition on the uuid of the objects themselves."""
    return any(map(_has_id, clause.operands)) if clause.operands else clause.path[0] in IDS


def _index_of(clause: WhereClause) -> tuple[str, str]:
    """Return the key in `Partition.stale_states` of the index that a condition on a cross-reference reads."""
    name = clause.path[0]
    if measured := measured_property(name):
        return "indexPropertyLength", measured
    if clause.operator == "IsNull":
        return "indexNullState", name
    return "count", name


def _indexes_of(clause: WhereClause) -> set[tuple[str, str]]:
    """Return `_index_of` for each condition of a filter that is on the objects themselves."""
    if len(clause.path) == 1:
        return {_index_of(clause)}
    return {index for operand in clause.operands for index in _indexes_of(operand)}


def _as_a_client_sees(instant: int) -> int:
    """Return the time by which a stored date is compared on a real server, after the client's workaround."""
    first, end = map(nanoseconds, USUAL_DAYS)
    return overflowed(instant) if first <= overflowed(instant) < end else instant


def _missing_index(name: str, setting: str = "indexFilterable of the property") -> Refusal:
    """Return the error for a filter that needs an index."""
    return Refusal(f"filtering by '{name}' needs an inverted index: set {setting} to true")


def _check_indexed(definition: Mapping[str, Any]) -> None:
    """Raise `Refusal` if a property has no inverted index of any kind."""
    if not any(definition[flag] for flag in FLAGS):
        raise _missing_index(definition["name"])


def _single(clause: WhereClause) -> Any:
    """Return the value of a filter condition. Raises `Refusal` if it is a list."""
    if is_list(clause.value):
        raise Refusal(
            f"{clause.operator} needs a single value, {excerpt(clause.value)} was given: use ContainsAny for lists"
        )
    return clause.value


def _time_term(clause: WhereClause) -> str:
    """Return the value of a timestamp filter, which is a date or milliseconds, as a string of milliseconds."""
    value: str = _single(clause)
    if clause.kind == "date":
        return str(nanoseconds(value) // 1_000_000)
    if not value.removeprefix("-").isdigit():
        raise Refusal(f"'{value}' is not a time in milliseconds")
    return value


TERMS: Mapping[str, Callable[[WhereClause], Term]] = {
    "int": lambda clause: float(_single(clause)),
    "number": lambda clause: float(_single(clause)),
    "boolean": _single,
    "date": lambda clause: nanoseconds(_single(clause)),
    "uuid": lambda clause: parse_uuid(_single(clause)),
}
