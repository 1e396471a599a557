"""Writes the samples in formats/ that are missing, each with the code of the commit that had its format.

    python -m tests.releases.write_formats

This needs the history of the repository. The tests need only the samples. Never replace a sample.
"""

import io
import json
import os
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

from tests.releases.releases import FORMATS, HERE

COMMITS = {
    "0.2.0": "cc2a01e",
    "0.3.0": "ea5e825",
    "0.4.0": "265f0a5",
    "0.6.0": "9b1c168",
    "0.7.0": "1ee997f2",
    "0.8.0": "d6c31c67",
    "0.9.0": "8a7eadad",
    "0.12.0": "abbe0837",
    "0.13.0": "eb8e7979",
    "0.14.0": "cc92f4ab",
    "0.17.0": "b4ee40ab",
    "0.18.0": "7c3cfc4c",
    "0.19.0": "97ec2826",
    "0.23.0": "cb341286",
    "0.24.0": "c841c492",
    "0.25.0": "4430c3d1",
    "0.26.0": "f099acea",
}
SCENES = [("new alias", ""), ("moved alias", "a"), ("refill", "a"), ("alias to class", "")]
MOVED_ALIASES = [("moved alias", ""), ("moved alias", "a")]


def interrupted(step, scenes=SCENES, prepare=""):
    """Return a program that leaves a local file for every `step` writes of each migration, which it kills there."""
    return f"""
import sys
from functools import partialmethod
from itertools import count
from tests.unit.migration import test_interruptions as old

scenes = sys.modules[old.Scene.__module__]
{prepare}
transport = scenes.LocalTransport
for way, tenant in {json.dumps(scenes)}:
    for number in count(1, {step}):
        scenes.LocalTransport = lambda: transport(f"{{way}},{{tenant}},{{number:02}}.db")
        scene = old.Scene(way, tenant or None)
        old.crash_from(scene, number)
        with scene.lock:
            scene.server.close()
        if scene.writes < number:
            break
"""


KEEP_OLD = "old.Scene.apply = partialmethod(old.Scene.apply, keep_old=True)"
WITH_RQ = 'scenes.OLD |= {"vectorIndexConfig": {"rq": {"enabled": True}}}'
RENAMED_VECTOR = """
import weaviate

with weaviate.Client(path="begun.db") as client:
    client.schema.create_class({"class": "Article", "vectorizer": "none"})
    client.data_object.create({}, "Article", "00000000-0000-0000-0000-000000000001", [7])
    client.schema.apply({"class": "Article", "vectorConfig": {"content": {"vectorizer": {"none": {}}}}}, switch=False)
"""
TYPED_CLASS = """
import weaviate
from weaviate import classes

class Article(classes.Model):
    __collection__ = "Article"
    __settings__ = '{"vectorizer": "none"}'
    words = classes.Int("words")

with weaviate.Client(path="begun.db") as client:
    client.schema.create_class({"class": "Article", "vectorizer": "none"})
    client.data_object.create({"words": "7"}, "Article", "00000000-0000-0000-0000-000000000001", [7])
    client.schema.apply(Article, switch=False)
"""
EMBEDDED_KEY = """
import secrets
from weaviate.embedded import EmbeddedDB, EmbeddedOptions

secrets.token_urlsafe = lambda: "sample-key"  # a random key would look like a leaked secret
assert EmbeddedDB(EmbeddedOptions(persistence_data_path=".", binary_path=".", port=0)).api_key
"""
BOOKS = f"""
import runpy
books = runpy.run_path({str(HERE / "stored_books.py")!r})
"""
STORE = f"""
import runpy
runpy.run_path({str(HERE / "stored_documents.py")!r})["write_store"]()
"""

