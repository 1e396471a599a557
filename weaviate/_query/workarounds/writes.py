"""Workarounds that only deletes and updates get. They keep a write from objects that the index has wrongly."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.definitions import properties_by_name, section
from weaviate._core.uuids import in_both_cases
from weaviate._query.class_request import Workaround, rows_of
from weaviate._query.conditions import (
    COMPARISONS,
    FIRST_WITH_NOT,
    METADATA,
    NEGATIONS,
    RANGES,
    by_uuids,
    combined,
    condition,
    conditions,
    listed,
    property_of,
    replaced,
    signed_conditions,
)
from weaviate._query.exact_texts import OPERATORS, POSITIVE_OPERATORS, ExactFilter, compared_clauses, owner_of
from weaviate._query.look_ups import FEW, UUID, LookUpError, uuids_of
from weaviate._query.workarounds.null_filters import find_exceptions, null_conditions
from weaviate.exceptions import QueryTypeError, QueryValueError

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest, WorkaroundFlow
    from weaviate._query.exact_texts import TextCondition
    from weaviate._query.staged_query import StageFlow
    from weaviate.types import JsonObject


class SparedUuids(Workaround):
    """Spare the objects that a write excludes by their uuids, also if these were imported in upper case.

    Symptom: a REST batch indexes a uuid as it was written, so the uuid that the server returns does not exclude it.
    Remedy: exclude each uuid in lower and in upper case.
    Cost: none.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/objects.go#L167
    """

    name = "uuids in upper case"
    fault = server_faults.UUID_SPELLING
    kinds = frozenset({"Write"})
    triggers = NEGATIONS

    def applies(self, request: ClassRequest) -> bool:
        return bool(_exclusions(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        replacements = [(clause, _in_both_cases(clause)) for clause in _exclusions(request)]
        return rows_of(request.changed(where=replaced(request.where, replacements)))


def _exclusions(request: ClassRequest) -> list[JsonObject]:
    """Return the conditions that keep some uuids from matching, and lack a case of them."""
    found: list[JsonObject] = []
    for clause, is_negated in signed_conditions(request.where):
        operators = ("ContainsAny", "Equal") if is_negated else ("ContainsNone", "NotEqual")
        is_exclusion = property_of(clause) in {"_id", "id"} and clause["operator"] in operators
        if is_exclusion and set(_spellings(clause)) != set(_uuids(clause)):
            found.append(clause)
    return found


def _uuids(clause: JsonObject) -> list[str]:
    return listed(clause.get("valueText") or clause.get("valueString"))


def _spellings(clause: JsonObject) -> list[str]:
    given = _uuids(clause)
    return [*dict.fromkeys([*given, *in_both_cases(uuid.lower() for uuid in given)])]


def _in_both_cases(clause: JsonObject) -> JsonObject:
    if clause["operator"] == "NotEqual":  # older servers lack ContainsNone
        return combined("And", *(condition("_id", "NotEqual", valueText=uuid) for uuid in _spellings(clause)))
    operator = "ContainsNone" if clause["operator"] == "ContainsNone" else "ContainsAny"
    return condition("_id", operator, valueText=_spellings(clause))


class StaleNullState(Workaround):
    """Spare the objects whose text the null index has wrongly.

    Symptom: an update that changes no word leaves the index as it was. So after a change from "" to "?", the object
    still matches `IsNull true`.
    Remedy: sort the matches by that text, which puts such objects first, and exclude them by their uuids.
    Cost: the server reads the matches once more.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/delta_analyzer.go#L78
    """

    name = "IsNull after an update"
    fault = server_faults.STALE_STATE
    kinds = frozenset({"Write"})
    triggers = frozenset({"IsNull"})

    def applies(self, request: ClassRequest) -> bool:
        return not self.server.connection.apis.is_local_mode and bool(null_conditions(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        replacements: list[tuple[JsonObject, JsonObject]] = []
        for clause, is_negated in null_conditions(request):
            wants_null = clause["valueBoolean"] != is_negated
            if wrong := (yield from self._wrongly_indexed(request, clause, wants_null=wants_null)):
                replacements.append((clause, _without(clause, wrong, is_negated=is_negated)))
        return (yield from rows_of(request.changed(where=replaced(request.where, replacements))))

    def _wrongly_indexed(self, request: ClassRequest, clause: JsonObject, *, wants_null: bool) -> StageFlow[list[str]]:
        name = property_of(clause) or ""
        item = properties_by_name((yield from self.server.definition_if_known())).get(name)
        if item is None or item["dataType"][0] not in {"text", "text[]"}:
            return []
        where = condition(name, "IsNull", valueBoolean=wants_null)
        if len(null_conditions(request)) == 1:  # `NullFilter` may still add matches to another one
            where = combined("And", where, request.where)
        return (yield from find_exceptions(name, where, self.server, most_are_null=wants_null))


def _without(clause: JsonObject, uuids: list[str], *, is_negated: bool) -> JsonObject:
    """Return a condition that no longer helps some objects to match the whole filter."""
    if is_negated:
        return combined("Or", clause, by_uuids(uuids))
    return combined("And", clause, *(condition("_id", "NotEqual", valueText=uuid) for uuid in in_both_cases(uuids)))


class UnindexedLength(Workaround):
    """Spare the objects that match a negated length only because the index of lengths lacks them.

    Symptom: objects that are older than a property, and all values of a name that begins with "_", match no length.
    So they match every negated one.
    Remedy: read these objects, and exclude those whose length the filter does not mean. If the server can't list them
    all, exclude them all, with a warning.
    Cost: one count, and one search if there are such objects.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/shard_write_inverted_lsm.go#L38
    """

    name = "a negated length"
    fault = server_faults.LATE_PROPERTY
    kinds = frozenset({"Write"})
    triggers = NEGATIONS

    def applies(self, request: ClassRequest) -> bool:
        apis = self.server.connection.apis
        return apis.release >= FIRST_WITH_NOT and not apis.is_local_mode and bool(_negated_lengths(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        replacements: list[tuple[JsonObject, JsonObject]] = []
        for clause, is_negated in _negated_lengths(request):
            unindexed = combined("Not", condition(property_of(clause) or "", "GreaterThanEqual", valueInt=0))
            try:
                meant = yield from self._meant(clause, unindexed, is_negated=is_negated)
            except LookUpError as error:
                self.server.skipped[self.name] = str(error)
                meant = []
            if meant is not None:
                spared = combined("And", unindexed, combined("Not", by_uuids(meant)))
                kept = (
                    combined("Or", clause, spared) if is_negated else combined("And", clause, combined("Not", spared))
                )
                replacements.append((clause, kept))
        return (yield from rows_of(request.changed(where=replaced(request.where, replacements))))

    def _meant(self, clause: JsonObject, unindexed: JsonObject, *, is_negated: bool) -> StageFlow[list[str] | None]:
        """Return the uuids of the unindexed objects whose length the filter means. None if it means them all."""
        number = yield from self.server.count_negated(unindexed, None)
        if not number:
            return None
        name = (property_of(clause) or "").removeprefix("len(").removesuffix(")")
        rows = yield from self.server.all_rows(f"{name} {UUID}", unindexed, number)
        if rows is None:
            raise LookUpError(f"the server does not list the {number:,} objects that the index of lengths lacks")
        compare = COMPARISONS[clause["operator"]]
        meant = [row for row in rows if compare(len(row[name] or ()), clause["valueInt"]) != is_negated]
        return None if len(meant) == len(rows) else uuids_of(meant)


def _negated_lengths(request: ClassRequest) -> list[tuple[JsonObject, bool]]:
    """Return the conditions on a length that help an unindexed object to match, and if they stand below Not."""
    return [
        (clause, is_negated)
        for clause, is_negated in signed_conditions(request.where)
        if (property_of(clause) or "").startswith("len(")
        and clause["operator"] in COMPARISONS
        and type(clause.get("valueInt")) is int
        and is_negated != (clause["operator"] == "NotEqual")
    ]


class OldWords(Workaround):
    """Warn of Like or a range on a text that has only a searchable index.

    Symptom: the files of that index mark removed words in a list that these filters don't read. Until the files are
    merged, an updated object still matches by its old words.
    Remedy: none. Only the server's tokenizer could tell which matches are right.
    Cost: one look-up of the class.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/lsmkv/cursor_segment_map.go#L33
    """

    name = "Like with only a searchable index"
    fault = server_faults.OLD_WORDS
    kinds = frozenset({"Write"})
    triggers = RANGES | {"Like"}

    def applies(self, request: ClassRequest) -> bool:
        # Local mode knows if a text was changed, and warns itself.
        return not self.server.connection.apis.is_local_mode and bool(self._scanned_texts(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        definition = yield from self.server.definition_if_known()
        properties = properties_by_name(definition)
        if section(definition, "invertedIndexConfig").get("usingBlockMaxWAND"):
            for name in self._scanned_texts(request):
                item = properties.get(name, {})
                if item.get("indexSearchable") and not item.get("indexFilterable"):
                    server_faults.OLD_WORDS.warn(name)
        return (yield from rows_of(request))

    def _scanned_texts(self, request: ClassRequest) -> list[str]:
        """Return the properties that the filter compares with a pattern or a range of texts."""
        names = [
            property_of(clause)
            for clause in conditions(request.where)
            if clause["operator"] in self.triggers and clause.keys() & {"valueString", "valueText"}
        ]
        return [name for name in dict.fromkeys(names) if name is not None and name not in METADATA]


class OtherTexts(Workaround):
    """Warn before a write by Equal or Contains reaches objects whose texts differ from the given ones.

    Symptom: the server compares the words of a text, and leaves out stop words. So `Equal "a.pdf"` matches "b.pdf".
    Remedy: none, because v3 programs rely on that. The warning names `exact=True`.
    Cost: the cached class. Unless the tokenization is "field", also the texts of one page of matches.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/searcher.go#L869-L942
    """

    name = "texts that are compared by words"
    fault = server_faults.OTHER_TEXTS
    kinds = frozenset({"Write"})
    triggers = OPERATORS

    def applies(self, request: ClassRequest) -> bool:
        return request.checks_texts and bool(_selecting_texts(request.where))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        classes: dict[str, JsonObject] = {}
        for name in dict.fromkeys(owner_of(clause, request.class_name) for clause in compared_clauses(request.where)):
            classes[name] = yield from self.server.recent_class(name)
        try:
            exact = ExactFilter(request.where, request.class_name, classes)
        except (QueryTypeError, QueryValueError):  # `exact=True` rejects this filter, so the warning can't advise it
            return (yield from rows_of(request))
        yield from self._check(request, exact)
        return (yield from rows_of(request))

    def _check(self, request: ClassRequest, exact: ExactFilter) -> StageFlow[None]:
        selecting = _selecting_texts(request.where)
        by_words = [
            text for text in exact.texts if text.definition.get("tokenization") != "field" and text.clause in selecting
        ]
        if not by_words:
            return
        page, _ = yield from self.server.first_rows(" ".join([*exact.selection, UUID]), FEW, where=request.where)
        rows = dict(zip(uuids_of(page), page, strict=True))
        matching, question = exact.decide(rows)
        if question is not None:
            matching += uuids_of((yield from self.server.rows(UUID, where=question, limit=len(rows))))
        for uuid in sorted(rows.keys() - set(matching)):
            for text in by_words:
                if (other := _other_text(text, rows[uuid])) is not None:
                    given = ", ".join(map(repr, sorted(text.values)))
                    server_faults.OTHER_TEXTS.warn(request.class_name, ".".join(text.path), given, other)
                    return


def _selecting_texts(where: JsonObject) -> list[JsonObject]:
    """Return the conditions that may select objects by a text. A condition that excludes words only spares more."""
    compared = compared_clauses(where)
    return [
        clause
        for clause, is_negated in signed_conditions(where)
        if clause in compared and (clause["operator"] in POSITIVE_OPERATORS) != is_negated
    ]


def _other_text(text: TextCondition, row: JsonObject) -> str | None:
    """Return a text of a row that keeps it from matching a selecting condition exactly. None if there is none."""
    if text.matches(row) == (text.clause["operator"] in POSITIVE_OPERATORS):
        return None
    return next((each for each in text.texts(row) if each not in text.values), None)
