"""Indexes follow every write, and wildcards match without backtracking."""

import random
from fnmatch import fnmatchcase

import pytest

import weaviate
from tests.support.definitions import prop, rows, uid

WORDS = ["sea", "tide", "İstanbul", "moon", "salt", "海"]


@pytest.mark.stress
@pytest.mark.each_commit
def test_indexes_that_have_seen_writes_answer_as_new_ones(tmp_path):
    draw = random.Random(1)

    def write(client, numbers):
        with client.batch as batch:
            for number in numbers:
                text = " ".join(draw.choices([*WORDS, f"w{number}"], k=draw.randrange(6)))
                batch.add_data_object({"t": text, "n": draw.randrange(9)}, "A", uid(number), [1, draw.randrange(2)])

    def answers(client):
        def get():
            return client.query.get("A").with_additional(["id", "score"]).with_limit(40)

        order = [{"path": ["n"], "order": "desc"}, {"path": ["t"], "order": "asc"}]
        where = {"path": ["t"], "operator": "Equal", "valueText": "sea"}
        queries = [get(), get().with_bm25("istanbul w3 w6"), get().with_bm25("海 salt").with_where(where)]
        return list(map(rows, [*queries, get().with_sort(order), get().with_sort(order).with_where(where)]))

    with weaviate.Client(path=tmp_path / "a.db") as client:
        write(client, range(600))
        before = answers(client)
        write(client, range(0, 700, 3))
        client.batch.delete_objects("A", {"path": ["n"], "operator": "Equal", "valueNumber": 8})
        after = answers(client)

    with weaviate.Client(path=tmp_path / "a.db") as client:
        assert answers(client) == after != before
    assert list(map(len, after)) == [40] * 5


DATES = [
    f"2024-01-{day}T{time}" for day in range(10, 30) for time in ("09:00:00+08:00", "02:00:00Z", "02:00:00.000000001Z")
]


@pytest.mark.filterwarnings("ignore:.*has a date (before|after)", "ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize("order", ["asc", "desc"])
@pytest.mark.parametrize(
    ("data_type", "ascending"),
    [
        ("int", range(-30, 30)),
        ("boolean", [False, True]),
        ("text", "aBcDeF"),
        (
            "text",
            ["", "a", *(f"Same İ start {n:02}" if n % 2 else f"same i START {n:02}" for n in range(30)), "ΟΣ", "οσα"],
        ),
        ("int[]", [[1], [1, 2], [2]]),
        ("date", DATES),
        (
            "date",
            ["0000-01-01T00:00:00+09:00", "0000-01-01T00:00:00Z", "9999-12-31T23:59:59Z", "9999-12-31T23:00:00-09:00"],
        ),
        ("date", ["0000-01-01T00:00:00Z", *DATES]),
    ],
)
@pytest.mark.parametrize("missing", [[], [None]], ids=["all", "some"])
@pytest.mark.stress
def test_short_and_long_pages_are_sorted_between_writes(data_type, ascending, missing, order, monkeypatch):
    monkeypatch.setattr("weaviate.local.storage.partition.SAMPLE_STEP", 3)
    draw, values, ranks = random.Random(1), [*missing, *ascending], {}
    client = weaviate.Client(":memory:").with_options(accept=["far-date"], repairs=False)  # the order of the index
    client.schema.create_class({"class": "A", "properties": [prop("v", data_type)]})

    for writes, limit in [(100, 3), *[(8, 3)] * 6, (8, 70), (8, 200)]:
        with client.batch as batch:
            for id in map(uid, draw.sample(range(150), writes)):
                ranks[id] = draw.randrange(len(values))
                batch.add_data_object({"v": values[ranks[id]]}, "A", id)
        query = client.query.get("A").with_additional("id").with_sort({"path": ["v"], "order": order})
        found = [row["_additional"]["id"] for row in rows(query.with_limit(limit))]

        assert found == sorted(sorted(ranks), key=ranks.get, reverse=order == "desc")[:limit]
        client.data_object.delete(found[0], "A")
        del ranks[found[0]]


@pytest.mark.filterwarnings("ignore:.* blank text")
@pytest.mark.parametrize("hashes_collide", [False, True])
@pytest.mark.parametrize("tokenization", ["word", "field", "lowercase", "trigram"])
def test_an_index_that_is_built_at_once_equals_one_that_grew(tokenization, hashes_collide, monkeypatch):
    pytest.importorskip("numpy")
    monkeypatch.setattr("weaviate.local.storage.partition.FEW", 0)
    monkeypatch.setattr("weaviate.local.storage.packed_postings.BLOCK", 16)
    if hashes_collide:
        monkeypatch.setattr("weaviate.local.storage.packed_postings.MULTIPLIER", 0)
    long = ["aaaaaaaa1bbbbbbbb", "aaaaaaaa2bbbbbbbb"]
    texts = [*WORDS, *long, " ", "“Sea”—tide_moon", "a\x00", "ΟΔΟΣ", "12345678", "123456789"]

    def scores(is_searched_first):
        client, draw = weaviate.Client(":memory:").with_options(accept=["blank-text"]), random.Random(1)
        client.schema.create_class({"class": "A", "properties": [prop("t", "text[]", tokenization=tokenization)]})
        queries = [client.query.get("A").with_bm25(text).with_additional(["id", "score"]) for text in texts]
        if is_searched_first:
            rows(queries[0])
        for number in range(30):
            client.data_object.create({"t": draw.choices(texts, k=draw.randrange(5))}, "A", uid(number))
        return list(map(rows, queries))

    assert any(grown := scores(is_searched_first=True))
    assert scores(is_searched_first=False) == grown


def test_like_matches_as_the_wildcards_of_file_names():
    draw, client = random.Random(1), weaviate.Client(":memory:")
    words = ["a" * 60, *("".join(draw.choices("ab.", k=draw.randint(1, 6))) for _ in range(30))]
    client.schema.create_class({"class": "A", "properties": [prop("t", "text", tokenization="field")]})
    for word in words:
        client.data_object.create({"t": word}, "A")

    for pattern in ["*" * 40 + "q", "*a" * 30 + "*q", *("".join(draw.choices("ab.?**", k=5)) for _ in range(60))]:
        found = rows(client.query.get("A", ["t"]).with_where({"path": ["t"], "operator": "Like", "valueText": pattern}))

        assert [row["t"] for row in found] == [word for word in words if fnmatchcase(word, pattern)]
