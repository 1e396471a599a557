"""Local mode gives the answers that a real server gave to the same requests."""

import importlib.util
import json
import sys
import warnings

import pytest

from tests.support.stand_ins import Exchange
from weaviate.local import ProductionWarning

from .recorded import RECORDINGS, Step, ask, difference, load

SCENARIOS = {name: steps for path in RECORDINGS for name, steps in load(path).items()}
LONG = {"filters on text", "filters on values"}
METRICS = ("dot", "l2-squared", "manhattan", "hamming")
MEASURED = ["near a vector", "named vectors", *(f"distance {metric}" for metric in METRICS)]


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=pytest.mark.exhaustive) if name in LONG else name for name in SCENARIOS]
)
def test_the_answers_are_those_of_the_server(name: str, exchange: Exchange) -> None:
    steps = SCENARIOS[name]
    if importlib.util.find_spec("phonenumbers") is None and '"input"' in json.dumps(steps):
        pytest.skip("phone numbers need the package phonenumbers")

    problems = [
        f"step {number}, {step['request']} {step.get('body')}: {found or 'no difference any more'}"
        for number, step in enumerate(steps)
        if bool(found := difference_at(step, exchange)) != ("differs" in step)
    ]

    assert not problems, "\n".join(problems)


@pytest.mark.parametrize("name", [name for name, steps in SCENARIOS.items() if "(bm25:" in json.dumps(steps)])
def test_keywords_are_the_same_with_numpy(name: str, exchange: Exchange, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("numpy")
    monkeypatch.setattr("weaviate.local.search.bm25.FEW", 0)
    monkeypatch.setattr("weaviate.local.storage.partition.FEW", 0)

    test_the_answers_are_those_of_the_server(name, exchange)


@pytest.mark.parametrize("name", MEASURED)
def test_the_answers_are_the_same_with_numpy(name: str, exchange: Exchange, monkeypatch: pytest.MonkeyPatch) -> None:
    pytest.importorskip("numpy")
    monkeypatch.setattr("weaviate.local.search.vectors.FEW", 0)

    test_the_answers_are_those_of_the_server(name, exchange)


@pytest.mark.parametrize("name", MEASURED)
def test_the_answers_are_the_same_without_numpy(name: str, exchange: Exchange, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "weaviate.local.search.numpy_search", None)
    monkeypatch.delattr("weaviate.local.search.numpy_search", raising=False)

    test_the_answers_are_those_of_the_server(name, exchange)


def difference_at(step: Step, exchange: Exchange) -> str | None:
    expected = [step["status"], step.get("answer")]
    with warnings.catch_warnings(action="ignore" if "differs" in step else "error", category=ProductionWarning):
        warnings.filterwarnings("ignore", ".* blank text")  # the server loses objects only when it compacts the index
        warnings.filterwarnings("ignore", ".* and so does local mode")
        return difference(expected, list(ask(exchange, step)))
