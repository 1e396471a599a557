"""`import weaviate` costs next to nothing: names are loaded when they are first used, and nothing happens besides."""

import ast
import importlib
import inspect
import json
import subprocess
import sys
import textwrap
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

import weaviate
from tests.programs import first_calls
from tests.support.stand_ins import forks
from tests.support.tools import run_python

HEAVY = (
    "httpcore2",
    "httpx2",
    "httpx",
    "http.client",
    "httpcore",
    "h11",
    "anyio",
    "graphql",
    "gql",
    "weaviate_rest",
    "weaviate_graphql",
    "attr",
    "attrs",
    "orjson",
)
HEAVY += ("numpy", "ssl", "socket", "asyncio", "certifi", "sqlite3", "logging", "requests")


def loaded(statement):
    """Which of the heavy modules a fresh interpreter has after a statement."""
    program = f"""
        import json, sys
        {statement}
        print(json.dumps([name for name in {HEAVY!r} if name in sys.modules]))
    """
    done = run_python("-W", "error", "-c", textwrap.dedent(program), check=True)
    return set(json.loads(done.stdout))


def test_the_import_loads_nothing_heavy():
    assert loaded("import weaviate") == set()


@pytest.mark.parametrize("name", ["Config", "AuthApiKey", "WeaviateBaseError"])
def test_small_things_load_nothing_heavy(name):
    assert (
        loaded(f"import weaviate; weaviate.{name}") & {"httpcore2", "http.client", "graphql", "weaviate_rest", "orjson"}
        == set()
    )


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_client_loads_no_http_library_before_it_has_a_server():
    assert (
        loaded("import weaviate; weaviate.Client") & {"httpcore2", "http.client", "graphql", "weaviate_rest", "numpy"}
        == set()
    )


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_code_for_imports_loads_neither_graphql_nor_numpy():
    assert loaded("import weaviate.files.jobs.job_runs") & {"graphql", "numpy"} == set()


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_commands_share_no_code_for_imports():
    assert "asyncio" in loaded("import weaviate.cli.file_import")
    assert "asyncio" not in loaded("import weaviate.cli.command_line")


@pytest.mark.tools
def test_a_client_over_http_loads_its_engine_alone():
    from tests.support.loopback import Loopback, respond

    with Loopback(respond(b'{"version":"1.39.0"}')) as server:
        found = loaded(f"import weaviate; weaviate.Client({server.url!r}, weaviate.AuthApiKey('k')).close()")

    assert found >= {"httpx2", "httpcore2"}
    assert found & {"httpx", "httpcore", "graphql", "gql", "weaviate_graphql", "weaviate_rest", "numpy"} == set()


@pytest.mark.tools
def test_a_first_search_loads_no_module_for_rare_values_and_errors():
    from tests.support.loopback import Loopback, respond

    with Loopback(respond(b'{"version":"1.30.0","data":{"Get":{"Article":[]}}}')) as server:
        program = f"""
            import sys, weaviate
            client = weaviate.Client({server.url!r}, weaviate.AuthApiKey("k"))
            client.query.get("Article", ["title"]).with_near_vector({{"vector": [0.5, 1.5]}}).with_limit(10).do()
            print(*sys.modules)
        """
        modules = run_python("-c", textwrap.dedent(program), check=True).stdout.split()

    assert "weaviate._query.stages" in modules
    assert {"decimal", "difflib", "fractions", "pickle"}.intersection(modules) == set()


@pytest.mark.tools
def test_a_batch_in_local_mode_does_not_load_graphql():
    assert "graphql" not in loaded("import weaviate; weaviate.Client(':memory:').batch.import_objects([{'n': 1}], 'A')")


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_import_does_not_load_the_code_of_updates():
    program = (
        "import sys, weaviate; weaviate.Client(':memory:').batch.import_objects([{'n': 1}], 'A'); print(*sys.modules)"
    )

    modules = run_python("-c", program, check=True).stdout.split()

    assert "weaviate.files.jobs.bulk_import" in modules
    assert "weaviate.files.jobs.bulk_update" not in modules


@pytest.mark.tools
def test_a_client_that_is_left_open_after_an_upload_is_silent_while_python_shuts_down():
    from tests.support.loopback import Loopback, respond

    with Loopback(respond(b'{"version":"1.39.0","id":"6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"}')) as server:
        program = f"""
            import weaviate
            client = weaviate.Client({server.url!r}, weaviate.AuthApiKey("k"))
            client.data_object.create({{"text": "tide " * 100_000}}, "Article")
            client.itself = client  # only the last garbage collection frees it
        """
        done = run_python("-c", textwrap.dedent(program), check=True)

    assert done.stderr == ""


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_import_changes_nothing_in_the_process():
    program = """
        import os, sys, threading, warnings
        before = dict(os.environ), list(warnings.filters), threading.active_count(), sys.stdout
        import weaviate
        weaviate.Client, weaviate.Config
        assert before == (dict(os.environ), list(warnings.filters), threading.active_count(), sys.stdout)
    """
    subprocess.run([sys.executable, "-c", textwrap.dedent(program)], check=True)


