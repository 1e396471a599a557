"""Queries by chance, made from the tables that the query builders check arguments by.

What a type does not say, such as which properties there are, `HINTS` and the classes of `library` do. Clauses that come
into the tables later are compared without a change here.
"""

from collections.abc import Mapping
from typing import Any

import weaviate_graphql.tables as tables
from hypothesis import strategies as st
from weaviate_graphql.tables import Field

from tests.local.random_queries import Name, call
from tests.search.library import CLASSES, EDGES, SCENE, TENANTS
from tests.support.definitions import uid


def as_stored(document: dict[str, Any]) -> dict[str, Any]:
    """A class with the names that the server gave to its properties."""
    properties = [{**item, "name": item["name"][0].lower() + item["name"][1:]} for item in document["properties"]]
    return {**document, "properties": properties}


DOCUMENTS = {document["class"]: as_stored(document) for document in [*CLASSES, SCENE]}
FIRST = {"Star": 10_000, "Article": 100, "Author": 200, "Publisher": 300, "Photo": 400, "Draft": 500, "Scene": 600}
MEDIA = {name for name in tables.GET_ARGUMENTS if name.startswith("near")} - {"nearObject", "nearVector"}
DIMENSIONS = {"near": 3, "far": 2, "many": 2}

LEFT_OUT = {
    *("answer", "classification", "featureProjection", "interpretation", "nearestNeighbors", "semanticPath"),
    *("spellCheck", "summary", "tokens", "queryProfile", "isConsistent"),
}
"""Fields of `_additional` without an equivalent, of modules that are not there, or with times that differ each time."""

ONE_OF = [
    {"certainty", "distance"},
    {"vector", "vectorPerTarget"},
    {"id", "beacon"},
    {"targetVectors", "targets"},
    {"vector", "searches"},
    {"nearText", "nearVector"},
]
"""Keys of which an object has one at most."""

TEXTS = st.sampled_from(["", "fox", "quick brown", "the dog", "author", "nested", "photo 1", "scene xx"])
NUMBERS = st.sampled_from([0, 0.25, 0.5, 0.75, 1, 1.5])


@st.composite
def queries(draw: st.DrawFn) -> str:
    """A document with one query or two."""
    roots = draw(st.lists(st.one_of(gets(), aggregates()), min_size=1, max_size=2, unique_by=lambda root: root[:3]))
    return f"{{{' '.join(roots)}}}"


@st.composite
def gets(draw: st.DrawFn) -> str:
    """`Get` of one class."""
    name = draw(st.sampled_from(["Article", "Article", "Article", "Author", "Photo", "Draft", "Star", *["Scene"] * 4]))
    arguments: dict[str, Any] = {"tenant": draw(st.sampled_from(TENANTS))} if name == "Draft" else {}
    ways = ["where", "where", "sort", "bm25", "hybrid", "after", "nearVector", "nearObject"]
    ways += sorted(MEDIA) if name == "Scene" else []
    way = draw(st.sampled_from(ways))
    arguments[way] = draw(values(tables.GET_ARGUMENTS[way], name, way))
    if way == "after":
        arguments["limit"] = 5
    elif way != "where" and draw(st.booleans()):
        arguments["where"] = draw(wheres(name))
    if way.startswith("near") and draw(st.integers(0, 4)) == 0:
        # Objects that are equal otherwise come in any order.
        arguments["sort"] = [*draw(values("[Sort]", name, "sort")), {"path": ["id"], "order": Name("asc")}]
    left_out = {"autocut"} if "sort" in arguments else set()
    if way.startswith("near") and "sort" in arguments and not {"certainty", "distance"}.isdisjoint(arguments[way]):
        left_out.add("offset")  # GraphQL applies it first
        left_out |= {"limit"} if name == "Scene" else set()  # and gives farther objects to a grouped task
    for page, most in (("limit", 8), ("offset", 3), ("autocut", 2)):
        if way != "after" and page not in left_out and draw(st.integers(0, 3)) == 0:
            arguments[page] = draw(st.integers(1, most))
    is_search = way.startswith("near") or way == "bm25"  # GraphQL loses groups of hybrid searches
    if is_search and "sort" not in arguments and draw(st.integers(0, 4)) == 0:
        arguments["groupBy"] = draw(values("GroupBy", name, "groupBy"))
        for threshold in ("certainty", "distance"):  # equally near objects come in another order with them
            arguments[way].pop(threshold, None)
        selection = f"_additional{{group{{{draw(groups(name))}}} {draw(modules(name))}}}"
        if way == "bm25" and "groupedResult:" in selection:
            arguments["groupBy"]["path"] = ["title"]  # GraphQL loses the text if the best result has no such value
        return f"Get{{{call(name, arguments, selection)}}}"
    below = draw(st.sampled_from(["", "", "id", "creationTimeUnix id", "vector"]))
    return f"Get{{{call(name, arguments, draw(selections(name, way, below)))}}}"


