"""`into` gives each field the type of its annotation, or raises."""

import dataclasses
import datetime
import enum
import typing
import uuid
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from pathlib import Path
from typing import Annotated, Any, Literal, NamedTuple, NewType, NotRequired, Protocol, TypedDict, TypeVar

import attrs
import pydantic
import pytest
import typing_extensions

import weaviate
from tests.support.paths import SCHEMA
from tests.support.stand_ins import UUID
from tests.typing.typed_library import Article, ArticleChapters, ArticleDetails, Author
from weaviate.classes import GeoCoordinates, pick, require
from weaviate.exceptions import QueryTypeError, ResultValueError

LATE_EVENING = datetime.datetime(2024, 1, 1, 23, tzinfo=datetime.timezone(datetime.timedelta(hours=-5)))
DAY = datetime.date(2024, 1, 1)


class Status(enum.Enum):
    OPEN = "open"
    CLOSED = "closed"


class Size(enum.IntEnum):
    SMALL = 3


class Slug(str):
    __slots__ = ()


class HasUpper(Protocol):
    def upper(self) -> str: ...


T = TypeVar("T")
U = TypeVar("U")


@typing.runtime_checkable
class Nested(Protocol[T]):
    """Like the protocols in numpy's `ArrayLike`, its argument is not the type of its items."""

    def __len__(self) -> int: ...


Maybe = typing_extensions.TypeAliasType("Maybe", T | None, type_params=(T,))
Same = typing_extensions.TypeAliasType("Same", T, type_params=(T,))
Swapped = typing_extensions.TypeAliasType("Swapped", tuple[U, T], type_params=(T, U))
Title = NewType("Title", str)
MaybeStatus = typing_extensions.TypeAliasType("MaybeStatus", Status | None)

KINDS = {
    "dataclass": lambda name, annotation: dataclasses.make_dataclass("Hit", [(name, annotation)], frozen=True),
    "attrs": lambda name, annotation: attrs.define(type("Hit", (), {"__annotations__": {name: annotation}})),
    "NamedTuple": lambda name, annotation: NamedTuple("Hit", [(name, annotation)]),
    "TypedDict": lambda name, annotation: TypedDict("Hit", {name: annotation}),
}


@pytest.fixture(scope="module")
def articles():
    """A query for one article. No test changes it."""
    with weaviate.Client(":memory:") as client:
        client.schema.create(SCHEMA)
        ada = Author(name="closed")
        client.data_object.create(ada)
        article = Article(title="open", word_count=3, score=416.0, published_at=LATE_EVENING, has_authors=[ada])
        article.tags, article.chapters = ["open", "closed"], [ArticleChapters(first_page=3)]
        article.details = ArticleDetails(isbn="19.90", price=19.99)
        client.data_object.create(article, uuid=UUID)
        yield client.query.get(Article)


def value_of(articles, define, name, annotation):
    (hit,) = articles.into(define(name, annotation)).do()
    return hit[name] if isinstance(hit, dict) else getattr(hit, name)


@pytest.mark.parametrize("define", KINDS.values(), ids=KINDS)
@pytest.mark.parametrize(
    ("name", "annotation", "expected"),
    [
        ("title", Status, Status.OPEN),
        ("title", Status | None, Status.OPEN),
        ("title", MaybeStatus, Status.OPEN),
        ("title", Annotated[Status, []], Status.OPEN),
        ("title", Literal["open", "closed"], "open"),
        ("title", Literal[Status.OPEN], Status.OPEN),
        ("title", Decimal | Status, Status.OPEN),
        ("word_count", Size, Size.SMALL),
        ("word_count", Decimal, Decimal(3)),
        ("score", int, 416),
        ("score", Literal[416], 416),
        ("published_at", datetime.date, DAY),
        ("tags", list[Status], [Status.OPEN, Status.CLOSED]),
        ("tags", Sequence[Status] | None, [Status.OPEN, Status.CLOSED]),
        ("tags", Iterable[Status], [Status.OPEN, Status.CLOSED]),
        ("tags", tuple[str, Status], ("open", Status.CLOSED)),
        ("score", Maybe[Decimal], Decimal("416.0")),
        ("title", Same[Maybe[Status]], Status.OPEN),
        ("tags", Swapped[Status, str], ("open", Status.CLOSED)),
        ("body", MaybeStatus, None),
        ("body", Literal["open", None], None),
    ],
)
def test_a_value_is_converted_to_its_annotation(articles, define, name, annotation, expected):
    assert repr(value_of(articles, define, name, annotation)) == repr(expected)


