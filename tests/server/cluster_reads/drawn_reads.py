"""Reads that are drawn from a seed, and compared with plain Python.

Keyword scores depend on the shard. So of a keyword search, only the matches and the order of the scores are compared.
"""

import math
import random
import re
import statistics
import warnings
from base64 import b64encode
from collections import Counter, defaultdict
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from tests.server.cluster_reads.cluster_data import CLIENTS, LAYOUTS, NESTED, TYPES, WORDS, draw_vector
from tests.support.definitions import cosine_distance, rows_in, uid
from weaviate.exceptions import WeaviateBaseError, WeaviateGraphQLError

SUBFIELDS = {
    "place": ["latitude", "longitude"],
    "phone": ["input"],
    "part": list(NESTED),
    "parts": list(NESTED),
    "makers": ["number"],
}
METRICS = {
    "boolean": ["count", "totalTrue", "totalFalse", "percentageTrue"],
    "date": ["count", "minimum", "maximum", "mode"],
    "text": ["count", "topOccurrences(limit: 20) { value occurs }"],
    "int": ["count", "minimum", "maximum", "sum", "mean", "median", "mode"],
    "number": ["count", "minimum", "maximum", "sum", "mean", "median", "mode"],
}
COMPUTE = {
    "count": len,
    "minimum": min,
    "maximum": max,
    "sum": sum,
    "mean": statistics.fmean,
    "median": statistics.median,
    "totalTrue": sum,
    "totalFalse": lambda values: values.count(False),
    "percentageTrue": statistics.fmean,
}

# The limits that docs/reference/server-bugs.md names. The first two are errors, and the last one is silent.
REMOTE_METRIC = "limit: a median, a mode or a count of dates on another node"
REMOTE_HITS = "limit: coordinates, phone numbers or references in the hits of one remote shard"
GROUPS_WITHIN_DISTANCE = "limit: groups of several shards with a limit and a distance"
ERRORS_OF_LIMITS = re.compile(r"interface conversion|unknown date value type|couldn.+t unmarshal json")


class WrongAnswerError(Exception):
    def __init__(self, subject, found, expected):
        super().__init__(f"{subject}: {found!r:.200} instead of {expected!r:.200}")


def is_close(found, expected):
    if isinstance(found, dict) and isinstance(expected, dict):
        return found.keys() == expected.keys() and all(is_close(found[key], expected[key]) for key in found)
    if isinstance(found, list) and isinstance(expected, list):
        return len(found) == len(expected) and all(map(is_close, found, expected))
    if isinstance(found, int | float) and isinstance(expected, int | float):
        return abs(found - expected) < 1e-4
    return found == expected


def check(subject, found, expected):
    if not is_close(found, expected):
        raise WrongAnswerError(subject, found, expected)


def value_of(item, name):
    return item.get(name) if isinstance(item, dict) else getattr(item, name)


def additional(item, name):
    return item["_additional"][name] if isinstance(item, dict) else getattr(item.additional, name)


def as_json(value, name=""):
    """Return the value of the property `name` in the form that the rows have."""
    if isinstance(value, list | tuple):
        return [as_json(each, name) for each in value] or None
    if value is not None and name in SUBFIELDS:
        return {key: as_json(value_of(value, key)) for key in SUBFIELDS[name]}
    if isinstance(value, datetime):
        return value.strftime("%Y-%m-%dT%H:%M:%SZ")
    if isinstance(value, bytes):
        return b64encode(value).decode()
    return str(value) if isinstance(value, UUID) else value


def items_of(row, name):
    """Return the values that a row has for a property, whether that is a list or not."""
    value = row.get(name, [])
    return value if isinstance(value, list) else [value]


def numbers(rows):
    return [row["n"] for row in rows]


def results(query):
    answer = query.do()
    if not isinstance(answer, dict):
        return answer
    if answer.get("errors"):
        raise WeaviateGraphQLError(answer["errors"])
    return rows_in(answer)


def field_text(name):
    if name == "makers":
        return "makers { ... on Maker { number } }"
    return f"{name} {{ {' '.join(SUBFIELDS[name])} }}" if name in SUBFIELDS else name


