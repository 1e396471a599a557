"""Whatever a newer server adds to its OpenAPI document, the generator writes a package that works."""

import importlib
import inspect
import json

import pytest
from weaviate_codegen import omissions
from weaviate_codegen.diff import diff
from weaviate_codegen.rest.generate import generate, translatable
from weaviate_codegen.rest.names import name_operations
from weaviate_codegen.rest.openapi import canonical, operations
from weaviate_codegen.rest.swagger import name_at

from tests.codegen.rest.drawn_documents import drawn_document, small_document
from tests.codegen.rest.support import Package, install

SEEDS = [*range(3), *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(3, 25))]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("seed", SEEDS)
def test_a_drawn_document_gives_a_package_and_the_names_of_what_it_lacks(tmp_path, monkeypatch, seed):
    served = json.loads(json.dumps(drawn_document(seed)))
    is_for_all = seed % 2 == 1  # `all` also takes the descriptions of fields
    monkeypatch.syspath_prepend(tmp_path)

    with omissions.allowed() as omitted:
        document = translatable(canonical(served), served if is_for_all else None)
    files = generate(document, served, documents_fields=is_for_all)

    package = Package(install(files, tmp_path, f"drawn_rest_{seed}"), document)
    for name in files:
        if name.endswith(".py"):
            importlib.import_module(f"drawn_rest_{seed}.{name.removesuffix('.py').replace('/', '.')}")
    for name in package.model_names():
        model = getattr(package.models, name)
        assert model.from_dict({"unheardOf": 1}).to_dict() == {"unheardOf": 1}
    assert requests_of(package) == {name_at(at) for at, *_ in operations(document)}
    assert package.models.Class.from_dict({"class": "Article"}).to_dict() == {"class": "Article"}
    drawn = {f"{key.upper()} {path}" for path, item in served["paths"].items() for key in item}
    for request in drawn - requests_of(package):
        shown = request if request.isprintable() else repr(request)
        assert request.startswith(("PARAMETERS", "TRACE")) or any(f"Left out {shown}: " in line for line in omitted)
    assert diff(canonical(small_document()), document)


class Echo:
    def execute(self, operation):
        return operation


def requests_of(package):
    """Call every method of `client.rest` with all its arguments, and return the methods and paths."""
    api, found = package.module.RestApi(Echo()), set()
    for name in name_operations(package.document):
        method = getattr(getattr(api, name.tag), name.function)
        sent = method(**dict.fromkeys(inspect.signature(method).parameters, "value"))
        assert all(f"{{{key}}}" in sent.path for key in sent.path_values)
        found.add(f"{sent.method} {sent.path}")
    return found
