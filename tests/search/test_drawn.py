"""A few drawn classes, histories and calls, checked against plain Python. `explore.py` runs many more."""

from random import Random
from typing import get_args, get_type_hints, is_typeddict

import pytest
from weaviate_rest import definitions, settings

from tests.search.drawn_classes import LOCAL_VERSION, NOT_DRAWN, Abilities, draw_class
from tests.search.findings import Exploration
from tests.servers import NEWEST


def assert_no_findings(exploration):
    if exploration.findings:
        pytest.fail("\n".join(exploration.reports(seconds=2)), pytrace=False)
    assert exploration.outcomes["right"] > exploration.outcomes.total() / 2


def test_answers_of_a_server_are_those_of_plain_python(weaviate_server):
    exploration = Exploration(weaviate_server.url, Abilities(weaviate_server.version, has_own_process=False))

    exploration.run(range(3))

    assert_no_findings(exploration)


@pytest.mark.stress
def test_answers_of_local_mode_are_those_of_plain_python():
    exploration = Exploration(None, Abilities(LOCAL_VERSION))

    exploration.run(range(4))

    assert_no_findings(exploration)


@pytest.mark.stress
def test_exact_calls_of_local_mode_are_those_of_plain_python():
    exploration = Exploration(None, Abilities(LOCAL_VERSION, mostly_exact=True))

    exploration.run(range(2))

    assert_no_findings(exploration)


def described_settings(description, prefix=""):
    """Yield the path of each setting of a generated type, and each of its values if it lists them."""
    for name, hint in get_type_hints(description).items():
        path = prefix + name
        yield path
        if path in NOT_DRAWN:
            continue
        for part in (hint, *get_args(hint)):
            for inner in (part, *get_args(part)):
                if is_typeddict(inner):
                    yield from described_settings(inner, f"{path}.")
            if isinstance(part, str):
                yield f"{path}={part}"


def drawn_settings(value, path=""):
    """Yield the path of each setting in a definition, alone and with its value."""
    if isinstance(value, dict):
        for name, item in value.items():
            inner = f"{path}.{name}" if path else name
            yield inner
            yield from drawn_settings(item, inner)
    elif isinstance(value, list):
        for item in value:
            yield from drawn_settings(item, path)
    else:
        yield f"{path}={value}"


def test_each_setting_of_a_class_is_drawn_or_listed_as_irrelevant():
    described = {
        *described_settings(definitions.ClassDefinition),
        *described_settings(settings.ShardingConfig, "shardingConfig."),
        *(f"vectorIndexType={each}" for each in get_args(get_type_hints(settings.Class)["vectorIndexType"])),
    }
    server = Abilities(NEWEST, async_indexing=True)

    drawn = {"class"}.union(*(drawn_settings(draw_class(Random(seed), server)) for seed in range(300)))

    assert described - drawn == NOT_DRAWN.keys()
