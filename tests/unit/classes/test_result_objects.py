"""A result class is called once for each row, with converted values, unless it converts a stored value itself."""

import dataclasses
import datetime
import enum
import itertools
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from typing import Annotated, Any, Generic, NamedTuple, TypeVar

import attrs
import pydantic
import pytest
from typing_extensions import TypedDict

import weaviate
from tests.support.paths import SCHEMA
from tests.support.stand_ins import UUID
from tests.typing.typed_library import Article, ArticleDetails, Author
from weaviate.classes import GeoCoordinates
from weaviate.exceptions import QueryTypeError, ResultValueError

LATE_EVENING = datetime.datetime(2024, 1, 1, 23, tzinfo=datetime.timezone(datetime.timedelta(hours=-5)))


class Status(enum.Enum):
    OPEN = "open"
    CLOSED = "closed"
    OTHER = "other"


@pytest.fixture(scope="module")
def client():
    with weaviate.Client(":memory:") as client:
        client.schema.create(SCHEMA)
        ada = Author(name="Ada", lives_at=GeoCoordinates(52.5, 4.25))
        client.data_object.create(ada, uuid=UUID)
        details = ArticleDetails(isbn="9-4", price=19.99)
        client.data_object.create(Article(title="open", details=details, has_authors=[UUID]))
        yield client


@pytest.fixture
def read(client):
    """Return a function that reads a response with the given rows into a result class."""

    def read(result_class, *rows):
        usual = {"title": "open", "wordCount": 1999, "score": 2.675, "publishedAt": LATE_EVENING.isoformat()}
        found = [usual | {"tags": ["open", "closed"]} | row for row in rows or [{}]]
        return client.query.get(Article).into(result_class).rows({"data": {"Get": {"Article": found}}})

    return read


# Each spelling makes a class with these fields, which replaces the value of `name` by `change(value)`.


def with_methods(fields, methods, **options):
    return dataclasses.make_dataclass("Hit", fields.items(), namespace=methods, **options)


def inline(fields, name, change):
    def __post_init__(self):
        if name == "title":
            self.title = change(self.title)
        elif name == "word_count":
            self.word_count = change(self.word_count)
        elif name == "score":
            self.score = change(self.score)
        elif name == "tags":
            self.tags = change(self.tags)
        else:
            self.published_at = change(self.published_at)

    return with_methods(fields, {"__post_init__": __post_init__})


def by_setattr(fields, name, change):
    return with_methods(fields, {"__post_init__": lambda self: setattr(self, name, change(getattr(self, name)))})


def replace(hit, name, change):
    object.__setattr__(hit, name, change(getattr(hit, name)))


def by_function(fields, name, change):
    return with_methods(fields, {"__post_init__": lambda self: replace(self, name, change)}, frozen=True, slots=True)


def by_table(fields, name, change):
    converters = dict.fromkeys(fields, lambda value: value) | {name: change}

    def __post_init__(self):
        vars(self).update({key: convert(vars(self)[key]) for key, convert in converters.items()})

    return with_methods(fields, {"__post_init__": __post_init__})


def by_init(fields, name, change):
    def __init__(self, **values):
        vars(self).update(values | {name: change(values[name])})

    return with_methods(fields, {"__init__": __init__}, init=False)


def beside_init_var(fields, name, change):
    extra = ("convert", dataclasses.InitVar[Any], dataclasses.field(default=change))
    methods = {"__post_init__": lambda self, convert: replace(self, name, convert)}
    return dataclasses.make_dataclass("Hit", [*fields.items(), extra], namespace=methods)


def by_own_setattr(fields, name, change):
    def __setattr__(self, key, value):
        vars(self)[key] = change(value) if key == name else value

    return with_methods(fields, {"__setattr__": __setattr__})


def by_property(fields, name, change):
    kind = with_methods(fields, {})
    setattr(kind, name, property(lambda self: self.kept, lambda self, value: setattr(self, "kept", change(value))))
    return kind


def by_attrs(fields, name, change):
    members = {"__annotations__": fields, "__attrs_post_init__": lambda self: replace(self, name, change)}
    return attrs.frozen(type("Hit", (), members))


