"""Tables and pictures for notebooks."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.display.html_tables import AnswerTable
else:
    __getattr__, __dir__ = lazy_names(__name__, html_tables=["AnswerTable"])

__all__ = ["AnswerTable"]
