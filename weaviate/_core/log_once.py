"""Logs a line once in a process, for suspicions that right programs can raise on every call."""

import logging
from functools import lru_cache


@lru_cache(maxsize=1000)
def log_once(text: str) -> None:
    """Log `text` at the level WARNING, unless this process has logged it already.

    A line about a class on a server usually belongs to one client, and uses `Catalog.say_once` instead.
    """
    logging.getLogger("weaviate").warning("%s", text)
