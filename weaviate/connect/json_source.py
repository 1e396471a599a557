"""JSON arguments that are a dict, a file or a URL, as the v3 client accepts them."""

import json
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from weaviate._core.arguments import path_text, type_name
from weaviate.connect.tracebacks import HiddenSecrets
from weaviate.connect.transport import Deadline
from weaviate.types import is_mapping, is_object


def json_object(value: Any, argument: str, *, clock: Callable[[], float] = time.monotonic) -> Mapping[str, Any]:
    """Return `value` if it is a dict, else the JSON object in the file or at the URL that it names.

    A URL is requested without the headers of the client. Raises `ValueError` if the file or URL has no JSON object.
    `argument` is the name of the argument, for errors.
    """
    if is_mapping(value):
        return value
    value = path_text(value)
    if not isinstance(value, str):
        raise TypeError(f"{argument} must be a dict, the path of a JSON file or a URL, {type_name(value)} was given")
    if value.lower().startswith(("http://", "https://")):
        from weaviate.connect.http import fetch

        source = _without_secrets(value)
        with HiddenSecrets():
            response = fetch(value, Deadline(10, 60, clock() + 60, clock, extension=0))
        if response.status_code != 200:
            raise ValueError(f"{argument}: {source} responded with status {response.status_code}")
        content = response.content
    else:
        source, content = value, _read_file(value, argument)
    try:
        document: object = json.loads(content)
    except ValueError as error:
        raise ValueError(f"{argument}: {source} is not valid JSON: {error}") from None
    if not is_object(document):
        raise ValueError(f"{argument}: {source} must contain a JSON object, it contains {type_name(document)}")
    return document


async def json_object_async(value: Any, argument: str) -> Mapping[str, Any]:
    """`json_object` for asyncio. Files and URLs are read in a thread."""
    if is_mapping(value):
        return value
    import asyncio

    return await asyncio.to_thread(json_object, value, argument)


def _read_file(path: str, argument: str) -> bytes:
    try:
        return Path(path).read_bytes()
    except (OSError, ValueError) as error:
        reason = error.strerror if isinstance(error, OSError) else error
        raise ValueError(
            f"{argument}: can't read the file {path!r}: {reason}. Pass a dict, the path of a JSON file or a URL"
        ) from None


def _without_secrets(url: str) -> str:
    """Return a URL without user, password and query."""
    parts = urlsplit(url)
    return f"{parts.scheme}://{parts.netloc.rpartition('@')[2]}{parts.path}"
