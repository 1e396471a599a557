"""Follow the README in the current folder, with the Python that runs this file. `scripts/release` uses it.

    python run_readme.py [URL]

With a URL, the examples use that server in place of local mode, and leave their articles there.
"""

import re
import subprocess
import sys
from pathlib import Path

README = Path(__file__).resolve().parents[1] / "README.md"


def main(address: str = ":memory:") -> None:
    """Run the typed example, and the example for version 3."""
    [schema] = blocks("json")
    Path("library.schema.json").write_text(schema, "utf-8")
    [generate] = (block for block in blocks("sh") if block.startswith("weaviate-codegen classes"))
    command, *arguments = generate.split()
    subprocess.run([Path(sys.executable).with_name(command), *arguments], check=True)  # noqa: S603

    [typed] = (block for block in blocks("py") if block.startswith("import library"))
    [version_3] = blocks("python")
    for name, program in ("search.py", typed), ("version_3.py", version_3):
        run_example(name, program.replace(":memory:", address))


def blocks(kind: str) -> list[str]:
    """Return the README's code blocks of one kind."""
    return re.findall(rf"^```{kind}\n(.*?)^```", README.read_text("utf-8"), re.MULTILINE | re.DOTALL)


def run_example(name: str, program: str) -> None:
    """Save and run a program. Exit with an error unless it prints what its comments show."""
    Path(name).write_text(program, "utf-8")
    printed = subprocess.check_output([sys.executable, "-W", "error", name], text=True)  # noqa: S603
    print(printed, end="")
    shown = re.findall(r"print\(.*\)  # (.+)", program)
    if printed.splitlines() != shown:
        sys.exit(f"{name} printed {printed.splitlines()}, but the README shows {shown}")


if __name__ == "__main__":
    main(*sys.argv[1:])
