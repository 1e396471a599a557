"""Random schemas, objects and references for `explore`."""

import base64
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from urllib.parse import urlencode

from hypothesis import strategies as st

from tests.support.definitions import prop, uid
from tests.support.real_values import POOL

WORDS = ["quick", "Brown", "fox", "dog", "the", "a", "news", "Ünï", "x1", "lazy-dog", "中文", "and"]
SCALARS = ["text", "int", "number", "boolean", "date", "uuid"]
KINDS = [*SCALARS, *(f"{name}[]" for name in SCALARS), "geoCoordinates", "blob", "object", "object[]"]
DATES = ["2020-01-01T00:00:00Z", "2021-05-05T10:20:30.5Z", "2019-12-31T23:59:59.123456789Z", "2020-06-01T12:00:00Z"]
NESTED = [
    {"name": "t", "dataType": ["text"]},
    {"name": "i", "dataType": ["int"]},
    {"name": "ds", "dataType": ["date[]"]},
    {"name": "o", "dataType": ["object"], "nestedProperties": [{"name": "n", "dataType": ["number[]"]}]},
]
"""The nested properties of every object property."""


def real(kind: str) -> st.SearchStrategy[Any]:
    """Return values from the pool. Each example has only a few of them, so that filters match and sorts tie."""
    few = st.lists(st.sampled_from(POOL[kind]), min_size=3, max_size=3, unique=True)
    return st.shared(few, key=kind).flatmap(st.sampled_from)


texts = st.lists(st.sampled_from(WORDS), max_size=6).map(" ".join) | real("text")
components = st.floats(-1, 1, width=32, allow_subnormal=False).filter(lambda number: abs(number) > 1e-3)
numbers = st.sampled_from([-1.5, 0, 0.25, 1, 2.5, 1000000, 0.00001]) | real("number")
integers = st.integers(-3, 4) | real("int")
dates = st.sampled_from(DATES) | real("date")
nested = st.fixed_dictionaries(
    {},
    optional={
        "t": texts,
        "i": integers,
        "ds": st.lists(dates, max_size=2),
        "o": st.fixed_dictionaries({}, optional={"n": st.lists(numbers, max_size=2)}),
    },
)
ELEMENTS: dict[str, st.SearchStrategy[Any]] = {
    "text": texts,
    "int": integers,
    "number": numbers,
    "boolean": st.booleans(),
    "date": dates,
    "uuid": st.sampled_from([uid(1), uid(2), uid(50)]),
    "blob": texts.filter(bool).map(lambda text: base64.b64encode(text.encode()).decode()),
    "geoCoordinates": st.fixed_dictionaries(
        {"latitude": st.sampled_from([52.37, 52.38, -33.9]), "longitude": st.sampled_from([4.9, 4.91, 151.2])}
    ),
    "object": nested,
}


def values(kind: str) -> st.SearchStrategy[Any]:
    """Return values of a data type."""
    element = ELEMENTS[kind.removesuffix("[]")]
    return st.lists(element, max_size=3) if kind.endswith("[]") else element


def wrong(kind: str) -> st.SearchStrategy[Any]:
    """Return values of another data type."""
    others = [name for name in ("text", "int", "boolean", "object") if name != kind.removesuffix("[]")]
    return st.sampled_from(others).flatmap(lambda other: ELEMENTS[other])


@st.composite
def vectors(draw: st.DrawFn, dimensions: int, number: int = 0) -> list[float]:
    """Return a vector. Different numbers give distances that differ in float32."""
    first, *others = draw(st.lists(components, min_size=dimensions, max_size=dimensions))
    return [round(each, 6) for each in (first, *(each + number / (7 + place) for place, each in enumerate(others)))]


FLAGS = ["indexNullState", "indexPropertyLength"]
RANGED = ("int", "number", "date")
STOPWORDS = [{"preset": "none"}, {"preset": "en", "additions": ["fox", "news"], "removals": ["the"]}]
TOKENIZATIONS = ["word", "lowercase", "whitespace", "field", "trigram"]
DIMENSIONS = {"": 3, "one": 3, "two": 2, "three": 4}
FIRST_NUMBERS = {"A": 1, "B": 101, "C": 201}
METRICS = ["cosine", "cosine", "dot", "l2-squared", "manhattan"]
COUNTS = {"A": 14, "B": 5, "C": 3}


