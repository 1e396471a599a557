"""Ctrl-C at any moment: the queue loses no item and counts none twice."""

import dis
import itertools
import sys
import threading
from collections import Counter

import pytest

from weaviate.batch._engine import queue as queue_module
from weaviate.batch._engine.item_encoding import AS_JSON
from weaviate.batch._engine.queue import ItemQueue

CHECKS = ("CALL", "RESUME", "JUMP_BACKWARD")
"""CPython handles signals after instructions with these names."""


def signal_offsets(code):
    """Return the offsets in a function's code before which a signal may be handled.

    The exception belongs to the instruction before, so places where the two have different handlers are left out.
    """
    entries = dis.Bytecode(code).exception_entries

    def handlers(offset):
        return [entry.target for entry in entries if entry.start <= offset < entry.end]

    instructions = list(dis.get_instructions(code))
    return {
        after.offset
        for before, after in itertools.pairwise(instructions)
        if before.opname.startswith(CHECKS) and handlers(before.offset) == handlers(after.offset)
    }


def interrupt(action, number, module=queue_module):
    """Run an action with Ctrl-C at one place in a module's code. Return False if there are fewer places."""
    offsets = {}

    def step(frame, event, argument):
        nonlocal number
        if event == "opcode" and frame.f_lasti in offsets[frame.f_code]:
            number -= 1
            if number < 0:
                raise KeyboardInterrupt
        return step

    def trace(frame, event, argument):
        if frame.f_code.co_filename != module.__file__:
            return None
        if frame.f_code not in offsets:
            offsets[frame.f_code] = signal_offsets(frame.f_code)
        frame.f_trace = step  # Python 3.13 looks for it when the next line is set
        frame.f_trace_lines, frame.f_trace_opcodes = False, True
        return step

    before = sys.gettrace()
    sys._getframe().f_trace_opcodes = True  # Python 3.12 traces instructions only if a frame asks before `settrace`
    sys.settrace(trace)
    try:
        action()
    except KeyboardInterrupt:
        return True
    finally:
        sys.settrace(before)
    return False


def add(queue, uuid):
    queue.add("object", "Article", uuid, None, b"x" * 10, AS_JSON)


def take(queue, count):
    with queue.changed:
        return queue.take_locked("object", count, 100)


@pytest.mark.parametrize(
    ("added", "action"),
    [
        ({4}, lambda queue, taken: queue.mark_stored(taken)),
        ({4}, lambda queue, taken: queue.mark_failed(taken, "why")),
        ({4}, lambda queue, taken: queue.put_back(taken)),
        ({4}, lambda queue, taken: queue.release(taken)),
        ({4}, lambda queue, taken: take(queue, 2)),
        ({4, 5}, lambda queue, taken: add(queue, "e")),
        ({3, 4}, lambda queue, taken: queue.pop("object", 0)),
        ({2, 3, 4}, lambda queue, taken: queue.clear("object")),
        ({4}, lambda queue, taken: queue.give_up("why")),
    ],
)
def test_no_item_is_lost_or_counted_twice(added, action):
    for place in itertools.count():
        queue = ItemQueue()
        for uuid in "abcd":
            add(queue, uuid)
        taken = take(queue, 2)
        taken[0].doubtful = True

        interrupted = interrupt(lambda queue=queue, taken=taken: action(queue, taken), place)

        counts = queue.snapshot()
        assert counts.added in added
        assert Counter(item.stored for item in queue.failed()) == Counter({False: counts.failed, None: counts.unknown})
        assert counts.sent >= 0
        assert queue._waiting_bytes["object"] == 10 * counts.pending
        queue.put_back(taken)
        queue.mark_stored(take(queue, 9))
        queue.give_up("the rest")
        rest = queue.snapshot()
        assert (rest.added, rest.pending, rest.sent) == (counts.added, 0, 0)
        assert rest.failed + rest.unknown == len(queue.failed())
        if not interrupted:
            break
    assert place


def test_the_queue_does_not_stay_locked():
    for place in itertools.count():
        queue = ItemQueue()

        interrupted = interrupt(lambda queue=queue: queue.release([]), place, threading)

        with pytest.raises(RuntimeError, match="un-acquired lock"):
            queue.changed.notify()
        if not interrupted:
            break