@pytest.mark.parametrize(
    ("name", "annotation", "expected"),
    [
        ("title", Any, "open"),
        ("title", object, "open"),
        ("title", Title, "open"),
        ("title", typing.LiteralString, "open"),
        ("title", TypeVar("T"), "open"),
        ("title", typing_extensions.TypeAliasType("Later", "OnlyForCheckers"), "open"),  # noqa: F821
        ("title", pydantic.EmailStr, "open"),
        ("published_at", pydantic.AwareDatetime, LATE_EVENING),
        ("title", HasUpper, "open"),
        ("title", Status | str, "open"),
        ("title", str | list[str], "open"),
        ("word_count", float, 3),
        ("score", int | float, 416.0),
        ("published_at", datetime.date | datetime.datetime, LATE_EVENING),
        ("tags", list, ["open", "closed"]),
        ("tags", Any, ["open", "closed"]),
        ("tags", Nested[int], ["open", "closed"]),
        ("tags", tuple[str, str, *tuple[str, ...]], ("open", "closed")),
        ("title", Maybe, "open"),
        ("score", complex, 416.0),
        ("tags", tuple[Title, ...], ("open", "closed")),
        ("id", NewType("ArticleId", uuid.UUID), uuid.UUID(UUID)),
    ],
)
def test_a_value_that_fits_stays_as_it_is(articles, name, annotation, expected):
    assert repr(value_of(articles, KINDS["dataclass"], name, annotation)) == repr(expected)


def test_a_subclass_of_str_and_typed_objects_are_what_the_annotation_says(articles):
    define = KINDS["dataclass"]

    assert type(value_of(articles, define, "title", Slug)) is Slug
    assert value_of(articles, define, "details", ArticleDetails).price == 19.99
    assert type(value_of(articles, define, "has_authors", list[Author])[0]) is Author
    assert value_of(articles, define, "details", Mapping[str, Any])["isbn"] == "19.90"


@pytest.mark.parametrize("define", KINDS.values(), ids=KINDS)
@pytest.mark.parametrize(
    ("name", "annotation", "message"),
    [
        ("title", Size, "is Size, but the value is 'open'"),
        ("title", Literal["closed"], r"is Literal\['closed'\], but the value is 'open'"),
        ("title", Decimal | None, "is Decimal, but the value is 'open'"),
        ("title", datetime.date, "is date, but the value is 'open'"),
        ("title", Path, "is Path, but the value is 'open'"),
        ("title", NewType("Count", int), "is int, but the value is 'open'"),
        ("word_count", bool, "is bool, but the value is 3"),
        ("tags", list[Literal["open"]], r"is Literal\['open'\], but the value is 'closed'"),
        ("tags", tuple[str, str, str], r"is tuple\[str, str, str\]"),
        ("tags", Status, "is Status, but the value is"),
        ("details", Author, "is Author, but the value is ArticleDetails"),
    ],
)
def test_a_value_that_cannot_be_converted_is_an_error(articles, define, name, annotation, message):
    with pytest.raises(ResultValueError, match=rf"Article {UUID} does not fit Hit: Hit\.{name} {message}"):
        value_of(articles, define, name, annotation)


@pytest.mark.parametrize("score", [0.5, 2.0**53 + 2], ids=["a fraction", "rounded by the server"])
def test_only_an_exact_whole_number_is_an_int(client, score):
    client.schema.create(SCHEMA)
    client.data_object.create(Article(score=score))

    with pytest.raises(ResultValueError, match=r"Hit\.score is int"):
        value_of(client.query.get(Article), KINDS["dataclass"], "score", int)


class Price(TypedDict):
    price: Decimal
    isbn: Decimal


class Chapter(NamedTuple):
    first_page: Size


@dataclasses.dataclass
class Writer:
    name: Status


class Row(TypedDict):
    details: Price | None
    chapters: list[Chapter]
    has_authors: list[Writer]
    body: str | None
    cover: "NotRequired[bytes]"
    score: typing_extensions.ReadOnly[NotRequired[int]]
    own_note: NotRequired[str]


