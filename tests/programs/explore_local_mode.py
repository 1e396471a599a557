"""Compare local mode with a real server on random requests.

    python -m tests.programs.explore_local_mode http://127.0.0.1:8080 [SECONDS [SEED]]

Every difference is printed with the requests that led to it. This deletes every class of that server. Requests to which
the server answers by chance, or fails because of a bug, are not made. `escaped_answers.py` excuses what the server gets
wrong about texts that JSON escapes.
"""

import itertools
import json
import re
import sys
import time
from typing import Any

from hypothesis import HealthCheck, Phase, given, seed, settings
from hypothesis import strategies as st

from tests.local.escaped_answers import has_escaped_names, sorts_escaped_texts, with_names
from tests.local.random_objects import (
    STOPWORDS,
    Kind,
    Request,
    World,
    addressed,
    batches_of_references,
    creations,
    linked,
    objects,
    tenants,
    worlds,
)
from tests.local.random_queries import aggregates, filters, gets
from tests.local.recorded import clear, comparable, difference
from tests.support.real_values import escaped
from tests.support.stand_ins import Exchange, exchange_with
from weaviate.local import LocalTransport

LENGTH = 30
CLASS_IN_BEACON = re.compile(r"weaviate://localhost/\w+/")
EMPTIED = "is present, but not a ref"
"""The server's error for a list of references that has become empty, which is a bug."""
STATUSES = ["HOT", "HOT", "COLD", "ACTIVE", "INACTIVE"]


@st.composite
def stories(draw: st.DrawFn) -> list[Request]:
    """Create and fill classes, then change and query them."""
    world = draw(worlds())
    requests: list[Request] = [("POST", "/v1/schema", kind.document) for kind in world.kinds.values()]
    for kind in world.kinds.values():
        if kind.multi_tenant:
            requests.append(("POST", f"/v1/schema/{kind.name}/tenants", [{"name": "t1"}, {"name": "t2"}]))
        requests += draw(creations(world, kind))
    for kind in world.kinds.values():
        if kind.references:
            requests.append(draw(batches_of_references(world, kind)))
    return requests + [draw(events(world)) for _ in range(LENGTH)]


@st.composite
def events(draw: st.DrawFn, world: World) -> Request:
    """A query, a change or a read, mostly of the main class."""
    kind = world.main if draw(st.integers(0, 5)) else draw(st.sampled_from(list(world.kinds.values())))
    choice = draw(st.integers(0, 11))
    if choice <= 4:
        return "POST", "/v1/graphql", {"query": draw(gets(world, kind))}
    if choice <= 7:
        return "POST", "/v1/graphql", {"query": draw(aggregates(world, kind))}
    return draw(changes(world, kind) if choice <= 9 else readings(kind))


@st.composite
def changes(draw: st.DrawFn, world: World, kind: Kind) -> Request:
    """A change of objects, references or tenants.

    No object loses a named vector, because the server still finds it then.
    """
    choices = ["merged", "replaced", "deleted", "created", "validated", "swept"] * 2 + ["configured"]
    if kind.references:
        choices += ["several linked"] if world.keywords else ["linked", "linked", "several linked"]
    choices += ["tenants"] if kind.multi_tenant else []
    choice = draw(st.sampled_from(choices))
    if choice == "linked":
        return draw(linked(world, kind))
    if choice == "several linked":
        return draw(batches_of_references(world, kind))
    if choice == "tenants":
        return draw(changes_of_tenants(kind))
    if choice == "swept":
        return draw(sweeps(world, kind))
    if choice == "configured":
        return draw(configurations(kind))
    id = draw(st.sampled_from(kind.ids))
    path = f"/v1/objects/{kind.name}/{id}"
    if choice == "deleted":
        return "DELETE", addressed(path, tenant=draw(tenants(kind))), None
    named = choice == "replaced" and "" not in kind.vectors
    changing = choice in ("merged", "replaced") and world.keywords
    body = draw(objects(world, kind, id, whole=named or changing))
    if choice in ("merged", "replaced"):
        if choice == "merged":
            body["properties"] = {name: value for name, value in body["properties"].items() if draw(st.booleans())}
        return ("PATCH" if choice == "merged" else "PUT"), path, body
    return "POST", "/v1/objects/validate" if choice == "validated" else "/v1/objects", body


@st.composite
def configurations(draw: st.DrawFn, kind: Kind) -> Request:
    """Change the settings of a class."""
    inverted = dict(kind.document["invertedIndexConfig"])
    if draw(st.booleans()):
        inverted["bm25"] = {"k1": draw(st.sampled_from([0.5, 1.2, 2])), "b": draw(st.sampled_from([0.25, 0.75, 1]))}
    else:
        inverted["stopwords"] = draw(st.sampled_from(STOPWORDS))
    return "PUT", f"/v1/schema/{kind.name}", {**kind.document, "invertedIndexConfig": inverted}


@st.composite
def sweeps(draw: st.DrawFn, world: World, kind: Kind) -> Request:
    """Delete what a filter finds. The server finds nothing by coordinates here."""
    body = {
        "match": {"class": kind.name, "where": draw(filters(world, kind, places=False))},
        "dryRun": draw(st.integers(0, 3)) > 0,
        "output": draw(st.sampled_from(["minimal", "verbose"])),
    }
    return "DELETE", addressed("/v1/batch/objects", tenant=draw(tenants(kind))), body