def values(reference: str, class_name: str, key: str) -> st.SearchStrategy[Any]:
    """Values of a type of the tables, for an argument or key of this name."""
    reference = reference.removesuffix("!")
    if key in HINTS:
        return HINTS[key](class_name)
    if key == "order":
        return st.sampled_from([Name("asc"), Name("desc")])
    if reference == "Where":
        return wheres(class_name)
    if reference in tables.ENUMS:
        return st.sampled_from(tables.ENUMS[reference]).map(Name)
    if reference in tables.SCALARS:
        return values(tables.SCALARS[reference].split("|")[0], class_name, key)
    if reference.startswith("["):
        return st.lists(values(reference[1:-1], class_name, key), min_size=1, max_size=2)
    plain = {"Float": NUMBERS, "Int": st.integers(1, 4), "String": TEXTS, "Boolean": st.just(False)}
    return plain[reference] if reference in plain else inputs(reference, class_name)


@st.composite
def inputs(draw: st.DrawFn, reference: str, class_name: str) -> dict[str, Any]:
    """An input object, with its required keys and some of the others."""
    fields = tables.INPUTS[reference]
    needed = {key for key, kind in fields.items() if kind.endswith("!")} | ({"vector"} & fields.keys() - {"query"})
    needed |= {"query", "operator", "order", "path"} & fields.keys()
    chosen = {key for key in fields if key in needed or draw(st.integers(0, 2)) == 0}
    if "vectorConfig" not in DOCUMENTS[class_name]:
        chosen -= {"targetVectors", "targets", "vectorPerTarget"}
    chosen -= {"autocorrect"}  # of a module that is not there
    for either in ONE_OF:
        if len(both := sorted(either & chosen)) > 1:
            chosen -= set(both) - {draw(st.sampled_from(both))}
    if "id" in fields and not chosen & {"id", "beacon"}:
        chosen.add("id")
    by_target = {"vectorPerTarget", "weights"} & chosen
    found = {key: draw(values(fields[key], class_name, key)) for key in sorted(chosen - by_target)}
    names = found.get("targetVectors") or found.get("targets", {}).get("targetVectors") or ["near"]
    if "vector" in found and "many" in names:
        vector = found.pop("vector")
        if names == ["many"] and "query" not in fields:  # GraphQL has no hybrid search by a multi-vector
            found["vector"] = [vector]
        else:
            by_target |= {"vectorPerTarget"} & fields.keys()
    if "vectorPerTarget" in by_target:
        found["vectorPerTarget"] = {name: draw(vector_for(name)) for name in names}
    if "many" in names:
        found.pop("searches", None)  # their vectors are for other targets
    if reference == "Targets" and found.get("combinationMethod") in {"manualWeights", "relativeScore"}:
        found["weights"] = {name: draw(st.sampled_from([0.25, 1, 2])) for name in names}
    return found


def uuids(class_name: str) -> st.SearchStrategy[str]:
    return st.integers(0, 5).map(lambda number: uid(FIRST[class_name] + number))