def test_result_classes_of_all_kinds_can_be_nested(articles):
    (row,) = articles.into(Row).do()

    assert row == {
        "details": {"price": Decimal("19.99"), "isbn": Decimal("19.90")},
        "chapters": [Chapter(Size.SMALL)],
        "has_authors": [Writer(Status.CLOSED)],
        "body": None,
        "score": 416,
    }
    assert row["chapters"][0].first_page is Size.SMALL


def test_a_required_key_needs_a_property_and_a_value(articles):
    with pytest.raises(QueryTypeError, match=r"Hit\.titel is not a property of Article, did you mean 'title'"):
        articles.into(KINDS["TypedDict"]("titel", str))
    with pytest.raises(ResultValueError, match=r"Hit\.body is required"):
        articles.into(KINDS["TypedDict"]("body", str)).do()


def test_a_named_tuple_takes_defaults_and_choices(articles):
    class Hit(NamedTuple):
        note: str = "own"
        headline: Status = require(Article.title)
        text: str | None = pick(Article.body)

    assert articles.into(Hit).do() == [Hit("own", Status.OPEN, None)]


def test_a_class_may_convert_values_itself(articles):
    @dataclasses.dataclass
    class Hit:
        title: Path
        published_at: datetime.date

        def __post_init__(self):
            self.title = Path(self.title)
            self.published_at = self.published_at.date()

    @attrs.define
    class Converted:
        title: Status = attrs.field(converter=lambda text: Status[text.upper()])

    assert vars(articles.into(Hit).do()[0]) == {"title": Path("open"), "published_at": DAY}
    assert articles.into(Converted).do()[0].title is Status.OPEN


def test_post_init_sees_converted_values_and_may_reject_them(articles):
    @dataclasses.dataclass
    class Hit:
        title: Status

        def __post_init__(self):
            if self.title is Status.OPEN:
                raise ValueError("still open")

    with pytest.raises(ResultValueError, match="does not fit Hit: still open"):
        articles.into(Hit).do()


@pytest.mark.parametrize("define", [dataclasses.dataclass(frozen=True), attrs.frozen], ids=["dataclass", "attrs"])
def test_a_field_that_post_init_assigns_gets_the_stored_value(articles, define):
    calls = []

    @define
    class Hit:
        title: Status
        published_at: datetime.date

        def __post_init__(self):
            calls.append(self.title)
            self.use_utc()

        __attrs_post_init__ = __post_init__

        def use_utc(self):
            if isinstance(self.published_at, datetime.datetime):
                object.__setattr__(self, "published_at", self.published_at.astimezone(datetime.UTC).date())

    assert articles.into(Hit).do()[0].published_at == datetime.date(2024, 1, 2)
    assert calls == [Status.OPEN, Status.OPEN]  # the second call has the stored time


def test_post_init_may_adjust_a_converted_value(articles):
    @dataclasses.dataclass
    class Hit:
        score: Decimal

        def __post_init__(self):
            self.score = self.score.quantize(Decimal("0.01"))

    assert str(articles.into(Hit).do()[0].score) == "416.00"


def test_the_error_of_a_class_that_converts_values_itself_is_reported(articles):
    @dataclasses.dataclass
    class Hit:
        title: Path

        def __post_init__(self):
            self.title = Path(self.title).relative_to("/srv")

    with pytest.raises(ResultValueError, match="does not fit Hit: 'open' is not in the subpath"):
        articles.into(Hit).do()


def test_an_abstract_collection_takes_result_classes(articles):
    assert value_of(articles, KINDS["dataclass"], "has_authors", Iterable[Writer]) == [Writer(Status.CLOSED)]


def test_coordinates_fill_a_result_class():
    @dataclasses.dataclass
    class Place:
        latitude: float
        longitude: Decimal

    with weaviate.Client(":memory:") as client:
        client.schema.create(SCHEMA)
        client.data_object.create(Author(lives_at=GeoCoordinates(52.5, 4.25)))

        place = value_of(client.query.get(Author), KINDS["dataclass"], "lives_at", Place)

    assert repr(place) == repr(Place(52.5, Decimal("4.25")))
