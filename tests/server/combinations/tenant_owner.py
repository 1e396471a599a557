"""The drawn calls of one tenant, and a ledger of what they wrote. Every answer must equal the ledger.

The steps are coroutines for both clients. With the blocking client, each owner runs them in a thread of its own.
"""

import asyncio
import inspect
import random
import traceback
from contextlib import AsyncExitStack
from itertools import count
from uuid import UUID

import weaviate
from tests.server.combinations.workbench import check
from tests.support.definitions import typed
from tests.support.real_values import TEXTS, in_turn

NAME = "IsolatedCard"
DEFINITION = {
    "class": NAME,
    "vectorizer": "none",
    "vectorIndexType": "flat",
    "multiTenancyConfig": {"enabled": True},
    "invertedIndexConfig": {"indexNullState": True},
    "properties": typed(text="text", rank="int", see=NAME),
}
TENANTS = ["north", "south", "orient", "occident"]
UUIDS = [str(UUID(int=number << 123)) for number in range(1, 13)]


async def done(result):
    """Return the result of a call of either client."""
    return await result if inspect.isawaitable(result) else result


async def listed(items):
    return [item async for item in items] if hasattr(items, "__aiter__") else list(items)


class Owner:
    """Each method `do_...` is a kind of step. It reaches the tenant through `client` and the keywords `named`."""

    def __init__(self, root, model, tenant, shared_query, seed):
        self.root = root
        self.model = model
        self.tenant = tenant
        self.shared_query = shared_query
        self.bound = root.with_options(tenant=tenant)
        self.client, self.named = self.bound, {}
        self.random = random.Random(f"{tenant} {seed}")
        self.numbers = count()
        self.vector = [1.0, float(TENANTS.index(tenant))]
        self.rows = {}
        self.links = {}

    async def run(self, rounds):
        """Take each kind of step once in each round, in a drawn order."""
        steps = [getattr(self, name) for name in dir(self) if name.startswith("do_")] * rounds
        self.random.shuffle(steps)
        for step in steps:
            self.draw_client()
            if not self.rows:
                await self.do_import()
            await step()

    def draw_client(self):
        other = self.root.with_options(tenant=self.random.choice(TENANTS))
        named = {"tenant": self.tenant}
        ways = [(self.root, named), (other, named), (self.bound, {}), (other.with_options(**named), {})]
        self.client, self.named = self.random.choice(ways)

    @property
    def objects(self):
        return self.client.data_object

    def new_text(self):
        number = next(self.numbers)
        return f"card {self.tenant} v{number} {in_turn(TEXTS, number)}"

    def new_values(self):
        is_null = self.tenant in TENANTS[:2] and self.random.random() < 0.4  # so that the tenants' workarounds differ
        return {"text": self.new_text(), "rank": None if is_null else self.random.randint(-5, 9)}

    def replacement(self, uuid):
        """Enter new values for an object into the ledger, and return them."""
        self.rows[uuid] = self.new_values()
        self.links.pop(uuid, None)
        return dict(self.rows[uuid])

    def stored_uuid(self):
        return self.random.choice(sorted(self.rows))

    def scoped(self, query):
        return query.with_tenant(self.tenant) if self.named else query

    def get(self, *selection):
        return self.scoped(self.client.query.get(self.model, *selection)).with_limit(50)

    def draw_filter(self):
        """Return a filter and the uuids of its matches."""
        bound = self.random.randint(-3, 7)
        filters = [
            (self.model.rank > bound, lambda rank: rank is not None and rank > bound),
            (self.model.rank != bound, lambda rank: rank != bound),
            (~(self.model.rank < bound), lambda rank: rank is None or rank >= bound),
            (self.model.rank.is_null(), lambda rank: rank is None),
        ]
        where, matches = self.random.choice(filters)
        return where, [uuid for uuid, row in self.rows.items() if matches(row["rank"])]

    def check_cards(self, cards, uuids):
        for card in cards:
            check("values", {"text": card.text, "rank": card.rank}, self.rows.get(str(card.uuid)))
            check("tenant", card.additional.tenant, self.tenant)
        check("uuids", sorted(str(card.uuid) for card in cards), sorted(uuids))

    def check_names_no_neighbor(self, text):
        assert not any(name in text for name in TENANTS if name != self.tenant), text

    # Writes

    async def do_import(self):
        if_exists = self.random.choice(["skip", "replace"])
        skipped = set(self.rows) if if_exists == "skip" else set()
        cards = [
            self.model(uuid=uuid, **(self.new_values() if uuid in skipped else self.replacement(uuid)))
            for uuid in self.random.sample(UUIDS, 4)
        ]
        keywords = {"vector": [self.vector] * len(cards), "if_exists": if_exists, **self.named}
        result = await done(self.client.batch.import_objects(cards, self.model, **keywords))
        check("failed", result.failed, [])

    async def do_upsert(self):
        uuid = self.random.choice(UUIDS)
        card = self.model(uuid=uuid, **self.replacement(uuid))
        await done(self.objects.replace(card, vector=self.vector, upsert=True, **self.named))

    async def do_block(self):
        source, target, *rejected = self.random.sample(UUIDS, self.random.choice([2, 3]))
        reported = []
        block = self.client.batch(batch_size=self.random.choice([1, 2, 50]), callback=reported.extend)
        async with AsyncExitStack() as stack:
            enter = stack.enter_async_context if isinstance(self.root, weaviate.AsyncClient) else stack.enter_context
            batch = await done(enter(block))
            for uuid in source, target:
                await done(batch.add_data_object(self.replacement(uuid), NAME, uuid, self.vector, **self.named))
                await asyncio.sleep(0)
            for uuid in rejected:
                await done(batch.add_data_object({"rank": self.tenant}, NAME, uuid, **self.named))
            await done(batch.add_reference(source, NAME, "see", target, NAME, **self.named))
        self.links[source] = target
        failed = [(item.tenant, item.uuid) for item in batch.failed_objects]
        check("failed objects", failed, [(self.tenant, uuid) for uuid in rejected])
        check("failed references", list(batch.failed_references), [])
        self.check_names_no_neighbor(repr([reported, batch.failed_objects]))

    async def do_edit(self):
        uuid = self.stored_uuid()
        [card] = await done(self.get().with_where(self.model.uuid == uuid).do())
        card.text = self.rows[uuid]["text"] = self.new_text()
        await done(self.root.data_object.update(card))

    async def do_edit_many(self):
        cards = await listed(self.objects.iterate(self.model, **self.named))
        for card in cards[:3]:
            card.text = self.rows[str(card.uuid)]["text"] = self.new_text()
        result = await done(self.root.batch.update_objects(self.model, cards))
        check("updated", result.updated, len(cards[:3]))

    async def do_update_matches(self):
        where, uuids = self.draw_filter()
        change = {"text": self.new_text()}
        result = await done(self.client.batch.update_objects(self.model, change, where=where, **self.named))
        check("updated", result.updated, len(uuids))
        for uuid in uuids:
            self.rows[uuid] |= change

    async def do_delete(self):
        uuid = self.stored_uuid()
        card = await done(self.objects.get_by_id(uuid, class_name=self.model, **self.named))
        await done(self.root.data_object.delete(card))
        del self.rows[uuid]

    async def do_delete_matches(self):
        text = self.rows[self.stored_uuid()]["text"]
        uuids = [uuid for uuid, row in self.rows.items() if row["text"] == text]
        exact = self.random.choice([False, True])
        where = self.model.text == text if exact else self.model.uuid.contains_any(uuids)
        result = await done(self.client.batch.delete_objects(self.model, where, exact=exact, **self.named))
        check("deleted", result["results"]["successful"], len(uuids))
        for uuid in uuids:
            del self.rows[uuid]

    async def do_link(self):
        source, target = self.stored_uuid(), self.stored_uuid()
        await done(self.objects.reference.update(source, "see", [target], NAME, NAME, **self.named))
        self.links[source] = target

    # Reads

    async def do_follow_links(self):
        for card in await done(self.get([self.model, self.model.see.on(self.model)]).do()):
            self.check_cards(card.see or [], {self.links.get(str(card.uuid))} & self.rows.keys())

    async def do_get_by_id(self):
        uuid = self.random.choice(UUIDS)
        check("exists", await done(self.objects.exists(uuid, self.model, **self.named)), uuid in self.rows)
        card = await done(self.objects.get_by_id(uuid, class_name=self.model, with_vector=True, **self.named))
        self.check_cards([card] if card else [], {uuid} & self.rows.keys())
        if card:
            check("vector", card.additional.vector, self.vector)

    async def do_read_all(self):
        self.check_cards(await listed(self.objects.iterate(self.model, batch_size=5, **self.named)), self.rows)
        self.check_cards(await done(self.objects.get(class_name=self.model, limit=50, **self.named)), self.rows)

    async def do_export(self):
        where, uuids = self.draw_filter()
        batches = await listed(self.objects.export(self.model, where=where, batch_size=4, **self.named))
        self.check_cards([card for batch in batches for card in batch], uuids)

    async def do_pages(self):
        where, uuids = self.draw_filter()
        query = self.get().with_where(where).with_limit(4)
        self.check_cards([card for start in (0, 4, 8) for card in await done(query.with_offset(start).do())], uuids)

    async def do_sort(self):
        cards = await done(self.get().with_sort(self.model.rank.asc()).with_limit(3).do())
        self.check_cards(cards, {str(card.uuid) for card in cards})
        ranks = sorted((row["rank"] for row in self.rows.values()), key=lambda rank: (rank is None, rank))
        check("ranks", [card.rank for card in cards], ranks[:3])

    async def do_search(self):
        depth = self.random.choice([None, 100])
        searches = [
            self.get().with_bm25("card", depth=depth),
            self.get().with_hybrid("card", vector=self.vector, depth=depth),
            self.get().with_near_vector(self.vector, distance=0.001),
            self.get().with_near_object(self.stored_uuid(), distance=0.001),
        ]
        self.check_cards(await done(self.random.choice(searches).do()), self.rows)

    async def do_count(self):
        where, uuids = self.draw_filter()
        whole = self.scoped(self.client.query.aggregate(self.model)).with_meta_count()
        queries = whole, whole.copy().with_bm25("card"), whole.copy().with_where(where)
        counts = [group.count for query in queries for group in await done(query.do())]
        check("counts", counts, [len(self.rows), len(self.rows), len(uuids)])

    async def do_multi_get(self):
        where, uuids = self.draw_filter()
        neighbor = self.random.choice(TENANTS)
        queries = [self.get().copy().with_tenant(neighbor).with_alias("theirs"), self.get().with_where(where)]
        theirs, own = await done(self.client.query.multi_get(queries).do())
        self.check_cards(own, uuids)
        assert all(card.text.split()[1] == card.additional.tenant == neighbor for card in theirs), theirs

    async def do_raw(self):
        answer = await done(self.client.query.raw(f'{{Get{{{NAME}(tenant: "{self.tenant}", limit: 50){{text}}}}}}'))
        texts = sorted(row["text"] for row in answer["data"]["Get"][NAME])
        check("texts", texts, sorted(row["text"] for row in self.rows.values()))

    async def do_shared_query(self):
        pending = self.shared_query.copy().with_tenant(self.tenant).do()
        await asyncio.sleep(0)  # as in `gather`, other tasks run between the call and its start
        self.check_cards(await done(pending), self.rows)

    async def do_fail(self):
        calls = [
            lambda: self.objects.create({"rank": self.tenant}, NAME, **self.named),
            lambda: self.objects.create({}, NAME, self.stored_uuid(), **self.named),
            lambda: self.objects.update({"rank": 1}, NAME, UUID(int=7), **self.named),
            lambda: self.objects.get_by_id(UUIDS[0], class_name=self.model, tenant=f"{self.tenant}-gone"),
            lambda: self.get().copy().with_tenant(f"{self.tenant}-gone").with_sort(self.model.rank.asc()).do(),
        ]
        try:
            await done(self.random.choice(calls)())
        except weaviate.WeaviateBaseError as error:
            self.check_names_no_neighbor("".join(traceback.format_exception(error, limit=0)))
        else:
            raise AssertionError("the call raised no error")
