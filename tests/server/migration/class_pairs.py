"""Draw the classes that a server has, the classes that a user wants, and the circumstances of the migration."""

from copy import deepcopy
from random import Random

from tests.support.definitions import declare, prop

OLD_INDEXES = [("hnsw", None), ("hnsw", None), ("hnsw", "bq"), ("flat", None), ("flat", "bq")]
NEW_INDEXES = [("hnsw", "rq"), ("hnsw", "sq"), ("hnsw", "pq"), ("flat", "rq"), ("hfresh", None)]
"""Types of vector indexes with their compression."""

UNNAMED = ""
IDLE_TENANT = "anna"


def modules_of(definition):
    named = [module for vector in definition.get("vectorConfig", {}).values() for module in vector["vectorizer"]]
    return sorted({definition.get("vectorizer", "none"), *named} - {"none"})


class Pair:
    """A class of books, and perhaps one of shelves that refer to them. The books always need a copy.

    `stored` and `wanted` list the definitions, the books first. The draw uses only what `version` supports.
    """

    def __init__(self, seed, version, models):
        self.seed = seed
        self.random = Random(seed)
        self.is_recent = version >= "1.37"
        self.indexes = OLD_INDEXES + NEW_INDEXES if self.is_recent else OLD_INDEXES
        self.models = models
        self.modules = ["none", *models.modules(version)]
        self.prefix = f"Pair{seed}x"
        self.book = f"{self.prefix}Book"
        self.shelf = f"{self.prefix}Shelf"

        self.vectors = self.random.choice(["unnamed", "named", "both"] if self.is_recent else ["unnamed", "named"])
        self.links = self.random.choice(["none", "to itself", "to shelves", "from shelves", "mutual"])
        self.tenants = [IDLE_TENANT, "ben"] if self.chance(0.4) else []
        self.stored = self.draw_classes()

        self.drops = []
        self.replaced_vectors = set()
        """The vectors of books that the migration may compute again or drop."""
        self.changes = self.draw_changes()
        self.wanted = self.draw_wanted()

        self.may_use_alias = self.chance(0.5)
        self.has_idle_tenant = bool(self.tenants) and self.chance(0.5)
        self.has_deleted_book = not self.tenants and self.chance(0.2)  # in tenants, references to it are left out
        self.late_property = self.text("late", self.stored[0]) if self.chance(0.4) else None
        """A property that is added between the copy and the switch. The idle tenant is active until then."""
        if version == "1.24" and self.tenants:
            # This server deadlocks if a class with `indexNullState` gains a property, and has as many shards as CPUs:
            # `addProperty` in https://github.com/weaviate/weaviate/blob/v1.24.26/adapters/repos/db/index.go
            self.late_property = None

    def __str__(self):
        changes = [change.__name__ for change in self.changes]
        return f"seed {self.seed}: {self.vectors} vectors, links {self.links}, tenants {self.tenants}, {changes}"

    def chance(self, probability):
        return self.random.random() < probability

    # The stored classes

    def draw_classes(self):
        tenancy = {"multiTenancyConfig": {"enabled": bool(self.tenants)}}
        book = self.draw_book() | tenancy
        shelf = {"class": self.shelf, "vectorizer": "none", "properties": [prop("title", "text")]} | tenancy
        if self.links == "to itself":
            book["properties"].append(prop("link", self.book))
        if self.links in {"to shelves", "mutual"}:
            book["properties"].append(prop("link", self.shelf))
        if self.links in {"from shelves", "mutual"}:
            shelf["properties"].append(prop("link", self.book))
        return [book] if self.links in {"none", "to itself"} else [book, shelf]

    def draw_book(self):
        book = {"class": self.book}
        if self.vectors != "named":
            book |= self.unnamed_vector()
        if self.vectors != "unnamed":
            names = self.random.choice([["first"], ["first", "second"]])
            book["vectorConfig"] = {name: self.named_vector() for name in names}
        book["properties"] = [
            prop("title", "text"),
            self.text("body", book),
            prop("pages", "int"),
            prop("due", "date"),
            declare("cover", "object", prop("color", "text"), prop("image", "blob")),
        ]
        if self.is_recent and self.chance(0.25):
            self.set_expiry(book)
        return book

    def unnamed_vector(self):
        module = self.random.choice(["none", *self.modules])
        # The stored class gets its named vectors by `update_config`, which has no workaround for UPDATE_IN_COMPRESSION.
        index = self.index(OLD_INDEXES if self.vectors == "both" else self.indexes)
        settings = {"vectorizer": module} | index
        if module != "none":
            settings["moduleConfig"] = self.models.vectorizer(module)
        return settings

    def named_vector(self):
        module = self.random.choice(self.modules)
        vectorizer = self.models.vectorizer(module)
        if module != "none" and self.chance(0.3):
            vectorizer[module]["properties"] = ["title"]
        return {"vectorizer": vectorizer} | self.index(self.indexes)

    def index(self, choices):
        kind, compression = self.random.choice(choices)
        settings = {"distance": self.random.choice(["cosine", "l2-squared"])}
        if compression:
            settings[compression] = {"enabled": True}
        return {"vectorIndexType": kind, "vectorIndexConfig": settings}

    def text(self, name, book):
        """Return a text property with settings for some modules of a class."""
        modules = [module for module in modules_of(book) if self.chance(0.5)]
        settings = {module: {self.random.choice(["skip", "vectorizePropertyName"]): True} for module in modules}
        return prop(name, "text", moduleConfig=settings) if settings else prop(name, "text")

    # The wanted classes

    def draw_changes(self):
        """Return up to three changes that fit the stored books."""
        named = self.stored[0].get("vectorConfig", {})
        changes = [self.change_index, self.change_type, self.change_stopwords, self.change_embedded_text, self.add_text]
        if self.is_recent:
            changes.append(self.set_expiry)
        if self.is_recent or named:
            changes += [self.add_vector, self.add_vector]
        if "first" in named:
            changes.append(self.change_module)
        if "second" in named:
            changes.append(self.drop_vector)
        return self.random.sample(changes, self.random.randint(0, 3))

    def draw_wanted(self):
        wanted = deepcopy(self.stored)
        book = wanted[0]
        for definition in wanted:
            if definition is book or self.chance(0.5):
                definition["invertedIndexConfig"] = {"indexNullState": True}
        for change in self.changes:
            change(book)
        for item in book["properties"]:  # a user removes the settings for a module together with its last vector
            settings = item.pop("moduleConfig", {})
            if kept := {module: settings[module] for module in modules_of(book) if module in settings}:
                item["moduleConfig"] = kept
        return wanted

    def add_vector(self, book):
        book.setdefault("vectorConfig", {})["added"] = self.named_vector()
        self.replaced_vectors.add("added")

    def drop_vector(self, book):
        del book["vectorConfig"]["second"]
        self.drops.append(f"{self.book}.second")
        self.replaced_vectors.add("second")

    def change_module(self, book):
        book["vectorConfig"]["first"]["vectorizer"] = self.named_vector()["vectorizer"]
        self.replaced_vectors.add("first")

    def change_index(self, book):
        vector = book if self.vectors == "unnamed" else book["vectorConfig"]["first"]
        vector.update(self.index(self.indexes))

    def change_embedded_text(self, book):
        book["properties"][1] = self.text("body", book)
        if book.get("vectorizer", "none") != "none":
            self.replaced_vectors.add(UNNAMED)
        for name, vector in book.get("vectorConfig", {}).items():
            if "none" not in vector["vectorizer"]:
                self.replaced_vectors.add(name)

    def change_type(self, book):
        book["properties"][2] = prop("pages", "number")

    def add_text(self, book):
        book["properties"].append(self.text("summary", book))

    def change_stopwords(self, book):
        book["invertedIndexConfig"]["stopwords"] = {"preset": "en", "additions": ["volume"]}

    def set_expiry(self, book):
        start = self.random.choice(["due", "_creationTimeUnix", "_lastUpdateTimeUnix"])
        book["objectTtlConfig"] = {
            "enabled": True,
            "defaultTtl": 10**7,
            "deleteOn": start,
            "filterExpiredObjects": True,
        }
