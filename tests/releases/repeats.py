"""Store each file of the releases once: in the folder of the first release that wrote it.

    python tests/releases/repeats.py

A later release that wrote the same file names it in its `repeated.txt`, by a line such as `0.9.0/pages/aliases.md`.
A release has the files in its folder and those in that list, and no others. `record.py` runs this for a new release.
"""

from __future__ import annotations

from pathlib import Path

LIST = "repeated.txt"
HEADER = "# This release also wrote these files of earlier releases, byte for byte. See repeats.py."


def files_of(folder: Path) -> dict[str, Path]:
    """Return where each file of a release is stored, by its name in the release, such as "pages/aliases.md"."""
    return dict(sorted((repeated_files(folder) | own_files(folder)).items()))


def own_files(folder: Path) -> dict[str, Path]:
    paths = [path for path in folder.rglob("*") if path.is_file() and "__pycache__" not in path.parts]
    return {path.relative_to(folder).as_posix(): path for path in paths if path != folder / LIST}


def repeated_files(folder: Path) -> dict[str, Path]:
    if not folder.joinpath(LIST).exists():  # the release is being recorded
        return {}
    lines = folder.joinpath(LIST).read_text("utf-8").splitlines()
    return {line.partition("/")[2]: folder.parent / line for line in lines if not line.startswith("#")}


def store_once(root: Path) -> None:
    """Replace each file that an earlier release has too by a line in the list of its own release."""
    folders = sorted(root.glob("[0-9]*.*.*"), key=lambda folder: [int(part) for part in folder.name.split(".")])
    contents = {folder: {name: path.read_bytes() for name, path in files_of(folder).items()} for folder in folders}
    first_writers: dict[tuple[str, bytes], Path] = {}
    for folder in folders:
        writers = {name: first_writers.setdefault((name, data), folder) for name, data in contents[folder].items()}
        repeated = {name: writer for name, writer in writers.items() if writer != folder}
        lines = [HEADER, *(f"{writer.name}/{name}" for name, writer in repeated.items())]
        folder.joinpath(LIST).write_text("\n".join(lines) + "\n", "utf-8", newline="\n")
        for name in repeated:
            folder.joinpath(name).unlink(missing_ok=True)


if __name__ == "__main__":
    store_once(Path(__file__).parent)
