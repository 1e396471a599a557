"""Send the same random operations of weaviate-client 4 to a real Weaviate 1.39 and to local mode.

    .venv-v4/bin/python tests/programs/official/compare.py --seed 1 --rounds 20 prose/*.txt

Each line of the files is a text. The server is on this machine, and loses all its classes and aliases. It needs
ENABLE_MODULES=generative-dummy,reranker-dummy, OBJECTS_TTL_DELETE_SCHEDULE=@yearly and QUERY_DEFAULTS_LIMIT=10.

It sends listings, keyword, vector and hybrid searches, aggregates, generation, reranking, writes, references,
definitions, tenants and aliases. Every 200 draws it makes new collections with random settings and up to 130 objects.

Results are equal if they have the same values in the same order, numbers to 0.1 %, or the same exception and status.
Durations are left out. Properties, tenants and the groups of an aggregate can come in any order.
"""

import argparse
import dataclasses
import logging
import math
import random
import re
import subprocess
import tempfile
import warnings
from collections import Counter
from contextlib import contextmanager
from pathlib import Path

from random_operations import Round

import weaviate

ROOT = Path(__file__).parents[3]
LOCAL_SERVER = """
import sys, warnings
from weaviate.local import ProductionWarning, serve
warnings.simplefilter("always", ProductionWarning)
with serve(reranker=lambda query, texts: [len(text.encode()) for text in texts]) as server:
    print(server.port, server.grpc_port, flush=True)
    sys.stdin.read()
"""
AROUND_PROMPT = re.compile(r"^You want me to generate .*? prompt: |\. With settings: .*just a dummy.*$")
"""What the module generative-dummy adds to a prompt."""


def plain(value):
    """Return a result as lists, dicts and scalars."""
    if type(value).__name__ == "_CrossReference":
        return plain(value.objects)
    if type(value).__name__ == "AggregateGroupByReturn":
        return {str(each.grouped_by.value): plain(each) for each in value.groups}
    if type(value).__name__ in ("BatchObjectReturn", "BatchReferenceReturn"):
        return {"failed": sorted(value.errors)}
    if type(value).__name__ == "DeleteManyReturn":
        return [value.matches, value.successful, value.failed]
    if type(value).__name__ == "_CollectionConfig":
        return plain(vars(value) | {"properties": {each.name: each for each in value.properties}})
    if isinstance(value, dict):
        return {str(key): plain(each) for key, each in value.items()}
    if isinstance(value, list | tuple):
        return list(map(plain, value))
    if isinstance(value, str):
        return AROUND_PROMPT.sub("", value)
    is_result = dataclasses.is_dataclass(value) or (
        type(value).__module__.startswith("weaviate.") and hasattr(value, "__dict__")
    )
    return plain(vars(value)) if is_result else value


def difference(real, local, path=""):
    """Describe the first difference, "" if there is none."""
    if isinstance(real, dict) and isinstance(local, dict) and real.keys() == local.keys():
        return next(filter(None, (difference(real[key], local[key], f"{path}.{key}") for key in real)), "")
    if isinstance(real, list) and isinstance(local, list):
        if len(real) != len(local):
            return f"{path}: {len(real)} items != {len(local)}"
        return difference(dict(enumerate(real)), dict(enumerate(local)), path)
    if isinstance(real, float) and isinstance(local, float):
        is_equal = math.isclose(real, local, rel_tol=1e-3, abs_tol=1e-5) or (math.isnan(real) and math.isnan(local))
    else:
        is_equal = real == local
    return "" if is_equal else f"{path}: {real!s:.100} != {local!s:.100}"


def outcome(operation, client):
    """Return the result of an operation, and the text of its error."""
    try:
        return plain(operation(client)), ""
    except Exception as error:
        return f"{type(error).__name__} {getattr(error, 'status_code', '')}", str(error)[-250:]


@contextmanager
def local_client(python):
    """Yield a client of local mode, and the file that its server writes warnings to."""
    with tempfile.TemporaryDirectory() as folder, Path(folder, "log").open("wb") as log:
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": log}
        with subprocess.Popen([python, "-c", LOCAL_SERVER], cwd=ROOT, **pipes) as server:
            with connect(*map(int, server.stdout.readline().split())) as client, Path(log.name).open("rb") as written:
                yield client, written


def connect(port, grpc_port):
    return weaviate.connect_to_local("127.0.0.1", port, grpc_port, skip_init_checks=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("files", nargs="+", type=Path)
    for name, default in {"seed": 1, "rounds": 20, "port": 8080, "grpc-port": 50051}.items():
        parser.add_argument(f"--{name}", type=int, default=default)
    parser.add_argument("--python", default=ROOT / ".venv/bin/python", help="runs local mode")
    given = parser.parse_args()
    warnings.simplefilter("ignore")
    logging.disable()
    texts = [line for file in given.files for line in file.read_text("utf-8").splitlines() if line.strip()]
    counts, kinds = Counter(), Counter()
    with connect(given.port, given.grpc_port) as real, local_client(given.python) as (local, log):
        for number in range(given.rounds):
            round_ = Round(random.Random(f"{given.seed} {number}"), texts)
            for operation in round_.preparation():
                operation(real), operation(local)
            for kind, operation in round_.operations(200):
                (expected, real_error), (found, local_error) = outcome(operation, real), outcome(operation, local)
                differs, warned = difference(expected, found), re.search(rb"Warning: .*? 1.39 (.*)", log.read())
                verdict = ("different" if differs else "both refuse" if real_error else "equal") + ", warned" * bool(
                    warned
                )
                counts[verdict] += 1
                kinds[kind] += 1
                if bool(differs) != bool(warned):
                    print(f"{verdict}: {kind} {differs or warned[1][:57]} {real_error} {local_error}")
                    print(f"    {operation}", flush=True)
    print(dict(kinds), dict(counts), sep="\n")
    print(f"equal or warned: {1 - counts['different'] / counts.total():.2%} of {counts.total()}")


if __name__ == "__main__":
    main()