@dataclass(frozen=True)
class Kind:
    """A class, and the number of its first objects."""

    document: Mapping[str, Any]
    count: int

    @property
    def name(self) -> str:
        name: str = self.document["class"]
        return name

    @cached_property
    def types(self) -> dict[str, str]:
        """The data types of the properties that are no references."""
        found = {each["name"]: each["dataType"][0] for each in self.document["properties"]}
        return {name: kind for name, kind in found.items() if not kind[0].isupper()}

    @cached_property
    def references(self) -> dict[str, list[str]]:
        """The classes that each reference may point to."""
        properties = self.document["properties"]
        return {each["name"]: each["dataType"] for each in properties if each["dataType"][0][0].isupper()}

    @cached_property
    def vectors(self) -> dict[str, str]:
        """The distance metric of each vector. The unnamed one has the empty name."""
        named = self.document.get("vectorConfig", {"": self.document})
        return {name: each["vectorIndexConfig"]["distance"] for name, each in named.items()}

    @property
    def multi_tenant(self) -> bool:
        return "multiTenancyConfig" in self.document

    @property
    def ids(self) -> list[str]:
        """The ids of its first objects."""
        first = FIRST_NUMBERS[self.name]
        return [uid(number) for number in range(first, first + self.count)]


@dataclass(frozen=True)
class World:
    """The classes of one server. The main one is A.

    After updates the average length of texts varies on the server, and with it keyword scores. So a server has either
    updates or keyword searches.
    """

    kinds: Mapping[str, Kind]
    keywords: bool

    @property
    def main(self) -> Kind:
        return self.kinds["A"]


@st.composite
def properties(draw: st.DrawFn, letter: str, most: int) -> list[dict[str, Any]]:
    """Return a text property and a few others. No two classes share a name, so that a query can select all of them."""
    kinds = ["text", *draw(st.lists(st.sampled_from(KINDS), min_size=1, max_size=most))]
    found = []
    for number, kind in enumerate(kinds):
        more: dict[str, Any] = {}
        if "text" in kind:
            more["tokenization"] = draw(st.sampled_from(TOKENIZATIONS))
            more |= {} if draw(st.integers(0, 7)) else {"indexSearchable": False}
        elif kind.startswith("object"):
            more["nestedProperties"] = NESTED
        elif kind in RANGED and draw(st.integers(0, 3)) == 0:
            more["indexRangeFilters"] = True
        more |= {} if draw(st.integers(0, 9)) else {"indexFilterable": False}
        found.append(prop(f"{letter}{number}", kind, **more))
    return found


@st.composite
def indexes(draw: st.DrawFn, *, flat: bool) -> dict[str, Any]:
    """Return the settings of a vector index."""
    config: dict[str, Any] = {"distance": draw(st.sampled_from(METRICS))}
    if not flat and draw(st.integers(0, 15)) == 0:
        config["skip"] = True
    kind = draw(st.sampled_from(["hnsw", "hnsw", "flat"])) if flat else "hnsw"
    return {"vectorIndexType": kind, "vectorIndexConfig": config}


@st.composite
def kinds(draw: st.DrawFn, name: str, references: Mapping[str, list[str]], *, tenants: bool, named: bool) -> Kind:
    """Return a class."""
    document: dict[str, Any] = {"class": name}
    document["properties"] = draw(properties(name.lower(), 5 if name == "A" else 2))
    document["properties"] += [{"name": each, "dataType": targets} for each, targets in references.items()]
    document["invertedIndexConfig"] = {flag: True for flag in FLAGS if draw(st.integers(0, 9))}
    if draw(st.integers(0, 3)) == 0:
        document["invertedIndexConfig"]["stopwords"] = draw(st.sampled_from(STOPWORDS))
    if draw(st.booleans()):
        numbers = {"k1": draw(st.sampled_from([0.5, 1.2, 2])), "b": draw(st.sampled_from([0.25, 0.75, 1]))}
        document["invertedIndexConfig"]["bm25"] = numbers
    if named:
        names = draw(st.lists(st.sampled_from(["one", "two", "three"]), min_size=1, unique=True))
        document["vectorConfig"] = {each: {"vectorizer": {"none": {}}, **draw(indexes(flat=True))} for each in names}
    else:
        document |= draw(indexes(flat=draw(st.integers(0, 4)) == 0))
    if tenants:
        document["multiTenancyConfig"] = {"enabled": True, "autoTenantCreation": draw(st.booleans())}
    return Kind(document, draw(st.integers(2, COUNTS[name])))


@st.composite
def worlds(draw: st.DrawFn) -> World:
    """Return one class, or three that refer to each other, with or without tenants and named vectors."""
    tenants, named, others = (draw(st.integers(0, 2)) == 0 for _ in range(3))
    if not others:
        return World({"A": draw(kinds("A", {}, tenants=tenants, named=named))}, draw(st.booleans()))
    below = tenants and draw(st.booleans())
    return World(
        {
            "C": draw(kinds("C", {}, tenants=False, named=False)),
            "B": draw(kinds("B", {"c": ["C"]}, tenants=below, named=False)),
            "A": draw(kinds("A", {"r": ["B"], "m": ["B", "C"]}, tenants=tenants, named=named)),
        },
        draw(st.booleans()),
    )