def by_attrs_validator(fields, name, change):
    members = {"__annotations__": fields, name: attrs.field(validator=lambda self, *_: replace(self, name, change))}
    return attrs.frozen(type("Hit", (), members))


def by_named_tuple(fields, name, change):
    class Hit(NamedTuple("Base", list(fields.items()))):
        __slots__ = ()

        def __new__(cls, **values):
            return super().__new__(cls, **values | {name: change(values[name])})

    return Hit


SPELLINGS = [
    *(inline, by_setattr, by_function, by_table, by_init, beside_init_var, by_own_setattr, by_property),
    *(by_attrs, by_attrs_validator, by_named_tuple),
]
FIELDS = {"title": Status, "word_count": Decimal, "score": Decimal, "published_at": datetime.date, "tags": list[Status]}
CONVERTED = {
    "title": Status.OPEN,
    "word_count": Decimal(1999),
    "score": Decimal("2.675"),
    "published_at": datetime.date(2024, 1, 1),
    "tags": [Status.OPEN, Status.CLOSED],
}
in_each_spelling = pytest.mark.parametrize("spell", SPELLINGS)


def from_cents(value):
    return Decimal(value) / 100 if isinstance(value, int) else value


def utc_day(value):
    return value.astimezone(datetime.UTC).date() if isinstance(value, datetime.datetime) else value


def parse(text):
    return Status.CLOSED if text == "open" else Status.OTHER


def parse_in_place(texts):
    texts[:] = map(parse, texts)
    return texts


BEHAVIORS = {
    "converts what is not converted yet": ("word_count", from_cents, Decimal("19.99")),
    "takes the day in another zone": ("published_at", utc_day, datetime.date(2024, 1, 2)),
    "converts whatever it gets": ("title", parse, Status.CLOSED),
    "needs the stored value": ("published_at", lambda time: time.date().replace(day=9), datetime.date(2024, 1, 9)),
    "works with both forms": ("score", lambda value: round(Decimal(value), 2), Decimal("2.67")),
    "changes a list in place": ("tags", parse_in_place, [Status.CLOSED, Status.OTHER]),
    "needs the converted value": ("word_count", lambda value: value.scaleb(-2), Decimal("19.99")),
    "keeps the value": ("score", lambda value: value, Decimal("2.675")),
    "only reads a member": ("title", lambda status: status.name and status, Status.OPEN),
}


@in_each_spelling
@pytest.mark.parametrize(("name", "change", "expected"), BEHAVIORS.values(), ids=BEHAVIORS)
def test_the_spelling_of_a_class_does_not_matter(read, spell, name, change, expected):
    for hit in read(spell(FIELDS, name, change), {}, {}):
        assert repr({key: getattr(hit, key) for key in FIELDS}) == repr(CONVERTED | {name: expected})


@in_each_spelling
def test_what_a_class_makes_of_a_stored_value_gets_the_type_of_the_annotation(read, spell):
    (hit,) = read(spell(FIELDS, "word_count", lambda cents: cents / 100))

    assert repr(hit.word_count) == "Decimal('19.99')"


@in_each_spelling
@pytest.mark.parametrize(
    ("change", "expected"),
    [
        (from_cents, {None: None, 500: "5", 0: "0"}),
        (lambda value: Decimal(value) / 100 if value > 1000 else value, {5: "5", 1999: "19.99", 7: "7"}),
        (lambda value: from_cents(value) if value else value, {0: "0", -5: "-0.05", 1999: "19.99"}),
    ],
    ids=["by type", "by size", "unless zero"],
)
def test_a_row_does_not_depend_on_the_rows_before_it(read, spell, change, expected):
    kind = spell({"word_count": Decimal | None, "title": Status}, "word_count", change)

    for order in itertools.permutations(expected):
        hits = read(kind, *({"wordCount": cents} for cents in order))
        assert [hit.word_count for hit in hits] == [expected[cents] and Decimal(expected[cents]) for cents in order]


@in_each_spelling
def test_a_converted_value_does_not_evade_a_check_of_the_stored_one(read, spell):
    def checked(value):
        if isinstance(value, int) and value < 100:
            raise ValueError("too cheap")
        return from_cents(value)

    with pytest.raises(ResultValueError, match="too cheap"):
        read(spell(FIELDS, "word_count", checked), *({"wordCount": cents} for cents in (500, 13)))


