"""Draws the editor in the README from what the language server of basedpyright answers.

Run `python -m tests.programs.editor_picture` to write the picture again.
"""

import json
import tempfile
import textwrap
from html import escape
from pathlib import Path

from weaviate_codegen.cli import main as codegen

from tests.support.language_servers import started
from tests.support.paths import ROOT

PICTURE = ROOT / "docs" / "images" / "editor.svg"
HEAD = 'from library import Article, TypedClient\nclient = TypedClient(":memory:")\n'
TYPO = ["hits = client.query.get(Article).do()", "print(hits[0].titel)"]
TYPED = "t"
"""The letter after the dot. Without one, editors also offer what every class has, such as `mro`."""

UNFINISHED = f"client.query.get(Article).with_where(Article.{TYPED}"

WIDTH, MARGIN, CELL, ROW = 470, 16, 8.4, 21
"""Sizes in pixels. A cell is one character of the font."""


def ask(server, path, code, method, **params):
    """Open a program that ends with this code, and send a request about it."""
    server.open(path, HEAD + code)
    return server.ask(f"textDocument/{method}", {"textDocument": {"uri": path.as_uri()}, **params})["items"]


def answers(folder):
    """Return the error for the typo, and the public names that complete the unfinished line."""
    schema = ROOT / "examples" / "typed_library" / "library.schema.json"
    codegen(["classes", "--strict", f"--schema={schema}", f"--out={folder / 'library.py'}"])
    settings = {"typeCheckingMode": "standard", "extraPaths": [str(ROOT), str(ROOT / "generated")]}
    (folder / "pyrightconfig.json").write_text(json.dumps(settings))
    with started("basedpyright", folder) as server:
        [error] = ask(server, folder / "typo.py", "\n".join(TYPO), "diagnostic")
        position = {"line": HEAD.count("\n"), "character": len(UNFINISHED)}
        items = ask(server, folder / "unfinished.py", UNFINISHED + ")", "completion", position=position)
    names = [item["label"] for item in items if not item["label"].startswith("_")]
    return error, sorted(names, key=lambda name: (not name.startswith(TYPED), name))  # as editors rank them


def text(words, column, row, color="#e6edf3"):
    place = f'x="{MARGIN + column * CELL:.0f}" y="{MARGIN + row * ROW + 15:.0f}" textLength="{len(words) * CELL:.0f}"'
    return f'<text {place} fill="{color}">{escape(words)}</text>'


def popup(lines, column, row, color):
    place = f'x="{MARGIN + (column - 1) * CELL:.0f}" y="{MARGIN + row * ROW - 4:.0f}"'
    size = f'width="{(max(map(len, lines)) + 2) * CELL:.0f}" height="{len(lines) * ROW + 8}"'
    yield f'<rect {place} {size} rx="4" fill="#262c36" stroke="#59636e"/>'
    yield from (text(line, column, row + number, color) for number, line in enumerate(lines))


def draw(folder):
    """Return the picture as SVG. It has a dark background of its own, so it reads on light and dark pages."""
    error, names = answers(folder)
    start, end = (error["range"][side]["character"] for side in ("start", "end"))
    message = textwrap.wrap(error["message"].splitlines()[0], 46)
    row = len(message) + 3.5
    height = round(2 * MARGIN + (row + 1.5 + len(names)) * ROW)
    wave = f"M{MARGIN + start * CELL:.0f} {MARGIN + 2 * ROW - 1}" + " l2.1 -2 l2.1 2" * 2 * (end - start)
    shapes = [
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{height}" viewBox="0 0 {WIDTH} {height}"'
        ' font-family="ui-monospace, Menlo, Consolas, monospace" font-size="14">',
        f'<rect x="0.5" y="0.5" width="{WIDTH - 1}" height="{height - 1}" rx="8" fill="#151b23" stroke="#59636e"/>',
        *(text(line, 0, number) for number, line in enumerate(TYPO)),
        f'<path d="{wave}" fill="none" stroke="#ff7b72"/>',
        *popup(message, 4, 2.5, "#ffa198"),
        text(UNFINISHED + "|", 0, row),
        *popup(names, len(UNFINISHED) - 9, row + 1.4, "#79c0ff"),
        "</svg>\n",
    ]
    return "\n".join(shapes)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        PICTURE.write_text(draw(Path(temporary)))
