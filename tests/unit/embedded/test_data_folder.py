"""Data of the embedded server opens with the version and the node that wrote it."""

import hashlib
import json
import sys
from pathlib import Path

import pytest

import weaviate
from tests.support.stand_ins import runs_embedded_server
from weaviate.embedded import EmbeddedOptions
from weaviate.exceptions import WeaviateConnectionError, WeaviateStartUpError

FAKE = Path(__file__).with_name("fake_server.py")
DEFAULT = str(EmbeddedOptions().version)
VERSIONS = ["1.23.0", "1.30.0", "1.39.0", "1.39.18", DEFAULT, "https://example.com/weaviate.zip"]
pytestmark = [pytest.mark.tools, runs_embedded_server]


@pytest.fixture
def folder(tmp_path):
    path = tmp_path / "data"
    path.mkdir()
    return path


@pytest.fixture
def run(tmp_path, folder, monkeypatch):
    """Starts a server on the folder, and returns its version and the name of its node."""
    monkeypatch.delenv("WEAVIATE_BINARY", raising=False)
    monkeypatch.delenv("CLUSTER_HOSTNAME", raising=False)
    for version in VERSIONS:
        tag = "" if "/" in version else f"v{version}"
        binary = tmp_path / f"weaviate-{tag}-{hashlib.sha256(version.encode()).hexdigest()}"
        binary.write_text(f"#!{sys.executable} -I\n{FAKE.read_text()}")
        binary.chmod(0o755)

    def run(**options):
        options = {"persistence_data_path": str(folder), "port": 0, "grpc_port": 0, **options}
        embedded = EmbeddedOptions(binary_path=str(tmp_path), **options)
        with weaviate.Client(embedded_options=embedded) as client:
            environment = json.loads((folder / "environment.json").read_text())
            return client.get_meta()["version"], environment["CLUSTER_HOSTNAME"]

    return run


@pytest.mark.each_commit
def test_a_new_folder_gets_the_default_version(run):
    assert run() == (DEFAULT, "Embedded_at_0")


def test_data_goes_on_with_its_version_until_another_is_asked_for(run):
    versions = [run(**options)[0] for options in ({"version": "1.23.0"}, {}, {"version": "1.30.0"}, {})]

    assert versions == ["1.23.0", "1.23.0", "1.30.0", "1.30.0"]


def test_data_of_1_39_0_goes_to_the_latest_patch_unless_a_version_is_asked_for(run):
    versions = [run(**options)[0] for options in ({"version": "1.39.0"}, {"version": "1.39.0"}, {}, {})]

    assert versions == ["1.39.0", "1.39.0", "1.39.18", "1.39.18"]


def test_data_of_1_39_0_opens_if_the_patch_can_not_be_downloaded(run, tmp_path, monkeypatch, caplog):
    def fail(*_):
        raise WeaviateConnectionError("no network")

    run(version="1.39.0")
    next(tmp_path.glob("weaviate-v1.39.18-*")).unlink()
    monkeypatch.setattr("weaviate.embedded.download.install", fail)

    assert run()[0] == "1.39.0"
    assert "stays on Weaviate 1.39.0, not 1.39.18" in caplog.text


def test_the_default_version_can_be_asked_for(run):
    run(version="1.30.0")

    assert run(version=DEFAULT)[0] == DEFAULT


def test_a_binary_from_a_url_is_used_again(run, folder):
    run(version=VERSIONS[-1])
    run()

    assert json.loads((folder / "weaviate-embedded.json").read_text())["version"] == VERSIONS[-1]


@pytest.mark.parametrize("data", ["schema.db", "raft/raft.db"])
@pytest.mark.parametrize("note", [None, "", "[]", '{"version": 5}'])
def test_data_of_an_unknown_version_is_refused_each_time(run, folder, data, note):
    (folder / data).parent.mkdir(exist_ok=True)
    (folder / data).touch()
    if note is not None:
        (folder / "weaviate-embedded.json").write_text(note)

    for _ in range(2):
        with pytest.raises(WeaviateStartUpError, match=r"unknown Weaviate version.*version=.*persistence_data_path="):
            run()

    assert not (folder / "pid").exists()


def test_data_of_an_unknown_version_needs_its_version_once(run, folder):
    (folder / "schema.db").touch()

    assert [run(version="1.23.0")[0], run()[0]] == ["1.23.0", "1.23.0"]


def test_a_named_binary_opens_data_of_an_unknown_version(run, folder, tmp_path, monkeypatch):
    (folder / "schema.db").touch()
    monkeypatch.setenv("WEAVIATE_BINARY", str(next(tmp_path.glob("weaviate-v1.30.0-*"))))

    assert run()[0] == "1.30.0"


def test_the_data_of_a_failed_first_start_has_a_known_version(run):
    with pytest.raises(WeaviateStartUpError, match="exit code 7"):
        run(version="1.30.0", additional_env_vars={"FAKE": "die"})

    assert run()[0] == "1.30.0"


def test_the_version_stays_with_data_that_a_variable_has_moved(run, folder, tmp_path):
    moved = {"persistence_data_path": tmp_path / "other", "additional_env_vars": {"PERSISTENCE_DATA_PATH": str(folder)}}

    run(version="1.30.0", **moved)

    assert [run(**moved)[0], run()[0]] == ["1.30.0", "1.30.0"]


def test_the_note_of_moved_data_is_found_where_earlier_releases_left_it(run, folder, tmp_path):
    moved = {"persistence_data_path": tmp_path / "other", "additional_env_vars": {"PERSISTENCE_DATA_PATH": str(folder)}}
    run(version="1.30.0", **moved)
    (folder / "weaviate-embedded.json").rename(tmp_path / "other" / "weaviate-embedded.json")

    assert run(**moved)[0] == "1.30.0"


@pytest.mark.parametrize("file", ["raft/raft.db", "raft/snapshots/1-2-3/state.bin", "schema.db"])
def test_the_name_of_the_node_is_found_in_data_without_a_note(run, folder, file):
    (folder / file).parent.mkdir(parents=True, exist_ok=True)
    (folder / file).write_bytes(b'\x00\xff"Embedded_at_8079"\x00')

    assert run(version=DEFAULT)[1] == "Embedded_at_8079"


def test_the_node_keeps_its_name_with_any_port(run):
    names = [run(**options)[1] for options in ({"additional_env_vars": {"CLUSTER_HOSTNAME": "mine"}}, {})]

    assert names == ["mine", "mine"]


def test_a_version_that_is_not_there_is_named_with_the_way_to_upgrade(run, monkeypatch):
    def fail(*_):
        raise WeaviateStartUpError("can't download the embedded server")

    run(version="1.23.0")
    monkeypatch.setattr("weaviate.embedded.download.find_binary", fail)

    with pytest.raises(WeaviateStartUpError, match=r"Weaviate 1.23.0 wrote the data in .* pass a version to Embedded"):
        run()


def test_slow_vectorizers_may_finish(run, folder):
    run()

    arguments = json.loads((folder / "arguments.json").read_text())
    assert {"--read-timeout=600s", "--write-timeout=600s"} <= set(arguments)
