"""Random operations of weaviate-client 4, for `compare.py`."""

import uuid
from copy import deepcopy
from datetime import UTC, datetime, timedelta
from enum import Enum
from operator import attrgetter

from weaviate.classes.aggregate import GroupByAggregate, Metrics
from weaviate.classes.data import DataObject, DataReference, GeoCoordinate

from weaviate.classes.config import (
    Configure,
    DataType,
    Property,
    Reconfigure,
    ReferenceProperty,
    Tokenization,
    VectorDistances,
)
from weaviate.classes.query import (
    BM25Operator,
    Boost,
    Filter,
    GroupBy,
    HybridFusion,
    QueryReference,
    Rerank,
    Sort,
    TargetVectors,
)

TYPES = {
    "title": "text", "body": "text", "kind": "text", "tags": "text[]", "size": "int", "price": "number",
    "sold": "boolean", "at": "date", "place": "geoCoordinates",
}  # fmt: skip
COMPARISONS = ("equal", "not_equal", "less_than", "less_or_equal", "greater_than", "greater_or_equal")
WEIGHTS = {
    "listing": 16, "keywords": 11, "vectors": 11, "hybrid": 10, "aggregate": 9, "modules": 5, "write": 12,
    "reference": 4, "definition": 5, "tenant": 11, "alias": 6,
}  # fmt: skip
Index = Configure.VectorIndex


class Call:
    """A call of a method of the client, of a collection, or of one with a tenant: "", "Name" or "Name/tenant"."""

    def __init__(self, target, method, /, *arguments, **options):
        self.target, self.method, self.arguments = target, method, arguments
        self.options = {name: value for name, value in options.items() if value is not None}

    def __call__(self, client):
        name, _, tenant = self.target.partition("/")
        target = client.collections.use(name) if name else client
        method = attrgetter(self.method)(target.with_tenant(tenant) if tenant else target)
        result = method(*deepcopy(self.arguments), **deepcopy(self.options))
        return result.config.get() if self.method == "collections.create" else result

    def __repr__(self):
        return f"{self.target}.{self.method} {shown(self.options)} {shown(self.arguments)}"


def shown(value):
    if isinstance(value, dict):
        return "{" + " ".join(f"{key}={shown(each)}" for key, each in value.items() if each is not None) + "}"
    if isinstance(value, list | tuple):
        return "[" + " ".join(map(shown, value)) + "]"
    return shown(vars(value)) if hasattr(value, "__dict__") and not isinstance(value, Enum) else f"{value!s:.40}"


def delete_everything(client):
    for alias in client.alias.list_all():
        client.alias.delete(alias_name=alias)
    client.collections.delete_all()


