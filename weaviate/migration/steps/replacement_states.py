"""The states of a class that is being replaced, and the state in which a resumed run starts.

A state says what the server has confirmed to this run. The checkpoint is written ahead of that: its `phase` says what
a run may have sent. `ClassReplacement._step` says which state follows which.
"""

from enum import Enum, auto

from weaviate.migration.checkpoints import Checkpoint, CopyOrder


class State(Enum):
    """How far the replacement of a class has come. The first eight states are in the order of the work."""

    WRITABLE = auto()
    """Programs use the source, while its objects are copied."""
    READ_ONLY = auto()
    """The source rejects writes, so that the copy can be verified."""
    SWITCHING = auto()
    """The request that deletes the source or moves its alias is sent. The server has not confirmed it."""
    NAMING = auto()
    """The source is out of use, and its name may not lead to the new class yet."""
    REFILLING = auto()
    """The class was created again, and lacks objects until it is refilled from the copy."""
    RECHECKING = auto()
    """An earlier attempt has refilled the class, which is compared with the copy once more."""
    COMPLETE = auto()
    """The new class has the name and all objects."""
    SWITCHED = auto()
    """The checkpoint has recorded the switch. Only the cleanup remains."""

    RESET = auto()
    """Another program has deleted or replaced the complete class, so the next attempt refills it from the start."""
    ABANDONED = auto()
    """The copy was discarded, another run has taken over, or the source is gone before its copy was verified."""

    @property
    def is_in_use(self) -> bool:
        """True while programs still use the source, which is until the switch begins."""
        return self in {State.WRITABLE, State.READ_ONLY}

    @property
    def is_complete(self) -> bool:
        """True if programs can use the new class, and find all objects there."""
        return self in {State.RECHECKING, State.COMPLETE, State.SWITCHED}


def resumed_state(checkpoint: Checkpoint, *, is_source_in_use: bool) -> State:
    """Return the state in which the work continues from a checkpoint, in a new run or after an error.

    While the source is in use, a new run makes it writable and compares all objects again, in any phase.
    """
    if is_source_in_use:
        return State.READ_ONLY if checkpoint.is_read_only else State.WRITABLE
    if checkpoint.phase == "copy":  # the copy is not verified, so it must not get the name
        return State.ABANDONED
    if checkpoint.phase == "switch":
        return State.NAMING
    if not checkpoint.order.refills:
        return State.COMPLETE
    return State.RECHECKING if checkpoint.phase == "clean up" else State.REFILLING


def describe_state(state: State, order: CopyOrder) -> str:
    """Return the sentences that tell the user in which state a run leaves a class, and what to do next."""
    name = order.name
    copy = order.copy
    match state:
        case State.WRITABLE:
            return (
                f"{name} has its old schema and takes writes. The copy {copy} stays for the next run, and requests "
                "without a class name can reach it. Applying the old schema deletes it."
            )
        case State.READ_ONLY:
            return (
                f"{name} has its old schema and all objects, but is still read-only. When the server works again, "
                f"apply the schema again, or apply the old schema to give up and delete the copy {copy}."
            )
        case State.SWITCHING:
            return (
                f"The server did not confirm the switch, so {name} may be read-only or missing. All objects are in "
                f"{copy}: don't delete it, and apply the schema again."
            )
        case State.NAMING | State.REFILLING | State.RESET:
            return (
                f"{name} may be missing or incomplete until the schema is applied again. All objects are in {copy}: "
                "don't delete it."
            )
        case State.RECHECKING | State.COMPLETE | State.SWITCHED:
            return f"{name} has the new schema and takes writes: apply it again to check it and clean up."
        case State.ABANDONED:
            return ""