@st.composite
def changes_of_tenants(draw: st.DrawFn, kind: Kind) -> Request:
    """Create, deactivate, activate or delete tenants."""
    path = f"/v1/schema/{kind.name}/tenants"
    names = draw(st.lists(st.sampled_from(["t1", "t2", "t3", "t4"]), min_size=1, max_size=2, unique=True))
    method = draw(st.sampled_from(["POST", "PUT", "PUT", "DELETE"]))
    if method == "DELETE":
        return method, path, names
    if method == "POST" and draw(st.booleans()):
        return method, path, [{"name": name} for name in names]
    return method, path, [{"name": name, "activityStatus": draw(st.sampled_from(STATUSES))} for name in names]


@st.composite
def readings(draw: st.DrawFn, kind: Kind) -> Request:
    """Read an object, a list of objects, the tenants or the class."""
    tenant, id = draw(tenants(kind)), draw(st.sampled_from(kind.ids))
    path = f"/v1/objects/{kind.name}/{id}" if draw(st.integers(0, 3)) else f"/v1/objects/{id}"
    choice = draw(st.sampled_from(["one", "is it there", "list", "sorted list", "cursor", "tenants", "class"]))
    if choice == "one":
        return "GET", addressed(path, tenant=tenant, include=draw(st.sampled_from([None, "vector"]))), None
    if choice == "is it there":
        path = f"/v1/objects/{kind.name}/{id}"  # without the class, a class with tenants may refuse it
        return "HEAD", addressed(path, tenant=tenant), None
    if choice == "tenants":
        return "GET", f"/v1/schema/{kind.name}/tenants", None
    if choice == "class":
        return "GET", f"/v1/schema/{kind.name}", None
    more: dict[str, object] = {"class": kind.name, "tenant": tenant, "limit": draw(st.integers(1, 6))}
    if choice == "cursor":
        more["after"] = id
    else:
        more["offset"] = draw(st.sampled_from([None, 1, 2]))
    if choice == "sorted list":
        usable = [name for name, each in kind.types.items() if not each.startswith(("uuid", "object", "blob"))]
        chosen = draw(st.lists(st.sampled_from(usable), min_size=1, max_size=2, unique=True))
        more["sort"] = ",".join(chosen)
        more["order"] = ",".join(draw(st.sampled_from(["asc", "desc"])) for _ in chosen)
    return "GET", addressed("/v1/objects", **more), None


def explore(url: str, seconds: float, number: int) -> dict[str, int]:
    """Compare until the time is up. Return the number of requests and differences."""
    server, end = exchange_with(url), time.monotonic() + seconds
    counts = {"stories": 0, "exchanges": 0, "differences": 0}

    @seed(number)
    @settings(
        max_examples=1_000_000,
        deadline=None,
        database=None,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    @given(stories())
    def compare(requests: list[Request]) -> None:
        if time.monotonic() > end:
            raise KeyboardInterrupt
        clear(server)
        clock = itertools.count(1_700_000_000_000)
        transport = LocalTransport(now=lambda: next(clock))
        counts["stories"] += 1
        exchanges, differences = compare_answers(requests, server, exchange_with(transport))
        counts["exchanges"] += exchanges
        counts["differences"] += differences
        transport.close()

    try:
        compare()
    except KeyboardInterrupt:
        pass
    clear(server)
    return counts


def compare_answers(requests: list[Request], server: Exchange, local: Exchange) -> tuple[int, int]:
    """Print the differences. Return the number of requests and differences.

    Stops at a write with different answers, because later answers would differ for this reason.
    """
    found = 0
    for position, request in enumerate(requests):
        answers = (server(*request), local(*request))
        said = json.dumps(answers[0], ensure_ascii=False)
        if EMPTIED in said:
            return position + 1, found
        expected, actual = ([status, ordered(comparable(body))] for status, body in answers)
        if "no object with id" in said:  # of several missing targets, chance decides which come after the first
            expected, actual = (
                json.loads(CLASS_IN_BEACON.sub("weaviate://localhost/", json.dumps(each)))
                for each in (expected, actual)
            )
        problem = difference(expected, actual)
        if problem and has_escaped_names(request):
            problem = difference(with_names(expected, str), with_names(actual, escaped))
        if problem and not sorts_escaped_texts(request, requests[:position]):
            found += 1
            print(
                json.dumps({"problem": problem, "request": request, "before": requests[:position]}, ensure_ascii=False),
                flush=True,
            )
            if request[1] != "/v1/graphql" and request[0] not in ("GET", "HEAD"):
                return position + 1, found
    return len(requests), found


def ordered(value: Any) -> Any:
    """Sort rows with equal distances, tenants and properties, which the server returns in any order."""
    if isinstance(value, dict):
        return {key: ordered(each) for key, each in value.items()}
    if not isinstance(value, list):
        return value
    items = [ordered(each) for each in value]
    if not items or not isinstance(items[0], dict):
        return items
    if items[0].keys() & {"activityStatus", "dataType"}:
        return sorted(items, key=lambda item: item["name"])
    return sorted(items, key=rank) if all(map(is_ranked, items)) else items


def is_ranked(row: dict[str, Any]) -> bool:
    """Return True for a row with a distance."""
    additional = row.get("_additional") or {}
    return "id" in additional and additional.get("distance") is not None


def rank(row: dict[str, Any]) -> tuple[float, str]:
    """Return the sort key of a row."""
    return round(row["_additional"]["distance"], 5), row["_additional"]["id"]


if __name__ == "__main__":
    url, *more = sys.argv[1:]
    print(json.dumps(explore(url, float(more[0]) if more else 60, int(more[1]) if len(more) > 1 else 0)))