class Round:
    """Fresh collections with random settings and objects, and operations on them."""

    def __init__(self, draw, texts):
        self.draw = draw
        self.texts = draw.choices(texts, k=80)
        self.ids = [uuid.UUID(int=draw.getrandbits(128), version=4) for _ in range(self.one(30, 60, 130))]

    def one(self, *choices):
        return self.draw.choice(choices)

    def maybe(self, value, chance=0.3):
        return value if self.draw.random() < chance else None

    def id(self):
        return self.one(*self.ids)

    def words(self, most):
        words = self.one(*self.texts).split()
        start = self.draw.randrange(len(words))
        return " ".join(words[start : start + self.draw.randint(1, most)])

    def vector(self, name="a"):
        if name == "multi":
            return [self.vector() for _ in range(self.one(1, 2, 4))]
        return [round(self.draw.uniform(-1, 1), 3) for _ in range(4)]

    def all_vectors(self):
        return {name: self.vector(name) for name in ("a", "b", "multi")}

    def value(self, name):
        draw = self.draw
        return {
            "title": lambda: self.words(5),
            "body": lambda: self.one(*self.texts),
            "kind": lambda: self.one("news", "İstanbul", "ΟΔΟΣ", "long read", "小説", ""),
            "tags": lambda: [self.words(2) for _ in range(draw.randrange(4))],
            "size": lambda: draw.randint(-5, 30),
            "price": lambda: round(draw.uniform(0, 100), 2),
            "sold": lambda: self.one(True, False),
            "at": lambda: datetime(1960, 1, 1, tzinfo=UTC) + timedelta(seconds=draw.randrange(2 * 10**9)),
            "place": lambda: GeoCoordinate(latitude=draw.uniform(48, 53), longitude=draw.uniform(3, 12)),
        }[name]()

    def properties(self, chance=0.9):
        return {name: self.value(name) for name in TYPES if self.draw.random() < chance}

    def preparation(self):
        yield delete_everything
        tokenizations = ("word", "word", "lowercase", "whitespace", "field", "trigram")
        properties = [
            Property(
                name=name,
                data_type=DataType(kind),
                tokenization=Tokenization(self.one(*tokenizations)) if name in ("title", "kind", "tags") else None,
                index_range_filters=self.maybe(kind in ("int", "number", "date")),
            )
            for name, kind in TYPES.items()
        ]
        metric = VectorDistances(self.one("cosine", "dot", "l2-squared", "manhattan"))
        vectors = [
            Configure.Vectors.self_provided(name="a"),
            Configure.Vectors.self_provided(
                name="b", vector_index_config=self.one(Index.hnsw, Index.flat)(distance_metric=metric)
            ),
            Configure.MultiVectors.self_provided(name="multi"),
        ]
        yield Call(
            "",
            "collections.create",
            "Doc",
            properties=properties,
            vector_config=vectors,
            references=[ReferenceProperty(name="cites", target_collection="Doc")],
            inverted_index_config=Configure.inverted_index(index_null_state=True, index_property_length=True),
        )
        for id in self.ids[3:]:  # one by one, because a server stores a batch in any order
            yield Call("Doc", "data.insert", self.properties(), uuid=id, vector=self.all_vectors())
        tenancy = Configure.multi_tenancy(
            auto_tenant_creation=self.one(True, False), auto_tenant_activation=self.one(True, False)
        )
        yield Call(
            "",
            "collections.create",
            "Note",
            multi_tenancy_config=tenancy,
            properties=[each for each in properties if each.name in ("body", "at")],
            object_ttl_config=self.maybe(
                Configure.ObjectTTL.delete_by_date_property("at", 10**9, filter_expired_objects=True)
            ),
        )
        yield Call("Note", "tenants.create", ["a", "b"])
        for name in ("Doc", "Note"):
            yield Call("", "alias.create", alias_name=f"{name}s", target_collection=name)

    def operations(self, count):
        for kind in self.draw.choices(list(WEIGHTS), list(WEIGHTS.values()), k=count):
            made = getattr(self, kind)()
            yield from ((kind, each) for each in (made if isinstance(made, list) else [made]))

    def on_docs(self, method, *arguments, **options):
        return Call(self.one("Doc", "Doc", "Docs"), method, *arguments, **options)

    def filter(self, depth=2):
        if depth and self.maybe(True):
            one, other = self.filter(depth - 1), self.filter(depth - 1)
            return self.one(one & other, one | other, Filter.not_(one))
        name, text = self.one("title", "kind", "size", "price", "at"), self.one("title", "body", "tags")
        word, by = self.words(1), Filter.by_property
        compared = getattr(by(name), self.one(*COMPARISONS))(self.value(name))
        return self.one(
            *[compared] * 6,
            by(text).equal(word.upper()),
            by("sold").equal(self.value("sold")),
            by(text).like(self.one(f"{word[:2]}*", f"*{word[1:3]}*", f"?{word[1:]}", f"*{word[0]}*{word[-1]}")),
            getattr(by(text), self.one("contains_any", "contains_all", "contains_none"))([word, self.words(1)]),
            by("size").contains_any(self.one([1, 2, 3], [7], [4.0], ["1"])),
            by(self.one(name, text, "late")).is_none(self.one(True, False)),
            getattr(by(text, length=True), self.one(*COMPARISONS))(self.one(0, 2, 20)),
            self.one(
                by("place").within_geo_range(self.value("place"), 150_000), by("at").less_than("9999-12-31T00:00:00Z")
            ),
            Filter.by_id().contains_any([self.id(), self.id()]),
            self.one(Filter.by_ref("cites").by_property("size").greater_than(5), Filter.by_ref_count("cites").equal(1)),
        )

    def page(self, filtered=0.3):
        return {
            "limit": self.one(None, 1, 3, 5, 20),
            "offset": self.maybe(self.one(1, 4), 0.2),
            "filters": self.maybe(self.filter(), filtered),
            "return_properties": self.maybe(self.draw.sample(list(TYPES), 2), 0.7),
        }

    def search_options(self):
        boost = Boost.numeric_property("price", weight=0.7)
        group = GroupBy(prop=self.one("kind", "tags"), objects_per_group=2, number_of_groups=3)
        return self.page() | self.one({}, {}, {}, {}, {"auto_limit": 1}, {"group_by": group}, {"boost": boost})

    def listing(self):
        order = Sort.by_property(self.one(*TYPES), self.one(True, False))
        if self.maybe(True):
            order = order.by_property("price")
        more = {
            "include_vector": self.maybe(True, 0.1),
            "return_references": self.maybe(QueryReference(link_on="cites"), 0.2),
        }
        if self.maybe(True, 0.1):
            return self.on_docs("query.fetch_objects", after=self.id(), limit=4, **more)
        return self.on_docs("query.fetch_objects", sort=self.maybe(order, 0.4), **self.page(0.8), **more)

    def keywords(self):
        return self.on_docs(
            "query.bm25",
            self.words(5),
            return_metadata=["score"],
            **self.search_options(),
            query_properties=self.one(None, ["body"], ["body"], ["title^2", "body"], ["tags"]),
            operator=self.maybe(self.one(BM25Operator.and_(), BM25Operator.or_(2))),
        )

    def target(self):
        both, weights = ["a", "b"], {"a": 0.3, "b": 0.7}
        combined = self.one(
            both, TargetVectors.sum(both), TargetVectors.manual_weights(weights), TargetVectors.relative_score(weights)
        )
        return self.one("a", "a", "b", "multi", combined)

    def vectors(self):
        target = self.target()
        method, argument = self.maybe(("query.near_object", self.id())) or ("query.near_vector", self.vector(target))
        options = {"distance": self.maybe(0.6, 0.2), "return_metadata": ["distance"], **self.search_options()}
        return self.on_docs(method, argument, target_vector=target, **options)

    def hybrid(self):
        target = self.target()
        return self.on_docs(
            "query.hybrid",
            self.words(4),
            target_vector=target,
            **self.search_options(),
            alpha=self.one(None, 0, 0.3, 0.6, 1),
            fusion_type=self.one(None, *HybridFusion),
            query_properties=self.maybe(["body"], 0.6),
            max_vector_distance=self.maybe(0.8, 0.15),
            return_metadata=["score"],
            vector=self.vector(target),
        )

    def aggregate(self):
        figures = {"count": True, "minimum": True, "maximum": True, "median": True}
        metrics = self.one(
            None,
            Metrics("size").integer(**figures, sum_=True),
            Metrics("price").number(**figures, mean=True),
            Metrics("sold").boolean(),
            Metrics("at").date_(**figures),
            Metrics("kind").text(),
        )
        group = self.maybe(GroupByAggregate(prop=self.one("kind", "size", "sold", "cites")))
        options = {"filters": self.maybe(self.filter(), 0.5), "group_by": group, "return_metrics": metrics}
        near = {"target_vector": "a", "object_limit": self.one(5, 20), **options}
        return self.one(
            *[self.on_docs("aggregate.over_all", **options)] * 2,
            self.on_docs("aggregate.near_vector", self.vector(), **near),
            self.on_docs("aggregate.hybrid", self.words(3), **near, vector=self.vector()),
        )

    def modules(self):
        options = {"target_vector": "a", **self.page(), "limit": self.one(1, 3, 5)}
        options["group_by"] = self.maybe(GroupBy(prop="kind", objects_per_group=2, number_of_groups=2), 0.15)
        if self.maybe(True):
            return self.on_docs(
                "query.near_vector", self.vector(), rerank=Rerank(prop=self.one("body", "title"), query="q"), **options
            )
        single = {"single_prompt": f"Explain {{{self.one(*TYPES)}}}"}
        task = {"grouped_task": "Sum up", "grouped_properties": self.maybe(self.draw.sample(list(TYPES), 2), 0.5)}
        return self.on_docs("generate.near_vector", self.vector(), **self.one(single, task, single | task), **options)

    def write(self):
        id, wrong = self.id(), {self.one("size", "at", "sold", "tags"): self.one("soon", 1.5)}
        properties, vectors = self.properties() | (self.maybe(wrong, 0.1) or {}), self.all_vectors()
        return self.one(
            self.on_docs("data.insert", properties, uuid=id, vector=vectors),
            self.on_docs("data.replace", id, properties, vector=vectors),
            self.on_docs("data.update", id, self.properties(0.3), vector=self.maybe(vectors)),
            self.on_docs(
                "data.insert_many", [DataObject(properties, id, vectors), DataObject(wrong, uuid.UUID(int=1))]
            ),
            self.on_docs(self.one("data.delete_by_id", "data.exists"), id),
            self.on_docs("data.delete_many", self.filter(), dry_run=True),
            self.on_docs("data.delete_many", Filter.by_property("size").equal(self.value("size"))),
        )

    def reference(self):
        source, target = self.one(*self.ids[2:9]), self.id()
        batch = self.on_docs("data.reference_add_many", [DataReference("cites", source, target)])
        return self.one(
            self.on_docs(self.one("data.reference_add", "data.reference_delete"), source, "cites", target),
            self.on_docs("data.reference_replace", source, "cites", self.one([], [target, self.id()])),
            # The second call makes the data equal again if only one of the two servers has stored the batch.
            [batch, self.on_docs("data.reference_replace", source, "cites", [source])],
        )

    def definition(self):
        quantizers, ttl = Index.Quantizer, Configure.ObjectTTL
        quantizer = self.maybe(
            self.one(quantizers.pq(), quantizers.bq(), quantizers.sq(), quantizers.rq(bits=self.one(1, 3, 4, 8))), 0.5
        )
        index = self.one(Index.hnsw(max_connections=self.one(None, 2, 16, 5000)), Index.hnsw(ef=64), Index.flat())
        name = self.one("at", "at", "Title", "late", "late", "a_searchable", "1st")
        kind = DataType(self.one("date", "date", "text", "int[]", "uuid", "blob", "blobHash", "object"))
        create = Call(
            "",
            "collections.create",
            self.one(*["Extra"] * 6, "DOC", "Docs"),
            properties=[Property(name=name, data_type=kind, index_filterable=self.maybe(False, 0.2))],
            vector_config=Configure.Vectors.self_provided(
                vector_index_config=self.maybe(Index.dynamic(), 0.05) or index, quantizer=quantizer
            ),
            object_ttl_config=self.maybe(
                self.one(ttl.delete_by_creation_time(self.one(5, 600)), ttl.delete_by_date_property("at"))
            ),
            sharding_config=self.maybe(Configure.sharding(virtual_per_physical=64)),
            replication_config=self.maybe(Configure.replication(factor=self.one(1, 3)), 0.1),
            generative_config=self.maybe(
                Configure.Generative.custom(self.one("generative-dummy", "generative-opnai")), 0.2
            ),
        )
        changed = self.one(
            Reconfigure.VectorIndex.hnsw(ef=99),
            Reconfigure.VectorIndex.flat(quantizer=Reconfigure.VectorIndex.Quantizer.bq()),
        )
        change = self.one(
            {"vector_config": Reconfigure.Vectors.update(name="default", vector_index_config=changed)},
            {"object_ttl_config": Reconfigure.ObjectTTL.delete_by_update_time(900)},
            {"inverted_index_config": Reconfigure.inverted_index(bm25_b=0.5, bm25_k1=1.5)},
        )
        life = [
            create,
            Call("Extra", "config.update", **change),
            Call("Extra", "config.get"),
            Call("", "collections.delete", "Extra"),
        ]
        return self.one(
            life,
            life,
            self.on_docs("config.add_property", Property(name=name, data_type=DataType.TEXT)),
            [self.on_docs("config.update", description=self.words(3)), self.on_docs("config.get")],
        )

    def tenant(self):
        name, tenant, id = self.one("Note", "Note", "Notes"), self.one("a", "a", "b", "c"), self.one(*self.ids[:4])
        notes = [DataObject({"body": self.value("body"), "at": self.value("at")}, each) for each in self.ids[:3]]
        own = f"{name}/{tenant}"
        return self.one(
            *[Call(name, "tenants." + self.one("create", "activate", "deactivate", "deactivate", "remove"), tenant)]
            * 3,
            Call(name, self.one("tenants.exists", "tenants.get_by_name"), tenant),
            Call(name, "tenants.get"),
            Call(own, "data.insert_many", notes),
            Call(own, self.one("data.insert", "data.update", "data.replace"), properties=notes[0].properties, uuid=id),
            Call(own, self.one("data.exists", "data.delete_by_id"), id),
            *[Call(self.one(own, own, own, name), self.one("query.fetch_objects", "aggregate.over_all"))] * 2,
            Call(own, "data.delete_many", Filter.by_id().equal(id)),
        )

    def alias(self):
        alias, target = (
            self.one("Now", "Now", "NOW", "now", "Doc", "no-name"),
            self.one("Doc", "Doc", "Note", "Docs", "Nope"),
        )
        return self.one(
            Call("", "alias.create", alias_name=alias, target_collection=target),
            Call("", "alias.update", alias_name=alias, new_target_collection=target),
            Call("", self.one("alias.get", "alias.delete"), alias_name=alias),
            Call("", "alias.list_all", collection=self.maybe(target)),
            Call("", self.one("collections.delete", "collections.exists"), self.one("Now", "Docs")),
            Call(alias, "aggregate.over_all"),
        )
