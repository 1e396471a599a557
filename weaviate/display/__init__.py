"""Tables and pictures for notebooks."""

from weaviate.display.answer_table import AnswerTable

__all__ = ["AnswerTable"]
