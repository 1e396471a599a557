import pytest

from tests.server.migration.two_models import serving_models


@pytest.fixture(scope="module")
def models():
    with serving_models() as models:
        yield models
