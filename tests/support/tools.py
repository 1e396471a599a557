"""Runs the tools that are installed next to this Python, and imports the modules that they write."""

import importlib.util
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen


def installed(tool):
    """Return the path of a tool. Without it, skip the test."""
    path = Path(sys.executable).with_name(tool)
    return path if path.exists() else pytest.skip(f"{tool} is not installed next to this Python")


def environment(more=None):
    """Return the environment without settings of a server, and with the packages of this process."""
    kept = {
        name: value
        for name, value in os.environ.items()
        if not name.startswith(("QUERY_", "AUTHENTICATION_", "CLUSTER_", "BACKUP_", "PERSISTENCE_"))
    }
    return {**kept, "PYTHONPATH": os.pathsep.join(each for each in sys.path if each), **(more or {})}


def run_python(*arguments, check=False, **options):
    """Run this Python in a new process, and keep its output as text."""
    return subprocess.run([sys.executable, *arguments], capture_output=True, text=True, check=check, **options)


def output_of(tool, *arguments, cwd):
    finished = subprocess.run([installed(tool), *arguments], cwd=cwd, capture_output=True, text=True, check=False)
    assert finished.stdout, finished.stderr
    return finished.stdout


def load_module(path, name=None):
    """Import a file anew. Cached bytecode would hide a change that keeps its size within the same second."""
    spec = importlib.util.spec_from_file_location(name or Path(path).stem, path)
    module = sys.modules[spec.name] = importlib.util.module_from_spec(spec)
    exec(compile(Path(path).read_bytes(), path, "exec"), vars(module))
    return module


def generated_module(path, definitions, *options):
    """Let `weaviate-codegen classes` write the module for these definitions, and import it."""
    schema = path.with_suffix(".json")
    schema.write_text(json.dumps(definitions))
    assert codegen(["classes", f"--schema={schema}", f"--out={path}", *options]) == 0
    return load_module(path)
