"""The objects that the queries read, and the writes that change them."""

import io
import tempfile
from contextlib import redirect_stderr
from dataclasses import dataclass
from pathlib import Path

from tests.server.between.events import Write
from tests.server.between.stored_class import StoredClass
from tests.support.tools import generated_module
from weaviate.util import generate_uuid5 as uuid_of

MILLISECONDS = 1_700_000_000_000
NEW_POST = 900
AUTHOR, OTHER_AUTHOR = 10, 11
REFERENCES = ("author", "owner", "about")
TYPES = {"text": "text", "n": "int", "at": "int", "kind": "int", "topic": "text", "tags": "text[]"}
OPTIONAL_TYPES = {"team": "text", "until": "date", "place": "geoCoordinates"}
EXPIRY = {"enabled": True, "deleteOn": "until", "defaultTtl": 0, "filterExpiredObjects": True}


@dataclass(frozen=True)
class Layout:
    """The settings of a class. It has the properties of `TYPES` and of `more`. With "until", its objects expire."""

    size: int = 12
    more: tuple = ()
    unindexed: tuple = ()
    shards: int = 1
    tenant: str | None = None
    has_null_index: bool = False
    has_named_vector: bool = False
    has_alias: bool = False
    added_later: str | None = None
    """A property that is newer than the objects without a value."""


class Posts(StoredClass):
    """`originals` has the values of the posts by number. Every fifth post has no ints, and every sixth has expired."""

    def __init__(self, transport, layout):
        super().__init__(transport)
        self.layout = layout
        self.tenant = layout.tenant
        self.originals = {
            number: self.version(number, None if number % 5 == 2 else 10 * number + 10, "old")
            for number in range(layout.size)
        }
        self.numbers = {uuid_of(number): number for number in [*self.originals, NEW_POST]}
        self.queried_name = f"{self.name}Alias" if layout.has_alias else self.name
        self.module = self._generate_module()
        self.model = getattr(self.module, self.queried_name)

    def _generate_module(self):
        *targets, own = self.definitions()
        schema = {"classes": [*targets, own | {"class": self.queried_name}]}
        with tempfile.TemporaryDirectory() as folder, redirect_stderr(io.StringIO()):
            return generated_module(Path(folder, "post_models.py"), schema)

    @property
    def empty_model(self):
        """The class without objects that "about" can also refer to."""
        return getattr(self.module, f"{self.name}Empty")

    def definitions(self):
        layout = self.layout
        settings = {"invertedIndexConfig": {"indexNullState": layout.has_null_index}}
        if layout.has_named_vector:
            settings["vectorConfig"] = {"default": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}}
        else:
            settings |= {"vectorizer": "none", "vectorIndexType": "flat"}
        if layout.tenant:
            settings["multiTenancyConfig"] = {"enabled": True}
        else:
            settings["shardingConfig"] = {"desiredCount": layout.shards}
        if "until" in layout.more:
            settings["objectTtlConfig"] = EXPIRY
        own = {"class": self.name, "properties": [self._property(name) for name in (*TYPES, *layout.more)], **settings}
        empty = {"class": f"{self.name}Empty", "properties": [self._property("text")], **settings}
        return [empty, own] if "about" in layout.more else [own]

    def _property(self, name):
        if name in REFERENCES:
            return {"name": name, "dataType": [f"{self.name}Empty", self.name] if name == "about" else [self.name]}
        indexes = {"indexFilterable": False, "indexSearchable": False} if name in self.layout.unindexed else {}
        return {"name": name, "dataType": [(TYPES | OPTIONAL_TYPES)[name]], **indexes}

    def version(self, number, n, label):
        """Return the values of a post. Its text has the label, and so shows which version a row is from."""
        third = (n or 0) // 10 % 3
        owner = AUTHOR if label == "old" else OTHER_AUTHOR
        values = {
            "text": f"sea {label} {number}" + " x" * (number % 20),
            "n": n,
            "at": n and MILLISECONDS + n,
            "kind": n and third + 1,
            "topic": f"topic{third}",
            "tags": [label] if n else [],
            "team": f"R&D {third}",
            "until": "2001-01-01T00:00:00Z" if number % 6 == 4 else "2201-01-01T00:00:00Z",
            "place": {"latitude": (n or 0) / 100, "longitude": 0},
            "author": [AUTHOR],
            "owner": [owner],
            "about": [owner],
        }
        return {name: values[name] for name in (*TYPES, *self.layout.more)}

    def fill(self):
        """Store the posts one by one, so that ties have the same order in each run."""
        self.create(without=self.layout.added_later)
        if "author" in self.layout.more:  # a target must exist before its references
            self.store(AUTHOR, {})
        for number in self._among(self.originals, has_value=False):
            self.store(number, self.originals[number])
        if self.layout.added_later:
            self.add_property(self.layout.added_later)
        for number in self._among(self.originals, has_value=True):
            self.store(number, self.originals[number])
        if self.layout.has_alias:
            self.change_schema("/aliases", {"alias": self.queried_name, "class": self.name})

    def drop(self):
        if self.layout.has_alias:
            self.send("DELETE", f"/aliases/{self.queried_name}")
        super().drop()

    def _among(self, numbers, *, has_value):
        return [number for number in numbers if (self.originals[number]["n"] is not None) == has_value]

    def store(self, number, values):
        """Store a post, or delete it if `values` is None."""
        if values is None:
            self.delete(uuid_of(number))
            return
        links = {name: [{"beacon": self.beacon(to)} for to in values[name]] for name in values.keys() & REFERENCES}
        vector = [1, 0.07 if number == NEW_POST else number / 20]
        vectors = {"vectors": {"default": vector}} if self.layout.has_named_vector else {"vector": vector}
        self.put(uuid_of(number), values | links, **vectors)

    def writes(self, numbers):
        """Yield two inserts, and the writes to the first of these posts that has a value, and the first without."""
        for number in self._among(numbers, has_value=True)[:1]:
            yield Write("delete of a value", number, None)
            for n in 995, 0, None:
                yield Write(f"update of a value to {n}", number, self.version(number, n, "new"))
        for number in self._among(numbers, has_value=False)[:1]:
            yield Write("delete of a None", number, None)
            for n in 995, 0:
                yield Write(f"update of a None to {n}", number, self.version(number, n, "new"))
        for n in 45, None:
            yield Write(f"insert of {n}", NEW_POST, self.version(NEW_POST, n, "new"))

    def apply(self, write, _request=None):
        self.store(write.number, write.values)

    def undo(self, write):
        original = self.originals.get(write.number)
        if self.layout.added_later and original and original["n"] is None:  # no write makes it older than the property
            self.drop()
            self.fill()
        else:
            self.store(write.number, original)
