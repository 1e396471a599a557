"""Random filters, searches and GraphQL queries for `explore`."""

import json
from collections.abc import Mapping
from typing import Any

from hypothesis import strategies as st

from .random_objects import DIMENSIONS, ELEMENTS, TENANTS, Kind, World, texts, vectors


class Name(str):
    """An enum value, written without quotes."""


def literal(value: Any) -> str:
    """Return a GraphQL literal."""
    if isinstance(value, Name):
        return str(value)
    if isinstance(value, Mapping):
        return f"{{{' '.join(f'{key}:{literal(each)}' for key, each in value.items())}}}"
    if isinstance(value, list):
        return f"[{','.join(map(literal, value))}]"
    return json.dumps(value, ensure_ascii=False)


def call(name: str, arguments: Mapping[str, Any], fields: str) -> str:
    """Return a field with arguments and a selection."""
    given = " ".join(f"{key}:{literal(value)}" for key, value in arguments.items())
    return f"{name}{f'({given})' if given else ''}{{{fields}}}"


Clause = dict[str, Any]
VALUE_KEYS = {"text": "Text", "int": "Int", "number": "Number", "boolean": "Boolean", "date": "Date", "uuid": "Text"}
COMPARISONS = ["Equal", "NotEqual", "GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual"]
CONTAINS = ["ContainsAny", "ContainsAll", "ContainsNone"]
PATTERNS = ["qu*", "?og", "*", "fox*", "*o*", "b?own"]


def in_graphql(clause: Mapping[str, Any]) -> Clause:
    """Convert a filter of the REST API for GraphQL."""
    found: Clause = {}
    for key, value in clause.items():
        if key == "operator":
            found[key] = Name(value)
        elif key == "operands":
            found[key] = [in_graphql(each) for each in value]
        else:
            found[key.removesuffix("Array")] = value
    return found


@st.composite
def filters(draw: st.DrawFn, world: World, kind: Kind, depth: int = 2, *, places: bool = True) -> Clause:
    """Return a filter. `places` allows coordinates."""
    if depth and draw(st.integers(0, 2)) == 0:
        operator = draw(st.sampled_from(["And", "Or", "Not"]))
        count = 1 if operator == "Not" else draw(st.integers(1, 3))
        return {
            "operator": operator,
            "operands": [draw(filters(world, kind, depth - 1, places=places)) for _ in range(count)],
        }
    if draw(st.booleans()) and kind.references:
        return draw(of_references(world, kind, places=places))
    choice = draw(st.integers(0, 11))
    if choice == 0:
        return draw(of_ids(kind))
    return draw(of_values(kind, places=places))


@st.composite
def of_references(draw: st.DrawFn, world: World, kind: Kind, *, places: bool) -> Clause:
    """Filter by the targets or the number of references."""
    name: str = draw(st.sampled_from(list(kind.references)))
    if draw(st.integers(0, 3)) == 0:
        return {"path": [name], "operator": draw(st.sampled_from(COMPARISONS)), "valueInt": draw(st.integers(0, 3))}
    target = world.kinds[draw(st.sampled_from(kind.references[name]))]
    inner = draw(filters(world, target, 0, places=places))
    return inner | {"path": [name, target.name, *inner["path"]]}


@st.composite
def of_ids(draw: st.DrawFn, kind: Kind) -> Clause:
    """Filter by id."""
    ids = st.sampled_from(kind.ids)
    if draw(st.booleans()):
        chosen = draw(st.lists(ids, min_size=1, max_size=3))
        return {"path": ["id"], "operator": draw(st.sampled_from(CONTAINS)), "valueTextArray": chosen}
    return {"path": ["id"], "operator": draw(st.sampled_from(COMPARISONS)), "valueText": draw(ids)}


