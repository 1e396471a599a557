"""Prints what `TypedClient` costs for 200 classes of 25 properties: `python -m tests.typing.large_schema`.

Each class has a named vector and two references, and every fourth has tenants. The program makes 60 calls and a mistake.
Arguments, such as `--strict`, go to the generator.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from weaviate_codegen.cli import main as codegen

from tests.typing import checkers

CLASSES = 200
TYPES = "text text text int number boolean date text[] uuid int[] text geoCoordinates".split()
CALLS = """
def use_{0}() -> None:
    query = client.query.get("Thing{0}", ["p{0}x0"]).with_where({{"path": ["p{0}x3"], "operator": "Equal", "valueInt": 1}})
    client.data_object.create({{"p{0}x0": query.do()["data"]["Get"]["Thing{0}"][0]["p{0}x0"]}}, "Thing{0}")
    print(client.query.get(large.Thing{0}, [large.Thing{0}.p{0}x0]).do()[0].p{0}x0)
"""


def definition(number: int) -> dict[str, object]:
    types = [*(TYPES * 2)[:23], *(f"Thing{(number * step + 1) % CLASSES}" for step in (1, 7))]
    return {
        "class": f"Thing{number}",
        "multiTenancyConfig": {"enabled": number % 4 == 0},
        "vectorConfig": {f"v{number % 7}": {"vectorizer": {"none": {}}}},
        "properties": [{"name": f"p{number}x{index}", "dataType": [kind]} for index, kind in enumerate(types)],
    }


def cpu_seconds() -> float:
    return os.times().children_user + os.times().children_system


def main(folder: Path) -> None:
    schema = folder / "schema.json"
    schema.write_text(json.dumps({"classes": [definition(number) for number in range(CLASSES)]}))
    codegen(["classes", f"--schema={schema}", f"--out={folder}/plain.py", *sys.argv[1:]])
    codegen(["classes", f"--schema={schema}", f"--out={folder}/large.py", "--client", *sys.argv[1:]])
    start = 'import large\nclient = large.TypedClient().with_options(tenant="a")\nclient.query.get("Thing99", ["no"])\n'
    folder.joinpath("program.py").write_text(start + "".join(map(CALLS.format, range(9, CLASSES, 10))))
    for name, options in ("mypy", {"cache": folder / "cache"}), ("basedpyright", dict[str, Path]()):
        before, start_time = cpu_seconds(), time.monotonic()
        messages = getattr(checkers, name)(folder, "program.py", "large.pyi", **options)
        assert {message.line for message in messages} == {3}
        print(f"{name}: {time.monotonic() - start_time:.0f} s, {cpu_seconds() - before:.0f} s of CPU", flush=True)
    program = "import time; start = time.process_time(); import {}; print(time.process_time() - start)"
    runs: dict[str, list[float]] = {"plain": [], "large": []}
    for module in [*runs] * 15:
        runs[module].append(float(subprocess.check_output([sys.executable, "-c", program.format(module)], cwd=folder)))
    for module, seconds in runs.items():
        print(f"import {module}: {seconds[0]:.3f} s at first, then {min(seconds):.3f} s")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        main(Path(temporary))
