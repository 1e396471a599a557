"""Installed next to the folder `weaviate`. Python imports this file only if that folder has lost its __init__.py."""

raise ImportError(
    "files of weaviate-typed are missing. weaviate-client was installed in the same folder, and uninstalling or "
    "replacing it has deleted them. To repair the environment: pip uninstall weaviate-typed (with uv: uv pip "
    "uninstall), then install it again."
)
