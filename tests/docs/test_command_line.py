"""The commands of docs/reference/command-line.md run, in their order, with local mode in place of the servers."""

import shlex
from contextlib import ExitStack
from pathlib import Path

import pytest

from tests.support.local_mode import serving
from weaviate.cli.command_line import main

PAGE = Path(__file__).parents[2] / "docs" / "reference" / "command-line.md"
SERVERS = {
    "http://localhost:8080": {},
    "https://my-cluster.weaviate.network": {
        "AUTHENTICATION_APIKEY_ENABLED": "true",
        "AUTHENTICATION_APIKEY_ALLOWED_KEYS": "secret",
    },
}
"""The addresses on the page, and the settings of the servers that stand in for them."""


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_commands_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    text = PAGE.read_text()
    monkeypatch.chdir(tmp_path)
    for name in ("WEAVIATE_API_KEY", "OPENAI_API_KEY"):
        monkeypatch.setenv(name, "secret")
    Path("articles.jsonl").write_text(text.partition("```json\n")[2].partition("```")[0])
    commands = [line for line in text.splitlines() if line.startswith("weaviate-typed ")]

    with ExitStack() as running:
        for server, settings in SERVERS.items():
            url = running.enter_context(serving(settings))
            commands = [line.replace(server, url) for line in commands]
        statuses = {line: main(shlex.split(line)[1:]) for line in commands}

    assert len(statuses) > 5
    assert set(statuses.values()) == {0}, statuses
