"""The messages of mypy and pyright for everyday mistakes say the fix."""

from collections import defaultdict
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.typing import checkers

pytestmark = pytest.mark.tools

SCHEMA = checkers.ROOT / "docs" / "library.schema.json"
START = """\
from typing import Any
from library import Article, Author, Note, TypedClient
client = TypedClient(":memory:")
query = client.query.get(Article)
anything: Any = globals()["anything"]
"""
FOR_BOTH = {
    'query.with_where(Article.word_count == "1000")': "ValueMustBe[int, Not[str]]",
    "query.with_where(Article.title != 3)": "ValueMustBe[str, Not[int]]",
    'query.with_where(Article.published_at == "2024")': "ValueMustBe[date, Not[str]]",
    "query.with_where(~(Article.slug == 1) | (Article.slug == 2))": "ValueMustBe[str, Not[int]]",
    'query.with_where(Article.word_count == "1" and Article.word_count > 1)': "ValueMustBe[int, Not[str]]",
    "query.with_limit(3)[0]": "QueryBeforeDo[",
    "client.query.get(Article, [Article.title]).do()[0].tags": "QueryMustSelect[Literal['Article.tags']]",
    "query.do()[0].additional.distance": "UseWithAdditional[",
    "client.query.get(Note).do()": "TenantMissingUseWithTenant",
    "client.data_object.create(Note())": "SingleTenantOrAddTenantArgument",
}
"""Mistakes, each with a part of its message."""
MESSAGES = {
    "mypy": {
        **FOR_BOTH,
        "query.with_sort(Article.word_count)": "CallAscOrDescOnTheProperty",
        "query.with_sort([Article.word_count])": "CallAscOrDescOnTheProperty",
        'query.with_where(Article.word_count > "1000")': 'incompatible type "str"; expected "int"',
        'query.with_where(Article.slug == "a" | Article.slug == "b")': 'expected "PutEachComparisonInParentheses"',
    },
    "basedpyright": {
        **FOR_BOTH,
        "query.do()[0].titel": 'Cannot access attribute "titel" for class "Article"',
        "Article().titel": 'for class "Article[Any, Any]"',
    },
}


def errors_by_line(checker: str, folder: Path, lines: list[str]) -> dict[str, str]:
    """Check a program with these lines, and return the text of the errors in each line that has any."""
    codegen(["classes", "--strict", f"--schema={SCHEMA}", f"--out={folder / 'library.py'}"])
    program = [*START.splitlines(), *lines]
    folder.joinpath("mistakes.py").write_text("\n".join(program) + "\n")
    errors: dict[str, str] = defaultdict(str)
    for message in getattr(checkers, checker)(folder, "mistakes.py"):
        if message.is_error:
            errors[program[message.line - 1]] += message.text
    return errors


@pytest.mark.parametrize("checker", MESSAGES)
def test_the_message_for_an_everyday_mistake_says_the_fix(checker: str, tmp_path: Path) -> None:
    expected = MESSAGES[checker]

    errors = errors_by_line(checker, tmp_path, list(expected))

    assert errors.keys() == expected.keys()
    assert {line: text for line, text in errors.items() if expected[line] not in text} == {}


def test_ty_checks_a_comparison_with_a_value_of_any_type(tmp_path: Path) -> None:
    right = ["query.with_where(Article.slug == anything)", "query.with_where(Article.title == anything)"]
    mistakes = {"query.with_where(Author.name == anything)", "query.with_where(Author.born != anything)"}

    errors = errors_by_line("ty", tmp_path, [*right, *mistakes])

    assert errors.keys() == mistakes
