"""The settings of a project: the tables `[tool.weaviate-codegen.COMMAND]` of pyproject.toml.

Their keys are read from the parsers of the commands, so each option is a key.
"""

import argparse
import tomllib
from collections.abc import Callable, Collection, Mapping
from difflib import get_close_matches
from pathlib import Path
from typing import Any, NoReturn, cast

from weaviate_codegen.errors import CodegenError

_TOOL = "tool.weaviate-codegen"


def find_project() -> Path:
    """Return the nearest pyproject.toml, in the working directory or above it."""
    for folder in (Path.cwd(), *Path.cwd().parents):
        if (file := folder / "pyproject.toml").is_file():
            return file
    raise CodegenError(f"there is no pyproject.toml: write one with [{_TOOL}.classes], or give a command (see --help)")


def read_project(
    file: Path, commands: Mapping[str, Callable[[argparse.ArgumentParser], None]], *, check: bool
) -> list[argparse.Namespace]:
    """Read pyproject.toml, and return the parsed arguments of each command that has a table there.

    `commands` maps each command to the function that adds its options to a parser. The result has the same order.
    """
    try:
        tables = _tables(tomllib.loads(file.read_text("utf-8-sig")))
        _refuse_unknown(tables, commands, _TOOL)
        return [
            _TableParser(name, add_options).parse_table(tables[name], check=check)
            for name, add_options in commands.items()
            if name in tables
        ]
    except ValueError as error:
        raise CodegenError(f"not valid TOML: {error}", file) from error
    except CodegenError as error:
        raise CodegenError(error.message, file) from error


def _tables(content: Mapping[str, Any]) -> Mapping[str, Any]:
    tables = _table(_table(content.get("tool", {}), "tool").get("weaviate-codegen", {}), _TOOL)
    if not tables:
        raise CodegenError(f"nothing to do: add the table [{_TOOL}.classes], or give a command (see --help)")
    return tables


def _table(value: object, name: str) -> Mapping[str, Any]:
    if not isinstance(value, dict):
        raise CodegenError(f"{name} must be a table: write [{name}]")
    return cast("Mapping[str, Any]", value)


def _refuse_unknown(table: Mapping[str, Any], known: Collection[str], name: str) -> None:
    for key in table:
        if key not in known:
            guess = "".join(f"Did you mean {each!r}? " for each in get_close_matches(key, known, 1))
            raise CodegenError(f"[{name}] has the unknown key {key!r}. {guess}It takes {', '.join(sorted(known))}")


class _TableParser(argparse.ArgumentParser):
    """Parses a table of pyproject.toml as if its keys were the command-line options of its command."""

    def __init__(self, command: str, add_options: Callable[[argparse.ArgumentParser], None]) -> None:
        super().__init__(add_help=False)
        self._name = f"{_TOOL}.{command}"
        self.set_defaults(command=command)
        add_options(self)

    def parse_table(self, content: object, *, check: bool) -> argparse.Namespace:
        table = _table(content, self._name)
        options = {action.option_strings[-1].removeprefix("--"): action for action in self._actions}
        del options["check"]  # with this key, the command would never write
        _refuse_unknown(table, options, self._name)
        words = [word for key, value in table.items() for word in self._words(key, value, options[key])]
        return self.parse_args([*words, "--check"] if check else words)

    def _words(self, key: str, value: object, option: argparse.Action) -> list[str]:
        """Convert a key and its value to command-line arguments. Errors omit the value, which may be a secret."""
        if option.nargs == 0:
            if not isinstance(value, bool):
                self.error(f"{key} must be true or false")
            return [f"--{key}"] if value else []
        is_repeated = isinstance(option.default, list)
        values = cast("list[object]", value) if is_repeated and isinstance(value, list) else [value]
        if not all(isinstance(each, str) for each in values):
            self.error(f"{key} must be {'a list of strings' if is_repeated else 'a string'}")
        if key == "required" and not values:  # without the option, the module would keep its earlier list
            return ["--required=none"]
        return [f"--{key}={each}" for each in values]

    def error(self, message: str) -> NoReturn:
        raise CodegenError(f"[{self._name}]: {message.replace('--', '').replace('argument', 'key')}")
