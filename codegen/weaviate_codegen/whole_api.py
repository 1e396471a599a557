"""`weaviate-codegen all`: REST operations, query types and messages of one server, as one package."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from weaviate_codegen import messages
from weaviate_codegen.errors import CodegenError
from weaviate_codegen.graphql import document, package
from weaviate_codegen.graphql.document import Document
from weaviate_codegen.graphql.from_messages import all_documents, descriptions_in, with_messages, without
from weaviate_codegen.graphql.history import document_at
from weaviate_codegen.installed import shipped_folder, version_numbers
from weaviate_codegen.messages import Description
from weaviate_codegen.official_client import is_official_client
from weaviate_codegen.omissions import keep_installed_type
from weaviate_codegen.output import Files, header
from weaviate_codegen.rest import generate as rest
from weaviate_codegen.rest import openapi
from weaviate_codegen.source import Access, endpoint


@dataclass(frozen=True, slots=True)
class WholeApi:
    """The descriptions of all APIs of one server. `notes` tell the user where each one comes from.

    `rest` is the normalized OpenAPI document, and `served` the server's original. `queries` has the server's query
    types, and `known` the installed ones. `lost` has the query paths whose fields the `--proto` definitions lack.
    `messages` is sorted oldest first, and its last item applies to the server.
    """

    version: str
    rest: Mapping[str, Any]
    served: Mapping[str, Any]
    queries: Document
    known: Sequence[Document]
    lost: frozenset[str]
    messages: Sequence[Description]
    notes: Sequence[str]


def describe(url: str, access: Access, proto: Path | None) -> WholeApi:
    """Fetch the descriptions of a server's REST API and query types, and add its message definitions.

    Servers do not publish their messages. They are read from `proto`, or from the installed snapshots if it is None.
    """
    normalized, served = openapi.load_both(endpoint(url, openapi.SWAGGER), access)
    normalized = rest.translatable(normalized, served)
    version = ".".join([*re.findall(r"\d+", normalized["info"]["version"].partition("-")[0]), "0"][:3])
    folder = shipped_folder()
    known, installed = all_documents(folder), descriptions_in(folder)
    queries, note = _query_types(url, access, known)
    notes, lost = [note], set[str]()
    history = [each for each in installed if version_numbers(each.version) <= version_numbers(version)]
    if not history:
        notes.append(f"Messages: the installed definitions. Servers before {installed[0].version} get no messages.")
    elif proto is None:
        notes.append(_WITHOUT_PROTO.format(installed=history[-1].version, version=version))
        if history[-1].version.startswith(f"{queries.version}."):  # a patch may have more than its version's snapshot
            queries = with_messages(queries, history[-1], folder)[0]
    else:
        given = _given_messages(proto, version, history[-1])
        notes += _notes_on(proto, given, history[-1], version)
        queries, lost = with_messages(queries, given, folder)
        history = [*(_within(each, given) for each in history), given]
    return WholeApi(version, normalized, served, queries, known, frozenset(lost), history or installed[:1], notes)


_WITHOUT_PROTO = """\
Messages: the installed definitions of Weaviate {installed}, because servers do not publish theirs.
For newer search fields, add --proto with one of these:
  the folder grpc/proto of https://github.com/weaviate/weaviate/tree/v{version}
  a wheel of the official client: pip download --no-deps weaviate-client"""


def _query_types(url: str, access: Access, known: Sequence[Document]) -> tuple[Document, str]:
    """Return a server's query types, and a note for the user on where they come from.

    The `known` documents add the types that the server's current classes and modules don't use. They also replace the
    introspection if the server has none.
    """
    try:
        found = document.fetch(url, access)
    except document.NoIntrospectionError as error:
        nearest = document_at(error.version, known)
        note = f"Queries: the installed description of Weaviate {nearest.version}, because {error.message}."
        return replace(nearest, version=error.version), note
    installed = document_at(found.version, known).facts
    facts = installed | document.with_known_types(found.facts, installed)
    return replace(found, facts=facts), "Queries: the server's GraphQL schema."


def _given_messages(proto: Path, version: str, installed: Description) -> Description:
    """Return the message definitions of `--proto`, plus the installed fields that the client still needs.

    The server's source code decides which request fields exist. Reply fields that it has removed are kept, and read as
    empty. The official client may be older than the server, so its definitions only add to the installed ones.
    """
    # Patch releases share a package: neither the client nor `--check` tells them apart.
    first = max(f"{version.rpartition('.')[0]}.0", installed.version, key=version_numbers)
    facts = messages.compile_files(proto, first).facts
    if "Search" not in facts:
        raise CodegenError("these message definitions have no method Search: are they Weaviate's?", proto)
    for place, fact in installed.facts.items():
        if messages.is_untyped(facts.get(place, "")):
            keep_installed_type(place)
            facts = {**_members(installed.facts, fact), **facts, place: fact}
    taken = {_number(*item) for item in facts.items()}
    free = {place: fact for place, fact in installed.facts.items() if _number(place, fact) not in taken}
    if not is_official_client(proto):
        replies = _members(installed.facts, "AggregateReply BatchObjectsReply SearchReply")
        free = {place: fact for place, fact in free.items() if place in replies}
    return Description(first, {**free, **facts})


def _number(place: str, fact: str) -> tuple[str, str]:
    return place.partition(".")[0], fact.partition(" ")[0]


def _members(facts: Mapping[str, str], text: str) -> dict[str, str]:
    """Return the facts about the types that a text names, and about all types inside of them."""
    found: dict[str, str] = {}
    while True:
        types = set(re.findall(r"\b[A-Z]\w*", " ".join([text, *found.values()])))
        more = {place: fact for place, fact in facts.items() if "." in place and place.partition(".")[0] in types}
        if more == found:
            return found
        found = more


def _within(older: Description, given: Description) -> Description:
    return Description(older.version, {place: fact for place, fact in older.facts.items() if place in given.facts})


def _notes_on(proto: Path, given: Description, installed: Description, version: str) -> Iterator[str]:
    yield f"Messages: the definitions in {proto}."
    if given.facts.keys() <= installed.facts.keys():
        return
    if version == installed.version:
        yield f"They are ahead of the server: Weaviate {version} ignores the new fields without an error."
    elif is_official_client(proto):
        yield "They may be ahead of the server, which ignores fields that it does not know without an error."


def generate(api: WholeApi, like: Path | None = None) -> Files:
    """Return the files of the package.

    For `--check`, `like` is the folder of the existing package. Only the GraphQL snapshots that it was generated with
    are used, so that newer ones do not count as a difference.
    """
    known = api.known if like is None else package.known_to(like / "graphql", api.known)
    parts = {
        "rest": rest.generate(api.rest, api.served, shares_unset=True, documents_fields=True),
        "graphql": package.generate([without(api.queries, api.lost)], [without(each, api.lost) for each in known]),
        "messages": messages.generate(api.messages),
    }
    start = header("all").encode()
    return {"__init__.py": start + _INIT.encode(), "py.typed": b""} | {
        f"{part}/{name}": start + content.removeprefix(header(part).encode())
        for part, files in parts.items()
        for name, content in files.items()
        if name != "py.typed"
    }


_INIT = '''"""The APIs of one Weaviate server. Pass this package to a client: `Client(url, api=my_api)`.

`rest.models` has the models of `client.rest`, and `graphql.types` the types of the arguments of queries.
"""

from typing import TYPE_CHECKING

from . import graphql, messages, rest

__all__ = ["AsyncRestApi", "RestApi", "graphql", "messages", "rest"]

if TYPE_CHECKING:
    import weaviate_rest

    # The second base class lets a client with this package pass wherever a plain client is expected.

    class RestApi(rest.RestApi, weaviate_rest.RestApi):  # type: ignore  # pyright: ignore
        """All operations of the server, by tag."""

    class AsyncRestApi(rest.AsyncRestApi, weaviate_rest.AsyncRestApi):  # type: ignore  # pyright: ignore
        """All operations of the server, by tag, for asyncio."""

else:
    from .rest import AsyncRestApi, RestApi
'''
