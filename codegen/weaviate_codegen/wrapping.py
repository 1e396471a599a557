"""Wraps the long lines of stubs, at their brackets."""

import re
from collections.abc import Iterator

WIDTH = 120

_TOKEN = re.compile(r'"(?:\\.|[^"\\])*"|[][(){}]|, | \| ')
_DECLARATION = re.compile(r"( *\w+: (?:[\w.]*TypeAlias = )?)([^=]*[^=,])")


def wrap(line: str) -> str:
    """Wrap a statement of a stub to `WIDTH` columns. A dict gets a line for each key, and other items share lines."""
    if len(line) > WIDTH and (declared := _DECLARATION.fullmatch(line)) and len(_split(declared[2], " | ")) > 1:
        line = f"{declared[1]}({declared[2]})"
    return "\n".join(_lines(line))


def _lines(line: str) -> Iterator[str]:
    brackets = list(_brackets(line)) if len(line) > WIDTH else []
    if not brackets:
        yield line
        return
    start, end = max(brackets, key=lambda pair: pair[1] - pair[0])
    indent = line[: len(line) - len(line.lstrip())]
    yield from _lines(line[: start + 1])
    yield from _items(line[start + 1 : end], f"{indent}    ", share_lines=line[start] != "{")
    yield from _lines(indent + line[end:])


def _items(text: str, indent: str, *, share_lines: bool) -> Iterator[str]:
    """Yield the wrapped lines for `text`, the content of a pair of brackets.

    The text is split at commas, or else between the members of a union. With `share_lines`, a line holds as many items
    as fit.
    """
    *others, last = _split(text, ", ")
    if others or not share_lines:
        items = [f"{item}," for item in (*others, last)]
    else:
        first, *members = _split(text, " | ")
        items = [first, *(f"| {member}" for member in members)]
    line = indent + items[0]
    for item in items[1:]:
        if share_lines and len(f"{line} {item}") <= WIDTH:
            line += f" {item}"
        else:
            yield from _item(line, indent)
            line = indent + item
    yield from _item(line, indent)


def _item(line: str, indent: str) -> Iterator[str]:
    """Yield the lines of one item. A long union is split between its members."""
    text = line.removeprefix(indent)
    if len(line) > WIDTH and len(_split(text, " | ")) > 1:
        yield from _items(text, indent, share_lines=True)
    else:
        yield from _lines(line)


def _split(text: str, separator: str) -> list[str]:
    """Split text at each `separator` that is outside of brackets and strings."""
    parts: list[str] = []
    start = 0
    for depth, token in _tokens(text):
        if depth == 0 and token[0] == separator:
            parts.append(text[start : token.start()])
            start = token.end()
    return [*parts, text[start:]]


def _brackets(line: str) -> Iterator[tuple[int, int]]:
    """Yield the positions of the outermost pairs of brackets that are not empty."""
    start = None
    for depth, token in _tokens(line):
        if depth == 0 and token[0] in "([{":
            start = token.start()
        elif depth == 0 and token[0] in ")]}" and start is not None and token.start() > start + 1:
            yield start, token.start()


def _tokens(text: str) -> Iterator[tuple[int, re.Match[str]]]:
    """Yield strings, brackets and separators, with the number of brackets that are open around each."""
    depth = 0
    for token in _TOKEN.finditer(text):
        if token[0] in ")]}":
            depth = max(depth - 1, 0)
        yield depth, token
        if token[0] in "([{":
            depth += 1
