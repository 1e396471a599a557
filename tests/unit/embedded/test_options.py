"""`EmbeddedOptions`: defaults, environment variables and versions."""

import json
import os
import pickle
import subprocess
import sys

import pytest

import weaviate
from tests.support.paths import ROOT
from tests.support.stand_ins import runs_embedded_server
from weaviate.embedded.options import DEFAULT_VERSION, EmbeddedOptions, release_tag
from weaviate.exceptions import WeaviateEmbeddedInvalidVersion


def options_in(environment):
    """Return the default options in a new interpreter with these environment variables."""
    program = "import json, weaviate; print(json.dumps(vars(weaviate.EmbeddedOptions())))"
    paths = {"PYTHONPATH": os.pathsep.join(sys.path), "SYSTEMROOT": os.environ.get("SYSTEMROOT", "")}
    return json.loads(subprocess.check_output([sys.executable, "-c", program], env=paths | environment))


@runs_embedded_server
def test_the_defaults():
    assert options_in({"HOME": "/home/ada"}) == {
        "persistence_data_path": "/home/ada/.local/share/weaviate",
        "binary_path": "/home/ada/.cache/weaviate-embedded",
        "version": DEFAULT_VERSION,
        "port": 8079,
        "hostname": "127.0.0.1",
        "additional_env_vars": None,
        "grpc_port": 50060,
        "private": True,
    }


def test_the_manual_and_the_docstring_name_the_default_version():
    assert f"gets Weaviate {DEFAULT_VERSION}" in (ROOT / "docs" / "operations" / "embedded.md").read_text("utf-8")
    assert f"a new one by {DEFAULT_VERSION}" in EmbeddedOptions.__doc__


def test_xdg_variables_set_the_folders():
    options = options_in({"HOME": "/home/ada", "XDG_DATA_HOME": "/data", "XDG_CACHE_HOME": "/cache"})

    assert (options["persistence_data_path"], options["binary_path"]) == ("/data", "/cache")


@pytest.mark.parametrize(
    ("version", "release"),
    [
        ("1.23.0", "v1.23.0"),
        ("1.30.23", "v1.30.23"),
        ("1.23.0-rc.0", "v1.23.0-rc.0"),
        ("1.23.0-beta.2", "v1.23.0-beta.2"),
        ("1.23.0-alpha.10", "v1.23.0-alpha.10"),
        ("latest", None),
        ("https://example.com/weaviate.tar.gz", None),
        ("http://example.com/a/weaviate.zip", None),
        ("https://example.com/weaviate.zip?token=1", None),
    ],
)
def test_versions(version, release):
    assert release_tag(EmbeddedOptions(version=version).version) == release


@pytest.mark.parametrize(
    "version",
    [
        "",
        "v1.23.0",
        "1.23",
        "1.2.3.4",
        "1.23.0-rc",
        "1.23.0 ",
        "newest",
        "weaviate.zip",
        "https://example.com/weaviate",
    ],
)
def test_invalid_versions(version):
    with pytest.raises(WeaviateEmbeddedInvalidVersion) as caught:
        EmbeddedOptions(version=version)
    assert repr(version) in str(caught.value)
    assert str(pickle.loads(pickle.dumps(caught.value))) == str(caught.value)


def test_a_version_must_be_a_string():
    with pytest.raises(TypeError, match="version must be str, float"):
        EmbeddedOptions(version=1.23)


def test_options_are_compared_by_value():
    options = weaviate.EmbeddedOptions(port=6666)
    assert options == EmbeddedOptions(port=6666) != EmbeddedOptions()

    options.port = 8079

    assert options == EmbeddedOptions()
