"""Run the steps and calls of a drawn program, and read what its class holds."""

import time
import warnings
from contextlib import nullcontext, redirect_stdout, suppress
from dataclasses import dataclass
from functools import partial
from typing import Any
from unittest.mock import patch

import weaviate
from tests.search import program_parts
from tests.search.calls import Call
from tests.search.drawn_classes import TIMESTAMPS, Abilities
from tests.search.histories import EXPIRE, EXPIRY_GAP, Case, Step
from tests.search.lowered_thresholds import LOWERED
from tests.search.plain_answers import Contents, Row
from tests.support.servers import with_roles
from weaviate.exceptions import WeaviateBaseError
from weaviate.local.server_settings import Settings

ROOT_KEY = "root-key"

SLOW = "Slow query"
"""The beginning of the warning about a slow workaround, which excuses no wrong answer."""

BLANK = "blank text in"
"""A part of the warning about blank texts. Their harm comes with a later compaction, so it excuses nothing either."""

HARMS = ["blank-text", "far-date", "rounded-integer"]
"""The drawn values include those that a write refuses, because other programs store them."""


def settings_of(server: Abilities) -> dict[str, str]:
    """Return the environment of a server."""
    return {
        "ASYNC_INDEXING": str(server.async_indexing).lower(),
        "AUTHENTICATION_DB_USERS_ENABLED": str(server.has_roles).lower(),
        "DISTRIBUTED_TASKS_SCHEDULER_TICK_INTERVAL_SECONDS": "1",
        "OBJECTS_TTL_DELETE_SCHEDULE": "@every 8760h",
        "OBJECTS_TTL_MINIMUM_DEFAULT_TTL": "0s",
        "PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS": "1",  # servers sort in another way once they have files
        "QUERY_MAXIMUM_RESULTS": str(server.maximum_results),
        "RUNTIME_REINDEX_ENABLED": "true",
        **(with_roles({"root": ROOT_KEY}) if server.has_roles else {}),
    }


@dataclass(frozen=True)
class Answer:
    """What a call returned or raised, and what is wrong with it."""

    result: Any
    error: str | None
    problem: str | None
    warned: frozenset[str]
    """The warnings that say that the result may be wrong."""
    wrong_objects: frozenset[str]

    @property
    def is_right(self) -> bool:
        return not self.error and not self.problem

    def __str__(self) -> str:
        text = f"raises {self.error:.250}" if self.error else self.problem or "is right"
        return f"{text}, with a warning" if self.warned else text


class Stage:
    """The variables of a drawn program on a server, or on local mode if there is no URL."""

    def __init__(self, url: str | None, case: Case, server: Abilities) -> None:
        self.url = url
        self.server = server
        self.name = f"Case{case.seed}"
        self.query_api = case.query_api
        self.thresholds = LOWERED if case.has_low_thresholds else {}
        self.hides_definitions = case.hides_definitions
        root = weaviate.AuthApiKey(ROOT_KEY) if server.has_roles else None
        self.other = weaviate.Client(url, root) if url else self.connect()
        self.key = program_parts.tenant_key(self.other, self.name) if url and case.has_tenant_key else root
        self.client = self.connect() if url else self.other
        self.variables = vars(program_parts) | {"weaviate": weaviate, "NAME": self.name, "other": self.other}
        if url is None:  # local mode builds no index in place
            self.variables["build_index"] = program_parts.add_index
        self._contents: Contents | None = None
        self.was_too_slow = False
        """True if more objects may have expired during a call."""

    def connect(self) -> weaviate.Client:
        if self.url:
            return weaviate.Client(self.url, self.key, additional_config=weaviate.Config(query_api=self.query_api))
        like_server = partial(Settings, minimum_ttl=0, expiry_interval=10**6)
        with patch("weaviate.local.server.Settings", like_server):
            return weaviate.Client(":memory:", production_schema=True)

    def close(self) -> None:
        with self.client, self.other, suppress(WeaviateBaseError):
            self.other.schema.delete_class(self.name)

    def change(self, step: Step) -> None:
        self._contents = None
        with warnings.catch_warnings(action="ignore"):
            self._execute(step.code(), self.client)

    def _execute(self, code: str, client: weaviate.Client) -> Any:
        self.variables |= {"client": client.with_options(accept=HARMS), "result": None}
        hiding = program_parts.without_definitions if self.hides_definitions else nullcontext
        with program_parts.lowered(self.thresholds), hiding(), redirect_stdout(None):  # batches print their failures
            exec(code, self.variables)
        return self.variables["result"]

    def answer(self, call: Call, client: weaviate.Client | None = None) -> Answer:
        before = call.seen(self.contents())
        result = error = None
        if self.variables.get("BORDER"):
            self._execute(EXPIRE, client or self.client)
        start = time.monotonic()
        with warnings.catch_warnings(record=True, action="always") as caught:
            try:
                result = self._execute(call.code(before), client or self.client)
            except Exception as raised:
                error = f"{type(raised).__name__}: {raised}"
        self.was_too_slow |= bool(self.variables.get("BORDER")) and time.monotonic() - start > EXPIRY_GAP - 3
        if call.writes:
            self._contents = None
        texts = (str(each.message) for each in caught if issubclass(each.category, UserWarning))
        warned = frozenset(text for text in texts if not text.startswith(SLOW) and BLANK not in text)
        problem = None if error else call.problem(result, before, self.contents())
        wrong = call.wrong_objects(result, before, self.contents()) - call.optional(before) if problem else ()
        return Answer(result, error, problem, warned, frozenset(wrong))

    def plain_answer(self, call: Call | None) -> Answer | None:
        """Answer a call without workarounds, if there is one, by the second client."""
        return call and self.answer(call, self.other)

    def contents(self) -> Contents:
        if self._contents is None:
            definition = self.other.rest.schema.objects_get(self.name).to_dict()
            tenant = self.variables["TENANT"]
            neighbors = self._list("neighbor") if tenant else {}
            rows, border = self._list(tenant), self.variables.get("BORDER", 0)
            self._contents = Contents(
                definition,
                rows,
                neighbors,
                self.server.maximum_results,
                border=border,
                hides_definition=self.hides_definitions,
                uses_graphql=bool(self.url) and (self.query_api == "graphql" or not self.server.since("1.38")),
            )
        return self._contents

    def _list(self, tenant: str | None) -> dict[str, Row]:
        rows: dict[str, Row] = {}
        options = {"class_": self.name, "limit": min(self.server.maximum_results, 1000)}
        if tenant:
            options["tenant"] = tenant
        while objects := self.other.rest.objects.list(**options).to_dict().get("objects"):
            for item in objects:
                key = item["id"].lower()
                rows[key] = item["properties"] | {"_id": key} | {name: str(item[name[1:]]) for name in TIMESTAMPS}
            options["after"] = key
        return rows
