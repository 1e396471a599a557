"""Drawn selections of cross-references: as strings, as typed paths, and the rows that plain Python finds for them."""

from dataclasses import dataclass
from typing import NamedTuple

from tests.server.graphs.graph_data import NAMED_VECTORS, REFERENCES, TEXTS

TIMES = ["creationTimeUnix", "lastUpdateTimeUnix"]
SOME_TIME = "some time"


class Style(NamedTuple):
    """The features that a selection may use."""

    several_classes: bool
    aliases: bool = False
    metadata: bool = False


class Link(NamedTuple):
    """A selected cross-reference. `key` is its alias or its name, and `targets` has a selection for each kind."""

    key: str
    name: str
    targets: dict


@dataclass
class Selection:
    """The fields of one kind of object. `properties` has their names by their keys in the answer."""

    properties: dict
    metadata: list
    links: list

    def as_text(self, family):
        fields = [_field(key, name) for key, name in self.properties.items()]
        for link in self.links:
            fragments = [
                nested(f"... on {family.class_of(kind)}", inner.as_text(family)) for kind, inner in link.targets.items()
            ]
            fields.append(nested(_field(link.key, link.name), *fragments))
        additional = [name for name in self.metadata if name not in NAMED_VECTORS]
        if vectors := [name for name in self.metadata if name in NAMED_VECTORS]:
            additional.append(nested("vectors", *vectors))
        if additional:
            fields.append(nested("_additional", *additional))
        return " ".join(fields)

    def as_typed_paths(self, owner, models):
        """Return the paths from `owner`, a typed class or `reference.on(...)`. `models` has the classes by kind."""
        paths = [getattr(owner, name) for name in self.properties]
        for link in self.links:
            for kind, inner in link.targets.items():
                paths += inner.as_typed_paths(getattr(owner, link.name).on(models[kind]), models)
        return paths

    def row_of_typed(self, item, models):
        """Return the selected attributes of a typed object as a dict."""
        row = {name: getattr(item, name) for name in self.properties}
        for link in self.links:
            by_class = {models[kind]: inner for kind, inner in link.targets.items()}
            targets = getattr(item, link.name) or ()
            row[link.name] = [by_class[type(target)].row_of_typed(target, models) for target in targets]
        return row

    def expected_row(self, graph, node, *, ignores_classes=False):
        """Walk the graph. With `ignores_classes`, a reference leads to its target's uuid in every selected class."""
        row = {key: node.values[name] for key, name in self.properties.items()}
        if self.metadata:
            row["_additional"] = self._expected_metadata(node)
        for link in self.links:
            targets = []
            for kind, inner in link.targets.items():
                for stored_kind, number in node.links[link.name]:
                    target = graph.nodes[kind, number]
                    if (stored_kind == kind or ignores_classes) and not target.is_deleted:
                        targets.append(inner.expected_row(graph, target, ignores_classes=ignores_classes))
            row[link.key] = targets or None
        return row

    def _expected_metadata(self, node):
        stored = {"id": node.uuid, **node.vectors, **dict.fromkeys(TIMES, SOME_TIME)}
        expected = {name: stored[name] for name in self.metadata if name not in NAMED_VECTORS}
        if vectors := {name: stored[name] for name in self.metadata if name in NAMED_VECTORS}:
            expected["vectors"] = vectors
        return expected


def nested(head, *fields):
    return f"{head} {{ {' '.join(fields)} }}"


def _field(key, name):
    return name if key == name else f"{key}: {name}"


def comparable(value, key=None):
    """Return a part of an answer with `SOME_TIME` for each timestamp, and None for each empty list."""
    if isinstance(value, dict):
        return {name: comparable(inner, name) for name, inner in value.items()}
    if isinstance(value, list):
        return [comparable(item) for item in value] or None
    if key in TIMES and int(value or 0) > 10**12:
        return SOME_TIME
    return value


def draw_selection(dice, kind, style):
    """Draw the selection of a query: the number of each row, and paths of up to three references."""
    links = _draw_links(dice, kind, style, count=dice.choice([1, 2, 2, 3]), depth=dice.choice([1, 2, 2, 3, 3]))
    return Selection({"number": "number"}, [], links)


def _draw_links(dice, kind, style, count, depth):
    references = REFERENCES[kind]
    names = [name for name, targets in references.items() if len(targets) == 1 or style.several_classes]
    links = []
    for name in dice.sample(names, min(count, len(names))):
        kinds = sorted(dice.sample(references[name], dice.randint(1, len(references[name]))))
        keys = [_draw_key(dice, name, style)]
        if style.aliases and dice.random() < 0.15:
            keys.append(f"again_{name}")
        for key in keys:
            links.append(Link(key, name, {each: _draw_target(dice, each, style, depth - 1) for each in kinds}))
    return links


def _draw_target(dice, kind, style, depth):
    properties = {_draw_key(dice, name, style): name for name in dice.sample(TEXTS, dice.randint(1, 2))}
    metadata = []
    if style.metadata and dice.random() < 0.5:
        vectors = NAMED_VECTORS if kind == "Person" else ["vector"]
        metadata = dice.sample(["id", *TIMES, *vectors], dice.randint(1, 2))
    count = dice.choice([0, 1, 1, 2]) if depth else 0
    return Selection(properties, metadata, _draw_links(dice, kind, style, count, depth))


def _draw_key(dice, name, style):
    return f"my_{name}" if style.aliases and dice.random() < 0.3 else name