@pytest.mark.parametrize("name", sorted({*weaviate.__all__, *dir(weaviate)} - {"local", "embedded", "EmbeddedOptions"}))
def test_every_public_name_is_there(name):
    assert getattr(weaviate, name) is not None
    assert name in dir(weaviate)


def test_a_name_that_there_is_not():
    with pytest.raises(AttributeError, match="module 'weaviate' has no attribute 'Klient'"):
        _ = weaviate.Klient
    assert not hasattr(weaviate, "_nothing")


@pytest.mark.parametrize(
    "program",
    [
        "import weaviate; weaviate.connect_to_local()",
        "from weaviate import connect_to_local",
        "from weaviate import WeaviateClient",
        "import weaviate.classes.config",
        "import weaviate.classes as wvc; wvc.config.Configure",
        "from weaviate.classes.init import Auth",
    ],
)
def test_names_of_the_v4_client_are_refused_with_the_package_that_has_them(program):
    with pytest.raises((AttributeError, ImportError), match=r"is part of weaviate-client 4.*weaviate\.Client\("):
        exec(program)


@pytest.mark.parametrize(
    "program", ["from weaviate.classes.query import Filter", "import weaviate.classes as wvc; wvc.query.Filter"]
)
def test_the_error_for_the_filter_of_the_v4_client_shows_ours(program):
    with pytest.raises((AttributeError, ImportError), match="is part of weaviate-client 4") as raised:
        exec(program)

    assert "with_where(Article.word_count > 1000)" in str(raised.value)
    assert "Client(" not in str(raised.value)


def test_names_of_the_v4_client_are_no_attributes():
    assert not hasattr(weaviate, "connect_to_local")


@pytest.mark.parametrize("kind", [weaviate.Client, weaviate.AsyncClient])
@pytest.mark.parametrize(
    ("path", "advice"),
    [
        ("client.collections", "client.schema"),
        ("client.graphql_raw_query", "client.query.raw"),
        ("batch.add_object", "batch.add_data_object"),
        ("batch.fixed_size", "batch.configure"),
    ],
)
def test_an_attribute_of_the_v4_client_is_missing_and_its_error_names_the_replacement(kind, path, advice):
    client = kind(":memory:")
    owner = client.batch if path.startswith("batch") else client
    name = path.partition(".")[2]

    with pytest.raises(AttributeError, match=f"{path} is part of weaviate-client 4.*use {advice}"):
        getattr(owner, name)
    with pytest.raises(AttributeError, match="object has no attribute 'other'"):
        _ = owner.other
    assert name not in dir(owner)


LAZY_PACKAGES = [
    ".".join(file.relative_to(Path(weaviate.__file__).parents[1]).parts[:-1])
    for file in sorted(Path(weaviate.__file__).parent.rglob("__init__.py"))
    if "lazy_name" in file.read_text("utf-8")
]


@pytest.mark.parametrize("name", LAZY_PACKAGES)
def test_programs_get_the_names_that_type_checkers_see(name):
    package = importlib.import_module(name)

    seen = seen_by_type_checkers(package)

    assert {name: package.__getattr__(name) for name in seen} == seen
    assert set(package.__all__) <= {*seen, *vars(package)}
    assert set(package.__all__) <= set(dir(package))


def test_type_checkers_see_every_name():
    assert set(dir(weaviate)) == set(seen_by_type_checkers(weaviate))


def test_dir_lists_each_name_once():
    assert dir(weaviate) == sorted(set(dir(weaviate)))


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_modules_of_a_package_are_its_attributes():
    assert loaded("import weaviate; weaviate.schema.properties.Property, weaviate.batch.crud_batch.Batch")


@pytest.mark.tools
@pytest.mark.stress
def test_threads_share_the_package_from_the_first_call():
    assert first_calls.failed_starts(range(3)) == {}


def test_threads_get_the_same_batch_at_its_first_use(monkeypatch):
    client, together, create = weaviate.Client(":memory:"), threading.Barrier(2), weaviate.batch.Batch.__init__

    def create_together(*arguments):
        together.wait(10)
        create(*arguments)

    monkeypatch.setattr(weaviate.batch.Batch, "__init__", create_together)
    with ThreadPoolExecutor(2) as threads:
        first, second = threads.map(getattr, [client] * 2, ["batch"] * 2)

    assert first is second is client.batch