SAMPLES = {
    "local-1.tar.xz": ("0.2.0", BOOKS + 'books["write_local_file"]()'),
    "export-1": ("0.23.0", BOOKS + 'books["write_exports"]()'),
    "backup": ("0.23.0", BOOKS + 'books["write_backup"]()'),
    "failed": ("0.23.0", BOOKS + 'books["write_failed_rows"]()'),
    "failed-2": ("0.25.0", BOOKS + 'books["write_failed_rows_without_keys"]()'),
    "position-1": ("0.24.0", BOOKS + 'books["write_position"]()'),
    "position-2": ("0.25.0", BOOKS + 'books["write_position"]()'),
    "embedded-key-1": ("0.25.0", EMBEDDED_KEY),
    "stores-1.tar.xz": ("0.25.0", STORE),
    "stores-2.tar.xz": ("0.26.0", STORE),
    "checkpoints/0.3.0.tar.xz": ("0.3.0", interrupted(1)),
    "checkpoints/0.4.0.tar.xz": ("0.4.0", interrupted(3)),
    "checkpoints/0.6.0-vector.tar.xz": ("0.6.0", RENAMED_VECTOR),
    "checkpoints/0.7.0.tar.xz": ("0.7.0", interrupted(1)),
    "checkpoints/0.8.0.tar.xz": ("0.8.0", interrupted(1)),
    "checkpoints/0.9.0.tar.xz": ("0.9.0", interrupted(1)),
    "checkpoints/0.13.0.tar.xz": ("0.13.0", interrupted(3)),
    "checkpoints/0.13.0-rq.tar.xz": ("0.13.0", interrupted(3, [("alias to class", "")], WITH_RQ)),
    "checkpoints/0.14.0-rq.tar.xz": ("0.14.0", interrupted(1, [("alias to class", "")], WITH_RQ)),
    "checkpoints/0.17.0.tar.xz": ("0.17.0", interrupted(2)),
    "checkpoints/0.18.0.tar.xz": ("0.18.0", interrupted(2)),
    "checkpoints/0.19.0.tar.xz": ("0.19.0", interrupted(2)),
    "checkpoints/0.19.0-keep-old.tar.xz": ("0.19.0", interrupted(1, MOVED_ALIASES, KEEP_OLD)),
    "checkpoints/0.23.0.tar.xz": ("0.23.0", interrupted(2)),
    "checkpoints/0.24.0-typed.tar.xz": ("0.24.0", TYPED_CLASS),
}
"""For each sample, the release that writes it, and a program that leaves its files in the current folder."""

KEPT_FILES = ("books*", "sequels*", "failed*", "*.key")
"""The files that go into a sample that is a folder."""


def run_release(version, program, folder, *arguments):
    """Run a program in a folder, with the code of a release. Raises `LookupError` if the clone lacks its commit."""
    command = ["git", "archive", COMMITS[version], "weaviate", "generated", "tests", ":!tests/releases"]
    archive = subprocess.run(command, cwd=HERE.parents[1], capture_output=True, check=False)
    if archive.returncode:
        raise LookupError(f"this clone lacks the commit of version {version}")
    with tempfile.TemporaryDirectory() as code, tarfile.open(fileobj=io.BytesIO(archive.stdout)) as packed:
        packed.extractall(code, filter="data")
        environment = os.environ | {"PYTHONPATH": os.pathsep.join([code, str(Path(code, "generated"))])}
        checked = f"import weaviate\nassert weaviate.__file__.startswith({code!r})\n{program}"
        subprocess.run([sys.executable, "-c", checked, *arguments], cwd=folder, env=environment, check=True)


def write_sample(target, version, program):
    with tempfile.TemporaryDirectory() as folder:
        run_release(version, program, folder)
        if target.suffix == ".xz":
            target.parent.mkdir(exist_ok=True)
            with tarfile.open(target, "w:xz") as packed:
                for file in sorted(Path(folder).glob("*.db")):
                    packed.add(file, file.name)
        else:
            target.mkdir()
            for pattern in KEPT_FILES:
                for file in Path(folder).glob(pattern):
                    target.joinpath(file.name).write_bytes(file.read_bytes())


if __name__ == "__main__":
    for name, (version, program) in SAMPLES.items():
        if not FORMATS.joinpath(name).exists():
            write_sample(FORMATS / name, version, program)
            print(name)