def plain_properties(class_name: str, *kinds: str) -> list[str]:
    """The properties of some data types, of all but objects and references by default."""
    found = {item["name"]: item["dataType"][0] for item in DOCUMENTS[class_name]["properties"]}
    return [
        name
        for name, kind in found.items()
        if (kind in kinds if kinds else kind[0].islower() and not kind.startswith("object"))
    ]


def vectors(size: int) -> st.SearchStrategy[list[float]]:
    return st.lists(st.sampled_from([0, 1, 0.5, 0.1, -0.25]), min_size=size, max_size=size).filter(any)


def vector_for(target: str) -> st.SearchStrategy[Any]:
    """A search vector for a named vector; for a multi-vector, which is a list itself, a list of one."""
    vector = vectors(DIMENSIONS[target])
    return vector.map(lambda numbers: [[numbers]]) if target == "many" else vector


def vector_of(class_name: str) -> st.SearchStrategy[list[float]]:
    return vectors({"Article": 3, "Scene": 4}.get(class_name, 2))


def targets(class_name: str) -> st.SearchStrategy[list[str]]:
    names = sorted(DOCUMENTS[class_name].get("vectorConfig", {}))
    return st.lists(st.sampled_from(names), min_size=1, max_size=2, unique=True) if names else st.just([])


HINTS: Mapping[str, Any] = {
    "after": lambda name: st.one_of(st.just(""), uuids(name)),
    "beacon": lambda name: uuids(name).map(lambda uuid: f"weaviate://localhost/{name}/{uuid}"),
    "id": uuids,
    "moveAwayFrom": lambda _: st.just({"concepts": ["dog"], "force": 0.5}),
    "objects": lambda name: uuids(name).map(lambda uuid: [{"id": uuid}]),
    "path": lambda name: st.sampled_from(plain_properties(name, "text", "int", "number", "boolean", "date")).map(
        lambda path: [path]
    ),
    "properties": lambda name: st.just(plain_properties(name, "text")),
    "targetVectors": targets,
    "vector": vector_of,
}
"""Values by the name of their key, for a class."""


@st.composite
def wheres(draw: st.DrawFn, class_name: str, depth: int = 1) -> dict[str, Any]:
    """A filter."""
    operator = draw(st.sampled_from(tables.ENUMS["WhereOperator"]))
    if operator in {"And", "Or", "Not"}:
        count = 0 if not depth else 1 if operator == "Not" else 2
        if count:
            return {"operator": Name(operator), "operands": [draw(wheres(class_name, depth - 1)) for _ in range(count)]}
        operator = "NotEqual"
    path, kind, known = draw(st.sampled_from(filterable(class_name)))
    if operator == "WithinGeoRange":
        return {
            "operator": Name(operator),
            "path": ["place"],
            "valueGeoRange": {"geoCoordinates": {"latitude": 52.1, "longitude": 4.9}, "distance": {"max": 100_000}},
        }
    if operator == "IsNull":
        return {"operator": Name(operator), "path": path, "valueBoolean": draw(st.booleans())}
    if operator == "Like":
        return {"operator": Name(operator), "path": ["title"], "valueText": draw(st.sampled_from(["*o*", "qu?ck*"]))}
    value = draw(st.sampled_from(known))
    return {"operator": Name(operator), "path": path, kind: [value] if operator.startswith("Contains") else value}


def filterable(class_name: str) -> list[tuple[list[str], str, list[Any]]]:
    """Paths, the keys of their values, and some values."""
    first = FIRST[class_name]
    found: list[tuple[list[str], str, list[Any]]] = [(["id"], "valueText", [uid(first + 1), uid(first + 2)])]
    if class_name != "Article":
        return found + [
            ([name], "valueText", ["photo 1", "one 1", "author 2"]) for name in plain_properties(class_name, "text")
        ]
    keys = {
        "text": "valueText",
        "int": "valueInt",
        "number": "valueNumber",
        "boolean": "valueBoolean",
        "date": "valueDate",
        "uuid": "valueText",
    }
    for item in DOCUMENTS[class_name]["properties"]:
        name, kind = item["name"], item["dataType"][0]
        if (key := keys.get(kind.removesuffix("[]"))) is not None:
            edges = EDGES[name]
            plain = [value for edge in edges for value in (edge if isinstance(edge, list) else [edge]) if value != ""]
            found.append(([name], key, plain))
    return found + [
        (["len(title)"], "valueInt", [0, 3]),
        (["by"], "valueInt", [0, 2, 3]),
        (["by", "Author", "name"], "valueText", ["author 1", "author"]),
        (["twin", "Article", "editor", "Author", "born"], "valueDate", ["1950-01-01T00:00:00Z"]),
        (["_creationTimeUnix"], "valueText", ["1700000000000"]),
        (["_lastUpdateTimeUnix"], "valueDate", ["2020-01-01T00:00:00Z"]),
    ]


