"""`scripts/codegen`: generates the packages in `generated/` from the descriptions in `codegen/snapshots/`.

From the code of the client, it also generates `weaviate/aio` and the stubs in `weaviate/classes/_typing/generated`.
The lock file has the sha256 of every description and every package, and the versions of servers and tools.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

from weaviate_codegen import aio, messages
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.graphql import package
from weaviate_codegen.graphql.from_messages import all_documents
from weaviate_codegen.graphql.schema_module import schema_module
from weaviate_codegen.output import Files, compare, read_tree, replace_file, replace_folder
from weaviate_codegen.rest import openapi
from weaviate_codegen.rest.generate import TOOLS, generate
from weaviate_codegen.stubs import package as stubs

if TYPE_CHECKING:
    from collections.abc import Sequence

ROOT = Path(__file__).resolve().parents[2]
_LOCK = "lock.json"


def main(arguments: Sequence[str] | None = None) -> int:
    """Generate or check. Returns 1 after an error or if `--check` finds a difference."""
    parser = argparse.ArgumentParser(prog="scripts/codegen", description="Generate generated/ from codegen/snapshots/.")
    parser.add_argument("--check", action="store_true", help="change nothing; exit 1 and list what differs")
    args = parser.parse_args(arguments)
    try:
        differences = run(ROOT, check=args.check)
    except CodegenError as error:
        sys.stderr.write(f"scripts/codegen: {error}\n")
        return 1
    sys.stdout.writelines(f"{line}\n" for line in differences)
    return 1 if differences else 0


def run(root: Path, *, check: bool) -> list[str]:
    """Update the packages and the lock file of the repository at `root`, or list what differs."""
    snapshots = root / "codegen" / "snapshots"
    documents = all_documents(snapshots)
    packages = {
        "weaviate_rest": _rest(snapshots),
        "weaviate_graphql": package.generate(documents) | {"schema.py": schema_module(documents)},
        "weaviate_messages": messages.generate(
            [messages.read(path) for path in sorted(snapshots.glob("messages-*.json"))]
        ),
    }
    lock = dump_lock(snapshots, packages)
    folders = {f"generated/{name}": files for name, files in packages.items()}
    folders["weaviate/aio"] = aio.generate(root / "weaviate")
    folders["weaviate/classes/_typing/generated"] = stubs.generate(root / "weaviate", folders["weaviate/aio"])
    if not check:
        for name, files in folders.items():
            replace_folder(root / name, files)
        replace_file(snapshots / _LOCK, lock)
        return []
    found = [line for name, files in folders.items() for line in compare(root / name, files).lines(f"{name}/")]
    others = {path.name for path in (root / "generated").iterdir()} - packages.keys() - {"__pycache__"}
    found += [f"extra    generated/{name}" for name in sorted(others)]
    locked = snapshots / _LOCK
    if not locked.is_file() or locked.read_bytes() != lock:
        found.append(f"{'differs' if locked.is_file() else 'missing':<8} codegen/snapshots/{_LOCK}")
    return found


def dump_lock(snapshots: Path, packages: dict[str, Files]) -> bytes:
    """Return the lock file for these snapshots and packages."""
    sources = {name: content for name, content in read_tree(snapshots).items() if name != _LOCK}
    lock: dict[str, Any] = {
        "results": {f"generated/{name}": {"sha256": _tree_digest(files)} for name, files in packages.items()},
        "sources": {
            name: {"sha256": hashlib.sha256(content).hexdigest()} | _server(content)
            for name, content in sources.items()
        },
        "tools": TOOLS,
    }
    return (json.dumps(lock, indent=1, sort_keys=True) + "\n").encode()


def _rest(snapshots: Path) -> Files:
    """Generate the REST package from the newest OpenAPI document."""
    kept = list(snapshots.glob("openapi-*.json"))
    if not kept:
        raise CodegenError("there is no openapi-*.json", snapshots)
    return generate(openapi.load(str(max(kept, key=_version))))


def _version(path: Path) -> tuple[int, ...]:
    return tuple(int(part) for part in path.stem.removeprefix("openapi-").split("."))


def _server(content: bytes) -> dict[str, str]:
    """Return the server version of a snapshot: OpenAPI documents have it in `info`, the others at the top."""
    document = json.loads(content)
    version = document.get("info", {}).get("version") or document.get("weaviate")
    return {"server": version} if version else {}


def _tree_digest(files: Files) -> str:
    digest = hashlib.sha256()
    for name in sorted(files):
        digest.update(f"{name}\0{hashlib.sha256(files[name]).hexdigest()}\n".encode())
    return digest.hexdigest()


if __name__ == "__main__":
    sys.exit(main())
