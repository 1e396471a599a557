"""Implement `aggregate(...).with_bm25(...)` by turning the words of the keyword search into a filter."""

from typing import Any

from weaviate._core.arguments import property_name_of
from weaviate._core.definitions import has_searchable_index, properties_by_name, section
from weaviate._core.hints import did_you_mean
from weaviate._core.objects import without_nulls
from weaviate._core.tokenization import TOKENIZERS, Analyzer, stopwords_of
from weaviate._query.class_request import ClassRequest
from weaviate._query.conditions import combined, condition, listed, narrowed, no_object
from weaviate._query.workaround import Workaround, WorkaroundFlow, rows_of
from weaviate._server.catalog import look_up_class
from weaviate.connect import operations
from weaviate.connect.flow import Flow
from weaviate.connect.operations import decode_object, expect
from weaviate.exceptions import QueryValueError, ServerTooOldError
from weaviate.types import JsonObject


class KeywordAggregate(Workaround):
    """Aggregate the objects that a keyword search finds.

    Symptom: the server does not support `bm25` in aggregates. So the request can't be sent unchanged, and a failed
    lookup raises an error.
    Remedy: turn the words of the search into a filter.
    Cost: one lookup of the class definition, and for a text beyond ASCII one request for each tokenization.
    Limit: a key or an operator of a newer server raises an error, because the filter can't have its effect.
    """

    name = "an aggregate by keywords"
    kinds = frozenset({"Aggregate"})
    triggers = frozenset({"bm25"})
    is_optional = False

    def applies(self, request: ClassRequest) -> bool:
        return "bm25" in request.arguments

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        if others := sorted({*request.searches, "objectLimit"} & request.arguments.keys() - {"bm25"}):
            raise QueryValueError(
                f"an aggregate with bm25 is of all objects that have the words: leave {others[0]} out"
            )
        check_keyword_search(request.arguments["bm25"])
        definition, may_exist = yield from look_up_class(request.class_name, node_first=True)
        if not definition:
            reason = "it does not exist, or you may not read it" if may_exist else "it does not exist"
            raise QueryValueError(f"bm25 needs the definition of {request.class_name}: {reason}")
        release = self.server.connection.apis.release
        words = yield from _keyword_filter(request.arguments["bm25"], definition, release)
        return (yield from rows_of(request.changed(bm25=None, where=narrowed(request.where, words))))


_FIRST_WITH_TOKENS = (1, 37)
"""The first version that has a tokenize endpoint, and whose filters drop stopwords only for `word` tokenization."""


def check_keyword_search(search: JsonObject) -> None:
    """Raise `QueryValueError` if a keyword search is empty, or has options that a filter can't express."""
    if unknown := _unknown_parts(search):
        raise QueryValueError(
            f"an aggregate or count() finds keywords by a filter, which can't apply {unknown[0]}: "
            "give the search a depth, such as 1000"
        )
    _operator(section(search, "searchOperator"))
    if not search.get("query"):
        raise QueryValueError("bm25.query is empty: leave with_bm25 out to aggregate all objects")


def _unknown_parts(search: JsonObject) -> list[str]:
    """Return the options of a keyword search that a filter can't express, such as those of a newer server."""
    operator = without_nulls(section(search, "searchOperator"))
    unknown = [f"bm25.{key}" for key in without_nulls(search) if key not in {"properties", "query", "searchOperator"}]
    unknown += [f"bm25.searchOperator.{key}" for key in operator if key not in {"minimumOrTokensMatch", "operator"}]
    if operator.get("operator") not in {"And", "AndCross", "Or", None}:
        unknown.append(f"the operator {operator['operator']}")
    return unknown


def _keyword_filter(search: JsonObject, definition: JsonObject, release: tuple[int, ...]) -> Flow[JsonObject]:
    """Return a filter for the objects that a keyword search finds in a class."""
    operator = _operator(section(search, "searchOperator"))
    by_analyzer: dict[str, list[str]] = {}
    words: dict[str, list[str]] = {}
    for item in _searched(listed(search.get("properties")), definition):
        analyzer = repr((item["tokenization"], section(item, "textAnalyzer")))
        if analyzer not in by_analyzer:
            by_analyzer[analyzer] = yield from _words(search["query"], item, definition, release)
        words[item["name"]] = by_analyzer[analyzer]
    if operator == "AndCross" and len(by_analyzer) > 1:
        raise QueryValueError(f"the operator AndCross needs one tokenization, but {', '.join(words)} have several")
    # A search for only stopwords finds nothing, but the server rejects a filter that has only stopwords.
    if not any(words.values()):
        return no_object()
    if operator == "AndCross":
        (shared,) = by_analyzer.values()
        places = ([condition(name, "Equal", valueText=word) for name in words] for word in shared)
        return combined("And", *(combined("Or", *each) for each in places))
    # With And, the server requires all words to be in the same property.
    contains = "ContainsAll" if operator == "And" else "ContainsAny"
    return combined("Or", *(condition(name, contains, valueText=each) for name, each in words.items() if each))


