"""Every rule for writes, crossed with every call and container, on the blocking and the asyncio client."""

import re
from itertools import product

import pytest

from tests.unit.write.rule_cases import CASES, Result
from tests.unit.write.write_paths import CONTAINERS, PATHS, TABLES, Scene
from weaviate._write.rules import RULES
from weaviate._write.write import ALL
from weaviate.exceptions import BatchError


def is_possible(case, path, container):
    """Return False for a container that a call doesn't take, and for what a case leaves out."""
    kind = PATHS[path].kind
    if container in TABLES and not PATHS[path].takes_tables:
        return False
    if kind == "filter patch" and container == "model":
        return False
    return kind in CASES[case].kinds and container in CASES[case].containers


CELLS = [cell for cell in product(CASES, PATHS, sorted(CONTAINERS)) if is_possible(*cell)]


@pytest.fixture(autouse=True)
def _replacements_may_erase_vectors(monkeypatch):
    """Most cases give one value, and so remove the texts of the own vector. `test_written_back_dicts.py` has that."""
    monkeypatch.setenv("WEAVIATE_TYPED_ACCEPT", "erased-vector")


def error_of(scene, client, case, path, container):
    """Do the write of a case, and return the text of its refusal, or "" if there is none."""
    try:
        name, data = CONTAINERS[container](scene, dict(case.values))
        path.write(client, name, data, case.vector, **dict(case.options))
    except (BatchError, TypeError, ValueError) as error:
        return str(error)
    return ""


@pytest.mark.parametrize("is_async", [False, True], ids=["blocking", "asyncio"])
@pytest.mark.parametrize(("case", "path", "container"), CELLS)
def test_a_write_is_corrected_or_refused(model, tmp_path, case, path, container, is_async):
    case, path = CASES[case], PATHS[path]
    with Scene(model, tmp_path, case.definition, is_async=is_async, version=case.version) as scene:
        if case.earlier_rows:
            scene.other.batch.import_objects(case.earlier_rows, "Item")
        before = scene.state()

        error = error_of(scene, scene.client, case, path, container)

        definition, objects = scene.state()
        is_refused = case.refusal and path.kind in case.rule.kinds
        if is_refused or error:
            assert re.search(case.refusal if is_refused else case.may_refuse or "^$", error)
            assert (definition, objects) == before
        else:
            assert case.is_right(case, Result(path.kind, objects[path.uuid], definition, scene.server.requests))


@pytest.mark.parametrize(
    ("case", "path"),
    [
        (name, path)
        for (name, case), path in product(CASES.items(), PATHS)
        if case.refusal and case.rule.name and PATHS[path].kind in {*case.rule.kinds} & {*case.kinds}
    ],
)
def test_the_word_that_a_refusal_names_lets_the_write_pass(model, tmp_path, case, path):
    case, path = CASES[case], PATHS[path]
    container = "dict" if "dict" in case.containers else min(case.containers)
    with Scene(model, tmp_path, case.definition, version=case.version) as scene:
        refusal = error_of(scene, scene.client, case, path, container)
        error = error_of(scene, scene.client.with_options(accept=[case.rule.name]), case, path, container)

    assert f'client.with_options(accept=["{case.rule.name}"])' in refusal
    assert error == ""


def test_every_rule_has_a_case():
    assert [rule.run.__name__ for rule in RULES if rule not in [case.rule for case in CASES.values()]] == [], (
        "add a case for the rule to CASES in tests/unit/write/rule_cases.py"
    )


def test_every_kind_of_write_has_a_path():
    """`test_copies.py` has the kind "copy"."""
    assert {path.kind for path in PATHS.values()} == ALL == {kind for rule in RULES for kind in rule.kinds} - {"copy"}
