"""With `Embed`, every stored vector is that of its object's text, also if the provider stops a job halfway.

`embed_cases.py` draws the jobs, `embed_runs.py` runs them, and `embed_rules.py` is the oracle.
"""

import pytest

from tests.server.combinations.embed_runs import failing_cases
from tests.server.combinations.workbench import MEMORY
from tests.support.servers import NEWEST


@pytest.mark.exhaustive
@pytest.mark.parametrize("seeds", [pytest.param(range(8), marks=pytest.mark.smoke), range(8, 25)], ids=["few", "more"])
def test_each_object_has_the_vector_of_its_text(seeds):
    failures = list(failing_cases(MEMORY, seeds=seeds))

    assert not failures, "\n".join(failures)


@pytest.mark.starts_server(NEWEST)
def test_each_object_has_the_vector_of_its_text_on_a_server(server):
    failures = list(failing_cases(server(NEWEST).url, seeds=range(25, 65)))

    assert not failures, "\n".join(failures)
