"""Any order of adding, sending, faults and interruptions: every item has one state, and the right one.

The test runs the steps of several deliveries in turn, as threads or asyncio tasks would.
"""

from collections import Counter
from uuid import UUID

from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, precondition, rule

from tests.support.stand_ins import Clock, connection_over
from tests.unit.batch.fault_server import FAULTS, FaultServer
from weaviate.batch._engine.delivery import Delivery
from weaviate.batch._engine.item_encoding import encode_object, encode_reference
from weaviate.batch._engine.items import State
from weaviate.batch._engine.queue import ItemQueue
from weaviate.batch._engine.sizing import Sizer
from weaviate.batch.settings import BatchSettings
from weaviate.config import Retry
from weaviate.connect.flow import Pause, Send, drive

numbers = st.integers(0, 2)
tenants = st.sampled_from([None, "a"])


class Batch(RuleBasedStateMachine):
    @initialize(retries=st.integers(0, 2), dynamic=st.booleans(), has_messages=st.booleans())
    def start(self, retries, dynamic, has_messages):
        self.server, self.clock, self.queue = FaultServer(), Clock(), ItemQueue()
        self.server.before_batch = self.no_reference_is_sent_early
        self.connection = connection_over(self.server, clock=self.clock, retry=Retry())
        self.connection.server_version = "1.39.0"
        self.connection.apis.has_messages = has_messages
        self.settings = BatchSettings(2.0, 3, retries, retries, dynamic=dynamic, callback=None, max_bytes=400)
        self.sizer = Sizer(self.settings)
        self.items, self.deliveries = [], []

    @rule(number=numbers, tenant=tenants, value=st.integers(0, 999))
    def add_object(self, number, tenant, value):
        uuid = str(UUID(int=number))
        payload, form = encode_object(
            {"value": value}, "Article", uuid, None, tenant, as_message=self.connection.apis.has_messages
        )
        self.queue.add("object", "Article", uuid, tenant, payload, form)
        self.items.append(self.queue._waiting["object"][-1])

    @rule(source=numbers, to=numbers, tenant=tenants)
    def add_reference(self, source, to, tenant):
        uuid, target = str(UUID(int=source)), ("Article", str(UUID(int=to)))
        payload, form = encode_reference(
            uuid, "Article", "by", target, tenant, as_message=self.connection.apis.has_messages
        )
        self.queue.add("reference", "Article", uuid, tenant, payload, form, target)
        self.items.append(self.queue._waiting["reference"][-1])

    @rule(faults=st.lists(st.sampled_from(FAULTS), max_size=6), max_bytes=st.sampled_from([150, 400, 10**9]))
    def the_server_will_fail(self, faults, max_bytes):
        self.server.plan.extend(faults)
        self.server.max_bytes = max_bytes

    @rule()
    def the_message_api_is_switched(self):
        self.server.has_messages = not self.server.has_messages

    @rule(flush=st.booleans(), seconds=st.sampled_from([None, None, 3, 30]))
    def take_a_chunk(self, flush, seconds):
        with self.queue.changed:
            items = self.queue.take_next_locked(self.sizer, flush=flush)
        if items:
            until = None if seconds is None else self.clock() + seconds
            delivery = Delivery(
                *(self.connection, self.queue, self.sizer, self.settings, self.connection.retry_policy), until=until
            )
            self.advance(items, delivery.run(items), next)

    @precondition(lambda self: self.deliveries)
    @rule(number=st.integers(0, 9), interrupt=st.integers(0, 15))
    def continue_a_delivery(self, number, interrupt):
        items, steps, outcome = self.deliveries.pop(number % len(self.deliveries))
        if interrupt == 0:
            outcome = KeyboardInterrupt()
        if isinstance(outcome, BaseException):
            self.advance(items, steps, lambda steps: steps.throw(outcome))
        else:
            self.advance(items, steps, lambda steps: steps.send(outcome))

    def advance(self, items, steps, continue_):
        """Run the next step. Its outcome reaches the delivery later, when the others may have gone on."""
        try:
            step = continue_(steps)
        except StopIteration, KeyboardInterrupt:
            self.queue.put_back(items)
            self.queue.release(items)
            return
        try:
            if isinstance(step, Send):
                outcome = step.transport.send(step.request, step.deadline)
            elif isinstance(step, Pause):
                outcome = self.clock.sleep(step.seconds)
            else:
                outcome = [drive(lookup, self.clock.sleep) for lookup in step.steps]
        except Exception as error:
            outcome = error
        self.deliveries.append((items, steps, outcome))

    @rule()
    def give_up(self):
        left = len(self.of(State.PENDING)) + len(self.of(State.SENT))
        assert self.queue.give_up("the block ended") == left

    def teardown(self):
        while self.deliveries:
            self.continue_a_delivery(0, 1)

    @invariant()
    def every_item_has_one_state(self):
        counts = self.queue.snapshot()
        assert Counter(item.state.value for item in self.items) == +Counter(
            {state.value: getattr(counts, state.value) for state in State}
        )
        assert counts.added == len(self.items)
        assert Counter(item.uuid for item in self.queue.failed()) == Counter(
            item.uuid for item in [*self.of(State.FAILED), *self.of(State.UNKNOWN)]
        )

    @invariant()
    def stored_objects_are_on_the_server(self):
        for item in self.of(State.STORED):
            if item.kind == "object":
                assert item.key[:3] in self.server.objects

    @invariant()
    def the_last_object_with_a_uuid_wins(self):
        last = {item.key: item for item in self.items if item.kind == "object"}
        for key, item in last.items():
            if item.state is State.STORED:
                assert self.server.objects[key[:3]]["properties"] == item.json["properties"]

    @invariant()
    def no_reference_is_stored_more_often_than_it_was_added(self):
        added = Counter(
            (item.class_name, item.tenant, item.uuid, item.json["to"]) for item in self.items if item.target
        )
        for (class_name, tenant, uuid, _, to), count in self.server.references.items():
            assert count <= added[class_name, tenant, uuid, to]

    def no_reference_is_sent_early(self, items):
        if "from" in items[0]:
            last = max(item.sequence for item in self.of(State.SENT) if item.kind == "reference")
            unfinished = [*self.of(State.SENT), *self.of(State.PENDING)]
            assert not [item for item in unfinished if item.kind == "object" and item.sequence < last]

    def of(self, state):
        return [item for item in self.items if item.state is state]


TestBatch = Batch.TestCase
TestBatch.settings = settings(max_examples=100, stateful_step_count=50, deadline=None)
