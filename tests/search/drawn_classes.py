"""Draw the definition of a class, and values for its properties. All data are model-written."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, timedelta
from random import Random
from typing import TYPE_CHECKING, Any

from tests.support.real_values import POOL

if TYPE_CHECKING:
    from tests.search.plain_answers import Row


@dataclass(frozen=True)
class Abilities:
    """What a server can do. The same seed gives the same case for the same abilities."""

    version: str
    maximum_results: int = 10_000
    async_indexing: bool = False
    has_own_process: bool = True
    """False for a server that other tests use too. It has default settings, and is never restarted."""
    mostly_searches: bool = False
    """True if nearly all reads should be keyword, hybrid and vector searches."""
    mostly_exact: bool = False
    """True if nearly all calls should have `exact=True`."""
    mostly_expiring: bool = False
    """True if every class should have a time to live."""

    @property
    def has_roles(self) -> bool:
        return self.mostly_expiring and self.has_own_process and self.since("1.35")

    def since(self, version: str) -> bool:
        return self.version >= version


LOCAL_VERSION = "1.39"
"""The version that local mode follows."""

NOT_DRAWN = {
    "description": "has no effect",
    "moduleConfig": "modules don't take part in filters and sorts; `queries.py` draws them",
    "vectorizer": "the same",
    "vectorConfig": "filters and sorts read no vector; `library.py` has named vectors",
    "vectorIndexConfig": "tunes approximate searches, which have no exact answer. `histories.py` lowers one limit",
    "replicationConfig": "needs a cluster: see `ledger_on_cluster.py`",
    "invertedIndexConfig.bm25": "changes scores, not matches",
    "invertedIndexConfig.cleanupIntervalSeconds": "servers no longer use it",
    "invertedIndexConfig.stopwordPresets": "changes only which words a filter refuses, as `stopwords.preset` does",
    "invertedIndexConfig.stopwords.additions": "the same",
    "invertedIndexConfig.stopwords.removals": "the same",
    "invertedIndexConfig.tokenizerUserDict": "is for the tokenizations with a dictionary",
    "invertedIndexConfig.usingBlockMaxWAND": "the server chooses it",
    "properties.bucketGeneration": "the server sets it",
    "properties.searchableBlockmax": "the server sets it",
    "properties.description": "has no effect",
    "properties.disableDuplicatedReferences": "is for references, which `library.py` has",
    "properties.indexInverted": "servers store it as `indexFilterable` and `indexSearchable`",
    "properties.moduleConfig": "modules don't take part in filters and sorts",
    "properties.nestedProperties": "filters on them are a preview that is off",
    "properties.textAnalyzer.asciiFoldIgnore": "gives the tokens of a property without `asciiFold`",
    "properties.textAnalyzer.stopwordPreset": "changes only which words a filter refuses",
    "properties.tokenization=gse": "needs a dictionary, which plain Python lacks",
    "properties.tokenization=gse_ch": "the same",
    "properties.tokenization=kagome_ja": "the same",
    "properties.tokenization=kagome_kr": "the same",
    "shardingConfig.actualCount": "the server sets it",
    "shardingConfig.actualVirtualCount": "the server sets it",
    "shardingConfig.desiredVirtualCount": "changes only which shard has an object, and that is random",
    "shardingConfig.virtualPerPhysical": "the same",
    "shardingConfig.function": "has one allowed value",
    "shardingConfig.key": "has one allowed value",
    "shardingConfig.strategy": "has one allowed value",
}
"""The settings of the generated description that are irrelevant here, with the reason."""

DATA_TYPES = {
    "stars": "int",
    "price": "number",
    "day": "date",
    "title": "text",
    "reply": "text",
    "sold": "boolean",
    "tags": "text[]",
    "sizes": "int[]",
    "place": "geoCoordinates",
    "_rank": "int",
    "_source": "text",
}
"""The properties that a class may have. Each class also has `n`, which is unique, and `mark`, which writes set."""

NUMERIC = ("int", "number", "date")
WORDS = ["sea", "Sea", "seal", "salt", "tide", "reef", "café", "cafe"]
STOPWORDS = ["at", "the"]
"""The English stopwords that drawn texts have."""
WITHOUT_WORDS = ["?", "-", "\N{THUMBS UP SIGN}"]
PLACES = [{"latitude": 10 * number + 10, "longitude": 5} for number in range(4)]
EXPIRY_DATE = "until"
TIMESTAMPS = ("_creationTimeUnix", "_lastUpdateTimeUnix")
PAST = "2001-01-01T00:00:00Z"
FUTURE = "2201-01-01T00:00:00Z"


class CaseRandom(Random):
    """The random numbers of a case, and its part of the pool of real values.

    The part is small, so that filters match and sorts tie. For some data types it is empty, because the client takes
    other paths for a property without large integers or escaped texts.
    """

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.real_values = {name: self.sample(values, self.choice([0, 2, 4, 5])) for name, values in POOL.items()}

    def real_value(self, data_type: str) -> Any:
        """Return one of the case's real values, or None if it is the turn of a simple value."""
        values = self.real_values.get(data_type)
        return self.choice(values) if values and self.random() < 0.4 else None


