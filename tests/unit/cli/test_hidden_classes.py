"""Commands and calls that read the whole schema, with a key from which the server hides classes and aliases."""

import re
import runpy
from dataclasses import replace
from pathlib import Path

import orjson
import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.support.definitions import prop
from tests.support.stand_ins import ScriptedLocalMode, answer, serving
from weaviate.connect import Deadline

TICKET = {"class": "Ticket", "properties": [prop("title", "text")]}
KEY = ("--api-key-env", "KEY")


class Roles(ScriptedLocalMode):
    """A server whose key may read the classes that match `pattern`, and no alias. With None, the key has no role.

    `Ticket` is an alias that a migration has made.
    """

    def __init__(self):
        super().__init__()
        self.pattern = "*"
        self.admin = weaviate.Client(":memory:", transport=self.local)
        self.admin.schema.create({"classes": [TICKET, {"class": "Author"}]})
        self.admin.schema.apply(TICKET | {"vectorIndexConfig": {"distance": "dot"}})

    def may_read(self, name):
        return self.pattern is not None and re.fullmatch(self.pattern.replace("*", ".*"), name)

    def script(self, request, send):
        _, _, kind, *names = request.target.partition("?")[0].split("/")
        if names == ["own-info"]:
            permissions = [{"action": "read_collections", "collections": {"collection": self.pattern}}]
            return answer(200, {"roles": [{"name": "app", "permissions": permissions}] if self.pattern else None})
        if kind == "authz":
            return answer(403)
        if request.method != "GET" or kind not in {"aliases", "schema"}:
            return send(request)
        if kind == "aliases":
            return answer(403) if names else answer(200, {"aliases": []})
        response = send(request)
        if names:  # an alias needs the permission for its class
            stored = response.json()["class"] if response.status_code == 200 else names[0]
            return response if self.may_read(stored) else answer(403)
        classes = [each for each in response.json()["classes"] if self.may_read(each["class"])]
        return replace(response, content=orjson.dumps({"classes": classes}))

    def class_names(self):
        return sorted(each["class"] for each in self.admin.schema.get()["classes"])

    def lookups_of_permissions(self):
        return sum(request.target.endswith("/own-info") for request in self.requests)


