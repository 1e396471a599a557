"""An unknown keyword stops an import, and the error names the argument that may be meant."""

import asyncio

import pytest

import weaviate

ROWS = [{"key": "c1", "title": "first"}]
MEANT = {
    "tenant": "tenant_name tenantName Tenant TENANT tenants tennant tenatn tenantname for_tenant tenant_id namespace",
    "if_exists": "if_exist ifExists ifexists if_exsits if_existing on_conflict skip_existing overwrite upsert mode on_exists",
    "uuid": "uuids UUIDs uiud uuid_column uuid_key uuid_fn object_uuid id ids ID id_column idField key primary_key doc_id",
    "columns": "column colums Columns column_names usecols use_cols fields properties",
    "rename": "renames renamed renmae rename_columns column_mapping",
    "null": "nulls nul NULL null_values nullValue na_values",
}


@pytest.mark.parametrize(("meant", "keyword"), [(meant, each) for meant in MEANT for each in MEANT[meant].split()])
def test_a_keyword_that_resembles_a_deciding_one_is_an_error_that_names_it(books, meant, keyword):
    with pytest.raises(TypeError, match=f"import_objects has no argument '{keyword}', did you mean '{meant}'"):
        books.load(ROWS, tenant="a", detect_types=True, **{keyword: "key"})

    assert books.client.schema.get()["classes"] == []


@pytest.mark.parametrize(
    ("option", "advice"),
    [
        ({"vector_col": "title"}, "pass the vectors as vector="),
        ({"dry_run": True}, "import --dry-run"),
        ({"dryRun": True}, "import --dry-run"),
        ({"exclude_properties": ["title"]}, 'pass rename={"name": None}'),
        ({"drop_columns": ["title"]}, 'pass rename={"name": None}'),
        ({"nrows": 10}, "pass only the rows"),
        ({"ttl": 60}, "objectTtlConfig"),
    ],
)
def test_an_instruction_that_an_import_can_not_follow_is_an_error_with_advice(books, option, advice):
    with pytest.raises(TypeError, match=advice):
        books.load(ROWS, **option)

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize(
    "keyword",
    [
        *("batch_size", "num_workers", "verbose", "timeout", "retries", "consistency_level", "show_progress"),
        *("name", "full", "filename", "resume", "version", "request_id", "api_key", "model", "vector_index_type"),
        *("seperator", "skip_line", "row_key", "sheet_name", "_"),
    ],
)
def test_other_unknown_keywords_are_errors_too(books, keyword):
    with pytest.raises(TypeError, match=f"import_objects has no argument '{keyword}'"):
        books.load(ROWS, **{keyword: "a"})

    assert not books.client.schema.exists("Book")


def test_asyncio_overwrites_nothing():
    async def run():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.batch.import_objects(ROWS, "Book", uuid="key")
            with pytest.raises(TypeError, match="did you mean 'if_exists'"):
                await client.batch.import_objects([{"key": "c1"}], "Book", uuid="key", if_exist="skip")
            return [item["properties"] async for item in client.data_object.iterate("Book")]

    assert asyncio.run(run()) == ROWS


@pytest.mark.parametrize(
    ("keyword", "meant"),
    [("id_column", "uuid"), ("na_values", "null"), ("preview", "dry_run"), ("paralel", "parallel")],
)
def test_an_update_names_the_right_keyword_too(books, keyword, meant):
    with pytest.raises(TypeError, match=f"update_objects has no argument '{keyword}', did you mean '{meant}'"):
        books.client.batch.update_objects("Book", ROWS, **{keyword: "key"})


@pytest.mark.parametrize(
    ("keyword", "advice"), [("consistency_level", ": set it with client.batch.configure"), ("options", "$")]
)
def test_an_update_does_not_suggest_the_keyword_that_it_refuses(books, keyword, advice):
    with pytest.raises(TypeError, match=f"update_objects has no argument '{keyword}'{advice}"):
        books.client.batch.update_objects("Book", ROWS, **{keyword: "ALL"})
