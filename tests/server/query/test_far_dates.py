"""A range of dates reaches what it means beside dates before 1678 or after 2261, which overflow in the server's index."""

from datetime import UTC, date, datetime, timedelta

import pytest

from tests.support.definitions import prop, uid
from tests.support.expiring_classes import typed
from tests.support.servers import NEWEST
from weaviate.exceptions import QueryValueError
from weaviate.local import ProductionWarning

pytestmark = [
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
    pytest.mark.filterwarnings("ignore:.* has a date"),
]

ALWAYS, PAST, FUTURE, NEVER = date.min, date(2020, 1, 1), date(2050, 1, 1), date.max
TODAY = datetime(2030, 1, 1, tzinfo=UTC)
HIDDEN = date(2500, 1, 1)
"""It overflows to a day in 1915, where no lookup by the index tells it from real dates."""


@pytest.fixture
def make_passes(client, make_class):
    def make(*rows, **settings):
        name = make_class(prop("n", "int"), prop("until", "date"), prop("days", "date[]"), **settings)
        client.schema.property.create(name, prop("owners", name))
        for n, row in enumerate(rows):
            row["owners"] = [{"beacon": f"weaviate://localhost/{name}/{uid(each)}"} for each in row.get("owners", ())]
            row |= {"id": uid(n), "n": n}
        client.with_options(accept=["far-date"]).batch.import_objects(
            [{key: value for key, value in row.items() if value or key == "n"} for row in rows], name
        )
        return typed(client.schema.get(name))

    return make


def until(*dates):
    return [{"until": each} for each in dates]


def found(client, model, where):
    return sorted(each.n for each in client.query.get(model, [model.n]).with_where(where).do())


def deleted(client, model, where):
    before = {each.n for each in client.data_object.iterate(model)}
    client.batch.delete_objects(model, where)
    return sorted(before - {each.n for each in client.data_object.iterate(model)})


each_call = pytest.mark.parametrize("reached", [found, deleted])


@each_call
def test_what_is_valid_for_ever_has_not_expired(client, make_passes, reached):
    model = make_passes(*until(ALWAYS, PAST, FUTURE, NEVER, None))

    assert reached(client, model, model.until < TODAY) == [0, 1]
    assert reached(client, model, model.until > TODAY) == [2, 3]


def test_the_year_0_is_before_all_others(client, make_passes):
    model = make_passes(*until("0000-01-01T00:00:00Z", PAST))

    assert client.query.get(model).with_where(model.until < date.min).count() == 1
    assert client.batch.delete_objects(model, model.until > date.min)["results"]["successful"] == 1


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")  # which warns of every such sort
def test_a_range_is_sorted_by_the_real_dates(client, make_passes):
    model = make_passes(*until(FUTURE, NEVER, PAST))
    query = client.query.get(model).with_where(model.until > PAST).with_sort(model.until.desc())

    assert [each.n for each in query.with_limit(1).do()] == [1]


@each_call
def test_the_last_date_is_an_open_end_that_only_itself_reaches(client, make_passes, reached):
    model = make_passes(*until(PAST, FUTURE, NEVER))

    assert found(client, model, model.until <= date.max) == [0, 1, 2]
    assert reached(client, model, model.until < date.max) == [0, 1]
    assert reached(client, model, model.until == date.max) == [2]


@each_call
def test_a_date_is_its_midnight_in_utc(client, make_passes, reached):
    midnight = datetime(2024, 3, 31, tzinfo=UTC)
    model = make_passes(*until(midnight, midnight + timedelta(hours=12)))

    assert reached(client, model, model.until <= midnight.date()) == [0]


@each_call
def test_a_list_matches_by_its_other_dates(client, make_passes, reached):
    model = make_passes({"days": [NEVER]}, {"days": [PAST, NEVER]}, {"days": [NEVER, FUTURE]}, {"days": [PAST]})

    assert reached(client, model, model.days < TODAY) == [1, 3]


@each_call
def test_a_reference_matches_by_the_real_dates_of_its_targets(client, make_passes, back_end, reached):
    model = make_passes(*until(PAST, FUTURE, NEVER), *({"owners": each} for each in ([0], [2], [0, 2], [1, 2])))
    owner = model.owners.on(model)

    assert found(client, model, owner.until > TODAY) == [4, 5, 6]
    if back_end.version >= "1.33":
        assert reached(client, model, owner.until < TODAY) == [3, 5]
    else:
        with pytest.raises(QueryValueError, match=r"it has 9999-12-31T00:00:00Z, which only Weaviate 1\.33"):
            reached(client, model, owner.until < TODAY)


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize("matches", [1, 150])
@pytest.mark.parametrize("name", ["until", "days"])
def test_a_delete_spares_a_far_date_that_looks_like_a_usual_one(client, make_passes, name, matches):
    dates = [*[PAST] * matches, HIDDEN, date(1400, 1, 1), NEVER]
    model = make_passes(*({name: each if name == "until" else [each]} for each in dates))
    value = getattr(model, name)

    assert deleted(client, model, (value > date(1900, 1, 1)) & (value < TODAY)) == [*range(matches)]


def test_a_range_beside_very_many_far_dates_is_refused(client, make_passes, back_end):
    model = make_passes(*until(PAST, *(NEVER - timedelta(days) for days in range(101))))

    if back_end.is_local:
        assert deleted(client, model, model.until < TODAY) == [0]
    else:
        with pytest.raises(QueryValueError, match=r"the range on until .* more than 100 of them"):
            client.batch.delete_objects(model, model.until < TODAY)
        assert client.query.get(model).count() == 102


def test_a_text_that_looks_like_a_far_date_is_compared_as_a_text(client, make_class):
    name = make_class(prop("until", "text", tokenization="field"))
    rows = until("3000-01-01T00:00:00Z", "9999-12-31T00:00:00Z")
    client.with_options(accept=["far-date"]).batch.import_objects(rows, name)
    where = {"path": ["until"], "operator": "LessThan", "valueText": "9000-01-01T00:00:00Z"}

    assert client.batch.delete_objects(name, where)["results"]["successful"] == 1


@pytest.mark.only(NEWEST)
def test_local_mode_warns_of_the_far_date_that_a_query_can_misplace(client, make_passes, back_end, recwarn):
    model = make_passes(*until(PAST, HIDDEN))
    recwarn.clear()

    assert found(client, model, model.until < TODAY) == ([0] if back_end.is_local else [0, 1])
    assert [each.category for each in recwarn] == [ProductionWarning] * back_end.is_local
