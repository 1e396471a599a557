"""Rejects an unknown keyword of an import or an update, and names the argument that the caller may have meant."""

from __future__ import annotations

import re
from difflib import get_close_matches
from numbers import Number
from typing import TYPE_CHECKING

from weaviate._core.hints import did_you_mean
from weaviate.files.options import FileOptions
from weaviate.files.options.given_vectors import is_matrix

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

_IMPORT_ARGUMENTS = (
    "uuid",
    "vector",
    "tenant",
    "if_exists",
    "progress",
    "total",
    "objects_per_minute",
    "raise_on_error",
    "delete_missing",
)

_OTHER_NAMES = {
    "tenant": ["namespace", "partition"],
    "if_exists": [
        *("on_conflict", "on_duplicate", "if_not_exists", "exist_ok", "mode", "write_mode", "upsert"),
        *("skip_existing", "skip_duplicates", "ignore_existing", "ignore_conflicts", "ignore_duplicates"),
        *("overwrite", "overwrite_existing", "replace", "replace_existing", "update_existing"),
    ],
    "uuid": [
        "id",
        "uid",
        "guid",
        "key",
        "primary_key",
        "pk",
        "unique_key",
        "index_col",
        "object_id",
        "doc_id",
        "document_id",
        "row_id",
    ],
    "vector": ["embedding", "embed", "emb", "vec"],
    "null": ["na", "na_value", "missing_value"],
    "rename": ["mapping", "column_mapping", "column_map", "field_mapping", "field_map", "property_mapping"],
    "columns": ["usecols", "cols", "names", "fields", "properties", "select", "include"],
    "drop": ["exclude", "drop"],
    "dry_run": ["dry_run", "dry", "preview", "simulate", "validate_only", "check_only"],
    "where": ["where", "filter"],
    "limit": ["limit", "nrows", "max_rows"],
    "ttl": ["ttl", "time_to_live", "expires_at", "expires_in"],
}
"""The names that other libraries have for each instruction. An import has no argument for the last five."""

_ADVICE = {
    "if_exists": ', did you mean \'if_exists\'? It takes "replace" or "skip"',
    "vector": ': pass the vectors as vector=embeddings, or named vectors as vector={"name": embeddings}',
    "drop": ': to leave out a column, pass rename={"name": None}',
    "consistency_level": ": set it with client.batch.configure(consistency_level=...)",
    "dry_run": ": to check a file without writing, run `weaviate-typed import --dry-run`",
    "where": ": pass only the rows that you want to store",
    "limit": ": pass only the rows that you want to store",
    "ttl": ": set the time to live in the objectTtlConfig of the class",
}

_WORD = re.compile(r"[A-Z]{2,}s?(?![a-z])|[A-Z]?[a-z]+|[A-Z]")
_QUALIFIERS = frozenset({"column", "columns", "col", "cols", "field", "key", "name", "function", "func", "fn"})
"""Words that end a keyword without changing its subject, as in `id_column`."""

_OF_EXISTING = frozenset({"exist", "exists", "existing", "duplicate", "duplicates", "conflict", "overwrite"})
_LEAVE_OUT = frozenset({"drop", "exclude", "ignore", "skip"})
_COLUMNS = frozenset({"col", "cols", "column", "columns", "field", "fields", "keys", "properties", "property"})

_VECTOR_SETTINGS = ("vectoriz", "vectorindex", "vectorconfig")
"""These settings of a class are spelled like `vector`, but they give no row a vector."""


def check_import_keywords(options: Mapping[str, object]) -> None:
    """Raise `TypeError` for any unknown keyword."""
    known = [*FileOptions.__annotations__, *_IMPORT_ARGUMENTS]
    for keyword, value in options.items():
        if keyword not in known:
            meant = _meaning(keyword, value)
            hint = f", did you mean {meant!r}?" if meant else did_you_mean(keyword, known)
            raise TypeError(f"import_objects has no argument {keyword!r}{_ADVICE.get(meant or keyword, hint)}")


def check_update_keywords(options: Mapping[str, object], arguments: Collection[str]) -> None:
    """Raise `TypeError` for any unknown keyword. `arguments` are those of an update, without its file options."""
    known = [*FileOptions.__annotations__, *arguments]
    for keyword, value in options.items():
        if keyword not in FileOptions.__annotations__:
            meant = _meaning(keyword, value)
            advice = f", did you mean {meant!r}?" if meant in known else did_you_mean(keyword, known)
            if keyword == "consistency_level":
                advice = _ADVICE[keyword]
            raise TypeError(f"update_objects has no argument {keyword!r}{advice}")


def _meaning(keyword: str, value: object) -> str | None:
    """Return the instruction that an unknown keyword resembles, as a key of `_OTHER_NAMES`, or None."""
    words = [word.lower() for word in _WORD.findall(keyword)]
    whole = "".join(words)
    if is_matrix(value):
        return "vector"
    if not words or whole.startswith(_VECTOR_SETTINGS):
        return None
    if not _OF_EXISTING.isdisjoint(words):
        return "if_exists"
    if not _LEAVE_OUT.isdisjoint(words) and not _COLUMNS.isdisjoint(words):
        return "drop"
    subject = words[:-1] if len(words) > 1 and words[-1] in _QUALIFIERS else words
    for meant in _OTHER_NAMES:
        if _is_other_name(whole, meant) or _is_other_name("".join(subject), meant):
            return meant
    # `title_embeddings` holds vectors, but `normalize_embeddings=True` is a switch.
    if _is_other_name(subject[-1], "vector") and not isinstance(value, Number | None):
        return "vector"
    # `columns` is the last, because keywords such as `uuid_column` have its name too.
    names = ["tenant", "uuid", "vector", "null", "rename", "columns"]
    found = [*filter(whole.__contains__, names), *get_close_matches(whole, names, cutoff=0.85)]
    return next(iter(found), None)


def _is_other_name(text: str, meant: str) -> bool:
    """Return True if a keyword without underscores is another library's name for an instruction, or its plural."""
    names = [name.replace("_", "") for name in _OTHER_NAMES[meant]]
    return text in names or text.removesuffix("s") in names
