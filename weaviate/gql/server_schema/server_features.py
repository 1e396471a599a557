"""The features of a server and of its classes, read from `/v1/meta` and from class definitions."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from weaviate._core.arguments import parse_version_string
from weaviate._core.definitions import has_tenants, replication_factor, vectorizers


@dataclass(frozen=True, slots=True)
class ServerFeatures:
    """The version and the modules of a server. Versions before 1.24 are treated as 1.24."""

    version: tuple[int, int]
    modules: frozenset[str] = frozenset()

    @classmethod
    def from_meta(cls, meta: dict[str, Any]) -> ServerFeatures:
        """Read the answer of `GET /v1/meta`."""
        return cls(parse_version_string(str(meta.get("version"))), frozenset(meta.get("modules") or ()))

    def since(self, major: int, minor: int) -> bool:
        """Return True if the server has this version or a newer one."""
        return self.version >= (major, minor)

    def modules_of(self, kind: str) -> list[str]:
        """Return the modules of one kind: "generative" has "generative-openai"."""
        return sorted(name for name in self.modules if name.startswith(kind + "-"))

    def traits(self, class_: dict[str, Any]) -> frozenset[str]:
        """Return the modules and settings of a class that give it more arguments and fields."""
        found = {*vectorizers(class_), *self.modules_of("generative"), *(self.modules & {"text-spellcheck"})}
        # These modules serve the classes that configure them, or all classes if there is only one of their kind:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modules/modules.go#L335-L373
        for enabled in map(self.modules_of, ("qna", "ner", "sum", "reranker")):
            found.update(name for name in enabled if len(enabled) == 1 or name in (class_.get("moduleConfig") or ()))
        settings = {"multi-tenancy": has_tenants(class_), "replication": replication_factor(class_) > 1}
        return frozenset(found.union(name for name, is_on in settings.items() if is_on))

    @property
    def explore(self) -> bool:
        """True if `Explore` exists, which needs all vectors to come from one vectorizer.

        Servers remove it if a text module that supports several vectors is enabled, or two modules with the same
        argument: https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modules/modules.go#L265-L280
        """
        texts = [name for name in self.modules if name.startswith(("text2", "multi2"))]
        images = [name for name in self.modules if name.startswith(("img2vec-", "multi2vec-"))]
        counts = len(texts), len(images), len(self.modules_of("qna")), len(self.modules_of("reranker"))
        return max(counts) <= 1 and not any(name in _WITH_SEVERAL_VECTORS for name in texts)


_WITH_SEVERAL_VECTORS = frozenset(
    "text2vec-" + provider
    for provider in (
        "cohere", "databricks", "digitalocean", "huggingface", "jinaai", "mistral",
        "morph", "nvidia", "octoai", "openai", "voyageai", "weaviate",
    )
)  # fmt: skip