@st.composite
def selections(draw: st.DrawFn, class_name: str, way: str, below: str, depth: int = 2) -> str:
    """What is selected of an object, and below its references.

    GraphQL mixes up the objects that a query reaches in several ways, unless the same is selected each time. So there is
    one reference at most in each object, and `below` is all that is selected of their `_additional`.
    """
    properties = {item["name"]: item for item in DOCUMENTS[class_name]["properties"]}
    plain = [name for name, item in properties.items() if not item["dataType"][0][0].isupper()]
    names = draw(st.lists(st.sampled_from(sorted(plain)), max_size=5, unique=True))
    if depth and len(plain) < len(properties) and draw(st.booleans()):
        names.append(draw(st.sampled_from(sorted(properties.keys() - set(plain)))))
    parts = [draw(selected(properties[name], below, depth)) for name in names]
    if way and (not parts or draw(st.booleans())):
        below = draw(additional(class_name, way))
    if way:
        below = f"{below} {draw(modules(class_name))}".strip()
    if below or not parts:
        parts.append(f"_additional{{{below or 'id'}}}")
    return " ".join(parts)


@st.composite
def selected(draw: st.DrawFn, item: dict[str, Any], below: str, depth: int) -> str:
    """A property with what is selected of it."""
    name, kinds = draw(spelled(item["name"])), item["dataType"]
    if kinds[0][0].isupper():
        chosen = draw(st.lists(st.sampled_from(kinds), min_size=1, max_size=2, unique=True))
        fragments = [f"... on {kind}{{{draw(selections(kind, '', below, depth - 1))}}}" for kind in chosen]
        return f"{name}{{{' '.join(fragments)}}}"
    if kinds[0].startswith("object"):
        inner = draw(
            st.lists(
                st.sampled_from(item["nestedProperties"]), min_size=1, max_size=3, unique_by=lambda each: each["name"]
            )
        )
        return f"{name}{{{' '.join([draw(selected(each, '', 0)) for each in inner])}}}"
    if kinds[0] == "geoCoordinates":
        return f"{name}{{latitude longitude}}"
    if kinds[0] == "phoneNumber":
        fields = [
            "input",
            "valid",
            "countryCode",
            "national",
            "nationalFormatted",
            "internationalFormatted",
            "defaultCountry",
        ]
        return f"{name}{{{' '.join(draw(st.lists(st.sampled_from(fields), min_size=1, unique=True)))}}}"
    return name


@st.composite
def spelled(draw: st.DrawFn, name: str) -> str:
    """A name, rarely with another first letter or an end that it does not have."""
    wrong = draw(st.integers(0, 99))
    return name[0].swapcase() + name[1:] if wrong == 98 else name + "x" if wrong == 99 else name


@st.composite
def additional(draw: st.DrawFn, class_name: str, way: str) -> str:
    """Fields of `_additional`."""
    left_out = LEFT_OUT | {"generate", "group", "rerank"}
    if class_name == "Photo":
        left_out |= {"certainty"}
    if "vectorConfig" not in DOCUMENTS[class_name]:
        left_out |= {"vectors"}
    names = draw(
        st.lists(st.sampled_from(sorted(tables.ADDITIONAL.keys() - left_out)), min_size=1, max_size=4, unique=True)
    )
    return " ".join([draw(field(name, tables.ADDITIONAL[name], class_name)) for name in names])


