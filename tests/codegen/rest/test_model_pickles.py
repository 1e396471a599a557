"""REST models can be copied and pickled."""

import copy
import pickle

import pytest
from weaviate_rest import models


@pytest.mark.parametrize("protocol", range(pickle.HIGHEST_PROTOCOL + 1))
def test_pickles_and_copies_of_the_same_package_change_nothing(protocol):
    article = models.Class(class_="Article", additional_properties={"description": "set by its key"})

    assert pickle.loads(pickle.dumps(article, protocol)) == copy.copy(article) == copy.deepcopy(article) == article
