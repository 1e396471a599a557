"""Finds the snapshots that come with this program. It needs none of the packages of the extra `codegen`."""

from pathlib import Path


def shipped_folder() -> Path:
    """Return the folder of the snapshots that come with this program."""
    package = Path(__file__).parent
    installed, checkout = package / "snapshots", package.parent / "snapshots"
    return installed if installed.is_dir() else checkout


def newest_snapshot(api: str) -> Path:
    """Return the newest installed description of "openapi", "graphql" or "messages"."""
    return max(shipped_folder().glob(f"{api}-*.json"), key=lambda path: version_numbers(path.stem.partition("-")[2]))


def version_numbers(version: str) -> tuple[int, ...]:
    """Return a version in a form that can be compared."""
    return tuple(map(int, version.split(".")))
