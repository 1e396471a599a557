"""Messages about the vectors that a server gets wrong, and that no workaround can correct. `VectorRules` finds them.

Most go to the log, once in a process. They are no warnings, because right programs can get them too.
"""

import logging

from weaviate._core.log_once import log_once
from weaviate._core.server_faults import LAST_SEEN
from weaviate._write.vector_rules import VectorRules
from weaviate.types import JsonObject

_LOG = logging.getLogger("weaviate")


def ignored_sources(rules: VectorRules, body: JsonObject, release: tuple[int, ...] = ()) -> list[str]:
    """Return a message for each source in the patch `body` whose change the server ignores."""
    return [_ignored_source(rules, body, name) for name in rules.ignored_sources(body, release)]


def _ignored_source(rules: VectorRules, body: JsonObject, name: str) -> str:
    return _removed_source(rules, name) if body["properties"][name] is None else _changed_source(rules, name)


def _changed_source(rules: VectorRules, name: str) -> str:
    return (
        f"{rules.class_name}.{name} is part of a vector, but the server embeds again only for a changed text, so the "
        "vector keeps the old value. Delete these objects, and import them again. Weaviate 1.37.15, 1.38.13 and 1.39.3 "
        "have fixed that bug."
    )


def _removed_source(rules: VectorRules, name: str) -> str:
    return (
        f"{rules.class_name}.{name} is part of a vector, but the server does not notice that an update removes it, so "
        f"the vector keeps the old value. Delete these objects, and import them again. {LAST_SEEN}"
    )


def log_each_once(messages: list[str]) -> None:
    """Log each of these messages, unless this process has logged it already."""
    for message in messages:
        log_once(message)


def log_race(class_name: str, uuid: str) -> None:
    """Log that another writer has changed an object during a bulk update, and that its vector may be wrong."""
    _LOG.warning(
        "Another writer changed a text of %s %s during an update, so the object may have the vector of a former "
        "text. Delete the object, and store it again.",
        class_name,
        uuid,
    )


def log_other_length(class_name: str) -> None:
    """Log that a bulk update has removed a text without the workaround, because an index rejected the embedding."""
    log_once(
        f"An update set a text of {class_name} to None. If a vectorizer has embedded that text, it stays in the "
        "vector, because the vectors of the class have another length than those of the vectorizer."
    )
