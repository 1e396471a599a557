"""`weaviate schema diff` and `weaviate schema apply`."""

from __future__ import annotations

import sys
from functools import partial
from itertools import count
from pathlib import Path
from typing import IO, TYPE_CHECKING, Any

from weaviate.class_parts import has_tenants
from weaviate.cli.connection_options import UsageError, connect
from weaviate.cli.run_report import json_line, printable
from weaviate.exceptions import MigrationError

if TYPE_CHECKING:
    from argparse import ArgumentParser, Namespace
    from types import ModuleType

    from weaviate.client import Client
    from weaviate.migration import MigrationPlan
    from weaviate.types import JsonObject


def add_diff_options(parser: ArgumentParser) -> None:
    """Add the arguments that say what is wanted."""
    parser.add_argument(
        "file", metavar="FILE", help="the wanted schema: JSON as of `show --json`, or a .py file of typed classes"
    )
    parser.add_argument(
        "--rename",
        metavar="CLASS.OLD=NEW",
        action="append",
        default=[],
        help="keep the values of a renamed property or vector; can be repeated",
    )
    parser.add_argument(
        "--drop",
        metavar="CLASS.NAME",
        action="append",
        default=[],
        help="remove a property or vector with its values; can be repeated",
    )
    parser.add_argument(
        "--no-alias", action="store_true", help="create a copied class again under its own name, which takes longer"
    )


def add_apply_options(parser: ArgumentParser) -> None:
    """Add the arguments of `apply`."""
    add_diff_options(parser)
    parser.add_argument("--yes", action="store_true", help="don't ask")
    parser.add_argument("--backup", metavar="FILE", help="first save the classes that are copied to this .jsonl file")


def run_diff(args: Namespace) -> int:
    """Print the plan. Return 1 if there is something to do."""
    arguments = _arguments(args)
    with connect(args.url, args, must_exist=True) as client:
        plan = client.schema.diff(**arguments)
    _say(str(plan))
    return int(bool(plan))


def run_apply(args: Namespace) -> int:
    """Print the plan, ask, and carry it out."""
    if args.backup and not args.backup.endswith(".jsonl"):
        raise UsageError(f"--backup writes JSON lines, so its file must end in .jsonl; {args.backup} was given")
    arguments = _arguments(args)
    with connect(args.url, args) as client:
        try:
            plan = client.schema.apply(**arguments, confirm=partial(_confirm, args, client))
        except BaseException as error:
            lines = error.failed_lines() if isinstance(error, MigrationError) else []
            sys.stderr.writelines(f"{printable(line)}\n" for line in [*lines, *getattr(error, "__notes__", ())])
            if lines:
                raise MigrationError(error.args[0]) from None
            raise
    _say("Done." if plan else str(plan))
    return 0


def _arguments(args: Namespace) -> dict[str, Any]:
    rename: dict[str, str] = {}
    for text in args.rename:
        old, _, new = text.partition("=")
        if not new or rename.setdefault(old, new) != new:
            raise UsageError(f"--rename takes one new name, such as Article.title=headline; {text} was given")
    if "://" not in args.file and not Path(args.file).exists():
        raise UsageError(f"{args.file} does not exist: `weaviate schema show --json` prints a schema to start from")
    wanted = _load_module(args.file) if args.file.endswith(".py") else args.file
    return {"wanted": wanted, "rename": rename, "drop": args.drop, "alias": not args.no_alias}


def _load_module(path: str) -> ModuleType:
    from importlib.util import module_from_spec, spec_from_file_location

    spec = spec_from_file_location(f"<{path}>", path)
    assert spec is not None
    assert spec.loader is not None
    module = module_from_spec(spec)
    try:
        spec.loader.exec_module(module)
    except Exception as error:
        raise UsageError(f"{path} can't be loaded: {type(error).__name__}: {error}") from error
    return module


def _confirm(args: Namespace, client: Client, plan: MigrationPlan) -> bool:
    _say(str(plan))
    try:
        if not args.yes and input("Apply this plan? [y/N] ").strip().lower() not in {"y", "yes"}:
            return False
    except EOFError:
        raise UsageError("there is no input to confirm the plan: add --yes") from None
    if args.backup:
        _back_up(client, plan, Path(args.backup))
    return True


def _back_up(client: Client, plan: MigrationPlan, path: Path) -> None:
    """Save objects for `weaviate import`, and their classes beside them. An existing backup is never replaced."""
    copied = [each for each in plan.classes if each.order is not None]
    # During the switch, the old class may be gone.
    names = [each.stored_as for each in copied if each.interrupted is None or each.interrupted.phase == "copy"]
    if path.exists() and any(each.interrupted and each.interrupted.order == each.order for each in copied):
        _say(f"{path} exists, and stays the backup of the run that is continued.")
        return
    if not names:
        _say("No backup is written: no copy of a class begins.")
        return
    numbered = (path.with_suffix(f".{number}.jsonl") for number in count(2))
    target = next(each for each in numbered if not each.exists()) if path.exists() else path
    definitions = [client.schema.get(name) for name in names]
    part, schema = Path(f"{target}.part"), target.with_suffix(".schema.json")
    try:
        with part.open("wb") as file:
            for definition in definitions:
                _write_class(client, definition, file)
        schema.write_bytes(json_line({"classes": definitions}))
        part.replace(target)
    finally:
        part.unlink(missing_ok=True)
    _say(f"Saved {', '.join(names)} in {target} and {schema}.")


def _write_class(client: Client, definition: JsonObject, file: IO[bytes]) -> None:
    from weaviate.schema.crud_schema import Tenant, TenantActivityStatus

    name = definition["class"]
    if not has_tenants(definition):
        _write_objects(client, name, None, file)
        return
    for tenant in client.schema.get_class_tenants(name):
        is_inactive = tenant.activity_status == TenantActivityStatus.COLD
        try:
            if is_inactive:
                client.schema.update_class_tenants(name, [Tenant(tenant.name)])
            _write_objects(client, name, tenant.name, file)
        finally:
            if is_inactive:
                client.schema.update_class_tenants(name, [tenant])


def _write_objects(client: Client, name: str, tenant: str | None, file: IO[bytes]) -> None:
    from weaviate.cli.object_rows import new_object, row_of
    from weaviate.files.file_survey import ABOUT

    about = {ABOUT: {"class": name, "tenant": tenant}}
    for item in client.data_object.iterate(name, tenant=tenant, include=["vector"]):
        if item.get("vector") and "vector" in (item.get("properties") or ()):
            raise UsageError(f"--backup can't save {name}, which has a property called vector: use `weaviate copy`")
        file.write(json_line(row_of(new_object(item, tenant)) | about))


def _say(text: str) -> None:
    sys.stdout.writelines(f"{printable(line)}\n" for line in text.split("\n"))
    sys.stdout.flush()
