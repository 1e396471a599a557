"""`--api`: the generated package from which a stub takes the types of queries."""

import re
import sys
from pathlib import Path

from weaviate_codegen.errors import CodegenError

_INSTALLED = "weaviate.classes.client_types"


def api_import(api: str | None) -> str:
    """Return the stub's import of the query types: from the package `api`, or the installed types if it is None."""
    return f"from {_INSTALLED if api is None else f'{api}.graphql'} import arguments as _api_\n"


def rest_types(api: str | None) -> str:
    """Return the lines of a stub that declare `_Rest_` and `_AsyncRest_`, the types of `client.rest`."""
    if api is None:
        return f"from {_INSTALLED} import AsyncRest as _AsyncRest_, Rest as _Rest_\n"
    return (
        f"import {api} as _package_\n"
        f"from {api}.rest import checked as _checked_\n"
        "class _Rest_(_checked_.RestApi, _package_.RestApi): ...\n"
        "class _AsyncRest_(_checked_.AsyncRestApi, _package_.AsyncRestApi): ...\n"
    )


def api_of(stub: str) -> str | None:
    """Return the package that a stub was generated for, or None for the installed types."""
    found = re.search(r"^from ([\w.]+)\.graphql import arguments as _api_$", stub, re.MULTILINE)
    return found[1] if found else None


def check_api(api: str, stub: Path) -> None:
    """Raise an error if the package `api` can't be found.

    Type checkers ignore errors in the generated stub, so they would not report the broken import.
    """
    steps = api.split(".")
    if not all(step.isidentifier() for step in steps):
        raise CodegenError(f"--api is {api!r}: give the name that programs import, such as my_api or app.my_api")
    roots = [*stub.absolute().parents, Path(), *map(Path, sys.path)]
    if not any(root.joinpath(*steps, "graphql", "arguments.pyi").is_file() for root in roots):
        raise CodegenError(
            f"the package {api} of --api was not found: write it with `weaviate-codegen all`. "
            f"To use the installed types, delete {stub.name} and give --client without --api"
        )
