"""The CPU time of a type checker after a one-line edit, next to our release 0.6.0 and weaviate-client 4.

The program makes 30 calls, with typed classes or with strings. Its module is generated with `--strict`: alone for
"one-file", which checks no strings, and with `--client` for "stub" and the earlier release.
mypy has a warm cache, and the other checkers keep none. The benchmark fails if a checker reports an error.

    python -m benchmarks.bench_type_checks --sizes 1 60 --checkers mypy ty --folder build/type-checks
"""

import argparse
import io
import json
import shutil
import subprocess
import sys
import tarfile
import tempfile
from dataclasses import dataclass, field
from pathlib import Path
from statistics import median

from benchmarks import type_check_programs
from benchmarks.harness import ROOT, clean_environ, cpu_of_children, environment, print_table

RELEASE, RELEASE_COMMIT = "0.6.0", "9b1c168"
CHECKERS = ("mypy", "basedpyright", "ty", "pyrefly")
CONTENDERS = ("one-file", "stub", RELEASE, "v4")
RATIOS = (("one-file", "stub"), ("one-file", "v4"), ("stub", RELEASE))


@dataclass
class Contender:
    """A client as checkers find it: in the environment of `python`, with `paths` in front of its packages."""

    name: str
    python: Path
    paths: list[Path] = field(default_factory=list[Path])

    def run(self, folder: Path, *module: str | Path) -> subprocess.CompletedProcess[str]:
        """Run a checker or the generator. Checkers treat PYTHONPATH as they treat installed packages."""
        environ = clean_environ() | {"PYTHONPATH": ":".join(map(str, self.paths))}
        command = [sys.executable, "-m", *module]
        return subprocess.run(command, cwd=folder, env=environ, capture_output=True, text=True, check=False)


@dataclass
class Check:
    """One checker on one program, and the CPU seconds of its rounds."""

    checker: str
    contender: Contender
    style: str
    classes: int
    folder: Path
    seconds: list[float] = field(default_factory=list[float])

    def edit_and_run(self) -> float:
        """Change one line of the program, and return the CPU seconds of a check."""
        file = self.folder / f"{self.style}.py"
        source = type_check_programs.program(self.style, self.classes)
        # The length changes too, because mypy trusts a file whose size and second of modification are the same.
        edit = "1" if file.exists() and file.read_text().endswith("(22)\n") else "22"
        file.write_text(f"{source}\n\nprint({edit})\n")
        before = cpu_of_children()
        done = self.contender.run(self.folder, self.checker, *self._options(), file.name)
        if done.returncode:
            sys.exit(f"{self.checker} refuses {file}:\n{done.stdout[:5000]}{done.stderr}")
        return cpu_of_children() - before

    def fill_cache(self) -> None:
        """Run mypy once. A new cache starts as a copy from another size, which has the client already."""
        cache = self.folder / ".mypy_cache"
        other = next(self.folder.parent.glob("*/.mypy_cache"), None)
        if other and not cache.exists():
            shutil.copytree(other, cache)
        self.edit_and_run()

    def _options(self) -> list[str]:
        python = self.contender.python
        return {
            "mypy": ["--strict", f"--python-executable={python}"],
            "basedpyright": ["--pythonpath", str(python)],
            "ty": ["check", f"--python={python}"],
            "pyrefly": ["check", f"--python-interpreter-path={python}"],
        }[self.checker]


def contender(name: str, options: argparse.Namespace) -> Contender:
    if name == "v4":
        return Contender(name, options.v4_python or environment("v4"))
    root: Path = options.checkout.resolve() if name != RELEASE else released(options.folder / "release")
    return Contender(name, options.python.absolute(), [root, root / "generated", root / "codegen"])


def released(folder: Path) -> Path:
    """Take the package and the generator of the earlier release from the history."""
    if not folder.exists():
        command = ["git", "archive", RELEASE_COMMIT, "weaviate", "generated", "codegen"]
        with tarfile.open(fileobj=io.BytesIO(subprocess.check_output(command, cwd=ROOT))) as archive:
            archive.extractall(folder, filter="data")
    return folder