def draw_filter(draw):
    """Return a filter or None, and a function that says if a row matches."""
    if draw.random() < 0.25:
        return None, lambda _: True
    word, number, day = draw.choice(WORDS[:4]), draw.randint(0, 4), "2024-03-15T10:00:00Z"
    everywhere = {"geoCoordinates": {"latitude": 30.0, "longitude": 30.0}, "distance": {"max": 9e6}}
    filters = [
        ("topic", "Equal", "Text", word, lambda row: row["topic"] == word),
        ("topic", "NotEqual", "Text", word, lambda row: row["topic"] != word),
        ("topic", "Like", "Text", "s*", lambda row: row["topic"].startswith("s")),
        ("stars", "GreaterThan", "Int", number, lambda row: row.get("stars", -math.inf) > number),
        ("price", "LessThan", "Number", number + 0.5, lambda row: row.get("price", math.inf) < number + 0.5),
        ("price", "IsNull", "Boolean", True, lambda row: "price" not in row),
        ("n", "LessThan", "Int", number, lambda row: row["n"] < number),
        ("sold", "Equal", "Boolean", False, lambda row: row.get("sold") is False),
        ("day", "GreaterThan", "Date", day, lambda row: row.get("day", "") > day),
        ("tags", "ContainsAny", "TextArray", [word, "eel"], lambda row: {word, "eel"} & set(items_of(row, "tags"))),
        ("sizes", "ContainsAny", "IntArray", [number, 5], lambda row: {number, 5} & set(items_of(row, "sizes"))),
        ("prices", "ContainsAny", "NumberArray", [1.0, 2.25], lambda row: {1, 2.25} & set(items_of(row, "prices"))),
        ("flags", "ContainsAll", "BooleanArray", [True, False], lambda row: len(items_of(row, "flags")) == 2),
        ("days", "ContainsAny", "DateArray", [day], lambda row: day in items_of(row, "days")),
        ("owner", "Equal", "Text", uid(number), lambda row: row.get("owner") == uid(number)),
        ("id", "ContainsAny", "TextArray", [uid(n) for n in range(20)], lambda row: row["n"] < 20),
        ("place", "WithinGeoRange", "GeoRange", everywhere, lambda row: "place" in row),
        ("makers", "GreaterThan", "Int", 1, lambda row: len(items_of(row, "makers")) > 1),
        ("makers Maker number", "Equal", "Int", number, lambda row: {"number": number} in items_of(row, "makers")),
    ]
    path, operator, value_type, value, matches = draw.choice(filters)
    return {"path": path.split(), "operator": operator, f"value{value_type}": value}, matches


