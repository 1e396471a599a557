"""A member of an `Enum` is the same key as its value, and finds the object that 0.25.0 stored for it."""

from enum import Enum, Flag, IntEnum, StrEnum
from uuid import UUID

import pytest

from tests.support.tools import generated_module
from tests.unit.files.inputs import update, written
from weaviate.util import generate_uuid5, key_uuid

TEXTS = {"FREE": "free", "PRO": "pro", "TEAM": "team"}
NUMBERS = {"FREE": 1, "PRO": 2, "TEAM": 4}
PLANS = {
    "Enum of texts": Enum("Plan", TEXTS),
    "str and Enum": Enum("Plan", TEXTS, type=str),
    "StrEnum": StrEnum("Plan", TEXTS),
    "Enum of numbers": Enum("Plan", NUMBERS),
    "int and Enum": Enum("Plan", NUMBERS, type=int),
    "IntEnum": IntEnum("Plan", NUMBERS),
    "Flag": Flag("Plan", NUMBERS),
}
each_enum = pytest.mark.parametrize("plans", PLANS.values(), ids=PLANS)
CALLS = {
    "import": lambda books, rows: books.load(rows, uuid="plan"),
    "import's sync": lambda books, rows: books.load(rows, uuid="plan", delete_missing="all"),
    "update": lambda books, rows: update(books, rows, uuid="plan"),
    "upsert": lambda books, rows: update(books, rows, uuid="plan", upsert=True),
    "sync": lambda books, rows: update(books, rows, uuid="plan", upsert=True, delete_missing="all"),
}


def source(books, plans, form):
    model = None
    if form == "typed":
        model = generated_module(books.folder / "plan_books.py", books.client.schema.get()).Book
    return written([{"plan": plan, "note": "new"} for plan in plans], form, books.folder, model)


def store_under_former_uuids(books, plans):
    books.create(plan="text" if isinstance(plans.PRO.value, str) else "int", note="text")
    return [
        books.client.data_object.create({"plan": plan.value, "note": "old"}, "Book", generate_uuid5(plan, "Book"))
        for plan in plans
    ]


def notes(books):
    return {uuid: item["properties"]["note"] for uuid, item in books.objects().items()}


@each_enum
@pytest.mark.parametrize("form", ["dicts", "generator", "dataclass", "pydantic", "pandas"])
def test_a_member_gives_the_uuid_of_its_value(books, plans, form):
    books.load(source(books, plans, form), uuid="plan")

    assert books.objects().keys() == {generate_uuid5(plan.value, "Book") for plan in plans}
    assert books.objects().keys() == {key_uuid("Book", plan) for plan in plans}
    assert books.column("plan") == [plan.value for plan in plans]


@each_enum
def test_a_member_in_a_compound_key_counts_as_its_value(books, plans):
    books.load([{"plan": plans.PRO, "seat": 7}], uuid=["plan", "seat"])

    assert list(books.objects()) == [key_uuid("Book", plans.PRO, 7)] == [key_uuid("Book", plans.PRO.value, 7)]


def test_a_member_whose_value_is_a_uuid_gives_that_uuid(books):
    (member,) = Enum("Plan", {"PRO": UUID(int=7)})

    books.load([{"plan": member}], uuid="plan")

    assert list(books.objects()) == [key_uuid("Book", member)] == [str(member.value)]


@pytest.mark.parametrize("call", CALLS.values(), ids=CALLS)
@pytest.mark.parametrize(
    ("kind", "form"),
    [
        *((kind, form) for kind in ("Enum of texts", "Flag") for form in ("dicts", "generator", "dataclass")),
        *((kind, form) for kind in ("str and Enum", "int and Enum") for form in ("dicts", "generator", "pydantic")),
        ("str and Enum", "typed"),
    ],
)
def test_a_member_finds_the_object_under_its_former_uuid(books, kind, form, call, caplog):
    uuids = store_under_former_uuids(books, PLANS[kind])

    call(books, source(books, PLANS[kind], form))

    assert notes(books) == dict.fromkeys(uuids, "new")
    assert "not derived" not in caplog.text


def test_the_objects_of_other_members_are_not_taken_for_strays(books, caplog):
    plans = PLANS["str and Enum"]
    free, pro, team = store_under_former_uuids(books, plans)

    update(books, source(books, [plans.PRO], "dicts"), uuid="plan", upsert=True)

    assert notes(books) == {free: "old", pro: "new", team: "old"}
    assert "not derived" not in caplog.text


def test_the_text_of_a_member_gives_its_former_uuid(books):
    plans = PLANS["str and Enum"]

    assert store_under_former_uuids(books, plans) == [key_uuid("Book", str(plan)) for plan in plans]
