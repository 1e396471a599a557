"""Tables and pictures for notebooks."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.display.answer_table import AnswerTable
else:
    __getattr__, __dir__ = lazy_names(__name__, answer_table=["AnswerTable"])

__all__ = ["AnswerTable"]
