"""Rejects an unknown keyword of an import or an update, and names the argument that the caller may have meant."""

from __future__ import annotations

import re
from difflib import get_close_matches
from typing import TYPE_CHECKING

from weaviate.files.options import FileOptions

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
        *("id", "uid", "guid", "key", "primary_key", "pk", "unique_key", "index_col"),
        *("object_id", "object_uuid", "doc_id", "document_id", "row_id"),
    ],
    "vector": ["embedding", "embed", "emb", "vec"],
    "null": ["na", "na_value", "missing_value", "null_value"],
    "rename": ["mapping", "column_mapping", "column_map", "field_mapping", "field_map", "property_mapping"],
    "columns": ["usecols", "use_cols", "cols", "names", "fields", "properties", "select", "include"],
    "drop": ["exclude"],
    "dry_run": ["dry", "preview", "simulate", "validate_only", "check_only"],
    "where": ["filter"],
    "limit": ["nrows", "max_rows"],
    "ttl": ["time_to_live", "expires_at", "expires_in"],
    "vectorizer": ["vector_config", "vector_index_type"],
}
"""The names that other libraries have for each instruction. An import has no argument for the last six."""

_COMMON_ADVICE = {"consistency_level": ": set it with client.batch.configure(consistency_level=...)"}
_IMPORT_ADVICE = _COMMON_ADVICE | {
    "if_exists": ', did you mean \'if_exists\'? It takes "replace" or "skip"',
    "vector": ': pass the vectors as vector=embeddings, or named vectors as vector={"name": embeddings}',
    "drop": ': to leave out a column, pass rename={"name": None}',
    "dry_run": ": to check a file without writing, run `weaviate-typed import --dry-run`",
    "where": ": pass only the rows that you want to store",
    "limit": ": pass only the rows that you want to store",
    "ttl": ": set the time to live in the objectTtlConfig of the class",
    "vectorizer": ": set it in the definition of the class",
}

_WORD = re.compile(r"[A-Z]{2,}s?(?![a-z])|[A-Z]?[a-z]+|[A-Z]")
_QUALIFIERS = frozenset({"column", "columns", "col", "field", "key", "name", "names", "id", "fn", "properties"})
"""Words that end a keyword without changing its subject, as in `id_column`."""


def check_keywords(options: Mapping[str, object], update_arguments: Collection[str] = ()) -> None:
    """Raise `TypeError` for any unknown keyword of an import, or of an update if its other arguments are given."""
    call, advice = ("update_objects", _COMMON_ADVICE) if update_arguments else ("import_objects", _IMPORT_ADVICE)
    known = [*FileOptions.__annotations__, *(update_arguments or _IMPORT_ARGUMENTS)]
    for keyword in options:
        if keyword not in known:
            meant = _meaning(keyword, known)
            hint = f", did you mean {meant!r}?" if meant in known else ""
            raise TypeError(f"{call} has no argument {keyword!r}{advice.get(meant or keyword, hint)}")


def _meaning(keyword: str, known: Collection[str]) -> str | None:
    """Return the key of `_OTHER_NAMES` or the `known` argument that an unknown keyword resembles, or None."""
    words = [word.lower() for word in _WORD.findall(keyword)]
    subject = words[:-1] if words and words[-1] in _QUALIFIERS else words
    spellings = {"_".join(words), "_".join(subject)}
    spellings |= {spelling.removesuffix("s") for spelling in spellings}
    for meant, names in _OTHER_NAMES.items():
        if not spellings.isdisjoint([meant, *names]):
            return meant
    return next(iter(get_close_matches("_".join(words), known, n=1)), None)
