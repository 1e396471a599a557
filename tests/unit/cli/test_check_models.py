"""`weaviate-typed check` compares the fields of models with typed classes. The programs are model-written."""

import json
import re
import runpy
import sys
from pathlib import Path

import pytest
from weaviate_codegen.cli import main as codegen

from tests.support.definitions import text

CLASSES = [
    {"class": "Customer", "properties": [text("email")]},
    {
        "class": "Ticket",
        "properties": [
            *map(text, ("subject", "owner", "closedBy")),
            {"name": "meta", "dataType": ["object"], "nestedProperties": [text("channel")]},
            {"name": "customer", "dataType": ["Customer"]},
        ],
    },
]
MODELS = """
from typing import Annotated
from pydantic import BaseModel, Field

class Patch(BaseModel):
    subject: str | None = None
    assignee: str | None = None

Body = Annotated[Patch, "a body"]
"""
START = f"""
import dataclasses
from typing import Annotated, ClassVar, Optional
import attrs, pydantic, weaviate
from pydantic import BaseModel, ConfigDict, Field
from pydantic.alias_generators import to_camel
from weaviate.classes import pick, require
import desk, models
from desk import Customer, Ticket
from models import Body, Patch

client = weaviate.Client(":memory:")
client.schema.create({{"classes": {CLASSES}}})
uuid = client.data_object.create(Ticket(subject="Printer", owner="ann"))
"""