@st.composite
def of_values(draw: st.DrawFn, kind: Kind, *, places: bool) -> Clause:
    """Filter by a property."""
    known = [*VALUE_KEYS, "geoCoordinates"] if places else VALUE_KEYS
    usable = [name for name, each in kind.types.items() if each.removesuffix("[]") in known]
    name = draw(st.sampled_from(usable))
    base = kind.types[name].removesuffix("[]")
    if base == "geoCoordinates":
        return draw(of_places(name))
    choice = draw(st.integers(0, 9))
    if choice == 0:
        return {"path": [name], "operator": "IsNull", "valueBoolean": draw(st.booleans())}
    if choice <= 2:
        chosen = draw(st.lists(ELEMENTS[base], min_size=1, max_size=3))
        return {"path": [name], "operator": draw(st.sampled_from(CONTAINS)), f"value{VALUE_KEYS[base]}Array": chosen}
    if choice == 3 and base == "text":
        return {"path": [name], "operator": "Like", "valueText": draw(st.sampled_from(PATTERNS))}
    operator = draw(st.sampled_from(COMPARISONS))
    if choice == 4 and (base == "text" or kind.types[name].endswith("[]")):
        return {"path": [f"len({name})"], "operator": operator, "valueInt": draw(st.integers(0, 6))}
    return {"path": [name], "operator": operator, f"value{VALUE_KEYS[base]}": draw(ELEMENTS[base])}


@st.composite
def of_places(draw: st.DrawFn, name: str) -> Clause:
    """Filter by coordinates."""
    distance = {"max": draw(st.sampled_from([0, 500, 2000, 1e6, 2e7]))}
    around = {"geoCoordinates": draw(ELEMENTS["geoCoordinates"]), "distance": distance}
    return {"path": [name], "operator": "WithinGeoRange", "valueGeoRange": around}


Argument = dict[str, Any]
METHODS = ["minimum", "sum", "average", "manualWeights", "relativeScore"]


@st.composite
def keywords(draw: st.DrawFn, kind: Kind, operator: str) -> Argument:
    """Return the arguments of a keyword search."""
    argument: Argument = {"query": draw(texts.filter(bool))}
    names = [name for name, each in kind.types.items() if "text" in each]
    if draw(st.booleans()):
        chosen = draw(st.lists(st.sampled_from(names), min_size=1, unique=True))
        argument["properties"] = [name + draw(st.sampled_from(["", "^2", "^0.5", "^3"])) for name in chosen]
    if draw(st.integers(0, 3)) == 0:
        ways = [
            {"operator": Name("And")},
            {"operator": Name("Or"), "minimumOrTokensMatch": 2},
            {"operator": Name("Or")},
        ]
        argument[operator] = draw(st.sampled_from(ways))
    return argument


@st.composite
def hybrids(draw: st.DrawFn, kind: Kind) -> Argument:
    """Return the arguments of a hybrid search."""
    argument: Argument = draw(keywords(kind, "bm25SearchOperator"))
    argument["alpha"] = draw(st.sampled_from([0, 0.25, 0.5, 0.75, 1]))
    argument["fusionType"] = Name(draw(st.sampled_from(["rankedFusion", "relativeScoreFusion"])))
    if draw(st.integers(0, 4)) == 0:
        argument["maxVectorDistance"] = 0.6
    named = [name for name in kind.vectors if name]
    chosen = draw(st.sampled_from(list(kind.vectors)))
    if len(named) > 1 and draw(st.integers(0, 3)) == 0:
        several = draw(combinations(kind))
        return argument | several | {"searches": {"nearVector": {"vectorPerTarget": draw(vectors_of(kind, several))}}}
    if named and (len(named) == 1 or draw(st.integers(0, 5))):
        argument["targetVectors"] = [chosen]
    return argument | {"vector": draw(vectors(DIMENSIONS[chosen]))}


@st.composite
def combinations(draw: st.DrawFn, kind: Kind) -> Argument:
    """Return several target vectors with a combination method."""
    names = draw(st.lists(st.sampled_from(list(kind.vectors)), min_size=1, unique=True))
    if draw(st.integers(0, 3)) == 0:
        return {"targetVectors": names}
    method = draw(st.sampled_from(METHODS))
    targets: Argument = {"targetVectors": names, "combinationMethod": Name(method)}
    if method in ("manualWeights", "relativeScore"):
        weights = st.sampled_from([0.25, 0.5, 1, 2])
        targets["weights"] = {name: draw(weights) for name in names}
    return {"targets": targets}


