"""Reads the older forms of checkpoints and generated classes. Any layer may import this module."""

from typing import Any


def with_format(checkpoint: dict[str, Any]) -> dict[str, Any]:
    """Return the fields of a stored checkpoint with its format. Version 0.3.0 wrote format 1, without that number."""
    return {"format": 1} | checkpoint


def has_unmarked_copy(checkpoint: dict[str, Any]) -> bool:
    """Return True for a checkpoint as version 0.3.0 stored it. That version did not mark its copies."""
    return "format" not in checkpoint


def path_behind(model: Any, step: object) -> Any:
    """Return the properties of a typed class behind a reference. Version 0.1.0 generated the method `__through__`."""
    return model.behind(step) if hasattr(model, "behind") else model.__through__(step)