@st.composite
def modules(draw: st.DrawFn, class_name: str) -> str:
    """`generate` and `rerank`, for the class that has these modules."""
    if class_name != "Scene":
        return ""
    # Servers rerank before or after a grouped task by chance.
    kinds = draw(st.sampled_from(["single", "grouped", "rerank", "single grouped", "single rerank", ""]))
    arguments: dict[str, Any] = {}
    if "single" in kinds:
        prompts = ["Translate {title}", "{note}", "{stage} {size} {shot}", "{by}", "fail", "silent", "Why?"]
        arguments["singleResult"] = {"prompt": draw(st.sampled_from(prompts)), "debug": True}
    if "grouped" in kinds:
        names = draw(st.sampled_from([["title"], ["stage", "size"], ["title", "by"], None]))
        task = {"task": draw(st.sampled_from(["Sum up", "About {title}", "fail"]))}
        arguments["groupedResult"] = task | ({"properties": names} if names else {})
    results = "singleResult groupedResult error debug{prompt} mistral{usage{total_tokens}}"
    generate = call("generate", arguments, results) if arguments else ""
    return generate + (' rerank(property:"title" query:"x"){score}' if "rerank" in kinds else "")


@st.composite
def field(draw: st.DrawFn, name: str, known: Field, class_name: str) -> str:
    """A field with its arguments and some of its fields."""
    if name == "vectors":
        return f"vectors{{{' '.join(draw(targets(class_name)))}}}"
    return name if known.selection is None else f"{name}{{{' '.join(known.selection)}}}"


@st.composite
def groups(draw: st.DrawFn, class_name: str) -> str:
    """Fields of `_additional { group }`."""
    properties = " ".join(plain_properties(class_name, "text", "int", "number", "boolean", "date"))
    fields = {"hits": f"hits{{{properties} _additional{{id distance}}}}", "groupedBy": "groupedBy{path value}"}
    known = tables.ADDITIONAL["group"].selection or {}
    names = draw(st.lists(st.sampled_from(sorted(known)), min_size=1, unique=True))
    return " ".join(fields.get(name, name) for name in names)


@st.composite
def aggregates(draw: st.DrawFn) -> str:
    """`Aggregate` of one class."""
    name = draw(st.sampled_from(["Article", "Article", "Photo", "Draft", "Scene"]))
    arguments: dict[str, Any] = {"tenant": draw(st.sampled_from(TENANTS))} if name == "Draft" else {}
    way = draw(
        st.sampled_from(["", "where", "nearVector", "nearObject", "hybrid", *(["nearText"] if name == "Scene" else [])])
    )
    if way:
        arguments[way] = draw(values(tables.AGGREGATE_ARGUMENTS[way], name, way))
    if way not in {"", "where"}:
        arguments["objectLimit"] = draw(st.integers(1, 9))
    if draw(st.integers(0, 2)) == 0:
        arguments["groupBy"] = [
            draw(st.sampled_from(plain_properties(name, "text", "int", "number", "boolean", "date")))
        ]
    kinds = {"int": "number", "number": "number", "text": "text", "boolean": "boolean", "date": "date"}
    parts = ["meta{count}", "groupedBy{path value}"]
    for item in DOCUMENTS[name]["properties"]:
        kind = item["dataType"][0].removesuffix("[]")
        # Servers lose values by chance when they are asked for references of a part of the objects.
        table = kinds.get(kind, "reference" if kind[0].isupper() and not arguments else "")
        if table and draw(st.integers(0, 2)) == 0:
            known = tables.AGGREGATE_PROPERTY[table]
            chosen = draw(st.lists(st.sampled_from(sorted(known)), min_size=1, unique=True))
            parts.append(f"{item['name']}{{{' '.join(figure(each, known[each]) for each in chosen)}}}")
    return f"Aggregate{{{call(name, arguments, ' '.join(parts))}}}"


def figure(name: str, known: Field) -> str:
    return name if known.selection is None else f"{name}(limit:3){{{' '.join(known.selection)}}}"
