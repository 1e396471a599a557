import pytest

from tests.support.tools import generated_module
from tests.unit.write.write_paths import ITEM


@pytest.fixture(scope="session")
def model(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("items") / "ruled_items.py", {"classes": [ITEM]}).Item
