"""Prepares the rows of SQLModel for a write. SQLAlchemy is never imported.

These rows are pydantic models, but SQLAlchemy manages their values without telling pydantic. So `model_dump` omits a
column that is expired or deferred, and a row that was loaded has no field that counts as set.
"""

from collections.abc import Collection
from typing import Any

from weaviate._core.arguments import property_name_of
from weaviate._core.log_once import log_once


def is_table_model(kind: type) -> bool:
    """Return True for a pydantic model that SQLAlchemy maps to a table.

    Only the class is asked. Reading `__dict__` of a typed object encodes its references, which may lack their uuids.
    """
    return "_sa_class_manager" in vars(kind) and hasattr(kind, "model_fields")


def _state(item: object) -> Any:
    """Return SQLAlchemy's state of a pydantic model that is or was in a session, and None for other objects."""
    if not is_table_model(type(item)):
        return None
    state = vars(item).get("_sa_instance_state")
    return None if state is None or state.transient else state


def _written_fields(item: object) -> list[str]:
    fields: dict[str, Any] = getattr(type(item), "model_fields", {})
    return [name for name, info in fields.items() if not getattr(info, "exclude", False)]


def unloaded_columns(item: object, among: Collection[str] | None = None) -> list[str]:
    """Return the fields of a row that are expired or deferred. The list is empty for other objects."""
    state = _state(item)
    if state is None or not state.has_identity:
        return []
    names = [name for name in _written_fields(item) if among is None or name in among]
    return [name for name in names if name not in vars(item) and name in state.mapper.columns]


def reload_expired(item: object, fields: Collection[str] | None = None) -> None:
    """Load a row again that a commit has expired, unless it has all `fields`. Raises `ValueError` if that fails.

    A row that lacks only some columns stays as it is, because programs defer columns to keep them out of a write.
    Loading a column that the database has computed would begin a transaction, and fail in a hook after a commit.
    """
    if not (missing := unloaded_columns(item, fields)):
        return
    state = _state(item)
    keys = [state.mapper.get_property_by_column(column).key for column in state.mapper.primary_key]
    if state.expired or keys[0] in state.expired_attributes:  # a refresh of any column clears `expired`
        _load(item, keys[0])  # reading one column loads the row, and the primary key is never deferred
    elif set(state.mapper.columns.keys()) - set(keys) <= state.expired_attributes:
        # `refresh(row, ["children"])` has loaded only the key. A column that the model defers would load only itself.
        undeferred = [name for name in missing if not state.mapper.column_attrs[name].deferred]
        if undeferred:
            _load(item, undeferred[0])


def _load(item: object, column: str) -> None:
    problem = f"the row of {type(item).__name__} is expired, and can't be loaded"
    state = _state(item)
    if state.detached or state.async_session:
        raise ValueError(
            f"{problem}, because its session is {'closed' if state.detached else 'async'}: call session.refresh(row) "
            "after the commit or use expire_on_commit=False"
        )
    try:
        with state.session.no_autoflush:  # the program's pending rows may be incomplete
            getattr(item, column)
    except Exception as error:  # for example, the row was deleted
        raise ValueError(f"{problem}: {error}") from error


def omitted_columns(item: object, class_name: object) -> dict[str, set[str]]:
    """Load a row that a commit has expired. Return the columns that its dump will still lack, as `Traits.unloaded`.

    Call this before the dump. A computed field can load a column after pydantic has left that column out.
    """
    reload_expired(item)
    owner = type(item).__name__
    return {f"{owner}.{name}": _stored_names(item, name, class_name) for name in unloaded_columns(item)}


def _stored_names(item: Any, column: str, class_name: Any) -> set[str]:
    """Return the properties that can hold a column: by its alias alone, and through a typed class or a marker."""
    alias = item.__class__.model_fields[column].serialization_alias or column
    names = {property_name_of(alias)}
    if isinstance(class_name, type) or hasattr(item, "__weaviate_fields__"):
        from weaviate.classes.result_classes import property_of_field

        kind = class_name if isinstance(class_name, type) else None
        if found := property_of_field(item.__class__, column, alias, kind):
            names.add(found.name)
    return names


def log_unwritten(item: object, fields: Collection[str] | None) -> None:
    """Log what a write of `fields` lacks. This is no warning, because right programs defer columns and skip rows."""
    if missing := unloaded_columns(item, fields):
        reason = f"the session has not loaded them: {', '.join(missing)}. session.refresh(row, {missing}) loads them"
        _log_reason(type(item).__name__, reason)
    if fields is not None and not fields and _state(item) is not None:
        reason = "an update sends only the fields that you set, and the vector. To send others, pass a dict"
        _log_reason(type(item).__name__, reason)


def _log_reason(model: str, reason: str) -> None:
    log_once(f"Columns of {model} are not written, because {reason}")
