"""The module names that local mode accepts, and the user's functions that take the place of those modules."""

from collections.abc import Callable, Sequence
from difflib import get_close_matches
from typing import Any

from weaviate._core.definitions import MULTI_VECTORIZERS
from weaviate._core.tokenization import TOKENIZERS
from weaviate.local.exchange import Refusal

# https://github.com/weaviate/weaviate/tree/v1.41.3/modules, with former names. Only local mode has "local".
PROVIDERS = {
    "generative": "anthropic anyscale aws cohere contextualai databricks deepseek digitalocean dummy friendliai google"
    " meta mistral nvidia octoai ollama openai palm xai",
    "img2vec": "neural",
    "multi2multivec": "jinaai weaviate",
    "multi2vec": "aws bind clip cohere dummy google jinaai nvidia palm twelvelabs voyageai",
    "ner": "transformers",
    "qna": "openai transformers",
    "ref2vec": "centroid",
    "reranker": "cohere contextualai digitalocean dummy jinaai local nvidia openai transformers typesafeai voyageai",
    "sum": "transformers",
    "text": "spellcheck",
    "text2colbert": "jinaai",
    "text2multivec": "jinaai",
    "text2vec": "aws bigram cohere contextionary databricks digitalocean google gpt4all huggingface jinaai local"
    " mistral model2vec morph nvidia octoai ollama openai palm transformers voyageai weaviate",
}
TEXT_VECTORIZERS = ("text2vec-", "multi2vec-", *MULTI_VECTORIZERS)
"""The name prefixes of the modules that vectorize text."""
MODULE = "text2vec-local"
"""The vectorizer module of classes that do not name a module, if the client was given a vectorizer function."""


def module_names(*kinds: str) -> list[str]:
    """Return the names of all modules of the given kinds. For example, "ner" gives `["ner-transformers"]`."""
    return [f"{kind}-{provider}" for kind in kinds for provider in PROVIDERS[kind].split()]


def check_module(name: str) -> None:
    """Raise `Refusal` if `name` is not a known module. The message suggests a similar name."""
    known = module_names(*PROVIDERS)
    if name not in known:
        guess = "".join(f" Did you mean {each}?" for each in get_close_matches(name, known, 1))
        raise Refusal(f"there is no module '{name}'.{guess} For modules of other servers, set production_schema=True")


class ModuleFunction:
    """A wrapper for a user's function that takes the place of a module. Its exceptions become status 500.

    `role` is the name of the argument that the function was passed as, such as "generator".
    """

    def __init__(self, role: str, function: Callable[..., Any]) -> None:
        if isinstance(function, type) and "__call__" in vars(function):
            raise TypeError(f"{role} is a class: add parentheses, as in {function.__name__}()")
        if not callable(function):
            raise TypeError(f"{role} must be a function, {type(function).__name__} was given")
        self.role = role
        self.function: Callable[..., Any] = function
        self.name: str = getattr(function, "__qualname__", type(function).__qualname__)

    def call(self, convert: Callable[[Any], Any], *arguments: Any) -> Any:
        """Call the user's function with `arguments`, and return `convert(result)`. Exceptions become status 500."""
        try:
            return convert(self.function(*arguments))
        except Exception as error:
            raise self.error(f"failed: {type(error).__name__}: {error}") from error

    def error(self, problem: str) -> Refusal:
        """Return an error that names the function."""
        return Refusal(f"the {self.role} {self.name} {problem}", 500)


def require_function(function: ModuleFunction | None, module: str, role: str, stand_in: str) -> ModuleFunction:
    """Return the user's generator or reranker `function`. If it is None, raise `Refusal` that says how to pass it."""
    if function is None:
        raise Refusal(
            f"this query needs a {module} module. In local mode, pass a function as {role}= to weaviate.Client,"
            f" in tests weaviate.local.{stand_in}"
        )
    return function


# Functions with fixed results that stand in for a language model and a reranker in tests.


def echo_generator(prompt: str) -> str:
    """Return the prompt, so that a test can check what a language model would get."""
    return prompt


def word_reranker(query: str, texts: Sequence[str]) -> list[float]:
    """Score each text by the share of the query's words that it has.

    >>> from weaviate.local import word_reranker
    >>> word_reranker("sea tides", ["Bread", "The sea", "Tides of the sea"])
    [0.0, 0.5, 1.0]
    """
    split = TOKENIZERS["word"]
    wanted = set(split(query))
    return [len(wanted.intersection(split(text))) / max(len(wanted), 1) for text in texts]