def draw_class(draw: Random, server: Abilities) -> Row:
    """Return a definition without the name of the class."""
    names = [draw.choice(["stars", "price", "day"]), *draw.sample(list(DATA_TYPES), draw.randint(2, 4))]
    if draw.random() < 0.15:
        names.append("place")
    if server.async_indexing:  # it delays the geo index too
        names = [name for name in names if name != "place"]
    properties = [{"name": "n", "dataType": ["int"]}, {"name": "mark", "dataType": ["int"]}]
    properties += [draw_property(draw, name, server) for name in dict.fromkeys(names)]
    definition = {
        "properties": properties,
        "invertedIndexConfig": {
            "indexNullState": draw.random() < 0.8,
            "indexPropertyLength": draw.random() < 0.6,
            "indexTimestamps": draw.random() < 0.3,
            "stopwords": {"preset": draw.choice(["en", "none"])},
        },
        "vectorIndexType": draw.choice(_vector_indexes(server)),
    }
    definition |= _draw_partitions(draw, server)
    if server.since("1.35") and server.has_own_process and (draw.random() < 0.2 or server.mostly_expiring):
        has_range_index = draw.random() < 0.3
        indexes = {"indexRangeFilters": has_range_index, "indexFilterable": not has_range_index or draw.random() < 0.5}
        properties.append({"name": EXPIRY_DATE, "dataType": ["date"], **indexes})
        definition["objectTtlConfig"] = {
            "enabled": True,
            "deleteOn": draw.choice([EXPIRY_DATE, EXPIRY_DATE, *TIMESTAMPS]),
            "defaultTtl": draw.choice([3600, 86_400]),
            "filterExpiredObjects": draw.random() < 0.9,
        }
    return definition


def hiding_date(definition: Row) -> str | None:
    """Return the property or the timestamp by which a class hides its expired objects, or None."""
    settings = definition.get("objectTtlConfig") or {}
    return settings["deleteOn"] if settings.get("filterExpiredObjects") else None


def _vector_indexes(server: Abilities) -> list[str]:
    indexes = ["hnsw", "flat"] * 4
    if server.since("1.36"):
        indexes.append("hfresh")
    if server.since("1.30") and server.async_indexing:
        indexes += ["dynamic"] * 4
    return indexes


def _draw_partitions(draw: Random, server: Abilities) -> Row:
    if draw.random() < 0.7:
        return {"shardingConfig": {"desiredCount": draw.choice([1, 1, 1, 2, 3])}}
    tenancy = {"enabled": True}
    if server.since("1.30"):
        tenancy["autoTenantActivation"] = draw.random() < 0.3
        tenancy["autoTenantCreation"] = draw.random() < 0.3
    return {"multiTenancyConfig": tenancy}


def draw_property(draw: Random, name: str, server: Abilities) -> Row:
    data_type = DATA_TYPES[name]
    item: Row = {"name": name, "dataType": [data_type], "indexFilterable": draw.random() < 0.8}
    if data_type.startswith("text"):
        item["indexSearchable"] = draw.random() < 0.7
        item["tokenization"] = draw.choice(["word", "word", "word", "field", "lowercase", "whitespace", "trigram"])
        has_index = item["indexFilterable"] or item["indexSearchable"]
        if server.since("1.37") and draw.random() < 0.15 and has_index:
            item["textAnalyzer"] = {"asciiFold": True}
    if data_type in NUMERIC and server.since("1.30"):
        item["indexRangeFilters"] = draw.random() < 0.25
    return item


def draw_value(draw: CaseRandom, data_type: str) -> Any:
    """Return a value to store. There are few different ones, so that many objects tie."""
    if data_type.endswith("[]"):
        return [draw_value(draw, data_type.removesuffix("[]")) for _ in range(draw.choice([0, 1, 1, 2, 3]))]
    if (real := draw.real_value(data_type)) is not None:
        return real
    match data_type:
        case "int":
            return draw.randrange(-2, 5)
        case "number":
            return draw.choice([0.0, 2.5, draw.randrange(-400, 4000) / 4, draw.randrange(-400, 4000) / 4])
        case "date":
            return f"{date(1965, 1, 1) + timedelta(300 * draw.randrange(30))}T00:00:00Z"
        case "boolean":
            return draw.random() < 0.5
        case "geoCoordinates":
            return _draw_place(draw)
    return _draw_text(draw)


def _draw_place(draw: Random) -> Row:
    """Return a point within 1 km of a place. The geo index is approximate, and loses some of many equal points."""
    return {name: round(degrees + draw.uniform(-0.004, 0.004), 4) for name, degrees in draw.choice(PLACES).items()}


def _draw_text(draw: Random) -> str:
    chance = draw.random()
    if chance < 0.1:
        return draw.choice(WITHOUT_WORDS)
    if chance < 0.13:
        return ""
    if chance < 0.6:
        return draw.choice(WORDS)
    return draw.choice([" ", " ", "-"]).join(draw.sample([*WORDS, "the"], 2))


def draw_row(draw: CaseRandom, number: int, definition: Row, missing: float) -> Row:
    """Return the properties of an object. `missing` is the chance that one has no value."""
    row: Row = {"n": number}
    for item in definition["properties"]:
        name = item["name"]
        if name in ("n", "mark") or draw.random() < missing:
            continue
        if name == EXPIRY_DATE:
            row[name] = PAST if draw.random() < 0.2 else FUTURE
        else:
            row[name] = draw_value(draw, item["dataType"][0])
    return row
