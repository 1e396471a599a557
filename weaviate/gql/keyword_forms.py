"""Build the dicts that keywords such as `minimum_match`, `combine` and `weights` stand for.

These functions reject only contradictions. The dict that they return is checked like one that the caller wrote.
"""

from collections.abc import Mapping, Sequence
from typing import Any, cast

from weaviate._core.definitions import omit
from weaviate.exceptions import QueryTypeError, QueryValueError
from weaviate.gql.argument_checker import checked_mapping, is_list_like, vector_value, wrong_type
from weaviate.gql.document import VectorValueNode
from weaviate.types import AnyDict, JsonObject, is_list, is_mapping

TARGET_KEYWORDS = frozenset({"combine", "weights"})
OPERATOR_KEYWORDS = frozenset({"minimum_match", "search_operator"})

METHODS_WITHOUT_WEIGHTS = ("average", "minimum", "sum")
_METHODS_WITH_WEIGHTS = ("manualWeights", "relativeScore")
_BOOST_KINDS = frozenset({"filter", "numericDecay", "propertyValue", "timeDecay"})


def _add(content: JsonObject, key: str, keyword: str, value: Any) -> None:
    """Store the value of a keyword, unless it is None. Raises `QueryValueError` if the dict has another value."""
    if value is None:
        return
    if content.get(key) is not None and content[key] != value:
        raise QueryValueError(f"{keyword}={value!r} contradicts {key!r}: {content[key]!r} in the dict: give only one")
    content[key] = value


# Keyword searches


def operator_content(search_operator: Any, minimum_match: int | None, beside: Any = None) -> JsonObject | None:
    """Return the dict that says how many words must match. `beside` is a hybrid search's `bm25_search_operator`."""
    if search_operator is None and minimum_match is None and beside is None:
        return None
    content = _operator_dict(beside, "bm25_search_operator")
    for key, value in _operator_dict(search_operator, "search_operator").items():
        _add(content, key, "search_operator", value)
    if minimum_match is not None and content.get("operator") is None:
        content["operator"] = "Or"
    _add(content, "minimumOrTokensMatch", "minimum_match", minimum_match)
    operator = content.get("operator")
    if content.get("minimumOrTokensMatch") is not None and operator in ("And", "AndCross"):
        raise QueryValueError(
            f"minimum_match asks for some words, and the operator {operator!r} for all: give only one"
        )
    return content


def _operator_dict(operator: Any, keyword: str) -> JsonObject:
    if operator is None:
        return {}
    if isinstance(operator, str):
        return {"operator": operator}
    if not is_mapping(operator):
        raise wrong_type(operator, 'an operator such as "And", or a dict', keyword)
    return dict(operator)


# Several target vectors


def vectors_content(vectors: Mapping[str, Any]) -> JsonObject:
    """Return the dict of a `nearVector` search that names each target once for each of its query vectors.

    The rows of a multi-vector count as query vectors here. `multi_vectors.py` joins them once the class is known.
    """
    if not vectors:
        raise QueryValueError("with_near_vectors has no vectors: give at least one, as in {'plot': vector}")
    names: list[str] = []
    for name, vector in vectors.items():
        numbers = cast("VectorValueNode", vector_value(vector, f"vectors[{name!r}]")).vector or []
        names += [name] * (len(numbers) if is_list(numbers[0]) else 1)
    return {"vectorPerTarget": vectors, "targetVectors": names}


def targets_content(search: Mapping[str, Any], options: Mapping[str, Any]) -> JsonObject:
    """Return the `targets` of a search. `search` is the caller's dict, and `options` are the keywords beside it."""
    targets = dict(checked_mapping(search.get("targets") or {}, "targets"))
    _add(targets, "combinationMethod", "combine", options.get("combine"))
    _add(targets, "weights", "weights", options.get("weights"))
    method = targets.get("combinationMethod")
    weights = None if targets.get("weights") is None else checked_mapping(targets["weights"], "weights")
    if weights is None and method in _METHODS_WITH_WEIGHTS:
        raise QueryValueError(f"combine={method!r} needs a weight for each vector: add weights=")
    if weights is not None and method in METHODS_WITHOUT_WEIGHTS:
        raise QueryValueError(f"combine={method!r} uses no weights: leave it out, or use 'relativeScore'")
    names = _target_names(
        ("the search", targets.get("targetVectors")),
        ("target", options.get("target")),
        ("target_vectors", options.get("target_vectors")),
        ("the search", search.get("targetVectors")),
        ("vectorPerTarget", search.get("vectorPerTarget")),
        ("weights", weights),
    )
    content = {"targetVectors": names, **omit(targets, "targetVectors", "weights")}
    if weights is not None:
        content["combinationMethod"] = "manualWeights" if method is None else method
        content["weights"] = {name: _weights(name, weight, names.count(name)) for name, weight in weights.items()}
    return content


def _target_names(*sources: tuple[str, Any]) -> list[str]:
    """Return the names of the first source that has any. Raises `QueryValueError` if another has different names."""
    given = [(source, _listed(names)) for source, names in sources if names is not None]
    if not any(names for _, names in given):
        raise QueryValueError("there are no vectors to combine: name them in target= or weights=")
    first, names = given[0]
    for source, others in given[1:]:
        if set(others) != set(names):
            raise QueryValueError(f"{first} has the vectors {names}, but {source} has {others}: name the same ones")
    return names


def _listed(names: Any) -> list[str]:
    return list(names) if is_list_like(names) or is_mapping(names) else [names]


def _weights(name: str, weight: Any, count: int) -> Any:
    """Return the weights of a target that has `count` query vectors. A single number applies to each."""
    if not is_list_like(weight):
        return weight if count == 1 else [weight] * count
    if len(weight) != count:
        raise QueryValueError(
            f"weights[{name!r}] has {len(weight)} numbers: give one number, or one for each query vector ({count})"
        )
    return weight


# Boosts


def boost_content(given: Sequence[AnyDict], weight: float | None, depth: int | None) -> JsonObject:
    """Return the dict of a boost. `given` has its conditions, or the whole dict as its only item."""
    if all(map(_is_condition, given)):
        content: JsonObject = {"conditions": given}
    elif len(given) == 1 and is_mapping(given[0]):
        content = dict(given[0])
    else:
        raise QueryTypeError(
            "with_boost takes conditions such as boost.filter(...) as separate arguments, or one dict with the key "
            f"'conditions': {', '.join(map(repr, given)):.200} was given"
        )
    _add(content, "weight", "weight", weight)
    _add(content, "depth", "depth", depth)
    return content


def _is_condition(content: object) -> bool:
    return is_mapping(content) and "conditions" not in content and not _BOOST_KINDS.isdisjoint(content)
