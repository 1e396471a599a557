"""The CPU time of pyright's language server after an edit, by the size of the schema, next to weaviate-client 4.

The program and the schema are those of `bench_type_checks.py`. After each edit, the editor asks for the attributes of a
result, and then for the file's errors. Both times start at the edit. Both answers are checked, because a server that
has given up is fast. Needs Linux.

    python -m benchmarks.bench_editor --sizes 10 60 --server basedpyright
"""

import argparse
import json
import subprocess
import sys
import tempfile
from collections.abc import Generator, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from statistics import median

from benchmarks import type_check_programs
from benchmarks.bench_type_checks import Contender, project
from benchmarks.harness import environment, print_table
from tests.support.language_servers import LanguageServer, started

WARM_UP_EDITS = 3
EDITED_FUNCTIONS = {
    "typed": """
def edited(client: Client) -> object:
    Thing#(misspelled="the only mistake")
    return client.query.get(Thing#).with_limit(LIMIT).do()[0].title#
""",
    "v4": """
def edited(client: Client) -> object:
    client.collections.use("Thing#", misspelled="the only mistake")
    return client.collections.use("Thing#").query.fetch_objects(limit=LIMIT).objects[0].properties
""",
}
"""The end of each program. An edit changes `LIMIT`, and the cursor is behind the last dot."""


@dataclass
class Editor:
    """A program that is open in a language server, and the CPU seconds of its edits."""

    server: LanguageServer
    file: Path
    template: str
    version: int = 1
    completions: list[float] = field(default_factory=list[float])
    errors: list[float] = field(default_factory=list[float])

    @property
    def text(self) -> str:
        return self.template.replace("LIMIT", str(self.version))

    def edit_and_measure(self) -> None:
        """Change one line, and keep the times until the completion and until the errors."""
        before = {thread: cpu_seconds(thread) for thread in threads(self.server.pid)}
        self.version += 1
        document = {"uri": self.file.as_uri(), "version": self.version}
        change = {"textDocument": document, "contentChanges": [{"text": self.text}]}
        self.server.notify("textDocument/didChange", change)
        self.check_completion()
        self.completions.append(busiest_since(before))
        self.check_errors()
        self.errors.append(busiest_since(before))

    def check_completion(self) -> None:
        """Exit unless the server offers the attribute with which the program ends."""
        *earlier_lines, last_line = self.text.splitlines()
        attribute = last_line.rpartition(".")[2]
        cursor = {"line": len(earlier_lines), "character": len(last_line) - len(attribute)}
        place = {"textDocument": {"uri": self.file.as_uri()}, "position": cursor}
        found = self.server.ask("textDocument/completion", place)
        if not found or attribute not in {item["label"] for item in found["items"]}:
            sys.exit(f"{self.file}: the completion lacks {attribute}")

    def check_errors(self) -> None:
        """Exit unless the server reports exactly the program's mistake."""
        found = self.server.ask("textDocument/diagnostic", {"textDocument": {"uri": self.file.as_uri()}})
        errors = [item["message"] for item in found["items"] if item["severity"] == 1]
        if len(errors) != 1 or "misspelled" not in errors[0]:
            sys.exit(f"{self.file}: expected one error about a misspelled argument, found {errors}")


def threads(pid: int) -> Iterator[Path]:
    """Yield the folder of each thread of a process and of its children."""
    yield from Path(f"/proc/{pid}/task").iterdir()
    children = subprocess.run(["pgrep", "-P", str(pid)], capture_output=True, text=True, check=False)
    for child in children.stdout.split():
        yield from threads(int(child))


def cpu_seconds(thread: Path) -> float:
    return int((thread / "schedstat").read_text().split()[0]) / 1e9


def busiest_since(before: dict[Path, float]) -> float:
    """Return the CPU seconds of the thread that the user waits for. The others compile and collect garbage."""
    return max(cpu_seconds(thread) - seconds for thread, seconds in before.items())


@contextmanager
def opened(server_name: str, client: Contender, classes: int, work: Path) -> Generator[Editor]:
    """Make a user's folder, and open its program in a new language server."""
    folder = project(client, classes, work)
    venv = client.python.parents[1]
    settings = {"typeCheckingMode": "standard", "venvPath": str(venv.parent), "venv": venv.name}
    folder.joinpath("pyrightconfig.json").write_text(json.dumps(settings))
    style = "v4" if client.name == "v4" else "typed"
    ending = EDITED_FUNCTIONS[style].replace("#", str(type_check_programs.last_used_class(classes)))
    # With this capability, the server looks for errors only when it is asked.
    with started(server_name, folder, textDocument={"diagnostic": {"dynamicRegistration": True}}) as server:
        editor = Editor(server, folder / "program.py", type_check_programs.program(style, classes) + ending)
        server.open(editor.file, editor.text)
        editor.check_errors()
        yield editor


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--sizes", nargs="+", type=int, default=[10, 60, 200], help="numbers of classes")
    parser.add_argument("--server", choices=["pyright", "basedpyright"], default="pyright")
    parser.add_argument("--stub", action="store_true", help="generate with --strict --client, not with --strict alone")
    parser.add_argument("--rounds", type=int, default=9, help="the number of edits; the table shows the median")
    options = parser.parse_args()

    ours = Contender("stub" if options.stub else "one-file", environment("bench"))
    projects = {f"{classes} classes": (ours, classes) for classes in options.sizes}
    # The types of version 4 know no schema, so one size stands for all.
    projects["v4"] = Contender("v4", environment("v4")), 20
    with tempfile.TemporaryDirectory() as work, ExitStack() as running:
        editors = {
            name: running.enter_context(opened(options.server, client, classes, Path(work)))
            for name, (client, classes) in projects.items()
        }
        for _ in range(WARM_UP_EDITS + options.rounds):
            for editor in editors.values():
                editor.edit_and_measure()
    rows = [[name, _cell(editor.completions), _cell(editor.errors)] for name, editor in editors.items()]
    print_table(["", "completion", "errors"], rows, f"{options.server}: CPU seconds after a one-line edit")


def _cell(seconds: list[float]) -> str:
    return f"{median(seconds[WARM_UP_EDITS:]):.3f}"


if __name__ == "__main__":
    main()
