"""What mypy reads for a program that uses the client. It loads each of these modules again after every edit."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

import pytest

from tests.typing import checkers

pytestmark = pytest.mark.tools

LIBRARY = checkers.ROOT / "docs" / "library.schema.json"
PUBLIC_TYPES = ("gql", "pandas", "polars")
"""Optional packages whose classes our calls return. mypy reads them if they are installed."""
DEPENDENCIES = {"attr", "attrs", "graphql", "orjson", "pydantic_core", "typing_extensions", "mypy_extensions"}


@pytest.fixture(scope="module")
def modules(tmp_path_factory: pytest.TempPathFactory) -> set[str]:
    """The modules that mypy reads, with the client as an installed package and without those of `PUBLIC_TYPES`."""
    from weaviate_codegen.cli import main as codegen

    pytest.importorskip("mypy")
    folder = tmp_path_factory.mktemp("modules")
    codegen(["classes", f"--schema={LIBRARY}", f"--out={folder}/library.py", "--strict", "--client"])
    folder.joinpath("program.py").write_text("import weaviate\nimport weaviate.local\nimport library\n")
    skipped = ",".join(f"{package}.*" for package in PUBLIC_TYPES)
    folder.joinpath("mypy.ini").write_text(f"[mypy]\n[mypy-{skipped}]\nfollow_imports = skip\n")
    environ = os.environ | {"PYTHONPATH": os.pathsep.join(checkers.PATHS)}
    command = [sys.executable, "-m", "mypy", "--verbose", f"--cache-dir={os.devnull}", "program.py"]
    done = subprocess.run(command, cwd=folder, env=environ, capture_output=True, encoding="utf-8", check=True)
    parsed: list[tuple[str, str]] = re.findall(r"(?m)^LOG: +Parsing (.+) \(([\w.]+)\)$", done.stderr)
    return {module for path, module in parsed if "typeshed" not in Path(path).parts}


def test_mypy_reads_no_http_library_and_no_optional_package_that_is_used_only_inside(modules: set[str]) -> None:
    packages = {module.partition(".")[0] for module in modules if not module.startswith("weaviate")}

    assert "graphql" in packages
    assert packages - DEPENDENCIES == {"library", "program"}


def test_mypy_reads_only_the_entrances_of_the_extras(modules: set[str]) -> None:
    folders = Counter(module.split(".")[1] for module in modules if module.startswith("weaviate."))
    extras = ("cli", "display", "embedded", "files", "frameworks", "gateway", "local", "migration", "ray")

    assert folders["local"] > 0
    assert sum(folders[extra] for extra in extras) <= 50
