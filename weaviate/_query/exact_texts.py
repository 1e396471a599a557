"""Filters that compare texts as whole values (`exact=True`). Servers compare the words of a text instead.

The server finds candidates by a wider filter, and the client compares their texts. The client evaluates no other
condition: where the texts leave the result open, it asks the server about those candidates.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any, TypeAlias

from weaviate._core.definitions import properties_by_name, section
from weaviate._core.tokenization import TOKENIZERS, Analyzer, Words, stopwords_of
from weaviate._query.conditions import METADATA, by_uuids, combined, conditions, listed, with_enum_names
from weaviate.exceptions import QueryTypeError, QueryValueError
from weaviate.types import is_list

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping, Sequence

    from weaviate._core.server_faults import Release
    from weaviate.types import JsonObject

POSITIVE_OPERATORS = frozenset({"ContainsAll", "ContainsAny", "Equal"})
OPERATORS = POSITIVE_OPERATORS | {"ContainsNone", "NotEqual"}
"""The operators that compare whole values under `exact=True`."""

_TEXT_TYPES = frozenset({"string", "string[]", "text", "text[]"})

_FIRST_WITH_STOPWORDS_ONLY_IN_WORDS = (1, 34)
"""Older servers drop stop words from a filter for every tokenization, also for "field":
https://github.com/weaviate/weaviate/blob/v1.30.23/adapters/repos/db/inverted/searcher.go#L597
"""

Simplified: TypeAlias = "JsonObject | bool"
"""A filter, or True if every object matches, or False if none does."""


@dataclass(frozen=True, slots=True)
class TextCondition:
    """A condition on a text. `owner` is the definition of the class that has the property, at the end of the path."""

    clause: JsonObject
    owner: JsonObject
    values: frozenset[str]

    @property
    def path(self) -> list[str]:
        """The name of the property, after the cross-references and classes that lead to it."""
        return listed(self.clause["path"])

    @property
    def definition(self) -> JsonObject:
        """The definition of the property."""
        return properties_by_name(self.owner)[self.path[-1]]

    def texts(self, row: JsonObject) -> list[str]:
        """Return the texts of a row: those of all items of a list, and of all targets of a cross-reference."""
        return [text for target in _targets(row, self.path) for text in listed(target.get(self.path[-1]))]

    def matches(self, row: JsonObject) -> bool:
        """Compare the texts of a row with the values of the condition."""
        match self.clause["operator"]:
            case "ContainsAll":
                return self.values.issubset(self.texts(row))
            case "ContainsNone":
                return self.values.isdisjoint(self.texts(row))
            case "NotEqual":  # behind a cross-reference, one target with another text is enough
                targets = _targets(row, self.path)
                return any(self.values.isdisjoint(listed(target.get(self.path[-1]))) for target in targets)
            case _:
                return not self.values.isdisjoint(self.texts(row))

    def finds_all_matches(self, release: Release) -> bool:
        """Return True if the server, which compares words, surely finds every object that matches exactly."""
        definition = self.definition
        has_index = definition.get("indexFilterable") is not False or definition.get("indexSearchable") is not False
        if self.clause["operator"] not in POSITIVE_OPERATORS or not has_index:
            return False
        if definition.get("tokenization") not in TOKENIZERS:  # the others need a dictionary, which may be turned off
            return False
        analyzer = Analyzer.of(definition)
        stopwords = frozenset[str]()
        if analyzer.tokenization == "word" or release < _FIRST_WITH_STOPWORDS_ONLY_IN_WORDS:
            stopwords = stopwords_of(definition, section(self.owner, "invertedIndexConfig"))
        # Servers reject a text that has no token but stop words.
        return all(any(token and token not in stopwords for token in analyzer.tokens(text)) for text in self.values)


def _targets(row: JsonObject, path: Sequence[str]) -> Iterator[JsonObject]:
    """Yield the objects that the cross-references of a path lead to, or the row itself if the path has none."""
    if len(path) == 1:
        yield row
        return
    reference, class_name, *rest = path
    for target in listed(row.get(reference)):
        if target and target.get("__typename") == class_name:
            yield from _targets(target, rest)


def compared_clauses(where: Any) -> list[JsonObject]:
    """Return the conditions of a filter that may compare a whole text. Only the class shows if a property is a text."""
    return [
        clause
        for clause in conditions(where)
        if clause["operator"] in OPERATORS
        and clause.keys() & {"valueString", "valueText"}
        and not isinstance(_value(clause), Words)
        and listed(clause["path"])[-1] not in METADATA
    ]


def owner_of(clause: JsonObject, class_name: str) -> str:
    """Return the name of the class that has the property of a condition. `class_name` is the class of the filter."""
    path: list[str] = listed(clause["path"])
    return path[-2] if len(path) > 1 else class_name


def _value(clause: JsonObject) -> Any:
    return clause.get("valueText", clause.get("valueString"))


class ExactFilter:
    """Decides which objects match a checked filter if its texts are compared as whole values.

    `classes` has the definition for the `owner_of` each compared clause.
    """

    def __init__(self, where: JsonObject, class_name: str, classes: Mapping[str, JsonObject]) -> None:
        self._where = with_enum_names(where)
        self.texts: list[TextCondition] = []
        for clause in compared_clauses(self._where):
            owner = classes[owner_of(clause, class_name)]
            if _is_text(clause, owner):
                self.texts.append(TextCondition(clause, owner, frozenset(listed(_value(clause)))))
        # Every candidate matches the rest of the filter that remains if all texts are in its favor.
        self._implied = self._with_texts(lambda _text, is_negated: not is_negated)

    def wider(self, release: Release) -> JsonObject | None:
        """Return a filter by which a server finds all matches, and maybe other objects. None stands for all objects."""

        def widen(text: TextCondition, is_negated: bool) -> Simplified:
            return text.clause if not is_negated and text.finds_all_matches(release) else not is_negated

        where = self._with_texts(widen)
        return None if isinstance(where, bool) else where

    @property
    def selection(self) -> list[str]:
        """The GraphQL fields that a row needs for `decide`."""
        return _selection([text.path for text in self.texts])

    def decide(self, rows: Mapping[str, JsonObject]) -> tuple[list[str], JsonObject | None]:
        """Compare the texts of some candidates, which are rows by their uuids.

        Returns the uuids that match, and a filter for the server. That filter finds the matches among the candidates
        whose result depends on other conditions. It is None if there are no such candidates.
        """
        groups: dict[tuple[bool, ...], list[str]] = {}
        for uuid, row in rows.items():
            groups.setdefault(tuple(text.matches(row) for text in self.texts), []).append(uuid)
        matching: list[str] = []
        questions: list[JsonObject] = []
        for uuids in groups.values():
            rest = self._with_texts(partial(_matches, rows[uuids[0]]))
            if rest is True or rest == self._implied:
                matching += uuids
            elif rest is not False:
                questions.append(combined("And", rest, by_uuids(uuids)))
        return matching, combined("Or", *questions) if questions else None

    def _with_texts(self, replace: Callable[[TextCondition, bool], Simplified]) -> Simplified:
        """Replace each text condition. The second argument of `replace` is True below an odd number of Not."""
        texts = {id(text.clause): text for text in self.texts}

        def visit(where: JsonObject, *, is_negated: bool) -> Simplified:
            if "operands" not in where:
                return replace(texts[id(where)], is_negated) if id(where) in texts else where
            is_negated ^= where["operator"] == "Not"
            return _joined(where["operator"], [visit(each, is_negated=is_negated) for each in where["operands"]])

        return visit(self._where, is_negated=False)


def _matches(row: JsonObject, text: TextCondition, _is_negated: bool) -> bool:
    return text.matches(row)


def _joined(operator: str, operands: list[Simplified]) -> Simplified:
    """Return And, Or or Not of some operands, without those that are True or False."""
    if operator == "Not":
        operand = _joined("Or", operands)
        return not operand if isinstance(operand, bool) else combined("Not", operand)
    decisive = operator == "Or"
    if any(operand is decisive for operand in operands):
        return decisive
    filters = [operand for operand in operands if not isinstance(operand, bool)]
    if not filters:
        return not decisive
    return filters[0] if len(filters) == 1 else combined(operator, *filters)


def _is_text(clause: JsonObject, owner: JsonObject) -> bool:
    """Return True if a condition is on a text property. Raises if its text can't be compared as a whole value."""
    name: str = listed(clause["path"])[-1]
    if _data_type(name, owner) not in _TEXT_TYPES:
        return False  # uuids and dates also take valueText, and the server reports unknown names
    if "." in name:
        raise QueryValueError(
            f"exact=True can't compare {name}, because it is in a nested object: "
            'store the text in a property of the class, or give it "tokenization": "field" and leave out exact'
        )
    if is_list(_value(clause)) and not clause["operator"].startswith("Contains"):
        raise QueryTypeError(f"{clause['operator']} on {name} takes one text, a list was given: use ContainsAny")
    return True


def _data_type(name: str, owner: JsonObject) -> str | None:
    """Return the data type of a property, which may be nested, as "parts[0].name" is. None if it does not exist."""
    definition = owner
    for step in name.split("."):
        definition = properties_by_name(definition).get(step.partition("[")[0], {})
    return next(iter(definition.get("dataType", ())), None)


def _selection(paths: Sequence[Sequence[str]]) -> list[str]:
    """Return the GraphQL fields for the properties at the ends of some paths.

    >>> _selection([["title"], ["writtenBy", "Author", "name"]])
    ['title', 'writtenBy{__typename ... on Author{name}}']
    """
    fields = list(dict.fromkeys(path[0] for path in paths if len(path) == 1))
    references: dict[str, dict[str, list[Sequence[str]]]] = {}
    for path in paths:
        if len(path) > 1:
            references.setdefault(path[0], {}).setdefault(path[1], []).append(path[2:])
    for reference, targets in references.items():
        fragments = [f"... on {name}{{{' '.join(_selection(rest))}}}" for name, rest in targets.items()]
        fields.append(f"{reference}{{__typename {' '.join(fragments)}}}")
    return fields
