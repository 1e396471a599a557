"""The examples of the guide to vectors that need a model or a provider, and a stand-in for sentence-transformers."""

from tests.support.pages import blocks
from tests.support.paths import ROOT

GUIDE = ROOT / "docs" / "guides" / "vectors.md"

# The real package needs torch. As there, `encode` has overloads, and the first does not fit a list of texts.
SENTENCE_TRANSFORMERS = """\
from collections.abc import Sequence
from typing import Any, Literal, overload

import numpy as np
from numpy.typing import NDArray

class SentenceTransformer:
    def __init__(self, name: str) -> None: ...

    @overload
    def encode(self, texts: Sequence[str], *, output_value: None) -> list[dict[str, Any]]: ...
    @overload
    def encode(self, texts: Sequence[str], *, output_value: Literal["vector"] = ...) -> NDArray[np.float32]: ...
    def encode(self, texts: Sequence[str], *, output_value: str | None = "vector") -> Any:
        return np.array([[len(text), 1] for text in texts], np.float32)
"""


def examples():
    """Return the code of the examples. They need the names `client` and `Article`."""
    texts = ["\n".join(code) + "\n" for _, code in blocks(GUIDE, ("python no-run",))]
    return [text for text in texts if "ModelVectorizer" not in text]  # test_first_hour.py runs that one


def write_stand_in(folder):
    path = folder / "sentence_transformers.py"
    path.write_text(SENTENCE_TRANSFORMERS)
    return path


def write_program(folder, module):
    """Write the examples as a program for type checkers, with the typed classes of `module`. Return its name."""
    write_stand_in(folder)
    head = f'from {module} import Article, TypedClient\nclient = TypedClient(":memory:")\n'
    path = folder / "embeds.py"
    path.write_text(head + "".join(examples()))
    return path.name