@in_each_spelling
@pytest.mark.parametrize(("name", "change"), [each[:2] for each in BEHAVIORS.values()], ids=BEHAVIORS)
def test_a_query_makes_at_most_one_extra_call(read, spell, name, change):
    def extra_calls(count):
        calls = []
        kind = spell(FIELDS, name, lambda value: calls.append(value) or change(value))
        read(kind, *({"wordCount": 1 + number} for number in range(count)))
        return len(calls) - count

    assert extra_calls(20) == extra_calls(1) <= 1


@in_each_spelling
def test_a_class_that_keeps_its_values_is_called_once_for_each_row(read, spell):
    calls = []
    kind = spell({"title": Status, "score": Decimal, "tags": list[Status]}, "title", lambda x: calls.append(x) or x)

    read(kind, {}, {"title": "closed", "tags": []}, {"score": -1.5})

    assert calls == [Status.OPEN, Status.CLOSED, Status.OPEN]


@pytest.mark.parametrize(
    "tidy", [lambda tags: list(dict.fromkeys(tags)), lambda tags: [tag for tag in tags if tag is Status.CLOSED]]
)
@pytest.mark.parametrize(("convert", "amount"), [(abs, "1999"), (from_cents, "19.99")])
def test_a_class_that_tidies_a_field_computes_with_converted_values(read, tidy, convert, amount):
    @dataclasses.dataclass
    class Hit:
        tags: list[Status]
        score: Decimal
        word_count: Decimal

        def __post_init__(self):
            self.tags, self.score, self.word_count = tidy(self.tags), abs(self.score), convert(self.word_count)
            self.is_public, self.total = Status.CLOSED not in self.tags, self.score * 3

    for hit in read(Hit, {"score": 1.1}, {"score": -1.1}):
        assert (hit.is_public, hit.total, hit.word_count) == (False, Decimal("3.3"), Decimal(amount))


def test_a_class_that_overrides_a_member_in_one_row_sees_members_in_the_others(read):
    @dataclasses.dataclass
    class Hit:
        title: Status
        word_count: int

        def __post_init__(self):
            if not self.word_count:
                self.title = Status.CLOSED
            self.is_open = self.title is Status.OPEN

    assert [hit.is_open for hit in read(Hit, {"wordCount": 0}, {}, {})] == [False, True, True]


def test_a_class_that_reads_a_field_before_it_converts_it_gives_equal_rows_one_result(read):
    @dataclasses.dataclass
    class Hit:
        tags: list[Status]

        def __post_init__(self):
            self.is_public = "closed" not in self.tags
            self.tags = [Status(tag) for tag in self.tags]

    assert [hit.is_public for hit in read(Hit, {}, {})] == [False, False]


def test_a_class_that_overrides_an_amount_or_a_day_in_some_rows_sees_converted_values_in_the_others(read):
    @dataclasses.dataclass
    class Hit:
        word_count: Decimal
        published_at: datetime.date

        def __post_init__(self):
            if self.word_count > 1000:
                self.word_count, self.published_at = Decimal(1000), datetime.date.min
            self.label = f"{self.word_count / 10!r} {self.published_at}"

    hits = read(Hit, *({"wordCount": amount} for amount in (1999, 2999, 11, 1999, 11)))

    assert hits[2].label == hits[4].label == "Decimal('1.1') 2024-01-01"


def test_a_class_that_refuses_duplicates_keeps_its_first_object(read):
    registry = {}

    @dataclasses.dataclass
    class Hit:
        word_count: Decimal

        def __post_init__(self):
            if registry.setdefault(self.word_count, self) is not self:
                raise ValueError("duplicate")

    assert read(Hit, {}, {"wordCount": 5}) == list(registry.values())


def test_a_class_may_fail_for_several_converted_values(read):
    @dataclasses.dataclass
    class Hit:
        published_at: datetime.date
        title: Status

        def __post_init__(self):
            self.published_at, self.title = self.published_at.date(), Status[self.title.upper()]

    assert [hit.title for hit in read(Hit, {}, {"title": "closed"})] == [Status.OPEN, Status.CLOSED]


