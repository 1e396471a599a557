"""Filters that find on a server what the given ones should. They are plain dicts with the keys of GraphQL."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Any

from weaviate._core import server_faults
from weaviate._core.arguments import property_name_of
from weaviate._core.definitions import properties_by_name, section
from weaviate._core.hints import did_you_mean
from weaviate._core.tokenization import TOKENIZERS, Analyzer, stopwords_of
from weaviate.connect import operations
from weaviate.connect.operations import decode_object, expect
from weaviate.exceptions import QueryValueError, ServerTooOldError
from weaviate.search.fields import EnumName
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


RANGES = frozenset({"GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual"})

NEGATIONS = frozenset({"ContainsNone", "Not", "NotEqual"})

_ALWAYS_REPAIRED = frozenset({"IsNull", "WithinGeoRange"})
_NEED_A_VALUE = RANGES | {"ContainsAll", "ContainsAny", "Equal", "Like"}
_FIRST_WITH_NOT = (1, 33)
_WITH_NULL_INDEX = frozenset({"boolean", "date", "int", "number", "text", "uuid"})


def condition(name: str, operator: str, **value: Any) -> JsonObject:
    """Return a filter on one property: `condition("title", "Equal", valueText="Tides")`."""
    return {"path": [name], "operator": EnumName(operator), **value}


def combined(operator: str, *operands: JsonObject) -> JsonObject:
    """Return And, Or or Not of some filters."""
    return {"operator": EnumName(operator), "operands": list(operands)}


def no_object() -> JsonObject:
    """Return a filter that matches nothing, at the cost of one look-up."""
    return condition("_id", "Equal", valueText="none")


def every_object() -> JsonObject:
    """Return a filter that matches all objects, and reads all their uuids for it."""
    return condition("_id", "Like", valueText="*")


def property_of(clause: Any) -> str | None:
    """Return the path of a condition or a sort key if it is one property, None for any other value."""
    path = listed(clause.get("path")) if is_object(clause) else []
    return path[0] if len(path) == 1 and isinstance(path[0], str) else None


def listed(value: Any) -> list[Any]:
    """Return a value as a list. GraphQL takes a single value in place of one."""
    return [] if value is None else value if is_list(value) else [value]


def conditions(where: Any) -> Iterator[JsonObject]:
    """Yield the conditions of a filter, at any depth."""
    if is_object(where) and where.get("operands") is None:
        yield where
    elif is_object(where):
        for operand in listed(where["operands"]):
            yield from conditions(operand)


@lru_cache(16)
def repaired_operators(release: tuple[int, ...]) -> frozenset[str]:
    """Return the operators that a server gets wrong. A filter without them is right, except for a page or a count."""
    return _ALWAYS_REPAIRED | NEGATIONS if server_faults.OLD_VERSIONS.is_in(release) else _ALWAYS_REPAIRED


def has_operator(where: JsonObject, operators: frozenset[str]) -> bool:
    """Return True if a checked filter has one of these operators, at any depth."""
    return where["operator"] in operators or any(has_operator(each, operators) for each in where.get("operands", ()))


def lone_range(where: Any) -> JsonObject | None:
    """Return the range or pattern that is all of a filter, None if there is none. Servers stop reading it early."""
    while is_object(where) and str(where.get("operator")) in {"And", "Or"} and len(listed(where.get("operands"))) == 1:
        (where,) = listed(where["operands"])
    return where if property_of(where) and str(where.get("operator")) in {*RANGES, "Like"} else None


def is_negative(where: Any) -> bool:
    """Return True if a filter may match an object that is in no index. Servers then include some that are gone."""
    operator = where.get("operator") if is_object(where) else None
    if operator in ("And", "Or"):
        return (all if operator == "And" else any)(map(is_negative, listed(where.get("operands"))))
    return operator == "Not" or (operator in ("ContainsNone", "NotEqual") and bool(property_of(where)))


def needs_value(where: Any, name: str) -> bool:
    """Return True if a filter matches only objects that have a value for a property."""
    if is_object(where) and where.get("operator") == "And":
        return any(needs_value(operand, name) for operand in listed(where.get("operands")))
    return property_of(where) == name and str(where.get("operator")) in _NEED_A_VALUE


def with_late_objects(where: Any, release: tuple[int, ...], definition: Callable[[], Flow[JsonObject]]) -> Flow[Any]:
    """Return a filter whose conditions for null also match the objects that are older than their property."""
    is_possible = server_faults.LATE_PROPERTY.is_in(release) and release >= _FIRST_WITH_NOT
    if not is_possible or not (nulls := [each for each in conditions(where) if _asks_for_null(each)]):
        return where
    types = {name: each["dataType"][0] for name, each in properties_by_name((yield from definition())).items()}
    # The index for null has no entries for other types, so Not would match every object.
    indexed = [each for each in nulls if types.get(property_of(each) or "", "").removesuffix("[]") in _WITH_NULL_INDEX]
    return _replaced(where, [(each, combined("Not", each | {"valueBoolean": False})) for each in indexed])


def _asks_for_null(clause: JsonObject) -> bool:
    return clause.get("operator") == "IsNull" and clause.get("valueBoolean") is True and bool(property_of(clause))


def areas(where: Any) -> list[JsonObject]:
    """Return the geo conditions on the class itself. Those behind a reference are searches of their own."""
    return [each for each in conditions(where) if each.get("operator") == "WithinGeoRange" and property_of(each)]


def with_uuids_for_areas(
    where: Any, find: Callable[[JsonObject], Flow[list[str] | None]], *, deletes: bool
) -> Flow[Any]:
    """Return a filter that has the objects of each area in place of its geo condition. `find` searches them."""
    replacements: list[tuple[JsonObject, JsonObject]] = []
    for area in areas(where):
        if (uuids := (yield from find(area))) is None:
            continue
        if len(uuids) >= server_faults.GEO_MATCHES:
            if deletes and _is_negated(where, area):
                problem = server_faults.GEO_LIMIT.about(property_of(area))
                raise QueryValueError(f"Not would delete objects inside the area: Weaviate {problem}")
            server_faults.GEO_LIMIT.warn(property_of(area))
        replacements.append((area, condition("_id", "ContainsAny", valueText=uuids) if uuids else no_object()))
    return _replaced(where, replacements)


def _is_negated(where: JsonObject, clause: JsonObject) -> bool:
    if where.get("operator") == "Not":
        return clause in conditions(where)
    return any(_is_negated(operand, clause) for operand in listed(where.get("operands")))


def _replaced(where: Any, replacements: list[tuple[JsonObject, JsonObject]]) -> Any:
    if replacements and is_object(where) and where.get("operands") is not None:
        return where | {"operands": [_replaced(operand, replacements) for operand in listed(where["operands"])]}
    return next((new for old, new in replacements if old is where), where)


# `aggregate(...).with_bm25(...)`. Servers aggregate no keyword search, so its words become a filter.


_FIRST_WITH_TOKENS = (1, 37)
"""From this version on, servers tell the tokens of a text, and their filters drop stopwords only for `word`."""


def keyword_filter(search: JsonObject, definition: JsonObject, release: tuple[int, ...]) -> Flow[JsonObject]:
    """Return a filter for the objects that a keyword search finds in a class."""
    operator = _operator(section(search, "searchOperator"))
    if not search.get("query"):
        raise QueryValueError("bm25.query is empty: leave with_bm25 out to aggregate all objects")
    by_analyzer: dict[str, list[str]] = {}
    words: dict[str, list[str]] = {}
    for item in _searched(listed(search.get("properties")), definition):
        analyzer = repr((item["tokenization"], section(item, "textAnalyzer")))
        if analyzer not in by_analyzer:
            by_analyzer[analyzer] = yield from _words(search["query"], item, definition, release)
        words[item["name"]] = by_analyzer[analyzer]
    if operator == "AndCross" and len(by_analyzer) > 1:
        raise QueryValueError(f"the operator AndCross needs one tokenization, but {', '.join(words)} have several")
    # A search for only stopwords finds nothing, but servers refuse a filter for them.
    if not any(words.values()):
        return no_object()
    if operator == "AndCross":
        (shared,) = by_analyzer.values()
        places = ([condition(name, "Equal", valueText=word) for name in words] for word in shared)
        return combined("And", *(combined("Or", *each) for each in places))
    # With And, servers want all words within one property.
    contains = "ContainsAll" if operator == "And" else "ContainsAny"
    return combined("Or", *(condition(name, contains, valueText=each) for name, each in words.items() if each))


def _operator(given: JsonObject) -> str:
    operator, minimum = given.get("operator") or "Or", given.get("minimumOrTokensMatch") or 0
    if operator == "Or" and minimum > 1:
        raise QueryValueError(
            f"minimumOrTokensMatch is {minimum}: an aggregate finds keywords by a filter, which matches any of the"
            " words or all of them. Use 1, or the operator And"
        )
    return operator


def _searched(names: list[str], definition: JsonObject) -> list[JsonObject]:
    """Return the properties that a search looks into. Weights change the order of its results, not their number."""
    searchable = {
        name: item
        for name, item in properties_by_name(definition).items()
        if item["dataType"][0] in {"text", "text[]"} and item.get("indexSearchable") is not False
    }
    wanted = [property_name_of(name.partition("^")[0]) for name in names] or list(searchable)
    if not wanted:
        raise QueryValueError(f"{definition['class']} has no text property with indexSearchable, which bm25 needs")
    for name in wanted:
        if name not in searchable:
            hint = did_you_mean(name, searchable) or f": it has {', '.join(searchable) or 'none'}"
            raise QueryValueError(f"{definition['class']} has no text property {name!r} with indexSearchable{hint}")
    return [searchable[name] for name in wanted]


def _words(text: str, item: JsonObject, definition: JsonObject, release: tuple[int, ...]) -> Flow[list[str]]:
    """Return the tokens that a search looks for in a property. It drops stopwords only for `word`."""
    if release < _FIRST_WITH_TOKENS:
        return _own_words(text, item, definition)
    # The endpoint drops stopwords from "query" for every tokenization, unlike the search:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/rest/handlers_tokenize.go#L229-L238
    tokens = yield from _tokens(text, item, definition)
    words: list[str] = list(
        filter(None, dict.fromkeys(tokens["query" if item["tokenization"] == "word" else "indexed"] or ()))
    )
    if item["tokenization"] not in TOKENIZERS:  # a filter splits its values again, and dictionaries go by the context
        for word in words:
            if (parts := (yield from _tokens(word, item, definition))["indexed"]) != [word]:
                raise QueryValueError(
                    f"an aggregate finds keywords by a filter, and the tokenization {item['tokenization']} of"
                    f" {item['name']} would split {word!r} into {parts} there. Count the results of query.get"
                )
    return words


def _tokens(text: str, item: JsonObject, definition: JsonObject) -> Flow[Any]:
    operation = operations.schema_objects_properties_tokenize.build(
        definition["class"], item["name"], body={"text": text}
    )
    context = f"Get the tokens for {definition['class']}.{item['name']}"
    return decode_object(expect((yield operation), context, 200), context)


def _own_words(text: str, item: JsonObject, definition: JsonObject) -> list[str]:
    """Return `_words` for a server that does not tell them."""
    needs = f"an aggregate by keywords in {item['name']} needs Weaviate 1.37 or newer"
    if item["tokenization"] not in TOKENIZERS:
        raise ServerTooOldError(f"{needs}: older servers don't tell the tokens of {item['tokenization']}")
    words = dict.fromkeys(filter(None, Analyzer.of(item).tokens(text)))
    stopwords = stopwords_of(item, section(definition, "invertedIndexConfig"))
    if item["tokenization"] != "word" and (dropped := words.keys() & stopwords):
        raise ServerTooOldError(f"{needs}: the search finds the stopword {min(dropped)!r}, which older filters drop")
    return [word for word in words if word not in stopwords]
