"""Finds the defaults of a pydantic model that the program has changed in place, as by `hit.tags.append("seen")`.

pydantic does not count such a field as set, so an update would leave it out.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.log_once import log_once
from weaviate._given.orm_rows import is_table_model

if TYPE_CHECKING:
    from collections.abc import Mapping


def changed_in_place(item: Any) -> list[str]:
    """Return the unset fields whose default list, dict, set or nested model the program has changed."""
    model = item.__class__
    fields: Mapping[str, Any] = {} if is_table_model(model) else getattr(model, "model_fields", {})
    unset = sorted(fields.keys() - item.model_fields_set)
    changed = [name for name in unset if _differs_from_default(item.__dict__.get(name), fields[name])]
    if changed and _may_change_defaults(model):
        log_once(f"An update leaves out the unset {', '.join(changed)} of {model.__name__}. To send one, assign it")
        return []
    return changed


def _differs_from_default(value: Any, field: Any) -> bool:
    """Return True if a value is known to differ from the field's default. No factory of the user is called."""
    kind: Any = value.__class__
    is_model = hasattr(kind, "__pydantic_decorators__") and hasattr(kind, "model_fields")
    is_nested_model = is_model and not _may_change_defaults(kind)
    if not (is_nested_model or kind in {dict, list, set}):
        return False
    if field.default_factory is not kind:
        return type(field.default) is kind and value != field.default
    if is_nested_model:
        return bool(value.model_fields_set or changed_in_place(value))
    return len(value) > 0


def _may_change_defaults(model: Any) -> bool:
    """Return True if a model runs code that can fill a default. That value must not replace a stored one."""
    hooks = model.__pydantic_decorators__
    has_validators = hooks.model_validators or hooks.root_validators
    has_own_init = model.__pydantic_post_init__ or model.__pydantic_custom_init__
    validates_defaults = model.model_config.get("validate_default") or any(
        field.validate_default for field in model.model_fields.values()
    )
    return bool(has_validators or has_own_init or validates_defaults)