def project(client: Contender, classes: int, work: Path) -> Path:
    """Make a user's folder, with the generated module. That of the earlier release can't change, so it is kept."""
    folder = work / client.name / str(classes)
    folder.mkdir(parents=True, exist_ok=True)
    folder.joinpath("pyrightconfig.json").write_text('{"typeCheckingMode": "standard"}')
    folder.joinpath("pyrefly.toml").touch()
    if client.name == "v4":
        return folder
    schema, file = json.dumps(type_check_programs.schema(classes)), folder / "schema.json"
    if client.name == RELEASE and folder.joinpath("library.pyi").exists() and file.read_text() == schema:
        return folder
    file.write_text(schema)
    options = ["--schema=schema.json", "--out=library.py", "--strict"]
    if client.name != "one-file":
        options.append("--client")
    done = client.run(folder, "weaviate_codegen.cli", "classes", *options)
    if done.returncode:
        sys.exit(f"the generator failed in {folder}:\n{done.stdout}{done.stderr}")
    return folder


def measure(checks: list[Check], rounds: int) -> None:
    """Run all checks once per round, so that a slow moment of the machine meets all of them."""
    for check in checks:
        if check.checker == "mypy":
            check.fill_cache()
    for _ in range(rounds):
        for check in checks:
            check.seconds.append(check.edit_and_run())


def report(checker: str, checks: list[Check]) -> None:
    seconds = {(check.contender.name, check.style, check.classes): median(check.seconds) for check in checks}
    official = next((value for (name, _, _), value in seconds.items() if name == "v4"), None)
    programs = sorted({(check.style, check.classes) for check in checks if check.style != "v4"})
    rows: list[list[str]] = []
    for style, classes in programs or [("v4", 20)]:
        times = {name: seconds.get((name, style, classes)) for name in CONTENDERS} | {"v4": official}
        ratios = [_ratio(times[first], times[second]) for first, second in RATIOS]
        rows.append([style, str(classes), *map(_cell, (*times.values(), *ratios))])
    header = ["program", "classes", *CONTENDERS, *map(" / ".join, RATIOS)]
    print_table(header, rows, f"{checker}: CPU seconds after a one-line edit")


def _ratio(first: float | None, second: float | None) -> float | None:
    return first / second if first and second else None


def _cell(value: float | None) -> str:
    return "-" if value is None else f"{value:.2f}"


def parse_options(temporary: Path) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    styles = ("typed", "strings")
    parser.add_argument("--sizes", nargs="+", type=int, default=[1, 20, 60, 200], help="numbers of classes")
    parser.add_argument("--checkers", nargs="+", choices=CHECKERS, default=CHECKERS[:2])
    parser.add_argument("--contenders", nargs="+", choices=CONTENDERS, default=CONTENDERS)
    parser.add_argument("--styles", nargs="+", choices=styles, default=styles)
    parser.add_argument("--rounds", type=int, default=3, help="the tables show the median")
    parser.add_argument("--folder", type=Path, default=temporary, help="keeps programs and caches for the next run")
    parser.add_argument("--checkout", type=Path, default=ROOT, help="the checkout that is measured")
    parser.add_argument(
        "--python",
        type=Path,
        default=Path(sys.executable),
        help="the environment in which checkers find our dependencies; .venv-bench/bin/python has no optional ones",
    )
    parser.add_argument("--v4-python", type=Path, help="a Python with weaviate-client 4; by default one is installed")
    options = parser.parse_args()
    options.folder = options.folder.resolve()
    return options


def main(options: argparse.Namespace) -> None:
    programs: list[tuple[Contender, str, int, Path]] = []
    for name in options.contenders:
        client = contender(name, options)
        # The types of version 4 know no schema, so one size stands for all.
        sizes, styles = ([20], ["v4"]) if name == "v4" else (options.sizes, options.styles)
        styles = [style for style in styles if (name, style) != ("one-file", "strings")]
        for classes in sizes:
            folder = project(client, classes, options.folder)
            programs += [(client, style, classes, folder) for style in styles]
    for checker in options.checkers:
        is_supported = checker in CHECKERS[:2]  # the stubs of the earlier release don't work in ty and pyrefly
        checks = [Check(checker, *program) for program in programs if is_supported or program[0].name != RELEASE]
        measure(checks, options.rounds)
        report(checker, checks)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary_folder:
        main(parse_options(Path(temporary_folder)))
