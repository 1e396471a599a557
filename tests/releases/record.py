"""Write the folder of a release: what programs and files of the installed version look like.

    python tests/releases/record.py tests/releases/0.23.0

`scripts/release` does it. The files are never edited afterward.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from contextlib import chdir
from pathlib import Path

HERE = Path(__file__).resolve().parent
RUNNABLE = re.compile(r"^```python\n", re.M)
BLOCK = re.compile(r"^(`{3,}) *(?P<kind>.*)\n(?:.*\n)*?\1\n", re.M)
TASK_TABLE = re.compile(r"^\| task \| \w+ \|\n(?:\|.*\n)+", re.M)
WRITER = """
import itertools, weaviate
client = weaviate.Client(path="killed.db")
for number in itertools.count():
    client.data_object.create({"number": number}, "Counted", vector=[number, 1])
    print(number, flush=True)
"""


def record(folder: Path, checkout: Path) -> None:
    """Write the programs that the next release must run, and the data that every later one must open."""
    from public_names import public_names, rest_names

    folder.mkdir(parents=True, exist_ok=True)
    subprocess.run([sys.executable, HERE / "import_inputs.py", folder], check=True)
    folder.joinpath("public.txt").write_text("\n".join(public_names()) + "\n")
    folder.joinpath("rest.txt").write_text("\n".join(rest_names()) + "\n")
    codegen("classes", "--client", "--schema", HERE / "library.schema.json", "--out", folder / "library.py")
    record_pages(folder, checkout)
    with tempfile.TemporaryDirectory() as temporary, chdir(temporary):
        snapshots = checkout / "codegen" / "snapshots"
        codegen("rest", "--spec", newest(snapshots, "openapi"), "--out", "my_rest", "--document", "openapi.json")
        document = newest(snapshots, "graphql")
        codegen("graphql", "--introspection", document, "--out", "my_graphql", "--document", document.name)
        pack(folder / "packages.tar.xz")
    # This comes last, because `scripts/release` takes a folder with this archive for complete.
    with tempfile.TemporaryDirectory() as temporary, chdir(temporary):
        found = store()
        Path("stored.json").write_text(json.dumps(found, indent=1, sort_keys=True) + "\n")
        pack(folder / "stored.tar.xz")


def record_pages(folder: Path, checkout: Path) -> None:
    """Write the examples of the documentation, and the modules that they import."""
    pages = folder / "pages"
    pages.mkdir(exist_ok=True)
    for page in [checkout / "README.md", *checkout.glob("docs/**/*.md"), *checkout.glob("examples/recipes/*.md")]:
        text = page.read_text("utf-8")
        if RUNNABLE.search(text) and not re.search(r"^import (ray|aiohttp|memories)", text, re.M):
            pages.joinpath(page.name).write_text(reduced(page), "utf-8")
    for name in "tutorial.md", "cheat-sheet.md":  # not in pages/, because each has its own way to be run
        folder.joinpath(name).write_text(reduced(checkout / "docs" / name), "utf-8")
    schema = shutil.copy(checkout / "docs" / "library.schema.json", pages)
    pages.joinpath("strict").mkdir(exist_ok=True)
    codegen("classes", "--client", "--strict", "--schema", schema, "--out", pages / "strict" / "library.py")
    pages.joinpath("one_file").mkdir(exist_ok=True)
    codegen("classes", "--strict", "--schema", schema, "--out", pages / "one_file" / "library.py")
    schema = shutil.copy(checkout / "docs" / "passages.schema.json", pages)
    codegen("classes", "--strict", "--schema", schema, "--out", pages / "passages.py")


def reduced(page: Path) -> str:
    """Return only what the tests read of a page. Old prose would turn up in every search of the repository."""
    text = page.read_text("utf-8")
    if page.name == "tutorial.md":
        parts = code_blocks(text, "py", "toml", "console")
    elif page.name == "cheat-sheet.md":
        parts = TASK_TABLE.findall(text) + code_blocks(text, "json", "sh")
    else:
        # By this option, the tests choose the generated module that the page imports.
        option = ["<!-- The page mentions `--client`. -->\n"] if "--client" in text else []
        parts = option + code_blocks(text, "python")
    return "\n".join(parts)


def code_blocks(text: str, *kinds: str) -> list[str]:
    return [block[0] for block in BLOCK.finditer(text) if block["kind"] in kinds]


def store() -> dict[str, object]:
    """Write a local file, a backup of it, and a file whose writer is killed. Return what was read."""
    import stored_library

    import weaviate

    os.environ["BACKUP_FILESYSTEM_PATH"] = "backups"
    with weaviate.Client(path="library.db") as client:
        stored_library.fill(client)
        found = stored_library.read(client)
        client.backup.create("everything", "filesystem", wait_for_completion=True)
    with subprocess.Popen([sys.executable, "-c", WRITER], stdout=subprocess.PIPE, text=True) as writer:
        assert writer.stdout is not None
        lines = [writer.stdout.readline() for _ in range(50)]
        writer.kill()
        lines += writer.stdout.readlines()
    return {**found, "acknowledged before the kill": len([line for line in lines if line.endswith("\n")])}


def codegen(*arguments: str | Path) -> None:
    subprocess.run([sys.executable, "-m", "weaviate_codegen.cli", *arguments], check=True)


def newest(snapshots: Path, api: str) -> Path:
    return max(snapshots.glob(f"{api}-[0-9].[0-9][0-9].json"))


def pack(archive: Path) -> None:
    """Pack the current folder, without names and times of this machine."""

    def anonymous(item: tarfile.TarInfo) -> tarfile.TarInfo | None:
        item.uid = item.gid = item.mtime = 0
        item.uname = item.gname = ""
        return None if "__pycache__" in item.name else item

    with tarfile.open(archive, "w:xz") as packed:
        for path in sorted(Path().iterdir()):
            packed.add(path, filter=anonymous)


if __name__ == "__main__":
    record(Path(sys.argv[1]).resolve(), HERE.parents[1])
