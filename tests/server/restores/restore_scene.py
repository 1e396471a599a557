"""A drawn library on a server, the commands of the manual, and the comparison with what the server once had."""

import io
import json
import shlex
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path

import weaviate
from tests.server.restores.restore_data import AUTHOR, BOOK
from tests.support.copied_library import contents
from tests.support.paths import ROOT
from weaviate.cli.command_line import main

PAGES = [
    ROOT / "docs" / "operations" / "backups.md",
    ROOT / "docs" / "operations" / "schema-changes.md",
    ROOT / "docs" / "reference" / "command-line.md",
]


def from_manual(start):
    """Return the words of the manual's command that starts with these, without the program and its `--url`."""
    texts = [text for page in PAGES for text in page.read_text("utf-8").replace("`", "\n").splitlines()]
    (command,) = {text for text in texts if text.startswith(f"weaviate-typed {start} ")}
    return shlex.split(command.partition(" --url ")[0])[1:]


def replaced(words, replacements):
    return [replacements.get(word, word) for word in words]


def run_command(*words):
    """Run `weaviate-typed`, and return its exit status and its output."""
    output = io.StringIO()
    with redirect_stdout(output), redirect_stderr(output):
        status = main(words)
    return status, output.getvalue()


def edit_rows(file, edit):
    """Call `edit` with each row of a file of JSON lines, and save the rows."""
    rows = [json.loads(line) for line in Path(file).read_bytes().splitlines()]
    for row in rows:
        edit(row)
    Path(file).write_text("".join(f"{json.dumps(row)}\n" for row in rows))


class RestoreScene:
    """`original` is what the server had before the bad day."""

    def __init__(self, client: weaviate.Client, url, library):
        self.client = client
        self.url = url
        self.library = library
        self.original = {}

    def set_up(self):
        self.library.create(self.client)
        self.library.fill(self.client)
        self.original = self._stored()

    def run(self, *words, statuses=(0,)):
        """Run a command on the server, and check its exit status."""
        status, output = run_command(*words, "--to" if words[0] == "copy" else "--url", self.url)
        assert status in statuses, f"{shlex.join(words)} ended with {status}:\n{output}"

    def delete_classes(self):
        for name in (BOOK, AUTHOR):
            self.client.schema.delete_class(name)

    def check_restored(self):
        found = self._stored()
        for key in self.original | found:
            assert key in found, f"{key} is missing"
            assert key in self.original, f"{key} is new"
            for name in self.original[key] | found[key]:
                old = self.original[key].get(name)
                new = found[key].get(name)
                assert new == old, f"{name} of {key} was {old!r}, and is {new!r}"

    def _stored(self):
        """Return the properties of each class, and the values of each object. A migration may rename the class."""
        stored = {}
        for key, value in contents(self.client, [BOOK, AUTHOR]).items():
            match key:
                case str():
                    stored[key] = {each["name"]: each for each in value["properties"]}
                case (_, _, _):
                    vectors = {"the vector": value.get("vector"), "the named vectors": value.get("vectors")}
                    stored[key] = value["properties"] | vectors
        return stored
