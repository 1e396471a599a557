"""An import and a copy create no class whose time to live the server would ignore or miscalculate."""

import json
from functools import partial

import pytest

import weaviate
from tests.support.definitions import prop, stored
from tests.support.server_versions import VersionStandIn
from tests.support.stand_ins import ScriptedLocalMode, disguised, serving
from weaviate.connect.transport import Deadline
from weaviate.exceptions import ServerTooOldError

OLD, NEW = "1.34.20", "1.39.0"
YEAR = 365 * 86_400
IGNORED = "ignores objectTtlConfig, so no object of Session expires"


def session(**duration):
    expiry = {"enabled": True, "deleteOn": "_creationTimeUnix", **duration}
    return {"class": "Session", "vectorizer": "none", "properties": [prop("user", "text")], "objectTtlConfig": expiry}


class Target(ScriptedLocalMode):
    """A server of this version. `other` is a client whose requests go past the version."""

    def __init__(self, version):
        super().__init__()
        self.stand_in = VersionStandIn(version)
        self.other = weaviate.Client(":memory:", transport=self.local)

    def script(self, request, send):
        return disguised(self.stand_in.answer(request, send))

    def serving(self):
        return serving(partial(self.send, deadline=Deadline()))

    def sessions(self):
        """Return the stored values, or None if the class is missing."""
        return list(stored(self.other, "Session").values()) if self.other.schema.exists("Session") else None


def files(folder, definition):
    """Return a file with one row, and one with its schema."""
    (folder / "rows.jsonl").write_text('{"user": "anna"}\n')
    (folder / "schema.json").write_text(json.dumps({"classes": [definition]}))
    return folder / "rows.jsonl", folder / "schema.json"


def arguments_of_import(folder, definition):
    rows, schema = files(folder, definition)
    return ["import", rows, "--class", "Session", "--schema", schema, "--url"]


def arguments_of_copy(folder, definition):
    with weaviate.Client(path=folder / "source.db") as client:
        client.with_options(repairs=False).schema.create_class(definition)
        client.data_object.create({"user": "anna"}, "Session")
    return ["copy", "--from", folder / "source.db", "--to"]


each_command = pytest.mark.parametrize("arguments_of", [arguments_of_import, arguments_of_copy], ids=["import", "copy"])


@each_command
def test_a_command_needs_consent_if_the_server_ignores_the_time_to_live(command, tmp_path, arguments_of):
    arguments, target = arguments_of(tmp_path, session(defaultTtl=YEAR)), Target(OLD)

    with target.serving() as url:
        refused = command(*arguments, url)
        assert (refused.status > 0, target.sessions()) == (True, None)
        accepted = command(*arguments, url, "--accept", "no-expiry")

    assert IGNORED in refused.err
    assert "--accept no-expiry" in refused.err
    assert (accepted.status, target.sessions()) == (0, [{"user": "anna"}])


@each_command
@pytest.mark.parametrize(("years", "sessions"), [(1, [{"user": "anna"}]), (300, None)])
def test_a_command_refuses_only_a_time_to_live_that_is_too_long(command, tmp_path, arguments_of, years, sessions):
    arguments, target = arguments_of(tmp_path, session(defaultTtl=years * YEAR)), Target(NEW)

    with target.serving() as url:
        done = command(*arguments, url)

    assert target.sessions() == sessions
    assert (done.status > 0, "109,500 days" in done.err) == (not sessions, not sessions)


@pytest.mark.parametrize(
    ("version", "duration", "error", "message"),
    [
        (OLD, {"defaultTtl": YEAR}, ServerTooOldError, IGNORED),
        (NEW, {"defaultTtl": 300 * YEAR}, ValueError, "109,500 days"),
        (NEW, {"ttl": YEAR}, ValueError, "has no duration, and the server would ignore 'ttl'"),
    ],
    ids=["ignored", "too long", "misspelled"],
)
def test_import_objects_refuses_the_schema_before_it_creates_the_class(tmp_path, version, duration, error, message):
    rows, schema = files(tmp_path, session(**duration))
    target = Target(version)

    with weaviate.Client("http://weaviate.test", transport=target) as client, pytest.raises(error, match=message):
        client.batch.import_objects(rows, "Session", schema=schema)

    assert target.sessions() is None