class Read:
    """What a seed draws for every kind of read: a layout, a client, properties, a filter and a vector."""

    def __init__(self, cluster, seed):
        self.cluster = cluster
        self.draw = draw = random.Random(seed)
        self.layout, self.client_kind = draw.choice(list(LAYOUTS)), draw.choice(CLIENTS)
        self.client = cluster.clients[self.layout, self.client_kind]
        self.class_name = LAYOUTS[self.layout]
        self.model = getattr(cluster.module, self.class_name)
        self.is_typed = draw.random() < 0.5
        # The server can't follow a tenant's references to a class without tenants.
        readable = [name for name in TYPES if (name, self.class_name) != ("makers", "Tenants")]
        self.names = draw.sample(readable, draw.choice([1, 2, 4, 8]))
        self.where, matches = draw_filter(draw)
        self.matches = [row for row in cluster.rows if matches(row)]
        self.vector = draw_vector(draw)
        self.vector_name = draw.choice(["vector", *cluster.vector_names[:1]])
        self.known_error = None
        """The limit by which the server may fail this read."""

    def __str__(self):
        style = "typed" if self.is_typed else "by name"
        return f"{self.layout}, {self.client_kind}, {style}, {self.names}, where {self.where!s:.100}"

    @property
    def source(self):
        return self.model if self.is_typed else self.class_name

    def selection(self):
        if not self.is_typed:
            return [field_text(name) for name in self.names]
        makers = self.model.makers.on(self.cluster.module.Maker).number
        return [makers if name == "makers" else getattr(self.model, name) for name in self.names]

    def query(self, *more):
        """Return the query for the matches, with the uuid and `more` additional values."""
        fields = ["id", *more]
        if self.is_typed:
            fields = [getattr(self.model.additional, name) for name in fields]
        return self.client.query.get(self.source, self.selection()).with_additional(fields).with_where(self.where)

    def group_query(self):
        if self.is_typed:
            return self.query().with_additional(self.model.additional.group(*self.selection()))
        group = f"group {{ minDistance maxDistance hits {{ {' '.join(self.selection())} _additional {{ id }} }} }}"
        return self.client.query.get(self.class_name).with_additional(group).with_where(self.where)

    def target(self):
        return {} if self.vector_name == "vector" else {"targetVectors": [self.vector_name]}

    def near(self, **more):
        return {"vector": self.vector, **self.target(), **more}

    def distance(self, row):
        return cosine_distance(row[self.vector_name], self.vector)

    def nearest(self, within=math.inf):
        return sorted((row for row in self.matches if self.distance(row) <= within), key=self.distance)

    def with_words(self, *words):
        return [row for row in self.matches if set(words) & set(row["title"].split())]

    def checked_rows(self, items):
        """Compare the selected values of results with those of their rows, and return the rows."""
        by_uuid = {row["id"]: row for row in self.cluster.rows}
        rows = [by_uuid[str(additional(item, "id"))] for item in items]
        for item, row in zip(items, rows, strict=True):
            for name in self.names:
                check(name, as_json(value_of(item, name), name), row.get(name))
        return rows

    def checked_groups(self, items):
        """Compare the values of all hits, and return the rows of each group."""
        groups = [self.checked_rows(value_of(additional(item, "group"), "hits")) for item in items]
        if self.is_typed:
            check("best hits", numbers(self.checked_rows(items)), [hits[0]["n"] for hits in groups])
        return groups

    def check_matches(self, items, expected):
        check("matches", sorted(numbers(self.checked_rows(items))), sorted(numbers(expected)))

    def check_nearest(self, items, expected):
        """Compare by distance, because the server's 32-bit floats can swap two objects that are equally near."""
        found = self.checked_rows(items)
        check("nearest objects", list(map(self.distance, found)), list(map(self.distance, expected)))

    def check_vectors(self, items):
        for item, row in zip(items, self.checked_rows(items), strict=True):
            check("vector", as_json(additional(item, "vector")), row["vector"])
            for name in self.cluster.vector_names:
                check(name, as_json(additional(item, "vectors")[name]), row[name])

    def check_rest_objects(self, objects, expected):
        self.names = [name for name in self.names if name not in {"makers", "image"}]
        if not self.is_typed:
            objects = [item["properties"] | {"_additional": item} for item in objects]
        self.check_matches(objects, expected)
        self.check_vectors(objects)


# The kinds of reads. Each raises `WrongAnswerError`, or returns the limit that its answer shows, if there is one.


def all_matches(read):
    read.check_matches(results(read.query().with_limit(200)), read.matches)


def additional_values(read):
    read.is_typed = False
    query = read.query("vector", "creationTimeUnix", "lastUpdateTimeUnix").with_limit(5)
    if read.cluster.vector_names:
        query.with_additional("vectors { flat multi }")
    searches = [
        query.copy().with_near_vector(read.near()),
        query.copy().with_bm25("sea"),
        query.copy().with_hybrid("sea", vector=read.vector),
    ]
    items = results(read.draw.choice([query, *searches]))
    read.check_vectors(items)
    for item in items:
        for name in "creationTimeUnix", "lastUpdateTimeUnix":
            check(f"digits of {name}", len(additional(item, name)), 13)


def pages(read):
    key = read.draw.choice([None, "stars", "price", "day", "topic", "sold", "n"])
    order = read.draw.choice(["asc", "desc"])
    query = read.query().with_limit(31)
    if key:
        query.with_sort({"path": [key], "order": order})
    items = []
    for offset in range(0, len(read.matches) + 1, 31):
        items += results(query.with_offset(offset))
    read.check_matches(items, read.matches)
    values = [(key in row, row.get(key)) for row in read.checked_rows(items)]
    expected = sorted(values, reverse=order == "desc")
    if key not in {"topic", "sold"}:  # a missing number or date comes last
        expected.sort(key=lambda value: not value[0])
    check("order", values, expected)


