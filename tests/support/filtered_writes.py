"""Deletes and updates by a filter, which tell which objects they have changed."""

from dataclasses import replace

import pytest

import weaviate
from tests.support.definitions import prop, stored, uid
from tests.support.stand_ins import URL, ScriptedLocalMode


def where(name, operator, value):
    kind = type(value[0] if isinstance(value, list) else value)
    return {
        "path": [name],
        "operator": operator,
        {str: "valueText", int: "valueInt", bool: "valueBoolean"}[kind]: value,
    }


def joined(operator, *operands):
    return {"operator": operator, "operands": list(operands)}


def all_of(*operands):
    return {"operator": "And", "operands": list(operands)}


def any_of(*operands):
    return {"operator": "Or", "operands": list(operands)}


def negated(operand):
    return {"operator": "Not", "operands": [operand]}


class Notes(ScriptedLocalMode):
    """Local mode that `client` takes for a real server. The tenants "a" and "b" have a numbered note for each text."""

    def __init__(self, texts, query_api="graphql", **options):
        super().__init__(**options)
        self.direct = weaviate.Client(":memory:", transport=self.local)
        self.direct.schema.create_class(
            {
                "class": "Note",
                "properties": [prop("n", "int"), prop("text", "text"), prop("indexed", "text"), prop("cites", "Note")],
                "multiTenancyConfig": {"enabled": True},
                "invertedIndexConfig": {"indexNullState": True, "indexPropertyLength": True},
            }
        )
        self.direct.schema.add_class_tenants("Note", ["a", "b"])
        self.uuids = {}
        self.actions = {}
        for number, text in enumerate(texts):
            self.put(number, text)
        config = weaviate.Config(query_api=query_api, retry=None)
        self.client = weaviate.Client(URL, transport=self, additional_config=config)
        self.requests.clear()

    def put(self, number, text, uuid=None, **more):
        self.uuids[number] = uuid or uid(number)
        item = {"class": "Note", "id": self.uuids[number], "properties": {"n": number, "text": text, **more}}
        self.direct.rest.batch.objects_create(body={"objects": [item | {"tenant": tenant} for tenant in "ab"]})

    def before_delete_of(self, text, action):
        """Run an action before the first delete that has this text and is no dry run."""
        self.actions[text] = action

    def script(self, request, send):
        if request.method == "DELETE" and b'"dryRun":false' in request.content:
            for text in [text for text in self.actions if text.encode() in request.content]:
                self.actions.pop(text)()
        response = send(request)
        return replace(response, headers={"content-type": response.headers.get("content-type", "")})

    def delete(self, where, **options):
        self.result = self.client.batch.delete_objects("Note", where, tenant="a", **options)
        return self.changed()

    def update(self, where, **options):
        self.result = self.client.batch.update_objects("Note", {"n": -1}, where=where, tenant="a", **options)
        return self.changed()

    def changed(self):
        """Return the numbers of the notes of "a" that are updated or gone. Those of "b" must be as they were."""
        kept = {tenant: {note["n"] for note in stored(self.direct, "Note", tenant=tenant).values()} for tenant in "ab"}
        assert kept["b"] == self.uuids.keys()
        return sorted(kept["b"] - kept["a"])


each_write = pytest.mark.parametrize("write", [Notes.delete, Notes.update])
