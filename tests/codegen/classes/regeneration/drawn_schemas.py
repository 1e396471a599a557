"""Draws a schema, and the changes that it goes through in the life of an application."""

from copy import deepcopy
from typing import NamedTuple

from tests.codegen.classes.regeneration.user_project import EXPIRY, SECTIONS_OF_A_SERVER

CLASS_NAMES = ["Article", "Order", "OrderItem", "ArticleDetails", "ArticleWhere", "Exception", "None", "My_class"]
SPELLINGS = [
    ("wordCount", "word_count"),
    ("docId", "doc_id"),
    ("FirstName", "first_name"),
    ("IPAddress", "ip_address"),
    ("aPIKey", "api_key"),
    ("_source", "source"),
    ("class", "class_"),
]
"""Pairs of properties that compete for one Python name."""

OTHER_SPELLING = dict(SPELLINGS) | {second: first for first, second in SPELLINGS}
PROPERTY_NAMES = [*OTHER_SPELLING, "title", "item", "Details", "SKU", "URL", "uuid", "ref", "from", "additions"]
RANGE_TYPES = ["int", "number", "date"]
PLAIN_TYPES = [*RANGE_TYPES, "text", "text[]", "boolean", "uuid[]"]


class Owner(NamedTuple):
    """A class or a nested object. Its `place` is spelled as in the schema, such as "Article.Details"."""

    place: str
    properties: list

    @property
    def depth(self):
        return self.place.count(".")

    def plain_places(self):
        """Return the places of all properties except cross-references."""
        return [f"{self.place}.{item['name']}" for item in self.properties if item["dataType"][0].islower()]


def owners_of(classes):
    owners = [Owner(item["class"], item["properties"]) for item in classes]
    for owner in owners:  # the list grows
        for item in owner.properties:
            if "nestedProperties" in item:
                owners.append(Owner(f"{owner.place}.{item['name']}", item["nestedProperties"]))
    return owners


class DrawnSchema:
    """Class definitions as a person writes them. A kind of change that does not fit what it draws does nothing."""

    def __init__(self, random):
        self.random = random
        self.classes = []
        for _ in range(random.randint(1, 2)):
            self.add_class()

    def change(self):
        """Make one change, and return its name."""
        kinds = [
            self.add_property,
            self.add_other_spelling,
            self.add_reference,
            self.drop_property,
            self.change_type,
            self.add_class,
            self.give_nested_object_a_class,
            self.drop_class,
            self.reorder,
            self.toggle_expiry,
            self.toggle_null_index,
            self.toggle_range_index,
        ]
        before = deepcopy(self.classes)
        while True:
            kind = self.random.choice(kinds)
            kind()
            if self.classes != before:
                return kind.__name__

    def add_property(self):
        self._add_properties(self._any_owner(), 1)

    def add_other_spelling(self):
        """Add what auto-schema adds if a program misspells a property."""
        owner = self._any_owner()
        name = self.random.choice(owner.properties)["name"]
        if name in OTHER_SPELLING:
            self._add(owner, OTHER_SPELLING[name], "text")

    def add_reference(self):
        source, target = self.random.choices(self.classes, k=2)
        self._add(Owner(source["class"], source["properties"]), "linksTo", target["class"])

    def drop_property(self):
        properties = self._any_owner().properties
        if len(properties) > 1:
            properties.remove(self.random.choice(properties))

    def change_type(self):
        item = self.random.choice(self._any_owner().properties)
        item.pop("nestedProperties", None)
        item.pop("indexRangeFilters", None)
        item["dataType"] = [self.random.choice(PLAIN_TYPES)]

    def add_class(self):
        owner = Owner(self.random.choice(CLASS_NAMES), [])
        self._add_properties(owner, self.random.randint(2, 5))
        self._add_class(owner.place, owner.properties)

    def give_nested_object_a_class(self):
        """Add a class OrderItem beside `Order.item`, whose type has had that name."""
        owner = self._any_owner()
        name = "".join(part[0].upper() + part[1:] for part in owner.place.split("."))
        self._add_class(name, deepcopy(owner.properties))

    def drop_class(self):
        dropped = self.random.choice(self.classes)
        targets = {item["dataType"][0] for each in self.classes for item in each["properties"]}
        if len(self.classes) > 1 and dropped["class"] not in targets:
            self.classes.remove(dropped)

    def reorder(self):
        self.random.shuffle(self.classes)
        for owner in owners_of(self.classes):
            self.random.shuffle(owner.properties)

    def toggle_expiry(self):
        _toggle(self.random.choice(self.classes), "objectTtlConfig", EXPIRY)

    def toggle_null_index(self):
        index = self.random.choice(self.classes).setdefault("invertedIndexConfig", {})
        _toggle(index, "indexNullState", value=True)

    def toggle_range_index(self):
        item = self.random.choice(self.random.choice(self.classes)["properties"])
        if item["dataType"][0] in RANGE_TYPES:
            _toggle(item, "indexRangeFilters", value=True)

    def _any_owner(self):
        return self.random.choice(owners_of(self.classes))

    def _add_class(self, name, properties):
        if all(item["class"].lower() != name.lower() for item in self.classes):
            settings = self.random.choice([{}, SECTIONS_OF_A_SERVER])
            self.classes.append({"class": name, "properties": properties, **deepcopy(settings)})

    def _add_properties(self, owner, number):
        types = [*PLAIN_TYPES, "object", "object[]"] if owner.depth < 2 else PLAIN_TYPES
        for name in self.random.sample(PROPERTY_NAMES, number):
            self._add(owner, name, self.random.choice(types))

    def _add(self, owner, name, data_type):
        if any(item["name"] == name for item in owner.properties):
            return
        item = {"name": name, "dataType": [data_type]}
        if data_type.startswith("object"):
            item["nestedProperties"] = []
            self._add_properties(Owner(f"{owner.place}.{name}", item["nestedProperties"]), self.random.randint(1, 3))
        owner.properties.append(item)


def _toggle(settings, key, value):
    if key in settings:
        del settings[key]
    else:
        settings[key] = value
