"""Values and rules without I/O: arguments, class definitions, objects and uuids.

On import, this file checks whether another package has overwritten or deleted files of this one. The checks can't be in
`weaviate/__init__.py`, because weaviate-client overwrites that file. Other modules may be overwritten too, so this
file imports no module of this package.
"""

# ruff: noqa: PTH110, PTH118, PTH120, PTH202 - pathlib takes longer to import than this package

import os
from functools import cache

_FOLDER = os.path.dirname(os.path.dirname(__file__))


@cache
def weaviate_client_versions() -> list[str]:
    """Return the versions of weaviate-client that are installed into the same folder as this package.

    The empty replacement wheel from `weaviate.compat` is not counted.
    """
    if __name__.startswith("weaviate_typed"):
        return []
    from pathlib import Path

    found = Path(_FOLDER).parent.glob("weaviate_client-*.dist-info")
    return [path.stem.removeprefix("weaviate_client-") for path in found if "+typed" not in path.name]


def _refuse_overwritten_folder() -> None:
    """Raise `ImportError` if weaviate-client has overwritten files of this package. Usually this costs one `stat`."""
    # weaviate-client has this file since 3.15. We have a folder of that name, which Python prefers, so the import of
    # either package comes here.
    if not os.path.exists(os.path.join(_FOLDER, "embedded.py")):
        return
    versions = weaviate_client_versions()
    if versions and _has_foreign_files():
        raise ImportError(
            f"weaviate-client {versions[0]} has overwritten files of weaviate-typed, because both are installed in "
            f"{_FOLDER}. To repair the environment: pip uninstall weaviate-client weaviate-typed (with uv: uv pip "
            "uninstall), then install one of them. If your requirements or lock file bring weaviate-client back, "
            "install weaviate-typed-beside in place of weaviate-typed, and call weaviate_typed.install_as_weaviate()."
        )


def _has_foreign_files() -> bool:
    """Return True if a file that both packages install differs in size from the file of weaviate-typed."""
    ours, theirs = _installed_sizes("weaviate-typed"), _installed_sizes("weaviate-client")
    shared = (path for path in ours.keys() & theirs.keys() if os.path.exists(path))
    return any(os.path.getsize(path) != ours[path] for path in shared)


def _installed_sizes(distribution: str) -> dict[str, int]:
    """Return the path and the recorded size of each file of a distribution in this package's site-packages.

    Files without a recorded size are left out.
    """
    from importlib.metadata import distributions

    found = distributions(name=distribution, path=[os.path.dirname(_FOLDER)])
    return {str(file.locate()): file.size for each in found for file in each.files or () if file.size is not None}


def _refuse_missing_shared_packages() -> None:
    """Raise `ImportError` if uninstalling our other package has deleted shared files. Usually this costs one `stat`."""
    if os.path.exists(os.path.join(os.path.dirname(_FOLDER), "weaviate_rest", "__init__.py")):
        return
    # In a clone, these are in other folders, and the generator must run even if its output is missing.
    if _is_importable("weaviate_rest") or _is_importable("weaviate_codegen"):
        return
    own = "weaviate-typed-beside" if __name__.startswith("weaviate_typed") else "weaviate-typed"
    raise ModuleNotFoundError(
        f"weaviate_rest, a generated part of {own}, is missing. weaviate-typed and weaviate-typed-beside share their "
        "generated packages and commands, so uninstalling one deletes files of the other. To repair the environment: "
        f"pip uninstall {own} (with uv: uv pip uninstall {own}), then install it again.",
        name="weaviate_rest",
    )


def _is_importable(package: str) -> bool:
    """Return True if a package is on the path. A leftover folder without `__init__.py` does not count."""
    from importlib.util import find_spec

    spec = find_spec(package)
    return spec is not None and spec.origin is not None


_refuse_overwritten_folder()
_refuse_missing_shared_packages()
