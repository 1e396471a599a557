"""Small, dense graphs of tickets, people and teams, in which most objects can be reached by several paths."""

import random
from dataclasses import dataclass

from weaviate.util import generate_uuid5

REFERENCES = {
    "Ticket": {"author": ["Person"], "assignee": ["Person"], "parent": ["Ticket"], "owner": ["Person", "Team"]},
    "Person": {"boss": ["Person"], "team": ["Team"], "tickets": ["Ticket"], "follows": ["Team", "Ticket"]},
    "Team": {"parent": ["Team"], "lead": ["Person"]},
}
"""The cross-references of each kind of object, with the kinds of their targets."""

TEXTS = ["name", "note", "topic"]
NAMED_VECTORS = ["face", "voice"]
"""The vectors of a person. The other kinds have one unnamed vector."""


@dataclass(frozen=True)
class Family:
    """Three classes, one for each kind, that hold several graphs. With tenants, all graphs have the same uuids."""

    name: str
    graphs: int
    has_tenants: bool = False
    classes_share_uuids: bool = False
    expires_by: str | None = None

    def class_of(self, kind):
        return f"Graph{self.name}{kind}"

    def definition(self, kind):
        types = {"number": ["int"], "graph": ["int"], "ends": ["date"]} | {name: ["text"] for name in TEXTS}
        for name, targets in REFERENCES[kind].items():
            types[name] = [self.class_of(target) for target in targets]
        definition = {
            "class": self.class_of(kind),
            "properties": [{"name": name, "dataType": data_type} for name, data_type in types.items()],
            "multiTenancyConfig": {"enabled": self.has_tenants},
        }
        if kind == "Person":
            own_vector = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
            definition["vectorConfig"] = dict.fromkeys(NAMED_VECTORS, own_vector)
        if kind == "Person" and self.expires_by:
            definition["invertedIndexConfig"] = {"indexTimestamps": True}
            definition["objectTtlConfig"] = {
                "enabled": True,
                "filterExpiredObjects": True,
                "deleteOn": self.expires_by,
                "defaultTtl": SECONDS_TO_LIVE,
            }
        return definition


SECONDS_TO_LIVE = 60
PLAIN = Family("Plain", 8)
TENANTS = Family("Tenants", 3, has_tenants=True)
TWINS = Family("Twins", 2, classes_share_uuids=True)
EXPIRED_BY_DATE = Family("Ended", 2, expires_by="ends")
EXPIRED_BY_AGE = Family("Old", 2, expires_by="_creationTimeUnix")


@dataclass(frozen=True)
class Node:
    """An object. `links` has the kind and the number of each reference's targets."""

    uuid: str
    values: dict
    vectors: dict
    links: dict
    is_deleted: bool


class Graph:
    """Drawn objects, by kind and number. The last one of each kind is deleted, so that some references are dangling."""

    def __init__(self, family, number, seed):
        self.family = family
        self.number = number
        self.tenant = f"tenant{number}" if family.has_tenants else None
        dice = random.Random(f"{seed} {family.name} {number}")
        self.size = dice.choice([3, 5, 8, 14])
        self.nodes = {(kind, n): self._draw_node(dice, kind, n) for kind in REFERENCES for n in range(self.size + 1)}

    def _draw_node(self, dice, kind, number):
        graph_key = None if self.family.has_tenants else self.number
        kind_key = None if self.family.classes_share_uuids else kind
        values = {
            "number": number,
            "graph": self.number,
            "name": f"{kind} {number} of graph {self.number}",
            "note": f"word {dice.random()}",
            "topic": f"topic{number % 2}",
            "ends": dice.choice(["2001-01-01T00:00:00Z", "2101-01-01T00:00:00Z"]),
        }
        vectors = {"face": [1, number], "voice": [number, 2]} if kind == "Person" else {"vector": [1, number]}
        links = {}
        for name, targets in REFERENCES[kind].items():
            count = dice.choice([0, 1, 1, 1, 1, 2, 3])
            links[name] = [(dice.choice(targets), dice.randint(0, self.size)) for _ in range(count)]
        return Node(generate_uuid5((graph_key, kind_key, number)), values, vectors, links, number == self.size)

    def store(self, client):
        """Store the objects, then again with their references, and then delete some."""
        class_of = self.family.class_of
        if self.tenant:
            for kind in REFERENCES:
                client.schema.add_class_tenants(class_of(kind), [self.tenant])
        for with_references in False, True:
            with client.batch(raise_on_error=True) as batch:
                for (kind, _), node in self.nodes.items():
                    values = node.values | self._references(node) if with_references else node.values
                    vector = node.vectors.get("vector", node.vectors)
                    batch.add_data_object(values, class_of(kind), node.uuid, vector, tenant=self.tenant)
        for (kind, _), node in self.nodes.items():
            if node.is_deleted:
                client.data_object.delete(node.uuid, class_of(kind), tenant=self.tenant)

    def _references(self, node):
        return {name: [self._beacon(*target) for target in targets] for name, targets in node.links.items() if targets}

    def _beacon(self, kind, number):
        return {"beacon": f"weaviate://localhost/{self.family.class_of(kind)}/{self.nodes[kind, number].uuid}"}


def definitions_of(families):
    return [family.definition(kind) for family in families for kind in REFERENCES]


def store_graphs(client, families, seed):
    """Fill the existing classes of these families, and return the graphs."""
    graphs = [Graph(family, number, seed) for family in families for number in range(family.graphs)]
    for graph in graphs:
        graph.store(client)
    return graphs
