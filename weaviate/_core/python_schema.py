"""Loading of schemas that are defined in Python code, and given on the command line as "package.module:name"."""

import json
import re
import sys
from importlib import import_module
from pathlib import Path
from typing import Any

from weaviate.types import is_list, is_object

_REFERENCE = re.compile(r"\w+(\.\w+)*:\w+(\.\w+)*")


def is_python_schema(source: str) -> bool:
    """Return True if `source` has the form "package.module:name", and no file has that name."""
    return _REFERENCE.fullmatch(source) is not None and not Path(source).exists()


def load_python_schema(source: str) -> Any:
    """Import "package.module:name", which runs the module, and return it as the JSON of a schema or of one class.

    Raises `ValueError` if that fails.
    """
    module, _, name = source.partition(":")
    try:
        value = _imported(module)
        for step in name.split("."):
            value = getattr(value, step)
    except (Exception, SystemExit) as error:
        raise ValueError(f"{source} can't be loaded: {type(error).__name__}: {error}") from error
    try:
        document: Any = json.loads(json.dumps(value, default=dict))
    except TypeError, ValueError:
        document = None
    if not (is_object(document) or is_list(document)):
        raise ValueError(
            f"{source} must be a schema, a class or a list of classes, made of dicts, lists, strings and numbers. "
            f"It is {value!r:.80}"
        )
    return {"classes": document} if is_list(document) else document


def _imported(module: str) -> Any:
    """Import a module from the working directory, from its folder `src`, or from the environment."""
    folders = [str(Path.cwd()), str(Path.cwd() / "src")]
    sys.path[:0] = folders
    try:
        return import_module(module)
    finally:
        for folder in set(folders) & set(sys.path):
            sys.path.remove(folder)
