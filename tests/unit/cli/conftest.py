"""Runs the `weaviate` command inside the process."""

import pytest

from tests.unit.cli.commands import Command, Finished
from weaviate.cli.command_line import main


@pytest.fixture
def command(capsys: pytest.CaptureFixture[str]) -> Command:
    """Run the command with these arguments."""

    def run(*arguments: object) -> Finished:
        try:
            status = main([str(argument) for argument in arguments])
        except SystemExit as end:
            status = int(end.code or 0)
        return Finished(status, *capsys.readouterr())

    return run
