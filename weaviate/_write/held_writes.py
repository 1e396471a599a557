"""The stage that holds writes of a block back, so that their rules read the stored objects together.

A write passes the rules in its own call. A rule that asks for the stored object would cost a request for each write,
so it raises `Postponed` instead. The write then gets a `HeldWrite`, and waits in the batch's ordinary queue. That queue
keeps the order of writes, and every kind of flush sends it. Just before a request is sent, `finish` reads the stored
objects of its held writes, and runs all rules on them again.

A refused write is held as well, so that it fails in its turn, as an object does that the server rejects.

A write that may need a vector of the client's `embed` is held too, because a model is cheaper in batches. It goes to
`held_embeddings` when it has passed the rules.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from copy import copy
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import get_vector
from weaviate._core.value_errors import RefusedValueError
from weaviate._write import marks, rules
from weaviate._write.write import Target, Traits, Write
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import WriteRefusedError
from weaviate.types import AnyDict, JsonObject, is_mapping

if TYPE_CHECKING:
    from weaviate.classes.record import Model

GROUP_SIZE = 100
"""The maximum number of writes whose stored objects are read together."""

TRIGGERS_IN_BLOCK = rules.triggers_of("add")
"""The marks for which a write of a block has a rule."""


class Postponed(Exception):
    """A rule needs something that is cheaper for many writes at once."""


class TargetInCall(Target):
    """The target of a write while the call that adds it to a block is running. It reads the class, but no object."""

    __slots__ = ()

    def stored(self, write: Write) -> Flow[JsonObject | None]:
        """Return None if there can be no stored object. Otherwise raise `Postponed`."""
        if write.uuid_to_read is None or not (yield from self.look_up()).may_exist:
            return None
        raise Postponed


@dataclass(slots=True, eq=False)
class HeldWrite:
    """A write that has yet to pass the rules. It is a copy, so the program's later changes have no effect on it.

    `finish` corrects `write`, or sets `refusal` to the reason why it must not be sent.
    """

    class_name: str
    model: type[Model] | None
    tenant: str | None
    write: Write
    refusal: str | None = None
    has_passed_rules: bool = False


def check_or_hold(target: TargetInCall, write: Write) -> Flow[HeldWrite | None]:
    """Run the rules on a write, which they may correct. Return None if it has passed them all."""
    try:
        yield from rules.check(target, write)
    except RefusedValueError:  # as for a write that meets no rule, the call that brought the value raises
        raise
    except WriteRefusedError as error:
        return HeldWrite(target.class_name, target.model, target.tenant, write, refusal=str(error))
    except Postponed:
        values = marks.plain(write.values)
        traits = write.traits._replace(typed=copy(write.traits.typed))
        kept = replace(write, values=values, vector=_copied(write.vector), traits=traits)
        return HeldWrite(target.class_name, target.model, target.tenant, kept)
    return None


def hold_for_embed(
    connection: BaseConnection,
    name: str,
    model: type[Model] | None,
    tenant: str | None,
    values: AnyDict,
    vector: Any,
) -> HeldWrite | None:
    """Hold a write that has passed the rules, unless its class is known to have no declared vector."""
    if connection.embeds is None or not connection.embeds.may_declare(connection, name, model):
        return None
    write = Write(None, marks.plain(values), _copied(vector), Traits(), 0)
    return HeldWrite(name, model, tenant, write, has_passed_rules=True)


def _copied(vector: Any) -> Any:
    """Return the argument `vector` as new lists. An array of shape (1, n) loses its row."""
    if is_mapping(vector):
        return {name: _copied(each) for name, each in vector.items()}
    return None if vector is None else get_vector(vector)


def in_groups(held: Iterable[HeldWrite]) -> Iterator[list[HeldWrite]]:
    """Split writes into groups for `finish`. Each has one target, and uuids that are near each other in a list."""
    by_target: dict[object, list[HeldWrite]] = {}
    for each in sorted(held, key=lambda each: each.write.uuid_to_read or ""):
        by_target.setdefault((each.class_name, each.model, each.tenant), []).append(each)
    for same in by_target.values():
        for start in range(0, len(same), GROUP_SIZE):
            yield same[start : start + GROUP_SIZE]


def finish(connection: BaseConnection, group: Sequence[HeldWrite], level: str | None) -> Flow[None]:
    """Run the rules on a group of held writes. If a request raises, the group can be finished again later.

    `level` is the consistency level of the block.
    """
    first = group[0]
    group = [each for each in group if each.refusal is None]
    target = Target(connection, "add", first.class_name, first.model, first.tenant, level)
    writes = [replace(each.write) for each in group]  # another attempt must not use what this one has read
    yield from target.read_ahead(writes)
    for each, write in zip(group, writes, strict=True):
        try:
            yield from rules.check(target, write)
        except WriteRefusedError as error:
            each.refusal = str(error)
    for each, write in zip(group, writes, strict=True):
        each.write = write
        each.has_passed_rules = True