def test_a_field_that_is_none_in_the_first_row_gets_the_right_form_later(read):
    @dataclasses.dataclass
    class Hit:
        title: Status
        word_count: Decimal | None
        published_at: datetime.date | None

        def __post_init__(self):
            self.title, self.word_count = parse(self.title), from_cents(self.word_count)
            self.day = str(self.published_at)

    hits = read(Hit, {"wordCount": None, "publishedAt": None}, {}, {})

    assert [(str(hit.word_count), hit.day) for hit in hits[1:]] == [("19.99", "2024-01-01")] * 2


class Mapped(Generic[TypeVar("T")]):
    """As in SQLAlchemy, only a subclass is a descriptor."""


class Column(Mapped):
    def __get__(self, instance, owner):
        return self if instance is None else instance.kept

    def __set__(self, instance, value):
        instance.kept = value


@pytest.mark.parametrize("annotation", [Mapped[str], Column])
def test_a_descriptor_takes_the_value_as_it_is(read, annotation):
    kind = with_methods({"title": annotation}, {})
    kind.title = Column()

    assert read(kind)[0].title == "open"


@pytest.mark.parametrize("define", [dataclasses.dataclass, dataclasses.dataclass(frozen=True, slots=True)])
def test_a_class_without_code_is_called_once_for_each_row(read, define):
    numbers = itertools.count()

    @define
    class Hit:
        title: Status
        number: int = dataclasses.field(default_factory=numbers.__next__)

    assert [hit.number for hit in read(Hit, {}, {})] == [0, 1]


def test_a_field_that_is_only_read_arrives_converted(read):
    @dataclasses.dataclass
    class Hit:
        title: Status
        score: Decimal

        def __post_init__(self):
            self.is_open, self.twice = self.title is Status.OPEN, self.score * 2

    hits = read(Hit, {"title": "closed"}, {}, {})

    assert [(hit.is_open, hit.twice) for hit in hits] == [(each, Decimal("5.35")) for each in (False, True, True)]


def test_validators_of_attrs_see_converted_values(read):
    @attrs.define
    class Hit:
        title: Status = attrs.field(validator=attrs.validators.in_([Status.OPEN]))
        score: Decimal = attrs.field(validator=attrs.validators.instance_of(Decimal))

    assert read(Hit) == [Hit(Status.OPEN, Decimal("2.675"))]
    with pytest.raises(ResultValueError, match="'title' must be in"):
        read(Hit, {}, {"title": "closed"})


def test_a_class_may_need_some_values_stored_and_others_converted(read):
    @dataclasses.dataclass
    class Hit:
        title: Status
        word_count: Decimal
        published_at: datetime.date
        score: Decimal

        def __post_init__(self):
            self.label = f"{self.title.name} {self.score.normalize()}"
            self.published_at = self.published_at.astimezone(datetime.UTC).date()
            self.word_count = from_cents(self.word_count)

    for hit in read(Hit, {}, {}):
        assert (hit.label, hit.published_at.day, hit.word_count) == ("OPEN 2.675", 2, Decimal("19.99"))


def test_another_field_may_decide_whether_a_field_is_replaced(read):
    @dataclasses.dataclass
    class Hit:
        title: Status
        word_count: Decimal | int

        def __post_init__(self):
            if self.title is not Status.CLOSED:
                self.word_count = from_cents(self.word_count)

    hits = read(Hit, {"title": "closed"}, {}, {"title": "closed"})

    assert [str(hit.word_count) for hit in hits] == ["1999", "19.99", "1999"]


def test_a_class_that_can_only_read_the_stored_value_gets_it(read):
    @dataclasses.dataclass(frozen=True)
    class Hit:
        published_at: datetime.date

        def __post_init__(self):
            object.__setattr__(self, "hour", self.published_at.hour)

    assert [vars(hit) for hit in read(Hit, {}, {})] == [{"published_at": datetime.date(2024, 1, 1), "hour": 23}] * 2


def test_a_field_whose_annotation_has_the_stored_type_always_gets_the_stored_value(read):
    kind = by_setattr({"word_count": Decimal | int}, "word_count", lambda x: from_cents(x) if x > 1000 else x)

    assert [hit.word_count for hit in read(kind, {"wordCount": 5}, {})] == [5, Decimal("19.99")]