def seen_by_type_checkers(package):
    imports = next(node.body for node in ast.parse(inspect.getsource(package)).body if isinstance(node, ast.If))
    seen = {}
    exec(ast.unparse(imports), {}, seen)
    return seen


FORK_DURING_A_QUERY = """
import os, signal, sys, threading, warnings
import weaviate

warnings.simplefilter("ignore", DeprecationWarning)
is_importing, is_forking = threading.Event(), threading.Event()

def hold_the_import(event, arguments):
    if event == "import" and arguments[0].startswith("graphql.") and not is_importing.is_set():
        is_importing.set()
        is_forking.wait()

def query():
    return weaviate.Client(":memory:").query.get("Article", ["title"]).with_limit(1).build()

sys.addaudithook(hold_the_import)
weaviate.Client(":memory:")
os.register_at_fork(before=is_forking.set)
sys.modules["weaviate._core.imports"]._FORK_SECONDS = 50  # a busy machine imports slowly
thread = threading.Thread(target=query)
thread.start()
is_importing.wait()
if (child := os.fork()) == 0:
    signal.alarm(60)
    other = threading.Thread(target=lambda: print(query(), flush=True))
    other.start()
    other.join()
    os._exit(0)
thread.join()
sys.exit(os.waitpid(child, 0)[1])
"""


@pytest.mark.stress
@forks
def test_a_child_that_is_forked_during_the_first_query_of_another_thread_can_query():
    done = run_python("-c", FORK_DURING_A_QUERY, check=True)

    assert done.stdout == "{Get{Article(limit:1){title}}}\n"
    assert done.stderr == ""


FORKS = """
import gc, logging.config, os, signal, sys, threading, warnings, weakref
import weaviate

warnings.simplefilter("ignore", DeprecationWarning)
signal.alarm(60)

def fork():
    if (child := os.fork()) == 0:
        os._exit(0)
    os.waitpid(child, 0)
"""

FORK_IN_A_FUNCTION = """
def start_a_worker():
    pipe = threading.Event()
    fork()
    return weakref.ref(pipe)

weaviate.Client(":memory:")
gc.disable()
assert start_a_worker()() is None
"""

FORK_IN_AN_IMPORT_HOOK = """
class Builder:
    def find_spec(self, name, path, target=None):
        fork()

weaviate.Client(":memory:")
sys.meta_path.insert(0, Builder())
import colorsys
"""

FORK_WHILE_LOGGING_IS_CONFIGURED = """
is_in_client, is_configuring, is_forking = threading.Event(), threading.Event(), threading.Event()
os.register_at_fork(before=is_forking.set)  # it runs after the client's hook, and before that of logging
weaviate.Client(":memory:")

class SlowText:
    def __str__(self):
        is_in_client.set()
        threading.Event().wait()

def handler():
    is_configuring.set()
    is_forking.wait()
    import colorsys
    return logging.NullHandler()

threading.Thread(target=weaviate.util.generate_uuid5, args=[SlowText()], daemon=True).start()
is_in_client.wait()
threading.Thread(target=logging.config.dictConfig, args=[{"version": 1, "handlers": {"own": {"()": handler}}}]).start()
is_configuring.wait()
fork()
"""

FORK_WHILE_A_LIBRARY_IMPORTS_UNDER_ITS_LOCK = """
is_in_client, has_lock, is_forking = threading.Event(), threading.Event(), threading.Event()
lock = threading.Lock()
os.register_at_fork(before=lock.acquire, after_in_parent=lock.release)  # as loguru does for each sink
os.register_at_fork(before=is_forking.set)

def model(texts):
    is_in_client.set()
    threading.Event().wait()

def sink():
    with lock:
        has_lock.set()
        is_forking.wait()
        import colorsys

client = weaviate.Client(":memory:", vectorizer=model)
threading.Thread(target=client.data_object.create, args=[{"text": "sea"}, "Note"], daemon=True).start()
is_in_client.wait()
threading.Thread(target=sink).start()
has_lock.wait()
fork()
os._exit(0)  # the model never returns
"""


@pytest.mark.stress
@forks
@pytest.mark.parametrize(
    "program",
    [
        FORK_IN_A_FUNCTION,
        FORK_IN_AN_IMPORT_HOOK,
        FORK_WHILE_LOGGING_IS_CONFIGURED,
        FORK_WHILE_A_LIBRARY_IMPORTS_UNDER_ITS_LOCK,
    ],
    ids=[
        "it frees the caller's variables",
        "in an import hook",
        "while logging is configured",
        "beside a library's lock",
    ],
)
def test_a_client_does_not_disturb_a_fork(program):
    done = run_python("-c", FORKS + program)

    assert (done.returncode, done.stderr) == (0, "")
