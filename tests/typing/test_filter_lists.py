"""`all_of` and `any_of` take dicts, and checkers still report a filter of another class."""

from pathlib import Path

import pytest

from tests.typing import checkers

pytestmark = pytest.mark.tools

PROGRAM = """\
from typing import Any
import weaviate
from tests.typing.typed_library import Article, Author
from weaviate.classes import Condition, all_of, any_of
query = weaviate.Client(":memory:").query.get(Article)
page = {"path": ["page"], "operator": "Equal", "valueNumber": 3}
filters: list[Condition[Article] | dict[str, Any]] = [Article.word_count > 1, page]
joined = any_of(filters)
query.with_where(joined).and_where(all_of([Article.word_count > 1, page, None])).and_where(any_of([page, page]))
query.with_where(all_of([Author.name == "Ada"]))  # mistake
query.with_where(any_of([Author.name == "Ada", page]))  # mistake
query.with_where(any_of(Author.name == name for name in "ab"))  # mistake
"""


@pytest.mark.parametrize("checker", ["mypy", "basedpyright", "ty", "pyrefly"])
def test_checkers_report_only_the_filters_of_another_class(tmp_path: Path, checker: str) -> None:
    tmp_path.joinpath("filter_lists.py").write_text(PROGRAM)

    errors = [each for each in getattr(checkers, checker)(tmp_path, "filter_lists.py") if each.is_error]

    mistakes = {number for number, line in enumerate(PROGRAM.splitlines(), 1) if line.endswith("# mistake")}
    assert {each.line for each in errors} == mistakes
