"""`weaviate-codegen` without a command follows pyproject.toml, and a schema may be in Python."""

import runpy
import sys

import pytest
from weaviate_codegen import cli

from weaviate.cli.command_line import main as weaviate_command

TICKET = {"class": "Ticket", "properties": [{"name": "title", "dataType": ["text"]}]}
CLASSES = '[tool.weaviate-codegen.classes]\nschema = "desk_schema:SCHEMA"\nout = "app/models.py"\n'


@pytest.fixture
def project(tmp_path, monkeypatch):
    """Write pyproject.toml and the module of a schema into the working directory."""

    def write(settings=CLASSES, code=f"SCHEMA = {TICKET}", folder="."):
        sys.modules.pop("desk_schema", None)
        tmp_path.joinpath("pyproject.toml").write_text(settings)
        tmp_path.joinpath(folder).mkdir(exist_ok=True)
        tmp_path.joinpath(folder, "desk_schema.py").write_text(code)

    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    yield write
    sys.modules.pop("desk_schema", None)


def test_paths_are_relative_to_the_file_and_flags_and_lists_are_options(project, tmp_path, monkeypatch):
    project(CLASSES + 'client = true\nname = ["Ticket.title=subject"]', folder="src")
    monkeypatch.chdir(tmp_path / "src")

    assert cli.main([]) == 0

    assert hasattr(runpy.run_path(str(tmp_path / "app" / "models.py"))["Ticket"], "subject")
    assert (tmp_path / "app" / "models.pyi").is_file()


def test_a_check_names_a_renamed_property_and_writes_nothing(project, tmp_path, capsys):
    project(CLASSES + "client = false")
    assert (cli.main([]), cli.main(["--check"])) == (0, 0)
    project(code=f"SCHEMA = {TICKET}".replace("title", "subject"))

    assert cli.main(["--check"]) == 1

    assert "Ticket.subject" in capsys.readouterr().out
    assert [path.name for path in (tmp_path / "app").iterdir()] == ["models.py"]
    assert "subject" not in (tmp_path / "app" / "models.py").read_text()


def test_check_before_a_command_is_refused_and_does_not_write(project, tmp_path):
    project()

    with pytest.raises(SystemExit, match="2"):
        cli.main(["--check", "classes", "--schema", "desk_schema:SCHEMA", "--out", "models.py"])

    assert not (tmp_path / "models.py").exists()


def test_all_runs_first_and_its_error_ends_the_run(project, tmp_path, capsys):
    project(CLASSES + '[tool.weaviate-codegen.all]\nurl = "no-url"\nout = "my_api"')

    assert cli.main([]) == 1

    assert "expected a URL" in capsys.readouterr().err
    assert not (tmp_path / "app").exists()


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ("[project]", "add the table [tool.weaviate-codegen.classes]"),
        ("[tool", "not valid TOML"),
        ("[tool.weaviate-codegen.class]", "unknown key 'class'. Did you mean 'classes'?"),
        ("[tool.weaviate-codegen]\nclasses = true", "must be a table"),
        ("[tool.weaviate-codegen.classes]\nout = 'a.py'", "one of the keys url schema is required"),
        (CLASSES + "api_key_env = 'KEY'", "unknown key 'api_key_env'. Did you mean 'api-key-env'?"),
        (CLASSES + "check = true", "unknown key 'check'"),
        (CLASSES + "client = 'no'", "client must be true or false"),
        (CLASSES + "diagram = ['a.mmd']", "diagram must be a string"),
        (CLASSES + "header = {a = 'b'}", "header must be a list of strings"),
        (CLASSES + "url = 'http://localhost:8080'", "key url: not allowed with key schema"),
    ],
)
def test_a_mistake_in_the_settings_is_named_with_its_file(project, capsys, settings, message):
    project(settings)

    assert cli.main([]) == 1

    error = capsys.readouterr().err
    assert message in error
    assert error.endswith("pyproject.toml)\n")


@pytest.mark.parametrize("value", [TICKET, (TICKET,), {"classes": [TICKET]}, TICKET | {"class": "ticket"}])
def test_the_generator_and_the_schema_commands_take_the_same_schema(project, value):
    project(code=f"SCHEMA = {value}")

    assert weaviate_command(["schema", "apply", "desk_schema:SCHEMA", "--url", "desk.db", "--yes"]) == 0
    assert cli.main([]) == 0

    assert weaviate_command(["schema", "diff", "desk_schema:SCHEMA", "--url", "desk.db"]) == 0
    assert weaviate_command(["schema", "diff", "app/models.py", "--url", "desk.db"]) == 0


def test_check_takes_the_same_schema(project, tmp_path, capsys):
    project(code=f"SCHEMA = [{TICKET}]")
    tmp_path.joinpath("search.py").write_text('client.query.get("Ticket", ["titel"]).do()')

    assert weaviate_command(["check", "search.py", "--schema", "desk_schema:SCHEMA"]) == 1
    assert "Did you mean 'title'?" in capsys.readouterr().out
    assert weaviate_command(["check", "search.py", "--schema", "desk_schema:OTHER"]) == 2


@pytest.mark.parametrize(
    ("code", "message"),
    [
        ("", "has no attribute 'SCHEMA'"),
        ("import not_installed", "No module named 'not_installed'"),
        ("raise SystemExit(0)", "can't be loaded: SystemExit"),
        ("def SCHEMA(): ...", "must be a schema, a class or a list of classes"),
    ],
)
def test_a_schema_that_cannot_be_imported_is_an_error_of_both_commands(project, capsys, code, message):
    project(code=code)

    assert cli.main(["--check"]) == 1
    assert weaviate_command(["schema", "diff", "desk_schema:SCHEMA", "--url", ":memory:"]) == 2

    assert capsys.readouterr().err.count(message) == 2
