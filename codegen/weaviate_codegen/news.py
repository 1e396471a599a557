"""The report that `weaviate-codegen all` prints: the features that a server has and the installed package lacks.

Where possible, a feature is shown as the client call that uses it.
"""

from collections.abc import Iterator, Mapping

from weaviate_codegen import messages
from weaviate_codegen.diff import diff
from weaviate_codegen.graphql.document import enum_values, merge
from weaviate_codegen.graphql.introspection import parent, steps
from weaviate_codegen.installed import newest_snapshot
from weaviate_codegen.rest import openapi
from weaviate_codegen.rest.names import name_operations
from weaviate_codegen.whole_api import WholeApi


def news(api: WholeApi) -> list[str]:
    """Return the lines of the report."""
    installed = openapi.load(str(newest_snapshot("openapi")))
    changes = diff(installed, api.rest)
    calls = {f"`{name.method} {name.path}`": f"{name.tag}.{name.function}" for name in name_operations(api.rest)}
    rest = [
        f"the operation client.rest.{calls[change.place]}(), for {change.place}"
        if change.text.startswith("operation added")
        else f"{change.place}: {change.text}"
        for change in changes
        if "added" in change.text and not change.text.startswith(("model", "response"))
    ]
    old, new = messages.read(newest_snapshot("messages")).facts, api.messages[-1].facts
    sections = {
        "New in queries": sorted(set(_query_news(api))),
        "New in the REST API": [line.replace("`", "") for line in rest],
        "New in messages": _beyond(new, old),
        "Missing in messages, so queries can't use it": _beyond(old, new),
    }
    lines = [f"Weaviate {api.version}, compared with the installed description of {installed['info']['version']}:"]
    for title, items in sections.items():
        lines += [f"{title}:", *(f"  {item}" for item in items)] if items else []
    if len(lines) == 1:
        lines.append("Nothing is new.")
    if breaking := sum(change.breaks for change in changes):
        lines.append(f"Changes of the REST API that can break programs: {breaking}. See `weaviate-codegen diff URL`.")
    return lines


def _beyond(facts: Mapping[str, str], others: Mapping[str, str]) -> list[str]:
    """Return the methods, fields and enum values that are in `facts` but not in `others`.

    The members of a type that `others` lacks entirely are not listed.
    """
    types = {place.partition(".")[0] for place in others}
    return sorted(place for place in facts.keys() - others if "." not in place or place.partition(".")[0] in types)


def _query_news(api: WholeApi) -> Iterator[str]:
    old, new = merge(api.known).facts, api.queries.facts
    for path, type_ in new.items():
        if path in old:
            values = (value for value in enum_values(type_) if value not in old[path].values)
            yield from (f'the value "{value}" of {_place(path)}' for value in values)
        elif parent(path) in old or parent(path) not in new:
            yield _addition(path, [steps(below)[-1] for below in new if parent(below) == path] or enum_values(type_))


def _addition(path: str, parts: list[str]) -> str:
    name = steps(path)[-1].strip("()")
    content = f" ({', '.join(parts)})" if parts else ""
    match steps(parent(path)):
        case ["Get" | "Aggregate" as root]:
            return f'the argument query.{root.lower()}(...).with_argument("{name}", ...){content}'
        case ["_additional"]:
            return f'the metadata with_additional("{name}"){content}'
        case ["_additional", "generate", *others] if len(others) < 2 and parts and all("(" in step for step in others):
            return f'the generative provider "{name}"'
        case ["AggregateProperty", kind]:
            return f'the metric "{name}" of {kind} properties'
        case _:
            return f'the key "{name}" of {_place(parent(path))}{content}'


def _place(path: str) -> str:
    return path.removeprefix("Get.").removeprefix("Aggregate.")
