"""Reads and runs the examples of the documentation, and generates the modules that they import."""

import re
import sys

from weaviate_codegen.cli import main as codegen

import weaviate
from tests.support.paths import ROOT
from weaviate.local import HashingVectorizer, echo_generator, serve, word_reranker

PAGES = [
    ROOT / "README.md",
    ROOT / "CONTRIBUTING.md",
    *sorted(ROOT.glob("docs/**/*.md")),
    *sorted(ROOT.glob("examples/recipes/*.md")),
]
LIBRARY_SCHEMA = ROOT / "docs" / "library.schema.json"
PASSAGES_SCHEMA = ROOT / "docs" / "passages.schema.json"
ADDRESS = re.compile(r'":memory:"(?=.*# or "http://localhost:8080")|"http://localhost:8080"')
FENCE = re.compile(r"(`{3,})\s*(.*?)\s*")
OUTPUT = re.compile(r"\s*print\(.*\)  # (.+)|# (.+)")


def blocks(page, kinds=("python",)):
    """The code of a page: each block's first line and its lines. Blocks that don't run are of the kind "python no-run"."""
    lines = iter(enumerate(page.read_text().splitlines(), 1))
    for number, line in lines:
        if fence := FENCE.fullmatch(line):
            code = []
            for _, inner in lines:
                if inner.strip() == fence[1]:
                    break
                code.append(inner)
            if fence[2] in kinds:
                yield number, code


def shown_output(code):
    """What a block says that it prints: comments behind a `print`, or below it."""
    below_print = False
    for line in code:
        match = OUTPUT.fullmatch(line)
        if match and (match[1] or below_print):
            yield match[1] or match[2]
        below_print = "print(" in line or bool(match and below_print)


def follow_a_guide(page, url, capsys, *, compares_output=True):
    """Run the examples of a page, with the server's address wherever the page names one."""
    namespace = {"__name__": "__main__"}
    capsys.readouterr()
    for line, code in blocks(page):
        exec(compile("\n" * line + ADDRESS.sub(repr(url), "\n".join(code)), page, "exec"), namespace)
        printed, shown = capsys.readouterr().out, list(shown_output(code))
        assert "was not stored" not in printed, f"{page}:{line}"
        if shown and compares_output:
            assert printed.splitlines() == shown, f"{page}:{line}"
    if isinstance(client := namespace.get("client"), weaviate.Client):
        client.close()


def uses_library(page):
    return any(re.match(r"(from|import) library\b", line) for _, code in blocks(page) for line in code)


def write_library(folder, passages_schema=PASSAGES_SCHEMA):
    """Generate the modules of the guides: `library`, and `passages`, whose class needs models."""
    codegen(["classes", "--strict", f"--schema={LIBRARY_SCHEMA}", f"--out={folder / 'library.py'}"])
    codegen(["classes", "--strict", f"--schema={passages_schema}", f"--out={folder / 'passages.py'}"])


def provide_library(folder, monkeypatch, passages_schema=PASSAGES_SCHEMA):
    """Generate `library` and `passages`, and let the next import find them in place of those of an earlier test."""
    write_library(folder, passages_schema)
    monkeypatch.syspath_prepend(folder)
    monkeypatch.delitem(sys.modules, "library", raising=False)
    monkeypatch.delitem(sys.modules, "passages", raising=False)


def create_classes_of_the_guides(client, passages_schema=PASSAGES_SCHEMA):
    client.schema.create(str(LIBRARY_SCHEMA))
    client.schema.create(str(passages_schema))


def write_memories(folder):
    """Generate the module of the guide to expiry. It is not part of `library`, which needs no setting of a server."""
    [(_, schema)] = blocks(ROOT / "docs" / "operations" / "expiry.md", ("json",))
    (folder / "memories.json").write_text("\n".join(schema))
    codegen(["classes", "--strict", f"--schema={folder}/memories.json", f"--out={folder}/memories.py"])


def serve_with_stand_ins():
    models = {"vectorizer": HashingVectorizer(), "generator": echo_generator, "reranker": word_reranker}
    return serve(grpc_port=None, env={"BACKUP_FILESYSTEM_PATH": "backups"}, **models)
