"""A pickled REST model opens with all its values, also after the package was generated for a newer server."""

import copy
import io
import pickle
import sys

import pytest
from weaviate_codegen.rest.generate import generate
from weaviate_codegen.rest.openapi import canonical
from weaviate_rest import models

from tests.codegen.rest.support import install, swagger

TENANCY = {"enabled": True, "acmeQuota": 0}
ARTICLE = {
    "class": "Article",
    "multiTenancyConfig": TENANCY,
    "acmeOwners": [{"fullName": "R&D", "floor": 3}],
    "acmeUnknown": [1],
}

NEWER_MODELS = {
    "Class": {
        "properties": {
            "class": {"type": "string"},
            "multiTenancyConfig": {"$ref": "#/definitions/MultiTenancyConfig"},
            "acmeOwners": {"type": "array", "items": {"$ref": "#/definitions/Owner"}},
            "acmeNote": {"type": "string"},
            "acmeRegion": {"type": "string"},
        },
        "required": ["acmeRegion"],
    },
    "MultiTenancyConfig": {"properties": {"enabled": {"type": "boolean"}, "acmeQuota": {"type": "integer"}}},
    "Owner": {"properties": {"fullName": {"type": "string"}}},
}


@pytest.fixture(scope="module")
def newer(tmp_path_factory):
    """A REST package whose models have gained fields."""
    folder = tmp_path_factory.mktemp("packages")
    yield install(generate(canonical(swagger(definitions=NEWER_MODELS))), folder, "regenerated_rest")
    sys.path.remove(str(folder))


def load_with(package, data):
    """Load a pickle as if `package` had replaced `weaviate_rest`."""

    class Unpickler(pickle.Unpickler):
        def find_class(self, module, name):
            return super().find_class(module.replace("weaviate_rest", package.__name__), name)

    return Unpickler(io.BytesIO(data)).load()


def test_a_model_that_has_gained_fields_finds_their_values(newer):
    data = pickle.dumps(models.Class.from_dict(ARTICLE))

    article = load_with(newer, data)

    assert article.to_dict() == ARTICLE
    assert article == newer.models.Class.from_dict(ARTICLE)
    assert article.acme_owners[0].full_name == "R&D"
    assert article.multi_tenancy_config.acme_quota == 0
    assert article.acme_note is article.acme_region is newer.UNSET
    assert article.additional_properties == {"acmeUnknown": [1]}


@pytest.mark.parametrize("unknown", [{"acmeNote": None}, {"acmeOwners": "nobody"}, {"class": "Article"}])
def test_a_null_another_type_and_the_key_of_an_old_field_stay(newer, unknown):
    article = load_with(newer, pickle.dumps(models.Class(additional_properties=unknown)))

    assert article.to_dict() == unknown


def test_models_that_share_their_unknown_fields_both_keep_them(newer):
    shared = {"acmeNote": "old"}
    pair = [models.Class(additional_properties=shared) for _ in range(2)]

    assert [each.acme_note for each in load_with(newer, pickle.dumps(pair))] == ["old", "old"]


@pytest.mark.parametrize("protocol", range(pickle.HIGHEST_PROTOCOL + 1))
def test_pickles_and_copies_of_the_same_package_change_nothing(protocol):
    article = models.Class(class_="Article", additional_properties={"description": "set by its key"})

    assert pickle.loads(pickle.dumps(article, protocol)) == copy.copy(article) == copy.deepcopy(article) == article