MISTAKES = """
## a parameter whose model is in another file
async def change(patch: Patch, other: "Optional[models.Patch]", body: Body):
    await client.data_object.update(patch, Ticket, uuid)  # ! Patch.assignee (models.py:7) is written, but Ticket has no
    client.data_object.replace(other, desk.Ticket, uuid)  # ! no property 'assignee'
    client.data_object.create(class_name=Ticket, data_object=body)  # ! no property 'assignee'
    client.data_object.update(patch.model_dump(exclude_unset=True), Ticket, uuid)  # ! no property 'assignee'
    client.data_object.create(Ticket(**patch.model_dump()))  # ! no property 'assignee'
## a dump from which another key is removed
def store(patch: Patch):
    values = patch.model_dump()
    values.pop("subject")
    client.data_object.create(Ticket(**values))  # ! no property 'assignee'
## a computed field
class New(BaseModel):
    @pydantic.computed_field
    @property
    def assignee(self) -> str: ...
client.data_object.create(New(), Ticket)  # ! is written, but Ticket has no property 'assignee'
client.batch.import_objects([New()], Ticket)  # ! no property 'assignee'
client.data_object.update(New().model_dump(), Ticket, uuid)  # ! no property 'assignee'
## a prompt for the provider of a newer server
newer = weaviate.Client("http://localhost:8080", api=my_api)
newer.query.get(Ticket).with_generate("Greet {owner}", provider="acme", model="m").do()
newer.query.get(Ticket).with_generate("Greet {assignee}", provider="acme", model="m").do()  # ! no property assignee
## batches, imports and updates
def load() -> list[Patch]: ...
def store(patches: list[Patch], lines):
    with client.batch as batch:
        for patch in patches:
            batch.add_data_object(patch, Ticket)  # ! 'assignee'
    client.batch.import_objects(load(), Ticket, uuid=Ticket.subject)  # ! 'assignee'
    client.batch.import_objects((Patch.model_validate_json(line) for line in lines), Ticket)  # ! 'assignee'
    client.batch.update_objects(Ticket, patches, uuid=lambda patch: uuid)  # ! 'assignee'
## dicts that are written out
def assign(who, numbers, more):
    client.batch.update_objects(Ticket, {"assignee": who}, where=Ticket.owner == "ann")  # ! no property 'assignee'
    client.batch.update_objects(Ticket, [{"id": uuid, "assignee": who, **more}])  # ! no property 'assignee'
    client.batch.import_objects(({"subject": n, "ownr": who} for n in numbers), Ticket)  # ! did you mean 'owner'
    client.data_object.update({"meta": {"source": who}}, Ticket, uuid)  # ! no property 'meta.source'
## dataclasses, attrs classes and their bases
@dataclasses.dataclass
class Base:
    ownr: str
@dataclasses.dataclass
class Row(Base):
    subject: str
@attrs.define
class Entry:
    assignee: str = attrs.field()
client.batch.import_objects([Row("ann", "Printer")], Ticket)  # ! no property 'ownr', did you mean 'owner'
client.query.get(Ticket).into(Row)  # ! Row.ownr is not a property of Ticket, did you mean 'owner'
client.query.get(Ticket).into(Entry)  # ! Entry.assignee is not a property of Ticket
## a field that would always be None
def search(text):
    query = client.query.get(Ticket)
    if text:
        query = query.with_bm25(text)
    Ticket(assignee="ann")
    return query.into(Patch).do()  # ! Patch.assignee is always None, because it is not a property of Ticket
## a field that would always be None, while other code has its old name
class Row:
    def __init__(self, who):
        self.assignee = who
def assign(who, ticket: Ticket):
    ticket.assignee = who
    found = client.data_object.get_by_id(uuid, class_name=Ticket)
    found.assignee = who
    notify(Row(who=who), {"assignee": who}).send(assignee=who)
    client.data_object.update({"assignee": who}, Ticket, uuid)  # ! no property 'assignee'
    return client.query.get(Ticket).into(Patch).do()  # ! Patch.assignee is always None
## a computed name of a field, and a key that is only written to the class
def change(target, name, who):
    setattr(target, name, Ticket(assignee=who))
    client.data_object.update({"assignee": who}, Ticket, uuid)  # ! no property 'assignee'
    return client.query.get(Ticket).into(Patch).do()  # ! Patch.assignee is always None
## models that are validated from the attributes of typed objects
class Meta(BaseModel):
    source: str
class Card(BaseModel):
    model_config = ConfigDict(from_attributes=True)
    closedBy: str
    @classmethod
    def of(cls, ticket: Ticket):
        return cls.model_validate(ticket)  # ! Card.closedBy is not a property of Ticket, did you mean 'closed_by'
class Page(BaseModel, from_attributes=True):
    meta: Meta
class Store:
    def first(self) -> Ticket | None: ...
    async def read(self, query):
        Page.model_validate(self.first())  # ! Meta.source is not a property of TicketMeta
        hits = await client.query.get(Ticket).with_limit(2).do()
        [Patch.model_validate(hit, from_attributes=True) for hit in hits]  # ! Patch.assignee is always None
        Card.model_validate(hits[0])  # ! Card.closedBy
        Card.model_validate(await client.query.get(Ticket).first())  # ! Card.closedBy
        Card.model_validate(client.data_object.get_by_id(uuid, class_name=Ticket))  # ! Card.closedBy
        [Card.from_orm(each) for each in client.data_object.iterate(Ticket)]  # ! Card.closedBy
## names in the clauses of a typed class
query = client.query.get(Ticket, [Ticket.subject]).with_limit(3)
query.copy().with_bm25("ann", ["assignee^1.5", Ticket.subject]).do()  # ! no property assignee
client.query.get(Ticket).with_bm25("ann", ["email"]).do()  # ! no property email
client.query.get(Ticket).with_where({"path": ["assignee"], "operator": "Equal", "valueText": "a"})  # ! assignee
client.query.get(Ticket).with_sort({"path": ["assignee"]})  # ! assignee
client.query.get(Ticket).with_additional(["id", "distnce"])  # ! distnce
client.query.aggregate(Ticket).with_group_by_filter(["assignee"]).with_meta_count()  # ! assignee
## an alias
class Hit(BaseModel):
    person: Annotated[str, Field(alias="assignee")]
client.query.get(Ticket).into(Hit)  # ! Hit.person is not a property
client.data_object.create(Hit(assignee="ann"), Ticket)  # ! Hit.person (app.py:17) is written
## nested objects and references
class Meta(BaseModel):
    source: str
class Person(BaseModel):
    mail: str
class New(BaseModel):
    meta: Meta | None
class Hit(BaseModel):
    customer: list[Person]
client.data_object.create(New(meta=None), Ticket)  # ! Meta.source (app.py:17) is written, but Ticket has no property 'meta.
client.query.get(Ticket).into(New)  # ! Meta.source is not a property of TicketMeta
client.query.get(Ticket).into(Hit)  # ! Person.mail is not a property of Customer
"""

