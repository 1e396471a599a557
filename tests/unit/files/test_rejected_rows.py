"""An import and an update store the valid rows, and then raise for the others."""

import pytest

import weaviate
from tests.support.definitions import stored, typed, uid
from tests.support.stand_ins import URL, ScriptedLocalMode, answer
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException
from weaviate.warnings import WeaviateWarning

BOOK = {"class": "Book", "vectorizer": "none", "properties": typed(pages="int")}
ROWS = [{"id": uid(1), "pages": "many"}, {"id": uid(2), "pages": 7}]
JOBS = {
    "import": lambda batch, **options: batch.import_objects(ROWS, "Book", **options),
    "update": lambda batch, **options: batch.update_objects("Book", ROWS, upsert=True, **options),
}


@pytest.fixture
def client(either_client):
    either_client.schema.create_class(BOOK)
    return either_client


@pytest.mark.parametrize("job", JOBS)
@pytest.mark.parametrize(("configured", "given"), [(None, None), (True, None), (False, True)])
def test_the_error_comes_after_the_other_rows_and_has_the_result(client, job, configured, given):
    client.batch.configure(raise_on_error=configured)

    with pytest.raises(BatchError, match="pages is 'many'") as raised:
        JOBS[job](client.batch, raise_on_error=given)

    assert [item.index for item in raised.value.failed] == [item.index for item in raised.value.result.failed] == [0]
    assert stored(client, "Book") == {uid(2): {"pages": 7}}


@pytest.mark.parametrize("job", JOBS)
@pytest.mark.parametrize(("configured", "given"), [(None, False), (False, None), (True, False)])
def test_a_program_can_read_the_failed_rows_from_the_result_and_gets_no_warning(
    client, job, configured, given, recwarn
):
    client.batch.configure(raise_on_error=configured)

    result = JOBS[job](client.batch, raise_on_error=given)

    assert recwarn.list == []
    assert [item.index for item in result.failed] == [0]
    assert stored(client, "Book") == {uid(2): {"pages": 7}}


def test_a_dry_run_warns_of_a_failed_row_unless_the_program_reads_the_result(client, recwarn):
    with pytest.warns(WeaviateWarning, match="^1 of 2 objects would not be updated.*pages is 'many'"):
        JOBS["update"](client.batch, dry_run=True)
    result = JOBS["update"](client.batch, dry_run=True, raise_on_error=False)

    assert ([item.index for item in result.failed], recwarn.list) == ([0], [])


def test_a_refused_request_still_stops_an_import_early():
    server = ScriptedLocalMode(answers={"atch": answer(403, {"error": [{"message": "forbidden"}]})})
    rows = ({"pages": number} for number in range(100_000))

    with weaviate.Client(URL, transport=server) as client, pytest.raises(UnexpectedStatusCodeException):
        client.batch.import_objects(rows, "Book")

    assert next(rows, None)