def near_vector(read):
    query = read.query("distance")
    if read.draw.random() < 0.5:
        query.with_near_vector(read.near(distance=0.7))
        expected = read.nearest(within=0.7)
    else:
        offset = read.draw.choice([0, 0, 4])
        query.with_near_vector(read.near()).with_limit(7).with_offset(offset)
        expected = read.nearest()[offset : offset + 7]
    items = results(query)
    read.check_nearest(items, expected)
    check("distances", [additional(item, "distance") for item in items], list(map(read.distance, expected)))


def near_object(read):
    source = read.draw.choice(read.cluster.rows)
    query = read.query().with_limit(5)
    if read.cluster.vector_names and read.draw.random() < 0.3:
        items = results(query.with_near_vector({"vector": source["multi"], "targetVectors": ["multi"]}))
        check("results of a multi-vector", len(read.checked_rows(items)), len(read.matches[:5]))
    else:
        read.vector = source[read.vector_name]
        read.check_nearest(results(query.with_near_object({"id": source["id"], **read.target()})), read.nearest()[:5])


def keywords(read):
    words = read.draw.sample(WORDS, 2)
    items = results(read.query("score").with_bm25(" ".join(words), ["title"]).with_limit(200))
    read.check_matches(items, read.with_words(*words))
    scores = [float(additional(item, "score")) for item in items]
    check("scores", scores, sorted((score for score in scores if score > 0), reverse=True))


def hybrid(read):
    read.vector_name = "vector"
    alpha = read.draw.choice([0.5, 1])
    items = results(read.query("score").with_hybrid("sea", alpha, read.vector, ["title"]).with_limit(100))
    read.check_matches(items, read.matches)
    if alpha == 1:
        read.check_nearest(items, read.nearest())


def search_groups(read, query, candidates):
    """Group a vector search. Return the distances in the groups that it finds, and in those of the `candidates`."""
    if "remote" in read.layout and {"place", "phone", "makers"} & set(read.names):
        read.known_error = REMOTE_HITS
    key = read.draw.choice(["topic", "document"])
    items = results(query.with_group_by([key], 4, 3))
    found = [list(map(read.distance, hits)) for hits in read.checked_groups(items)]
    if not read.is_typed:
        groups = [additional(item, "group") for item in items]
        check("minDistance", [group["minDistance"] for group in groups], list(map(min, found)))
        check("maxDistance", [group["maxDistance"] for group in groups], list(map(max, found)))
    by_value = defaultdict(list)
    for row in candidates:
        by_value[row[key]].append(read.distance(row))
    return found, [distances[:3] for distances in by_value.values()][:4]


def vector_groups(read):
    query = read.group_query().with_near_vector(read.near())
    if read.draw.random() < 0.5:
        query.with_limit(100)
    check("groups", *search_groups(read, query, read.nearest()))


def groups_within_a_distance(read):
    within = read.draw.choice([0.1, 0.3, 0.7])
    query = read.group_query().with_near_vector(read.near(distance=within))
    has_limit = read.draw.random() < 0.5
    if has_limit:
        query.with_limit(100)
    found, expected = search_groups(read, query, read.nearest(within))
    # The server need not apply the distance to the later hits of a group.
    found = [[distance for distance in group if distance <= within] for group in found]
    if has_limit and read.layout in {"three shards", "replicas"} and not is_close(found, expected):
        return GROUPS_WITHIN_DISTANCE
    check("groups", found, expected)
    return None


def keyword_groups(read):
    query = read.group_query().with_limit(100).with_group_by([read.draw.choice(["topic", "n"])], 100, 100)
    if read.draw.random() < 0.5:
        query.with_hybrid("sea", 0.5, read.vector, ["title"])
        expected = read.matches
    else:
        query.with_bm25("sea", ["title"])
        expected = read.with_words("sea")
    groups = read.checked_groups(results(query))
    check("hits", sorted(row["n"] for hits in groups for row in hits), numbers(expected))


