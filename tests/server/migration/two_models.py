"""A stand-in for the model services of two vectorizer modules."""

import json
from contextlib import contextmanager
from dataclasses import dataclass

from tests.server import text_model
from tests.support.expiring_classes import NO_CLEAN_UP
from tests.support.providers import serving_provider
from tests.support.stand_ins import answer

TRANSFORMERS = text_model.MODULE
OLLAMA = "text2vec-ollama"
DIMENSIONS = 4


@dataclass(frozen=True)
class Models:
    url: str

    def modules(self, version):
        return [TRANSFORMERS] if version == "1.24" else [TRANSFORMERS, OLLAMA]

    def server_settings(self, version):
        """Return the settings of a server that has the modules, and allows a time to live."""
        return NO_CLEAN_UP | {"ENABLE_MODULES": ",".join(self.modules(version)), "TRANSFORMERS_INFERENCE_API": self.url}

    def vectorizer(self, module):
        """Return the `vectorizer` of a named vector, which is also the `moduleConfig` of an unnamed one."""
        settings = {
            "none": {},
            TRANSFORMERS: {"vectorizeClassName": False},
            OLLAMA: {"vectorizeClassName": False, "apiEndpoint": self.url},
        }
        return {module: settings[module]}


def respond(request):
    if request.target != "/api/embed":
        return text_model.respond(request)
    texts = json.loads(request.content)["input"]
    return answer(200, {"embeddings": [text_model.vector_of(text) for text in texts]})


@contextmanager
def serving_models():
    with serving_provider(respond) as url:
        yield Models(url)
