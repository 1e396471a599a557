"""Every argument has its effect with every container, or the call says why not.

`matrix_table.py` has the combinations, `matrix_calls.py` makes the calls, and `matrix_rules.py` is the oracle.
"""

import inspect
import random
from operator import attrgetter

import pytest

from tests.server.combinations.matrix_calls import failing_cells
from tests.server.combinations.matrix_data import CLASSES, Stored, collected, new_object
from tests.server.combinations.matrix_rules import refusals
from tests.server.combinations.matrix_scene import Matrix, Scene
from tests.server.combinations.matrix_table import (
    NOT_COVERED,
    READ_TYPED,
    TABLE,
    TABLES,
    Cell,
    all_pairs,
    container_pairs,
)
from tests.server.combinations.workbench import MEMORY, messages, on_real_servers, workbench
from tests.server.text_model import serving_model
from tests.support.client_fixtures import local_client
from tests.support.definitions import typed
from weaviate.files.sources import FileOptions

METHODS = sorted({row.method for row in TABLE.values()})


@pytest.fixture(scope="module", autouse=True)
def _replacements_may_erase_vectors():
    """Each cell writes a new text, and a refusal for that would hide the effects of its keywords."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("WEAVIATE_TYPED_ACCEPT", "erased-vector")
        yield


@pytest.fixture(scope="module")
def matrix():
    with workbench(MEMORY, list(CLASSES.values())) as bench:
        yield Matrix(bench)


client = local_client()


def keywords_of(method):
    names = set(inspect.signature(method).parameters)
    return names - {"options"} | FileOptions.__optional_keys__ if "options" in names else names


@pytest.mark.exhaustive
@pytest.mark.smoke
@pytest.mark.parametrize("method", METHODS)
def test_every_keyword_has_its_effect_with_each_kind_of_container(matrix, method):
    calls = [call for call, row in TABLE.items() if row.method == method]
    cells = [cell for call in calls for cell in container_pairs(call, refusals)]

    failures = failing_cells(matrix, cells)

    assert not failures, "\n".join(failures)
    never_passed = keywords_of(attrgetter(method)(matrix.bench.admin)) - matrix.passed_keywords[method]
    assert never_passed == NOT_COVERED.get(method, set()), "matrix_table.py says how to cover a new keyword"


def test_the_matrix_has_every_method_that_takes_a_tenant(client):
    methods = [
        f"{resource}.{name}"
        for resource in ("batch", "data_object", "data_object.reference")
        for name, method in inspect.getmembers(type(attrgetter(resource)(client)), inspect.isfunction)
        if not name.startswith("_") and "tenant" in keywords_of(method)
    ]

    assert sorted(methods) == METHODS


@on_real_servers
def test_a_sample_of_the_matrix_on_a_server(server, version, env):
    cells = random.Random(version).sample([cell for call in TABLE for cell in all_pairs(call, refusals)], 300)

    with serving_model() as model_env, workbench(server(version, env | model_env).url, list(CLASSES.values())) as bench:
        failures = failing_cells(Matrix(bench), cells)

    assert not failures, "\n".join(failures)


# Cases that need other classes or stored objects than the cells have


@pytest.mark.parametrize("container", ["dict", "pydantic", "dataclass", *TABLES])
@pytest.mark.parametrize("is_new", [True, False], ids=["new class", "class with that property"])
def test_an_old_vector_column_stays_a_property_unless_the_class_lacks_it(client, tmp_path, container, is_new):
    if not is_new:
        client.schema.create_class({"class": "Chunk", "properties": typed(text="text", vector="number[]")})
    rows = collected(container, [new_object(container, None, {"text": "tides", "vector": [1.5, 2.5]})], tmp_path)

    with messages() as said:
        client.batch.import_objects(rows, "Chunk", vector=[[3.0, 4.0]])

    [chunk] = client.data_object.iterate("Chunk", include=["vector"])
    assert chunk["vector"] == [3.0, 4.0]
    assert chunk["properties"].get("vector") == (None if is_new else [1.5, 2.5])
    assert any("vector" in text for text in said.warned + said.logged) == is_new


@pytest.mark.parametrize("container", READ_TYPED)
@pytest.mark.parametrize("call", ["update rows", "upsert rows"])
@pytest.mark.parametrize("has_key_too", [False, True])
def test_an_update_by_key_finds_an_object_that_has_its_uuid_in_another_tenant(matrix, container, call, has_key_too):
    scene = Scene(matrix, Cell(call, container, tenant="read from another", uuid="key"))
    item = scene.item(0)
    if not has_key_too:
        scene.remove(0)
    uuid = scene.admin.data_object.create({"sku": "k0"}, scene.class_name, item.uuid, tenant="north")
    scene.changes[uuid] = Stored({"sku": "k0"} | scene.edits(0), {})

    scene.call(scene.model, [item], uuid=scene.model.sku, upsert=call == "upsert rows")

    scene.check_stored()


@pytest.mark.parametrize("value", ["order-17", 17, None])
def test_a_field_uuid_that_holds_no_uuid_is_no_key(matrix, value):
    scene = Scene(matrix, Cell("import", "pydantic with uuid"))
    rows = [new_object("pydantic", None, {"uuid": value, "sku": sku}) for sku in ("k7", "k8")]
    scene.changes = {f"copy of {row.sku}": Stored({"sku": row.sku}, {}) for row in rows}

    scene.call(rows, scene.model, columns=["sku"])

    scene.check_stored()
