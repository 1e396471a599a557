"""The classes and objects that the drawn queries read, and what plain Python knows about them."""

import random
import tempfile
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from uuid import UUID

import weaviate
from tests.search import modules
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import prop, typed
from tests.support.expiring_classes import NO_CLEAN_UP
from tests.support.real_values import DATES, ESCAPED_TEXTS, INTS, NUMBERS, UNESCAPED_TEXTS, in_turn, is_missorted
from tests.support.tools import generated_module
from weaviate.classes import with_extra_properties
from weaviate.local import serve

SIZE = 30
WORDS = ["tide", "moon", "salt", "reef", "kelp"]
SELLERS = {"ada": UUID(int=1), "bob": UUID(int=2)}
TENANTS = ["north", "south"]
VECTOR_NAMES = ["front", "back"]
SERVER_NAMES = {
    "headline": "title",
    "topic_name": "topicName",
    "stock": "itemCount",
    "price": "price",
    "tags": "tags",
    "is_open": "isOpen",
    "ends_at": "endsAt",
    "made_at": "madeAt",
    "serial": "serial",
}
"""The plain properties, by their Python names."""

SELLER_CLASSES = [
    {"class": "Seller", "properties": typed(fullName="text")},
    {"class": "TenantSeller", "properties": typed(fullName="text"), "multiTenancyConfig": {"enabled": True}},
]
EXPIRY = {"enabled": True, "deleteOn": "endsAt", "defaultTtl": 0, "filterExpiredObjects": True}
LAYOUTS = {
    "PlainOffer": {},
    "ShardedOffer": {"shardingConfig": {"desiredCount": 3}},
    "ExpiringOffer": {"objectTtlConfig": EXPIRY},
    "TenantOffer": {
        "multiTenancyConfig": {"enabled": True},
        "vectorConfig": {name: {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"} for name in VECTOR_NAMES},
    },
}

LOCAL_FORMS = ["file", "http"]
LOCAL_MODELS = {
    "production_schema": True,
    "vectorizer": lambda texts: [modules.embedding(text) for text in texts],
    "generator": lambda prompt: prompt,
    "reranker": lambda _query, texts: [len(text) for text in texts],
}
"""Models for local mode that answer as the stand-in for a real server's providers does."""


@dataclass
class Offer:
    """A stored object. No two have the same stock, price, end or length of the headline, so that these never tie."""

    uuid: UUID
    headline: str
    topic_name: str
    stock: int
    price: float | None
    tags: list
    is_open: bool
    ends_at: datetime
    made_at: datetime
    serial: int
    seller: str
    vectors: dict
    """The vectors by name. An unnamed vector has the key None."""

    @property
    def extra(self):
        """The stored values that the typed class does not declare. A third of the objects have none."""
        if self.stock % 3 == 0:
            return {}
        return {"source": in_turn(ESCAPED_TEXTS, self.stock), "place": {"page": self.stock}}


@dataclass
class Shelf:
    """A class, or one tenant of it. `offers` has the objects that have not expired, by uuid."""

    model: type
    seller_model: type
    tenant: str | None
    offers: dict

    @property
    def name(self):
        return self.model.__name__

    @property
    def seller(self):
        """The path to the properties of an offer's seller."""
        return self.model.sold_by.on(self.seller_model)


@dataclass
class Shop:
    """`clients` has a "blocking" and an "asyncio" client, both with blocking methods."""

    clients: dict
    shelves: list
    is_local: bool


def server_settings(providers):
    """Return the environment of a real server. `providers` is the URL of `modules.serving`."""
    return modules.environment(providers) | NO_CLEAN_UP


@contextmanager
def open_shop(address, providers, *, seed, api="auto"):
    """Connect to a URL or to one of `LOCAL_FORMS`, and store the objects. The classes are deleted at the end."""
    definitions = SELLER_CLASSES + [definition_of(name, providers) for name in LAYOUTS]
    renames = [f"--name={name}.{SERVER_NAMES[new]}={new}" for name in LAYOUTS for new in ("headline", "stock")]
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        models = generated_module(folder / "offer_models.py", {"classes": definitions}, *renames)
        if address == "file":
            options = {"path": folder / "offers.db", **LOCAL_MODELS}
        elif address == "http":
            options = {"url": stack.enter_context(serve(grpc_port=None, **LOCAL_MODELS)).url}
        else:
            options = {"url": address}
        options["additional_config"] = weaviate.Config(query_api=api, raise_graphql_errors=True)
        client = stack.enter_context(weaviate.Client(**options))
        for definition in definitions:
            client.schema.create_class(definition)
            stack.callback(client.schema.delete_class, definition["class"])
        shelves = fill(client, models, random.Random(seed))
        clients = {"blocking": client, "asyncio": stack.enter_context(blocking_client(**options))}
        yield Shop(clients, shelves, is_local=address in LOCAL_FORMS)


def definition_of(name, providers):
    definition = {
        "class": name,
        "invertedIndexConfig": {"indexNullState": True, "indexPropertyLength": True},
        "moduleConfig": {"generative-mistral": {"baseURL": providers}, "reranker-transformers": {}},
        "properties": [
            prop("topicName", "text", tokenization="field"),
            *typed(title="text", itemCount="int", price="number", tags="text[]", isOpen="boolean", endsAt="date"),
            *typed(madeAt="date", serial="int"),
            prop("soldBy", "TenantSeller" if name == "TenantOffer" else "Seller"),
        ],
        **LAYOUTS[name],
    }
    if "vectorConfig" not in definition:
        definition["vectorizer"] = "multi2vec-bind"
        definition["moduleConfig"]["multi2vec-bind"] = {"textFields": ["title"]}
    return definition


def fill(client, models, draw):
    """Store the objects, and return the shelves. All shelves have the same uuids, with other values."""
    client.schema.add_class_tenants(models.TenantSeller, TENANTS)
    client.schema.add_class_tenants(models.TenantOffer, TENANTS)
    for name, uuid in SELLERS.items():
        client.data_object.create(models.Seller(full_name=name), uuid=uuid)
        for tenant in TENANTS:
            client.data_object.create(models.TenantSeller(full_name=name), uuid=uuid, tenant=tenant)
    uuids = [UUID(int=draw.getrandbits(128), version=4) for _ in range(SIZE)]
    shelves = [Shelf(getattr(models, name), models.Seller, None, {}) for name in LAYOUTS if name != "TenantOffer"]
    shelves += [Shelf(models.TenantOffer, models.TenantSeller, tenant, {}) for tenant in TENANTS]
    for shelf in shelves:
        for offer in draw_offers(draw, uuids, VECTOR_NAMES if shelf.tenant else [None]):
            if shelf.name == "ExpiringOffer" and offer.stock % 4 == 1:
                offer.ends_at = offer.ends_at.replace(year=2001)
            else:
                shelf.offers[offer.uuid] = offer
            store(client, shelf, offer)
    return shelves


def draw_offers(draw, uuids, vector_names):
    stocks = draw.sample(range(SIZE), SIZE)
    minutes = draw.sample(range(10_000), SIZE)
    prices = draw.sample(NUMBERS + [draw.uniform(1, 99) for _ in range(SIZE)], SIZE)
    topics = draw_topics(draw)
    for number, uuid in enumerate(uuids):
        yield Offer(
            uuid=uuid,
            headline=" ".join(draw.sample(WORDS, 3) + ["pad"] * number),
            topic_name=draw.choice(topics),
            stock=stocks[number],
            price=None if number == 3 else prices[number],
            tags=draw.sample(["red", "blue", "green"], draw.randint(1, 2)),
            is_open=draw.random() < 0.6,
            ends_at=datetime(2100, 1, 1, tzinfo=UTC) + timedelta(minutes=minutes[number]),
            made_at=datetime.fromisoformat(draw.choice(DATES)),
            serial=draw.choice(INTS),
            seller=draw.choice(list(SELLERS)),
            vectors={name: draw_vector(draw) for name in vector_names},
        )


def draw_topics(draw):
    """Return four texts that the server sorts rightly, although it escapes two. `explore` sorts the other sets."""
    while True:
        topics = draw.sample(ESCAPED_TEXTS, 2) + draw.sample(UNESCAPED_TEXTS, 2)
        if not is_missorted(topics):
            return topics


def draw_vector(draw):
    """Return numbers that are exact in 32 bits."""
    return [draw.randint(-64, 64) / 64 for _ in range(4)]


def store(client, shelf, offer):
    values = {name: getattr(offer, name) for name in SERVER_NAMES}
    item = shelf.model(**values, sold_by=[shelf.seller_model.ref(SELLERS[offer.seller])])
    vector = offer.vectors if shelf.tenant else offer.vectors[None]
    row = with_extra_properties(item, offer.extra)
    client.data_object.create(row, shelf.model, uuid=offer.uuid, vector=vector, tenant=shelf.tenant)