RIGHT = """
## names in Python and on the server, additional values, and what is no field
class Meta(BaseModel):
    channel: str = "mail"
class Hit(BaseModel):
    LIMIT: ClassVar[int] = 3
    _seen: bool = False
    uuid: str | None = None
    score: float | None = None
    closed_by: str | None = None
    person: str = Field("ann", alias="owner")
    headline: str | None = pick(Ticket.subject)
    meta: Meta | None = Meta()
client.query.get(Ticket).into(Hit).do()
client.data_object.create(Hit(), Ticket)
client.data_object.update(Hit(closed_by="bob"), Ticket, uuid)
## fields that are not written
class New(BaseModel):
    id: str | None = None
    subject: str = "Printer"
    token: str = Field("x", exclude=True)
class Own(BaseModel):
    title: str = "Printer"
    @pydantic.model_serializer
    def as_row(self):
        return {"subject": self.title}
client.data_object.create(New(), Ticket)
client.data_object.create(Own(), Ticket)
client.data_object.create(Ticket(**Patch().model_dump(exclude={"assignee"})))
## keys that are removed from a dump
def rename(patch: Patch):
    values = patch.model_dump()
    values["owner"] = values.pop("assignee")
    client.data_object.create(Ticket(**values))
def delete(patch: Patch):
    values = patch.model_dump()
    del values["assignee"]
    client.data_object.update(values, Ticket, uuid)
def clean(patch: Patch, names):
    values = patch.model_dump()
    for name in names:
        values.pop(name, None)
    client.data_object.create(values, Ticket)
rename(Patch(assignee="bob")), delete(Patch(assignee="bob")), clean(Patch(assignee="bob"), ["assignee"])
## computed fields that are properties, or are not written
class New(BaseModel):
    @pydantic.computed_field(alias="owner")
    def person(self) -> str:
        return "ann"
class Hit(BaseModel):
    id: str
    subject: str
    @pydantic.computed_field
    def link(self) -> str:
        return "/"
[hit] = client.query.get(Ticket).into(Hit).do()
client.data_object.update(Hit(id=uuid, subject="Toner"), Ticket, uuid)
client.batch.update_objects(Ticket, [Hit(id=uuid, subject="Paper")])
client.data_object.create(New(), Ticket)
## fields of results that the program or another class fills
@dataclasses.dataclass
class Hit:
    subject: str | None = None
    email: str | None = None
    kind: str = "ticket"
    link: str | None = None
    tags: list[str] = dataclasses.field(default_factory=list)
for hit in client.query.get(Ticket).into(Hit).do() + client.query.get(Customer).into(Hit).do():
    hit.link = "/"
## the ways in which a program sets a field of a result
class Linked(BaseModel):
    subject: str | None = None
    a: str | None = None
    def link(self):
        self.a = "/"
class Hit(Linked):
    b: str | None = None
    c: str | None = None
    d: str | None = None
    e: str | None = None
@dataclasses.dataclass
class Row:
    subject: str
    f: str | None = None
    g: str | None = None
def change(result, **values):
    for name, value in values.items():
        setattr(result, name, value)
def decorate(result):
    result.b = "/"
hit, row = client.query.get(Ticket).into(Hit).do()[0], client.query.get(Ticket).into(Row).do()[0]
changes = {"d": "/"}
hit.model_copy(update={"c": "/"}).model_copy(update=changes)
Hit(e="/")
dataclasses.replace(row, f="/")
change(row, g="/")
## models that are validated from attributes
class Card(BaseModel, from_attributes=True):
    uuid: object
    closed_by: str | None
    person: str = Field(alias="owner")
    kind: str = "ticket"
    email: str | None = None
    rank: int | None = None
class Title(BaseModel):
    title: str
    @pydantic.model_validator(mode="before")
    @classmethod
    def of_ticket(cls, ticket):
        return {"title": ticket.subject}
def from_database(row):
    return Card.model_validate(row)
for ticket in client.query.get(Ticket).do():
    Card.model_validate(ticket), Title.model_validate(ticket)
## the clauses of a typed class
client.query.get(Ticket).with_bm25("ann", ["owner^1.5", Ticket.subject.boost(2)]).with_additional("id score").do()
client.query.get(Ticket, Ticket.subject).with_where(Ticket.owner == "ann").with_sort(Ticket.subject.asc()).do()
client.query.aggregate(Ticket).with_group_by_filter([Ticket.owner]).with_fields(Ticket.owner.agg.count).do()
client.query.aggregate(Ticket).with_where({"path": ["owner"], "operator": "Equal", "valueText": "ann"}).with_meta_count().do()
client.query.get(Ticket).with_additional((Ticket.additional.id, Ticket.additional.creation_time)).do()
## columns of an import
@dataclasses.dataclass
class Row:
    key: str
    title: str
    embedding: list[float]
@dataclasses.dataclass
class Exported:
    id: str
    closedBy: str
    vector: list[float]
rows, names = [Row(uuid, "Printer", [1.0])], {"title": "subject"}
client.batch.import_objects(rows, Ticket, uuid="key", vector="embedding", rename={"title": "subject"}, if_exists="replace")
client.batch.import_objects(rows, Ticket, uuid="key", vector="embedding", rename=names)
client.batch.import_objects([Exported(uuid, "bob", [1.0])], Ticket, if_exists="replace")
## dicts with the keys of an import, computed keys, and whole objects
name, ticket = "owner", {"owner": "bob"}
client.data_object.update({"closed_by": "bob", name: "ann", "meta": {"channel": "mail"}}, Ticket, uuid)
client.batch.import_objects([{"id": uuid, "closedBy": "bob", "vector": [1.0], **ticket}], Ticket, if_exists="replace")
client.batch.import_objects([{"title": "Toner"}], Ticket, rename={"title": "subject"})
client.batch.import_objects([{"id": uuid, "class": "Ticket", "properties": ticket}], Ticket, if_exists="replace")
client.batch.update_objects(Ticket, [{"_additional": {"id": uuid}, "owner": None}])
## aliases from a function
class Shouted(BaseModel):
    model_config = ConfigDict(alias_generator=lambda name: name.removeprefix("the_"))
    the_subject: str = "Printer"
class Camel(BaseModel):
    model_config = ConfigDict(alias_generator=to_camel)
    closed_by: str | None = None
client.data_object.create(Shouted(), Ticket)
client.data_object.create(Camel(), Ticket)
client.query.get(Ticket).into(Camel).do()
## a variable that gets another value, and a class by its name
def change(patch: Patch):
    patch = {"owner": patch.assignee}
    client.data_object.update(patch, Ticket, uuid)
change(Patch(assignee="bob"))
client.data_object.create(Patch(), "Draft")
## a silenced finding
client.data_object.update(Patch(subject="Toner"), Ticket, uuid)  # weaviate: ignore
"""