@pytest.fixture
def roles(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KEY", "app")
    roles = Roles()
    with serving(lambda request: replace(roles.send(request, Deadline()), headers={})) as roles.url:
        yield roles


@pytest.fixture
def client(roles):
    with weaviate.Client(roles.url, weaviate.AuthApiKey("app")) as client:
        yield client


# delete_all and schema show


@pytest.mark.parametrize(
    ("pattern", "left"), [("*", []), ("Ticket*", ["Author"]), (None, ["Author", "Ticket_v2"])], ids=str
)
def test_delete_all_logs_if_classes_may_be_left(roles, client, pattern, left, caplog):
    roles.pattern = pattern

    client.schema.delete_all()

    assert roles.class_names() == left
    assert ("lacks read_collections" in caplog.text) == bool(left)


def test_delete_all_looks_up_no_permissions_without_a_key_or_without_repairs(roles, client):
    with weaviate.Client(roles.url) as anonymous:
        anonymous.schema.delete_all()
    client.with_options(repairs=False).schema.delete_all()

    assert roles.class_names() == []
    assert roles.lookups_of_permissions() == 0


@pytest.mark.parametrize(("version", "lookups"), [("1.16", []), ("1.27.27", []), ("1.28.0", ["/v1/schema/Any"])])
def test_delete_all_makes_no_lookup_on_a_server_from_before_roles(roles, version, lookups):
    roles.answers = {"/meta": answer(200, {"version": version})}
    roles.pattern = None

    with weaviate.Client(roles.url, weaviate.AuthApiKey("app")) as client:
        roles.requests.clear()
        client.schema.delete_all()

    assert [request.target for request in roles.requests] == ["/v1/schema", *lookups]


def test_delete_all_does_not_fail_with_its_lookup(roles, client):
    roles.answers = {"/own-info": answer(503)}

    client.with_options(retry=False).schema.delete_all()

    assert roles.class_names() == []
    assert roles.lookups_of_permissions() == 1


@pytest.mark.parametrize(
    ("pattern", "options", "is_noted"),
    [("*", (), False), ("Ticket*", (), True), (None, (), True), ("Ticket*", ("--class", "Ticket"), False)],
)
def test_show_says_if_the_server_may_have_more_classes(roles, command, pattern, options, is_noted):
    roles.pattern = pattern

    done = command("schema", "show", "--json", "--url", roles.url, *KEY, *options)

    assert (done.status, "lacks read_collections" in done.err) == (0, is_noted)
    assert ("Author" in done.out) == (pattern == "*")


# diff and check


@pytest.mark.parametrize("is_wanted", [True, False], ids=["in the wanted schema", "only on the server"])
def test_a_plan_does_not_advise_to_drop_a_reference_only_because_its_class_is_hidden(roles, client, is_wanted):
    by = prop("by", "Author")
    roles.admin.schema.create_class({"class": "Book", "properties": [by]})
    roles.pattern = "Book*"
    wanted = {"class": "Book", "vectorIndexConfig": {"distance": "dot"}, "properties": [by] if is_wanted else []}

    [plan] = client.schema.diff(wanted).classes

    assert plan.obstacles[0].endswith(", unless Author exists and your key lacks read_collections for it")


def test_check_knows_the_alias_of_a_migration_that_the_key_may_not_list(roles, command):
    roles.pattern = "Ticket*"
    Path("app.py").write_text('import weaviate\nweaviate.Client("").query.get("Ticket", ["title"]).do()\n')

    done = command("check", "app.py", "--url", roles.url, *KEY)

    assert (done.status, done.out) == (0, "0 findings. Queries checked: 1 whole, 0 in part, 0 not at all.\n")


# Typed classes


def generate(roles, *options):
    return codegen(["classes", "--url", roles.url, "--out", "models.py", *KEY, *options])


def generated_names():
    return sorted(name for name in runpy.run_path("models.py") if re.fullmatch(r"(Author|Ticket|Writer)(_v2)?", name))


@pytest.mark.parametrize("pattern", ["Ticket*", None])
def test_a_module_does_not_lose_a_class_that_the_key_may_not_read(roles, pattern, capsys):
    assert generate(roles) == 0
    before = Path("models.py").read_bytes()
    roles.pattern = pattern

    assert generate(roles) == 1

    assert "the module has the class Author, which the key may not read" in capsys.readouterr().err
    assert Path("models.py").read_bytes() == before


def test_a_module_does_not_lose_a_class_whose_listed_alias_leads_to_a_hidden_class(roles):
    assert generate(roles) == 0
    roles.pattern = "Author"
    roles.answers = {"/v1/aliases": answer(200, {"aliases": [{"alias": "Ticket", "class": "Ticket_v2"}]})}

    assert generate(roles) == 1

    assert generated_names() == ["Author", "Ticket"]


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_module_keeps_its_options_if_the_user_removes_a_class_that_the_key_may_not_read(roles):
    assert generate(roles, "--strict", "--required", "Ticket.title") == 0
    roles.admin.schema.delete_class("Author")
    assert generate(roles) == 0
    wanted = Path("models.py").read_text()
    roles.admin.schema.create_class({"class": "Author"})
    assert generate(roles) == 0
    roles.pattern = "Ticket*"
    module = Path("models.py")
    module.write_text(re.sub(r"(?ms)^class Author\(.*?(?=^\S)", "", module.read_text()))

    assert generate(roles) == 0

    assert module.read_text() == wanted


def test_a_module_loses_a_class_that_was_deleted(roles):
    assert generate(roles) == 0
    roles.admin.schema.delete_class("Author")

    assert generate(roles) == 0

    assert generated_names() == ["Ticket"]


def test_a_failed_lookup_does_not_count_as_a_deleted_class(roles):
    assert generate(roles) == 0
    roles.answers = {"/schema/Ticket": answer(500)}

    assert generate(roles) == 1

    assert generated_names() == ["Author", "Ticket"]


def test_a_class_gets_and_keeps_the_name_of_the_alias_that_a_migration_made(roles):
    roles.pattern = "Ticket_v2"

    for _ in range(2):
        assert generate(roles) == 0
        assert generated_names() == ["Ticket"]


def test_a_module_that_has_the_stored_name_keeps_it_if_the_key_may_not_list_the_alias(roles):
    Path("schema.json").write_text('{"class": "Ticket_v2"}')
    assert codegen(["classes", "--schema", "schema.json", "--out", "models.py"]) == 0
    roles.pattern = "Ticket*"

    assert generate(roles) == 0

    assert generated_names() == ["Ticket_v2"]


def test_an_alias_that_was_moved_to_a_hidden_class_does_not_name_its_earlier_class(roles):
    roles.admin.alias.update("Ticket", "Author")
    roles.pattern = "Ticket*"

    assert generate(roles) == 0

    assert generated_names() == ["Ticket_v2"]


def test_a_class_keeps_its_name_behind_a_users_alias_that_the_key_may_not_list(roles):
    assert generate(roles) == 0
    roles.admin.schema.delete_class("Author")
    roles.admin.schema.create_class({"class": "Writer"})
    roles.admin.alias.create("Author", "Writer")

    assert generate(roles) == 0

    assert generated_names() == ["Author", "Ticket"]