@st.composite
def vectors_of(draw: st.DrawFn, kind: Kind, several: Argument) -> Argument:
    """Return a vector for each target."""
    names = several.get("targetVectors") or several["targets"]["targetVectors"]
    return {name: draw(vectors(DIMENSIONS[name])) for name in names}


@st.composite
def nears(draw: st.DrawFn, kind: Kind) -> Argument:
    """Return a search near a vector or an object."""
    inner: Argument = {}
    chosen = draw(st.sampled_from(list(kind.vectors)))
    if draw(st.integers(0, 2)) == 0:
        inner["distance"] = 0.8
    elif kind.vectors[chosen] == "cosine" and draw(st.integers(0, 4)) == 0:
        inner["certainty"] = 0.6
    named = [name for name in kind.vectors if name]
    several: Argument = {}
    if len(named) > 1 and draw(st.booleans()):
        several = draw(combinations(kind))
        inner = {} if "relativeScore" in str(several) else inner
    elif named and (len(named) == 1 or draw(st.integers(0, 7))):
        several = {"targetVectors": [chosen]}
    if draw(st.integers(0, 2)) == 0:
        return {"nearObject": {"id": draw(st.sampled_from(kind.ids)), **inner, **several}}
    if several and (len(named) > 1 or draw(st.booleans())):
        return {"nearVector": {"vectorPerTarget": draw(vectors_of(kind, several)), **inner, **several}}
    return {"nearVector": {"vector": draw(vectors(DIMENSIONS[chosen])), **inner, **several}}


NESTED_FIELDS = "t i ds o{n}"
SELECTIONS = {
    "geoCoordinates": "{latitude longitude}",
    "object": f"{{{NESTED_FIELDS}}}",
    "object[]": f"{{{NESTED_FIELDS}}}",
}
FIGURES = {
    "text": "count type topOccurrences(limit:20){value occurs}",
    "int": "count sum mean median mode minimum maximum type",
    "number": "count sum mean median mode minimum maximum type",
    "boolean": "count type totalTrue totalFalse percentageTrue percentageFalse",
    "date": "count minimum maximum median",
}
GROUP = "_additional{group{id count minDistance maxDistance groupedBy{path value} hits{_additional{id distance}}}}"
UNSORTED = ("uuid", "object", "blob")


def fields(world: World, kind: Kind, depth: int = 2) -> str:
    """Select every property, and those of references."""
    found = [f"{name}{SELECTIONS.get(each, '')}" for name, each in kind.types.items()]
    for name, targets in kind.references.items() if depth else ():
        types = " ".join(
            f"... on {target}{{{fields(world, world.kinds[target], depth - 1)} _additional{{id}}}}"
            for target in targets
        )
        found.append(f"{name}{{{types}}}")
    return " ".join(found)


def shown(kind: Kind) -> str:
    """Select additional fields."""
    named = " ".join(name for name in kind.vectors if name)
    return f"_additional{{id distance score {f'vectors{{{named}}}' if named else 'vector'}}}"


def of_tenant(kind: Kind, tenant: str) -> dict[str, Any]:
    """Return the tenant argument."""
    return {"tenant": tenant} if kind.multi_tenant else {}


