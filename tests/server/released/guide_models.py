"""The models of the guides' class `Passage` on a real server: the fakes of local mode, behind three of its modules."""

import json
from contextlib import contextmanager

from tests.support.pages import PASSAGES_SCHEMA
from tests.support.providers import serving_provider
from tests.support.stand_ins import answer
from weaviate.local import HashingVectorizer, echo_generator, word_reranker

VECTORIZER, GENERATOR, RERANKER = "text2vec-transformers", "generative-ollama", "reranker-transformers"


def respond(request):
    if request.method == "GET":  # the modules ask whether their services are ready
        return answer(200, {})
    body = json.loads(request.content)
    if request.target == "/api/generate":
        return answer(200, {"response": echo_generator(body["prompt"])})
    if request.target == "/rerank":
        scores = zip(body["documents"], word_reranker(body["query"], body["documents"]), strict=True)
        return answer(200, {"scores": [{"document": text, "score": score} for text, score in scores]})
    [vector] = HashingVectorizer()([body["text"]])
    return answer(200, {"text": body["text"], "vector": list(map(float, vector)), "dims": len(vector)})


@contextmanager
def serving_models():
    """Run the service of the three modules, and yield its URL."""
    with serving_provider(respond) as url:
        yield url


def server_settings(url):
    return {
        "ENABLE_MODULES": f"{VECTORIZER},{GENERATOR},{RERANKER}",
        "RERANKER_INFERENCE_API": url,
        "TRANSFORMERS_INFERENCE_API": url,
    }


def passages_schema(url):
    """Return the schema of `Passage`, with these modules in place of those of hosted providers."""
    schema = json.loads(PASSAGES_SCHEMA.read_text())
    for definition in schema["classes"]:
        if "moduleConfig" in definition:
            definition["vectorizer"] = VECTORIZER
            definition["moduleConfig"] = {
                VECTORIZER: {"vectorizeClassName": False},
                GENERATOR: {"apiEndpoint": url},
                RERANKER: {},
            }
    return schema
