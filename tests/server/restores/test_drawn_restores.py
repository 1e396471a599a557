"""Each file that we write for a bad day brings its data back, by the commands of the manual.

`restore_data.py` draws the data, and `bad_days.py` loses and restores it. `tests/programs/restores.py` is the long form.
"""

import pytest

from tests.server.restores.bad_days import BAD_DAYS, check_restore
from tests.server.restores.restore_data import draw_library
from tests.server.text_model import MODULE, serving_model
from tests.support import local_mode
from tests.support.servers import NEWEST

HARD_SEED = 12
SHORT_DAYS = ["jsonl", "backup", "copy_failed"]
LONG_DAYS = [pytest.param(name, marks=pytest.mark.exhaustive) for name in BAD_DAYS if name not in SHORT_DAYS]


def test_the_hard_seed_draws_wide_linked_classes_with_tenants_and_all_kinds_of_vectors():
    library = draw_library(HARD_SEED, has_module=True, books=8)

    book = library.classes[0]
    assert (library.tenants, library.links) == (["anna", "ben"], "mutual")
    assert len(book["properties"]) > 64
    assert book["vectorizer"] == "none"
    assert MODULE in book["vectorConfig"]["meaning"]["vectorizer"]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("bad_day", [*SHORT_DAYS, *LONG_DAYS])
def test_the_data_comes_back(bad_day):
    with local_mode.serving({}) as url:
        check_restore(url, bad_day, HARD_SEED)


@pytest.fixture(scope="module")
def model_settings():
    with serving_model() as settings:
        yield settings


@pytest.mark.parametrize("bad_day", ["parquet", "backup", "backup_after_rename", "import_failed", "copy_failed"])
def test_the_data_comes_back_on_a_server(server, model_settings, bad_day):
    check_restore(server(NEWEST, model_settings).url, bad_day, HARD_SEED, has_module=True)