@st.composite
def gets(draw: st.DrawFn, world: World, kind: Kind) -> str:
    """Return a `Get` query."""
    choices = ["near", "near", "grouped", "sorted", "clusters", "filtered"]
    choices += [] if world.main.multi_tenant else ["found everywhere"]
    choice = draw(st.sampled_from(choices + ["bm25", "bm25", "hybrid", "hybrid"] * world.keywords))
    if choice == "found everywhere":
        return draw(explores(kind))
    arguments = of_tenant(kind, draw(st.sampled_from(TENANTS)))
    selected = f"{fields(world, kind)} {shown(kind)}"
    if choice == "bm25":
        arguments["bm25"] = draw(keywords(kind, "searchOperator"))
    elif choice == "hybrid":
        arguments["hybrid"] = draw(hybrids(kind))
    elif choice in ("near", "grouped"):
        arguments |= draw(nears(kind))
    if choice == "grouped":
        path = draw(
            st.sampled_from([*(name for name, each in kind.types.items() if "object" not in each), *kind.references])
        )
        groups, most = draw(st.integers(1, 4)), draw(st.integers(1, 3))
        arguments["groupBy"] = {"path": [path], "groups": groups, "objectsPerGroup": most}
        selected = GROUP
    elif choice == "sorted":
        arguments["sort"] = draw(orders(kind))
    elif choice == "clusters":
        strategy = Name(draw(st.sampled_from(["closest"] if kind.references else ["closest", "merge"])))
        arguments["group"] = {"type": strategy, "force": draw(st.sampled_from([0.05, 0.2, 0.5]))}
    if choice == "filtered" or (choice != "sorted" and draw(st.integers(0, 2)) == 0):
        arguments["where"] = in_graphql(draw(filters(world, kind)))
    if choice not in ("filtered", "clusters"):
        arguments |= draw(pages())
    elif choice == "filtered" and draw(st.integers(0, 3)) == 0:
        del arguments["where"]
        arguments |= {"after": draw(st.sampled_from(["", *kind.ids])), "limit": draw(st.integers(1, 5))}
    if choice in ("bm25", "hybrid", "near") and draw(st.integers(0, 2)) == 0:
        arguments["autocut"] = draw(st.integers(1, 2))
    return f"{{Get{{{call(kind.name, arguments, selected)}}}}}"


@st.composite
def explores(draw: st.DrawFn, kind: Kind) -> str:
    """Return an `Explore` query."""
    arguments = draw(nears(kind)) | ({"limit": draw(st.integers(1, 8))} if draw(st.booleans()) else {})
    return f"{{{call('Explore', arguments, 'className beacon distance certainty')}}}"


@st.composite
def orders(draw: st.DrawFn, kind: Kind) -> list[dict[str, Any]]:
    """Return one or more sort keys."""
    names = [name for name, each in kind.types.items() if not each.startswith(UNSORTED)]
    chosen = draw(st.lists(st.sampled_from([*names, "id"]), min_size=1, max_size=3, unique=True))
    return [{"path": [name], "order": Name(draw(st.sampled_from(["asc", "desc"])))} for name in chosen]


@st.composite
def pages(draw: st.DrawFn) -> dict[str, Any]:
    """Return limit and offset."""
    found: dict[str, Any] = {}
    if draw(st.booleans()):
        found["limit"] = draw(st.integers(1, 8))
    if draw(st.integers(0, 3)) == 0:
        found["offset"] = draw(st.integers(0, 3))
    return found


@st.composite
def aggregates(draw: st.DrawFn, world: World, kind: Kind) -> str:
    """Return an `Aggregate` query.

    There are no coordinates, because the server does not find any here. References are only aggregated without a filter
    or search, because otherwise the server loses values, and fails to group by references.
    """
    kinds = {name: each.removesuffix("[]") for name, each in kind.types.items()}
    arguments = of_tenant(kind, draw(st.sampled_from(TENANTS)))
    search = draw(st.integers(0, 4))
    if search == 0:
        arguments |= draw(nears(kind))
    elif search == 1 and world.keywords:
        arguments["hybrid"] = draw(hybrids(kind))
    if arguments.keys() & {"nearVector", "nearObject", "hybrid"}:
        arguments["objectLimit"] = draw(st.integers(1, 9))
    if draw(st.integers(0, 2)) == 0:
        arguments["where"] = in_graphql(draw(filters(world, kind, places=False)))
    if draw(st.booleans()):
        usable = [name for name, each in kinds.items() if each not in ("object", "geoCoordinates")]
        usable += kind.references if arguments.keys() <= {"tenant"} else []
        arguments["groupBy"] = [draw(st.sampled_from(usable))]
    selected = [f"{name}{{{FIGURES[each]}}}" for name, each in kinds.items() if each in FIGURES]
    if arguments.keys() <= {"tenant"}:
        selected += [f"{name}{{type pointingTo}}" for name in kind.references]
    figures = f"meta{{count}} groupedBy{{path value}} {' '.join(selected)}"
    return f"{{Aggregate{{{call(kind.name, arguments, figures)}}}}}"
