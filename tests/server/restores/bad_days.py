"""The bad days. Each one writes a file, loses or damages the data, and restores it as the manual says."""

import json
import tempfile
from contextlib import chdir
from copy import deepcopy
from functools import partial
from itertools import product
from pathlib import Path
from unittest.mock import patch

import weaviate
from tests.server.restores.restore_data import AUTHOR, BOOK, DIMENSIONS, LINKS, draw_library
from tests.server.restores.restore_scene import RestoreScene, edit_rows, from_manual, replaced
from weaviate.local import HashingVectorizer


def _tenant_option(tenant):
    return ["--tenant", tenant] if tenant else []


def _export(scene, file, name, tenant):
    words = from_manual("export --class Article --out backup.jsonl")
    scene.run(*replaced(words, {"Article": name, "backup.jsonl": file}), *_tenant_option(tenant))


def _import(scene, file, name, tenant, *options, statuses=(0,)):
    words = replaced(from_manual("import backup.jsonl"), {"Restored": name, "backup.jsonl": file})
    scene.run(*words, *_tenant_option(tenant), *options, statuses=statuses)


def exports(scene, ending):
    """The classes are deleted, and come back from an export of each tenant."""
    library = scene.library
    first, second = sorted([BOOK, AUTHOR], key=lambda name: name in LINKS[library.links])  # targets come first
    files = {(name, tenant): f"{name}-{tenant}.{ending}" for name, tenant in product([first, second], library.tenants)}
    for (name, tenant), file in files.items():
        _export(scene, file, name, tenant)
    scene.delete_classes()

    for tenant in library.tenants:
        needs_repeat = tenant is not None and library.links == "mutual"
        _import(scene, files[first, tenant], first, tenant, statuses=(0, 1) if needs_repeat else (0,))
        _import(scene, files[second, tenant], second, tenant)
        if needs_repeat:
            _import(scene, files[first, tenant], first, tenant)
        library.add_tenants(scene.client)


def _migrate(scene, *, new_name=None):
    """Rename or else drop `rank` in both classes, with a backup."""
    wanted = deepcopy(scene.library.classes)
    options = []
    for definition in wanted:
        rank = _rank_of(definition)
        if new_name:
            rank["name"] = new_name
            options += ["--rename", f"{definition['class']}.rank={new_name}"]
        else:
            definition["properties"].remove(rank)
            options += ["--drop", f"{definition['class']}.rank"]
    Path("wanted.json").write_text(json.dumps({"classes": wanted}))
    scene.run(*from_manual("schema apply wanted.json"), *options, "--yes", "--backup", "old.jsonl")


def _rank_of(definition):
    return next(each for each in definition["properties"] if each["name"] == "rank")


def _restore_schema(scene, *options):
    scene.run(*from_manual("schema apply old.schema.json"), *options, "--yes")


def backup_to_an_empty_server(scene):
    _migrate(scene)
    scene.delete_classes()

    _restore_schema(scene)
    scene.library.add_tenants(scene.client)
    scene.run(*from_manual("import old.jsonl"))


def backup_after_a_drop(scene):
    _migrate(scene)

    _restore_schema(scene)
    scene.run(*from_manual("import old.jsonl"))


def backup_after_a_rename(scene):
    _migrate(scene, new_name="place")
    scene.library.damage(scene.client)

    _restore_schema(scene, "--rename", f"{BOOK}.place=rank", "--rename", f"{AUTHOR}.place=rank")
    scene.run(*from_manual("import old.jsonl"))


def _spoil(row):
    """Make the client refuse a row that has a rank, and the server most of the others."""
    if "rank" in row:
        row["rank"] = f"about {row['rank']}"
    elif "p0" in row or "p1" in row:
        for vector in _vectors_in(row):
            vector.append(1.0)


def _correct(row):
    if "rank" in row:
        row["rank"] = int(row["rank"].removeprefix("about "))
    for vector in _vectors_in(row):
        del vector[DIMENSIONS:]


def _vectors_in(row):
    return [row[column] for column in ("vector", "vectors.meaning") if column in row]


def failed_rows_of_an_import(scene):
    """The export of each tenant has bad rows. They are corrected, and imported with the same options."""
    files = {
        (name, tenant): f"{name}-{tenant}.jsonl" for name, tenant in product([BOOK, AUTHOR], scene.library.tenants)
    }
    for (name, tenant), file in files.items():
        _export(scene, file, name, tenant)
        edit_rows(file, _spoil)
    # With other texts beside the same vectors, the export would count as edited, and be embedded again.
    scene.library.damage(scene.client, with_vectors=True)

    for (name, tenant), file in files.items():
        _import(scene, file, name, tenant, "--failed", "failed.jsonl", statuses=(1,))
        edit_rows("failed.jsonl", _correct)
        _import(scene, "failed.jsonl", name, tenant)


def failed_rows_of_a_restore(scene):
    """A backup has bad rows, so the file of `import --failed` has several classes and tenants."""
    _migrate(scene)
    edit_rows("old.jsonl", _spoil)
    scene.library.damage(scene.client)
    _restore_schema(scene)
    scene.run(*from_manual("import old.jsonl"), "--failed", "failed.jsonl", statuses=(1,))

    edit_rows("failed.jsonl", _correct)
    scene.run(*from_manual("import failed.jsonl"))


def failed_objects_of_a_copy(scene):
    """The source has its ranks as texts, which the target refuses. Other objects refer to the refused ones."""
    source = deepcopy(scene.library)
    for definition in source.classes:
        _rank_of(definition)["dataType"] = ["text"]
    for item in source.items:
        _spoil(item.properties)
    with weaviate.Client(path="source.db", vectorizer=HashingVectorizer()) as client:
        source.create(client)
        source.fill(client)
    scene.delete_classes()
    scene.library.create(scene.client)
    scene.run("copy", "--from", "source.db", "--any-definition", "--failed", "failed.jsonl", statuses=(1,))

    edit_rows("failed.jsonl", _correct)
    scene.run(*from_manual("import failed.jsonl"))


BAD_DAYS = {
    "jsonl": partial(exports, ending="jsonl"),
    "parquet": partial(exports, ending="parquet"),
    "csv": partial(exports, ending="csv"),
    "xlsx": partial(exports, ending="xlsx"),
    "backup": backup_to_an_empty_server,
    "backup_after_drop": backup_after_a_drop,
    "backup_after_rename": backup_after_a_rename,
    "import_failed": failed_rows_of_an_import,
    "restore_failed": failed_rows_of_a_restore,
    "copy_failed": failed_objects_of_a_copy,
}


def check_restore(url, bad_day, seed, *, has_module=False, books=8):
    """Assert that a drawn library is the same after a bad day. Its classes are deleted at the end."""
    with (
        tempfile.TemporaryDirectory() as folder,
        chdir(folder),
        weaviate.Client(url) as client,
        patch("weaviate.migration.steps.class_replacement._WATCH_SECONDS", 0.0),  # no other program writes
    ):
        scene = RestoreScene(client, url, draw_library(seed, has_module=has_module, books=books))
        try:
            scene.set_up()
            BAD_DAYS[bad_day](scene)
            scene.check_restored()
        finally:
            scene.delete_classes()