def cases(programs):
    parts = re.split(r"(?m)^## (.*)\n", programs)[1:]
    return [pytest.param(START + "\n" + code, id=name) for name, code in zip(parts[::2], parts[1::2], strict=True)]


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    Path("schema.json").write_text(json.dumps({"classes": CLASSES}))
    Path("models.py").write_text(MODELS)
    yield
    for name in "desk", "models":
        sys.modules.pop(name, None)


def findings(command, code, *options, generate=()):
    codegen(["classes", "--schema=schema.json", "--out=desk.py", *generate])
    Path("app.py").write_text(code)
    finished = command("check", "app.py", *options)
    found = re.findall(r"(?m)^app\.py:(\d+): (.*)", finished.out)
    assert finished.status == bool(found)
    return [(int(line), message) for line, message in found]


@pytest.mark.parametrize("generate", [[], ["--strict"]], ids=["plain", "strict"])
@pytest.mark.parametrize("code", cases(MISTAKES))
def test_an_old_name_is_reported_at_each_call(code, generate, command):
    expected = {number: line.partition("# ! ")[2] for number, line in enumerate(code.split("\n"), 1) if "# ! " in line}

    found = findings(command, code, "--schema=schema.json", generate=generate)

    assert [line for line, _ in found] == list(expected)
    assert [message for line, message in found if expected[line] not in message] == []


@pytest.mark.parametrize("code", cases(RIGHT))
def test_a_program_that_runs_has_no_findings(code, command):
    assert findings(command, code, "--schema=schema.json", generate=["--strict"]) == []

    runpy.run_path("app.py")["client"].close()


@pytest.mark.parametrize(("generate", "count"), [([], 0), (["--strict"], 1)], ids=["plain", "strict"])
@pytest.mark.parametrize("options", [[], ["--schema=server.json"]], ids=["unknown", "known"])
def test_only_a_strict_module_refuses_what_the_server_may_have(options, generate, count, command):
    Path("server.json").write_text(json.dumps({"class": "Ticket", "properties": [text("assignee")]}))
    code = START + "client.data_object.create(Patch(), Ticket)"

    assert len(findings(command, code, *options, generate=generate)) == count


def test_a_query_of_a_typed_class_is_left_to_type_checkers(command):
    assert findings(command, START + "client.query.get(Ticket).with_limit(3).do()") == []

    assert "checked in part: a typed class, which type checkers check" in command("check", "app.py").err


def test_the_named_vectors_of_a_row_are_no_property(command):
    code = START + 'client.batch.update_objects(Ticket, [{"id": uuid, "vectors": {"subject": [1.0]}}])'

    assert findings(command, code, generate=["--strict"]) == []


def test_classes_that_contain_themselves_end_the_search(command):
    code = START + "class A(B): ...\nclass B(A): ...\nC = C | None\ndef f(a: A, c: C):\n"
    code += "    client.data_object.create(a, Ticket)\n    client.data_object.create(c, Ticket)\n"

    assert findings(command, code, "--schema=schema.json") == []
