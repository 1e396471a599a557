"""Each `weaviate-typed` and `weaviate-codegen` command on a page is accepted by its parser. No command runs."""

import re
import shlex
from contextlib import suppress
from itertools import takewhile

import pytest
from weaviate_codegen import cli as codegen

from tests.support.pages import PAGES
from tests.support.paths import ROOT
from weaviate import __version__
from weaviate.cli import command_line

PROGRAMS = {"weaviate": command_line, "weaviate-typed": command_line, "weaviate-codegen": codegen}
ALL_PAGES = [*PAGES, ROOT / "CHANGELOG.md", *sorted(ROOT.glob("[!.]*/README.md"))]

BLOCK = re.compile(r"^ *(`{3,})(\w*)[^\n]*\n(.*?)^ *\1$", re.MULTILINE | re.DOTALL)
COMMAND = re.compile(
    r"""
    (?: ^ | (?:\$|&&|\||RUN|run:?|entry:|-m|--from\ \S+)\ )  # where a command can start
    (?= ( (?:weaviate-typed\ |weaviate\ |weaviate-codegen(?:\ |$)) .* ) )
    """,
    re.VERBOSE,
)
INCOMPLETE = re.compile(r"are required|is required|expected (at least )?one argument")


def commands_in(lines):
    """Yield the words of each command, up to a comment, a pipe, a redirection or an ellipsis."""
    for line in lines:
        for command in COMMAND.findall(line.strip()):
            words = shlex.split(command, comments=True)
            yield list(takewhile(lambda word: word not in {"|", "||", "&&", ">", "<", "..."}, words))


def commands_in_blocks(text):
    for _, kind, code in BLOCK.findall(text):
        lines = code.replace("\\\n", " ").splitlines()
        if kind == "console":
            lines = [line for line in lines if line.startswith("$ ")]  # the others are output
        yield from commands_in(lines)


def commands_in_sentences(text):
    return commands_in(re.findall(r"`([^`\n]+)`", BLOCK.sub("", text)))


def on_all_pages(find):
    return [
        pytest.param(words, id=f"{page.name}: {' '.join(words)}")
        for page in ALL_PAGES
        for words in dict.fromkeys(map(tuple, find(page.read_text("utf-8"))))
    ]


@pytest.fixture
def parse(monkeypatch, capsys):
    """A function that parses a command, and returns what the parser prints."""

    def do_nothing(*_, **__):
        return 0

    for module in (command_line, codegen):
        for name, (purpose, add_arguments, _) in module._COMMANDS.items():
            monkeypatch.setitem(module._COMMANDS, name, (purpose, add_arguments, do_nothing))
    monkeypatch.setattr(codegen, "_project", do_nothing)
    monkeypatch.setattr(command_line, "run_weaviate_cli", do_nothing)
    for name in ("WEAVIATE_API_KEY", "OPENAI_API_KEY"):
        monkeypatch.setenv(name, "secret")

    def output_of(words):
        program, *arguments = words
        with suppress(SystemExit):
            PROGRAMS[program].main(arguments)
        return capsys.readouterr()

    return output_of


@pytest.mark.parametrize("words", on_all_pages(commands_in_blocks))
def test_a_command_in_a_block_is_complete(words, parse):
    assert parse(words).err == ""


@pytest.mark.parametrize("words", on_all_pages(commands_in_sentences))
def test_a_command_in_a_sentence_may_lack_arguments_but_has_no_wrong_ones(words, parse):
    error = parse(words).err

    assert error == "" or INCOMPLETE.search(error)
    # argparse reports a missing argument before an unknown one, so look for the options in the help.
    command = takewhile(lambda word: not word.startswith("--"), words)
    options = set(re.findall(r"--[\w-]+", parse([*command, "--help"]).out))
    assert {word.partition("=")[0] for word in words if word.startswith("--")} <= options


def test_a_missing_option_is_an_error(parse):
    assert "required: --url" in parse(["weaviate-typed", "import", "pages.jsonl", "--class", "Page"]).err


@pytest.mark.parametrize("program", PROGRAMS)
def test_each_program_prints_the_version_of_the_package(program, parse):
    assert parse([program, "--version"]).out.split() == ["weaviate-typed", __version__]


@pytest.mark.parametrize(
    "command",
    [
        "weaviate-codegen messages --proto proto --version 1.40.0",
        "weaviate-codegen messages --proto proto --version=1.40.0",
        "weaviate-codegen messages --proto proto --ver 1.40.0",
        "weaviate-typed import rows.csv --url library.db --ve embedding",
        "weaviate-typed import rows.csv --url library.db --ve=embedding",
    ],
)
def test_behind_a_subcommand_version_and_its_abbreviations_are_options_of_the_subcommand(command, parse):
    assert tuple(parse(command.split())) == ("", "")


def test_commands_are_found_wherever_pages_print_them():
    page = """
Run `uv run weaviate-typed switch on`, after `pip install weaviate-typed pytest`.

```console
$ weaviate-codegen --check | tail -1
weaviate-codegen classes: an error
```

1. In a list:

   ```dockerfile
   RUN weaviate-codegen && weaviate-typed check \\
       'my app'  # a comment
   ```
"""

    assert list(commands_in_sentences(page)) == [["weaviate-typed", "switch", "on"]]
    assert list(commands_in_blocks(page)) == [
        ["weaviate-codegen", "--check"],
        ["weaviate-codegen"],
        ["weaviate-typed", "check", "my app"],
    ]