def draw_aggregate(read):
    """Return a property, and an aggregate with some of its metrics."""
    name = read.draw.choice(["stars", "price", "sizes", "prices", "sold", "flags", "day", "topic", "tags"])
    metrics = read.draw.sample(METRICS[TYPES[name].removesuffix("[]")], read.draw.randint(1, 2))
    failing = {"count", "mode"} if name == "day" else {"median", "mode"}
    if read.layout not in {"local shard", "replicas"} and failing.intersection(metrics):
        read.known_error = REMOTE_METRIC
    query = read.client.query.aggregate(read.class_name).with_meta_count().with_where(read.where)
    return name, query.with_fields(f"{name} {{ {' '.join(metrics)} }}")


def check_metrics(item, name, rows):
    check("count of objects", item["meta"]["count"], len(rows))
    values = [value for row in rows for value in items_of(row, name)]
    if not values:
        return
    for metric, found in item[name].items():
        subject = f"{metric} of {name}"
        if metric == "topOccurrences":
            check(subject, {each["value"]: each["occurs"] for each in found}, Counter(values))
        elif metric == "mode":
            check(f"frequency of the {subject}", values.count(found), values.count(statistics.mode(values)))
        else:
            check(subject, found, COMPUTE[metric](values))


def aggregate(read):
    name, query = draw_aggregate(read)
    [item] = results(query)
    check_metrics(item, name, read.matches)


def facets(read):
    key = read.draw.choice(["topic", "document", "stars", "sold", "tags", "day"])
    name, query = draw_aggregate(read)
    items = results(query.with_group_by_filter([key]).with_fields("groupedBy { value }"))
    expected = defaultdict(list)
    for row in read.matches:
        for value in items_of(row, key):
            expected[str(value).lower()].append(row)
    values = [item["groupedBy"]["value"].lower() for item in items]
    check(f"groups by {key}", sorted(values), sorted(expected))
    for item, value in zip(items, values, strict=True):
        check_metrics(item, name, expected[value])


def count_and_first(read):
    read.is_typed = True
    check("count", read.query().count(), len(read.matches))
    check("count of a search", read.query().with_bm25("sea", ["title"]).count(), len(read.with_words("sea")))
    last = read.query().with_sort(read.model.n.desc()).first()
    read.check_matches([last] if last else [], read.matches[-1:])
    nearest = read.query().with_near_vector(read.near(distance=2)).first()
    read.check_nearest([nearest] if nearest else [], read.nearest()[:1])


def iterate(read):
    objects = read.client.data_object.iterate(read.source, where=read.where, batch_size=40, include=["vector"])
    read.check_rest_objects(list(objects), read.matches)


def export(read):
    read.names = [name for name in TYPES if name not in {"makers", "image"}]
    exported = read.client.data_object.export(read.class_name, where=read.where, vectors=True, progress=False)
    items = exported.to_arrow().to_pylist()
    for item in items:
        vectors = {name: item[f"vectors.{name}"] for name in read.cluster.vector_names}
        item["_additional"] = {"id": item["id"], "vector": item["vector"], "vectors": vectors}
    read.check_matches(items, read.matches)
    read.check_vectors(items)


def by_uuid(read):
    rows = read.draw.sample(read.cluster.rows, 3)
    objects = [read.client.data_object.get_by_id(row["id"], class_name=read.source, with_vector=True) for row in rows]
    read.check_rest_objects(objects, rows)


KINDS = [
    all_matches,
    additional_values,
    pages,
    near_vector,
    near_object,
    keywords,
    hybrid,
    vector_groups,
    groups_within_a_distance,
    keyword_groups,
    aggregate,
    facets,
    count_and_first,
    iterate,
    export,
    by_uuid,
]


class Outcome(NamedTuple):
    """`verdict` is "right", a named limit, or a kind of failure. Only a failure has a `problem`."""

    verdict: str
    problem: str = ""


def run_read(cluster, kind, seed):
    read = Read(cluster, f"{kind.__name__} {seed}")
    with warnings.catch_warnings(record=True, action="always") as warned:
        try:
            return Outcome(kind(read) or "right")
        except WrongAnswerError as error:
            verdict = "wrong with a warning" if warned else "silently wrong"
            problem = str(error)
        except WeaviateBaseError as error:
            if read.known_error and ERRORS_OF_LIMITS.search(str(error)):
                return Outcome(read.known_error)
            verdict = "error"
            problem = f"{error!r:.400}"
    return Outcome(verdict, f"{verdict}: {kind.__name__}, seed {seed} ({read}): {problem}")
