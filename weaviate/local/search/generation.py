"""Reranking and generation for the results of a search."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from math import isfinite
from typing import Any, TypeVar, cast

from weaviate._core.definitions import data_type_of, is_reference
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import json_text, value_text
from weaviate.local.modules import ModuleFunction, require_function
from weaviate.local.search.grouping import RowGroup, first_row, group_by_words, keyword_results_of
from weaviate.local.search.result_rows import GeneratorOutput, Row
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.types import is_list, is_object

ResultT = TypeVar("ResultT", bound=Row | RowGroup)
# Prompts are filled by the rules of the server:
# https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modulecomponents/generative/generative.go
PLACEHOLDER = re.compile(r"\{([\w\s]*)\}", re.ASCII)


def check_rerank(collection: Collection, argument: Mapping[str, Any]) -> None:
    """Raise `Refusal` unless a rerank has a query, and reads a text or a blob.

    A server checks that only in search messages. Over GraphQL it scores empty texts, which is of no use either.
    """
    if not (argument.get("query") or "").strip():
        raise Refusal("rerank needs a query")
    if not (name := argument.get("property")):
        raise Refusal("rerank needs a property")
    data_type = data_type_of(collection.require_property(name))
    if data_type not in ("text", "blob"):
        raise Refusal(f"rerank reads a property of the type text or blob, '{name}' has the type {data_type}")


def rerank[ResultT: Row | RowGroup](
    server: ServerState, results: Sequence[ResultT], argument: Mapping[str, Any]
) -> list[ResultT]:
    """Sort results by the reranker's scores, best first. A missing value is scored as ""."""
    reranker = require_function(server.reranker, "reranker", "reranker", "word_reranker")
    if not results:
        return []
    if ungrouped := keyword_results_of(results):
        rows = rerank(server, ungrouped.rows, argument)
        groups = group_by_words(rows, ungrouped.group_by, rows[0].collection, is_hybrid=False)
        # A grouped task still reads the results in the order of the search.
        scored = [
            replace(group, rerank_score=group.hits[0].rerank_score, keyword_results=ungrouped) for group in groups
        ]
        return cast("list[ResultT]", scored)
    values = [first_row(each).stored.properties.get(argument["property"]) for each in results]
    texts = [value or "" for value in values]
    scores: list[float] = reranker.call(lambda given: list(map(float, given)), argument["query"], texts)
    if len(scores) != len(results) or not all(map(isfinite, scores)):
        raise reranker.error(f"must return a finite number for each of {len(results)} texts, it returned {scores[:10]}")
    ranked = sorted(zip(scores, results, strict=True), key=lambda pair: -pair[0])
    return [replace(result, rerank_score=score) for score, result in ranked]


def generate[ResultT: Row | RowGroup](
    server: ServerState, results: Sequence[ResultT], argument: Mapping[str, Any]
) -> list[ResultT]:
    """Add generated texts to search results: `singleResult` to each result, and `groupedResult` to the first."""
    generator = require_function(server.generator, "generative", "generator", "echo_generator")
    single: Mapping[str, Any] = argument.get("singleResult") or {}
    grouped: Mapping[str, Any] = argument.get("groupedResult") or {}
    extended: list[ResultT] = []
    for position, result in enumerate(results):
        texts: dict[str, GeneratorOutput] = {}
        if position == 0 and grouped.get("task") is not None:
            objects = [_property_texts(row, grouped.get("properties") or ()) for row in _rows_for_task(results)]
            texts["groupedResult"] = _answer(generator, _filled_task(grouped["task"], objects))
        if single.get("prompt") is not None:
            texts["singleResult"] = _single_result(generator, single["prompt"], _property_texts(first_row(result)))
        extended.append(replace(result, generated=texts))
    return extended


def _rows_for_task(results: Sequence[Row | RowGroup]) -> Sequence[Row]:
    """Return the rows that a grouped task reads. Except in a keyword search, a group counts with its first hit."""
    if ungrouped := keyword_results_of(results):
        return ungrouped.rows
    return [first_row(each) for each in results]


def _property_texts(row: Row, chosen: Sequence[str] = ()) -> dict[str, str]:
    """Return an object's property values as strings for a prompt, without references and blobs.

    If `chosen` is not empty, only those properties are returned.
    """
    definitions = row.collection.properties
    return {
        name: json_text(value) if is_list(value) or is_object(value) else value_text(value)
        for name, value in row.stored.properties.items()
        if (not chosen or name in chosen)
        and not is_reference(definitions[name])
        and not data_type_of(definitions[name]).startswith("blob")
    }


def _filled_task(task: str, objects: Sequence[Mapping[str, str]]) -> str:
    """Build the prompt for a grouped task: the task, followed by all objects as JSON.

    A placeholder such as `{title}` gets its value from the first object that has the property.
    """
    filled = PLACEHOLDER.sub(
        lambda found: next((each[found[1]] for each in objects if found[1] in each), found[1]), task
    )
    return f"{filled}: {json_text([each for each in objects if each])}"


def _single_result(generator: ModuleFunction, prompt: str, texts: Mapping[str, str]) -> GeneratorOutput:
    for found in PLACEHOLDER.finditer(prompt):
        name = found[1].strip()
        if not texts.get(name):
            return GeneratorOutput(prompt, error=f"the prompt needs the property '{name}', which is missing or empty")
        prompt = prompt.replace(found[0], texts[name])
    return _answer(generator, prompt)


def _answer(generator: ModuleFunction, prompt: str) -> GeneratorOutput:
    try:
        return GeneratorOutput(prompt, generator.call(_checked_text, prompt))
    except Refusal as refusal:
        return GeneratorOutput(prompt, error=refusal.message)


def _checked_text(result: object) -> str:
    if not isinstance(result, str):
        raise TypeError(f"it must return a string, not {type(result).__name__}")
    return result
