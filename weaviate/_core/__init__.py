"""Values and rules without I/O: arguments, class definitions, objects and uuids.

On import, this file checks whether weaviate-client was installed over this package. The check can't be in
`weaviate/__init__.py`, because that file is overwritten in this case. Other modules may be overwritten too, so this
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


_refuse_overwritten_folder()
