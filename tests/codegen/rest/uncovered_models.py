"""Write uncovered_models.json: for each snapshot, the models that no recorded response covers.

    python -m tests.codegen.rest.uncovered_models

The reasons under "why" are written by hand, and stay as they are.
"""

import json
import tempfile
from pathlib import Path

import attrs

from tests.codegen.rest.support import packages_by_version, recorded

FILE = Path(__file__).with_suffix(".json")


def models_in(value):
    """The names of the models that a value that was read consists of."""
    if isinstance(value, list):
        return {name for item in value for name in models_in(item)}
    if isinstance(value, dict):
        return {name for item in value.values() for name in models_in(item)}
    if not attrs.has(type(value)):
        return set()
    return {type(value).__name__} | {
        name for item in attrs.fields(type(value)) for name in models_in(getattr(value, item.name))
    }


def find(package, version):
    """Return the names of the package's models that are in no recorded response of a version."""
    answers = [answer for answer in recorded(version) if answer["body"] is not None]
    values = [package.read(answer["operation"], answer["status"], answer["body"]) for answer in answers]
    return sorted(package.model_names() - models_in(values))


def update(file, packages):
    reasons = json.loads(file.read_text("utf-8"))["why"]
    lists = {version: find(package, version) for version, package in packages.items()}
    file.write_text(json.dumps(lists | {"why": reasons}, indent=1) + "\n", "utf-8")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        update(FILE, packages_by_version(Path(folder)))