TENANTS = ["t1", "t1", "t1", "t1", "t1", "t1", "t2", "t2", "t3", "nope", ""]
FLAWS = [*[""] * 30, "value", "target", "unknown"]
"""What is wrong with an object, if anything: a value of another type, a reference to nothing, an unknown property."""
UNKNOWN = ["z0", "z1", "Z2"]
Request = tuple[str, str, Any]


@st.composite
def objects(draw: st.DrawFn, world: World, kind: Kind, id: str, *, whole: bool = False) -> dict[str, Any]:
    """Return an object, sometimes an invalid one. `whole` gives it every vector."""
    flaw = draw(st.sampled_from(FLAWS))
    properties = {
        name: draw(values(each)) for name, each in kind.types.items() if name.endswith("0") or draw(st.integers(0, 4))
    }
    if flaw == "value":
        name = draw(st.sampled_from(list(properties)))
        properties[name] = draw(wrong(kind.types[name]))
    if flaw == "unknown":
        properties[draw(st.sampled_from(UNKNOWN))] = draw(st.sampled_from(KINDS).flatmap(values))
    for name in kind.references if not flaw else ():
        if draw(st.integers(0, 2)) == 0:
            properties[name] = draw(st.lists(targets(world, kind, name), min_size=1, max_size=2))
    if flaw == "target" and kind.references:
        name, (target, *_) = draw(st.sampled_from(list(kind.references.items())))
        properties = {name: [{"beacon": f"weaviate://localhost/{target}/{uid(999)}"}]}
    body: dict[str, Any] = {"class": kind.name, "id": id, "properties": properties}
    if kind.multi_tenant:
        body["tenant"] = draw(st.sampled_from(TENANTS))
    number = int(id[:8])
    found = {name: draw(vectors(DIMENSIONS[name], number)) for name in kind.vectors if whole or draw(st.integers(0, 5))}
    if "" in found:
        body["vector"] = found[""]
    elif found:
        body["vectors"] = found
    return body


@st.composite
def targets(draw: st.DrawFn, world: World, kind: Kind, name: str) -> dict[str, str]:
    """Return a reference, mostly to an object that exists, mostly with its class.

    With tenants, the server looks for one without a class in a random class, so it always has a class.
    """
    target = world.kinds[draw(st.sampled_from(kind.references[name]))]
    id = draw(st.sampled_from(target.ids))
    named = world.main.multi_tenant or draw(st.integers(0, 5))
    path = f"{target.name}/{id}" if named else id
    return {"beacon": f"weaviate://localhost/{path}"}


@st.composite
def creations(draw: st.DrawFn, world: World, kind: Kind) -> list[Request]:
    """Create the first objects of a class. Batches have one object, because the server stores several in any order."""
    bodies = [draw(objects(world, kind, id)) for id in kind.ids]
    if draw(st.booleans()):
        return [("POST", "/v1/objects", body) for body in bodies]
    return [("POST", "/v1/batch/objects", {"objects": [body]}) for body in bodies]


def addressed(path: str, **parameters: Any) -> str:
    """Return a path with query parameters."""
    given = {name: value for name, value in parameters.items() if value is not None}
    return f"{path}?{urlencode(given)}" if given else path


@st.composite
def tenants(draw: st.DrawFn, kind: Kind) -> str | None:
    """Return a tenant for a request, None for a class without tenants."""
    return draw(st.sampled_from(TENANTS)) if kind.multi_tenant else None


@st.composite
def linked(draw: st.DrawFn, world: World, kind: Kind) -> Request:
    """Change the references of an object."""
    name, id = draw(st.sampled_from(list(kind.references))), draw(st.sampled_from(kind.ids))
    path = addressed(f"/v1/objects/{kind.name}/{id}/references/{name}", tenant=draw(tenants(kind)))
    method = draw(st.sampled_from(["POST", "PUT", "DELETE"]))
    if method == "PUT":
        return method, path, draw(st.lists(targets(world, kind, name), min_size=1, max_size=3))
    return method, path, draw(targets(world, kind, name))


@st.composite
def batches_of_references(draw: st.DrawFn, world: World, kind: Kind) -> Request:
    """Add references in a batch."""
    items: list[dict[str, Any]] = []
    for _ in range(draw(st.integers(1, 4))):
        name, id = draw(st.sampled_from(list(kind.references))), draw(st.sampled_from(kind.ids))
        to = draw(targets(world, kind, name))["beacon"]
        item: dict[str, Any] = {"from": f"weaviate://localhost/{kind.name}/{id}/{name}", "to": to}
        tenant = draw(tenants(kind))
        items.append(item if tenant is None else item | {"tenant": tenant})
    return "POST", "/v1/batch/references", items
