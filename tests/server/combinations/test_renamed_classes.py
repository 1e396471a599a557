"""Three classes of one shape hold the same uuids. Each write or delete changes only its own class, or refuses."""

import multiprocessing

import pytest

import weaviate
from tests.server.combinations.matrix_calls import failing_cells
from tests.server.combinations.matrix_data import CLASSES, Stored
from tests.server.combinations.matrix_scene import Matrix, Scene
from tests.server.combinations.matrix_table import TABLE, Cell
from tests.server.combinations.other_processes import remote_matrix
from tests.server.combinations.workbench import workbench
from tests.support import ray_cluster
from tests.support.servers import NEWEST
from tests.support.tools import environment, generated_module
from weaviate.classes import with_class_name

# Ray has many deprecation warnings about its own code.
pytestmark = [pytest.mark.starts_server(NEWEST), pytest.mark.filterwarnings("ignore::DeprecationWarning")]

READS = {"exists", "export", "get", "get by id", "iterate"}


@pytest.fixture(scope="module", autouse=True)
def _replacements_may_erase_vectors():
    """Each cell writes a new text, which a replacement without a vector refuses."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("WEAVIATE_TYPED_ACCEPT", "erased-vector")
        yield


@pytest.fixture(scope="module")
def url(server):
    return server(NEWEST).url


@pytest.fixture(scope="module")
def bench(url):
    """A workbench whose generated module new processes can import."""
    with workbench(url, list(CLASSES.values())) as bench, pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(bench.folder)
        patch.setenv("PYTHONPATH", environment()["PYTHONPATH"])
        yield bench


@pytest.fixture(scope="module")
def ray(bench):
    module = pytest.importorskip("ray")
    with ray_cluster.running():
        yield module


def assert_writes_stay_in_their_class(matrix, **fields):
    """Try each write with each container. Typed objects also come from the two other classes."""
    cells = [
        Cell(call, container, model="renamed", **fields)
        for call, row in TABLE.items()
        if call not in READS
        for container in row.factors.get("container", ["uuid"])
    ]
    cells += [cell._replace(is_from_twin=True) for cell in cells if cell.is_typed or cell.container == "extra row"]

    failures = failing_cells(matrix, cells)

    assert not failures, "\n".join(failures)


@pytest.mark.parametrize(("kind", "tenant"), [("blocking", "none"), ("asyncio", "default")])
def test_writes_of_this_process(bench, kind, tenant):
    assert_writes_stay_in_their_class(Matrix(bench), client=kind, tenant=tenant)


def test_writes_of_a_spawned_process(bench, url):
    with multiprocessing.get_context("spawn").Pool(1) as pool:
        assert_writes_stay_in_their_class(remote_matrix(bench, url, pool.apply), tenant="keyword")


def test_writes_of_ray_tasks(bench, url, ray):
    task = ray.remote(lambda function, arguments: function(*arguments))

    assert_writes_stay_in_their_class(remote_matrix(bench, url, lambda *call: ray.get(task.remote(*call))))


def test_ray_copies_a_dataset_from_one_name_to_another(bench, url, ray):
    from weaviate.ray import WeaviateDatasink, WeaviateDatasource

    scene = Scene(Matrix(bench), Cell("import", model="renamed"))
    original, sibling = scene.twins
    # Only with a required property does the sink send the class itself to its tasks.
    module = generated_module(bench.folder / "required_models.py", CLASSES[original], f"--required={original}.sku")
    source, target = (with_class_name(getattr(module, original), name) for name in (sibling, scene.class_name))
    for uuid, (values, _) in scene.old_objects(sibling)[None].items():
        scene.changes[uuid] = Stored({"sku": values["sku"], "kept": values["kept"]}, {})

    with weaviate.Client(url) as client:
        dataset = ray.data.read_datasource(WeaviateDatasource(client, source, properties=["sku", "kept"]))
        dataset.write_datasink(WeaviateDatasink(client, target, if_exists="replace"))

    scene.check_stored()
