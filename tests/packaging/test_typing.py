"""mypy and basedpyright report every marked line of mistakes.py, and no other line."""

import json
import re
import sys

import pytest

from tests.releases.releases import LAST
from tests.support.paths import ROOT
from tests.support.tools import output_of
from tests.typing import checkers

MISTAKES = ROOT / "tests" / "data" / "typing" / "mistakes.py"


def marked():
    return {number for number, line in enumerate(MISTAKES.read_text().splitlines(), 1) if "# mistake" in line}


def test_there_are_many_mistakes():
    assert len(marked()) >= 20


@pytest.mark.tools
def test_mypy_reports_every_mistake():
    pytest.importorskip("mypy")

    found = {message.line for message in checkers.mypy(MISTAKES.parent, MISTAKES.name) if message.is_error}
    assert found == marked()


@pytest.mark.tools
def test_basedpyright_reports_every_mistake():
    printed = output_of("basedpyright", "--outputjson", "--pythonpath", sys.executable, str(MISTAKES), cwd=ROOT)

    found = {item["range"]["start"]["line"] + 1 for item in json.loads(printed)["generalDiagnostics"]}
    assert found == marked()


def program_with_the_names_of(stub):
    text = stub.read_text()
    imports = re.findall(r"(?m)^(?:from|import) .*", text)
    names = {line.split()[-1] for line in imports if " weaviate" in line}
    modules = "_api_|checker|checks|clients|dicts|entries|queries|selected|weaviate|wv"
    names |= set(re.findall(rf"\b(?:{modules})\.[A-Z]\w*", text))
    names.discard("_COMPUTED_")  # A default value, which is declared as `Any`.
    imports.append("import weaviate")  # A stub may name `weaviate.Client` in a docstring only.
    assert len(names) > 100, stub
    return "\n".join([*imports, *(f"reveal_type({name})" for name in sorted(names))])


@pytest.mark.tools
def test_every_name_that_a_released_stub_uses_resolves(tmp_path):
    """Stubs ignore their own errors, so a name that has moved would become `Any` in silence."""
    pytest.importorskip("mypy")
    tmp_path.joinpath("names.py").write_text(program_with_the_names_of(LAST / "library.pyi"))

    messages = checkers.mypy(tmp_path, "names.py")

    assert [item for item in messages if item.is_error or item.text.endswith('is "Any"')] == []
    assert {item.file for item in messages} == {"names.py"}