def test_threads_share_a_class(read):
    kind = by_function({"word_count": Decimal | None, "title": Status}, "word_count", from_cents)

    with ThreadPoolExecutor(4) as pool:
        results = pool.map(lambda cents: read(kind, *[{"wordCount": cents}] * 20), [None, 500] * 8)

    assert [{hit.word_count for hit in hits} for hits in results] == [{None}, {Decimal(5)}] * 8


# Nested objects


class Code(TypedDict):
    code: str


class Isbn(TypedDict):
    isbn: str


class IsbnTuple(NamedTuple):
    isbn: str


@dataclasses.dataclass
class Priced:
    price: float


@dataclasses.dataclass
class Writer:
    name: str


def by_validator(fields, name, change):
    return pydantic.create_model("Hit", **{name: Annotated[fields[name], pydantic.BeforeValidator(change)]})


def by_model_validator(fields, name, change):
    validator = pydantic.model_validator(mode="before")(lambda values: {name: change(values[name])})
    return pydantic.create_model("Hit", __validators__={"change": validator}, **fields)


@pytest.mark.parametrize("spell", [by_function, by_init, by_attrs, by_validator, by_model_validator])
@pytest.mark.parametrize(
    ("name", "annotation", "change", "expected"),
    [
        ("details", Code, lambda details: {"code": details.isbn}, {"code": "9-4"}),
        ("details", Isbn, lambda details: {"isbn": str(details.to_dict()["price"])}, {"isbn": "19.99"}),
        ("details", IsbnTuple, lambda details: IsbnTuple(str(details.price)), IsbnTuple("19.99")),
        ("details", Isbn, lambda details: {"isbn": details["isbn"] + "!"}, {"isbn": "9-4!"}),
        ("details", Isbn, lambda details: details, {"isbn": "9-4"}),
        ("has_authors", list[Code], lambda authors: [{"code": str(each.uuid)} for each in authors], [{"code": UUID}]),
    ],
)
def test_a_class_may_fill_a_typed_dict_itself(client, spell, name, annotation, change, expected):
    (hit,) = client.query.get(Article).into(spell({name: annotation}, name, change)).do()

    assert getattr(hit, name) == expected


def test_a_class_may_fill_an_abstract_collection_or_coordinates_itself(client):
    @dataclasses.dataclass
    class Place:
        latitude: float

    writers = by_init({"has_authors": Iterable[Writer]}, "has_authors", lambda x: [Writer(str(x[0].uuid))])
    places = by_init({"lives_at": Place}, "lives_at", lambda point: Place(point.longitude))

    assert client.query.get(Article).into(writers).do()[0].has_authors == [Writer(UUID)]
    assert client.query.get(Author).into(places).do()[0].lives_at == Place(4.25)


@pytest.mark.parametrize("authors", [None, []])
def test_a_missing_reference_is_none_for_a_class_with_code(read, authors):
    kind = by_init({"has_authors": TypedDict("Name", {"name": str}) | None}, "has_authors", lambda author: author)

    assert read(kind, {"hasAuthors": authors})[0].has_authors is None


def test_a_key_without_a_property_is_an_error_if_the_class_does_not_fill_it(client):
    articles = client.query.get(Article)

    for plain in with_methods({"details": Code}, {}), pydantic.create_model("Hit", details=Code):
        with pytest.raises(QueryTypeError, match=r"Code\.code is not a property"):
            articles.into(plain)
    with pytest.raises(ResultValueError, match=r"Code\.code is not a property"):
        articles.into(by_init({"details": Code}, "details", lambda details: details)).do()


def test_an_extra_call_does_not_change_a_nested_object_twice(client):
    @dataclasses.dataclass
    class Hit:
        title: Status
        details: Priced

        def __post_init__(self):
            self.details.price *= 2

    assert client.query.get(Article).into(Hit).do()[0].details.price == 39.98


def test_a_nested_class_converts_its_own_fields(client):
    inner = by_function({"isbn": str, "price": Decimal}, "price", lambda price: Decimal(price.hex()[2:5]))
    outer = by_function({"title": Status, "details": inner}, "title", parse)

    (hit,) = client.query.get(Article).into(outer).do()

    assert (hit.title, hit.details.price) == (Status.CLOSED, Decimal("1.3"))