def _operator(given: JsonObject) -> str:
    operator = given.get("operator") or "Or"
    minimum = given.get("minimumOrTokensMatch") or 0
    if operator == "Or" and minimum > 1:
        raise QueryValueError(
            f"minimumOrTokensMatch is {minimum}: an aggregate finds keywords by a filter, which matches any of the"
            " words or all of them. Give the search a depth, such as 1000, or use the operator And"
        )
    return operator


def _searched(names: list[str], definition: JsonObject) -> list[JsonObject]:
    """Return the definitions of the properties that a keyword search covers: `names`, or all searchable texts.

    A weight, as in `title^2`, is ignored, because it changes only the order of the results.
    """
    searchable = {name: item for name, item in properties_by_name(definition).items() if has_searchable_index(item)}
    wanted = [property_name_of(name.partition("^")[0]) for name in names] or list(searchable)
    if not wanted:
        raise QueryValueError(f"{definition['class']} has no text property with indexSearchable, which bm25 needs")
    for name in wanted:
        if name not in searchable:
            hint = did_you_mean(name, searchable) or f": it has {', '.join(searchable) or 'none'}"
            raise QueryValueError(f"{definition['class']} has no text property {name!r} with indexSearchable{hint}")
    return [searchable[name] for name in wanted]


def _words(text: str, item: JsonObject, definition: JsonObject, release: tuple[int, ...]) -> Flow[list[str]]:
    """Return the distinct tokens that a keyword search for `text` looks for in the property `item`.

    Stopwords are dropped only if the tokenization is `word`.
    """
    if release < _FIRST_WITH_TOKENS:
        _check_old_server(text, item, definition)
    if release < _FIRST_WITH_TOKENS or _is_plain(text, item, definition):
        return _tokenize_locally(text, item, definition)
    # The endpoint drops stopwords from "query" for every tokenization, unlike the search:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/rest/handlers_tokenize.go#L229-L238
    tokens = yield from _tokens(text, item, definition)
    key = "query" if item["tokenization"] == "word" else "indexed"
    words: list[str] = [token for token in dict.fromkeys(tokens[key] or ()) if token]
    # A filter tokenizes its values again, and a dictionary-based tokenizer may split a word differently out of context.
    if item["tokenization"] not in TOKENIZERS:
        for word in words:
            word_tokens = yield from _tokens(word, item, definition)
            parts = word_tokens["indexed"]
            if parts != [word]:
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
    response = yield operation
    return decode_object(expect(response, context, 200), context)


def _is_plain(text: str, item: JsonObject, definition: JsonObject) -> bool:
    """Return True if the client can tokenize a text exactly as the server does, which saves a request.

    That holds for printable ASCII, a tokenizer that the client has, and no custom analyzer or stopword presets.
    """
    has_settings = item.get("textAnalyzer") or section(definition, "invertedIndexConfig").get("stopwordPresets")
    return text.isascii() and text.isprintable() and item["tokenization"] in TOKENIZERS and not has_settings


def _tokenize_locally(text: str, item: JsonObject, definition: JsonObject) -> list[str]:
    words = dict.fromkeys(filter(None, Analyzer.of(item).tokens(text)))
    if item["tokenization"] != "word":
        return list(words)
    stopwords = stopwords_of(item, section(definition, "invertedIndexConfig"))
    return [word for word in words if word not in stopwords]


def _check_old_server(text: str, item: JsonObject, definition: JsonObject) -> None:
    """Raise `ServerTooOldError` if a filter on a server before 1.37 can't match what a search finds."""
    needs = f"an aggregate by keywords in {item['name']} needs Weaviate 1.37 or newer"
    if item["tokenization"] not in TOKENIZERS:
        raise ServerTooOldError(f"{needs}: older servers don't tell the tokens of {item['tokenization']}")
    stopwords = stopwords_of(item, section(definition, "invertedIndexConfig"))
    if dropped := stopwords.intersection(_tokenize_locally(text, item, definition)):
        raise ServerTooOldError(f"{needs}: the search finds the stopword {min(dropped)!r}, which older filters drop")
