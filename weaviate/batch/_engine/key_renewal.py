"""Give batch items new credentials before a retry or after a rejection, each from its own caller's context."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from weaviate._server.error_texts import is_forbidden, is_key_refused
from weaviate.batch._engine.chunks import Chunk
from weaviate.batch._engine.items import Item
from weaviate.batch._engine.senders import Sender, current_results
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import InContext, Steps
from weaviate.connect.header_functions import SENDER
from weaviate.connect.transport import Response
from weaviate.exceptions import AuthenticationFailedException


def renew_if_refused(connection: BaseConnection, chunk: Chunk, response: Response) -> Steps[bool]:
    """Renew the credentials of a chunk if the server or a gateway has just rejected them. Return True if they changed.

    If a role lacks a permission, its key is not outdated.
    """
    chunk.sent_as = SENDER.get()
    is_refused = response.status_code == 401 or (response.status_code == 403 and not is_forbidden(response.text))
    if chunk.is_renewed or not is_refused:
        return False
    yield from renew(connection, chunk.items, keeps_login=False)
    chunk.is_renewed = any(_has_new_key(item, chunk) for item in chunk.items)
    return chunk.is_renewed


def renew_provider_keys(
    connection: BaseConnection, chunk: Chunk, rejected: Mapping[Item, str]
) -> Steps[dict[Item, str]]:
    """Renew the credentials of the items whose key a provider has rejected. Return the items that have new ones."""
    if chunk.is_renewed:
        return {}
    items = [item for item, reason in rejected.items() if item.sender and is_key_refused(reason)]
    with suppress(AuthenticationFailedException):
        yield from renew(connection, items, keeps_login=True)
    return {item: rejected[item] for item in items if _has_new_key(item, chunk)}


def _has_new_key(item: Item, chunk: Chunk) -> bool:
    return item.sender is not None and item.sender.headers is not None and item.sender.credentials != chunk.sent_as


def renew(connection: BaseConnection, items: Sequence[Item], *, keeps_login: bool) -> Steps[None]:
    """Call the functions again for each caller of these items, and give the items senders with the new results.

    With `keeps_login`, the items keep their key for Weaviate. If their user is gone, the function may return the key of
    another, so it is asked only after that key was rejected.

    If a function fails, its caller's items stay as they are. If it fails for all callers, its error is raised.
    """
    renewed: dict[object, Sender] = {}
    senders = {item.sender.caller: item.sender for item in items if item.sender}
    for number, (caller, sender) in enumerate(senders.items(), 1):
        try:
            renewed[caller] = yield InContext(_renewed(connection, sender, keeps_login=keeps_login), sender.context)
        except AuthenticationFailedException:
            if number == len(senders) and not renewed:
                raise
    for item in items:
        item.sender = item.sender and renewed.get(item.sender.caller, item.sender)


def _renewed(connection: BaseConnection, sender: Sender, *, keeps_login: bool) -> Steps[Sender]:
    kept = {name: each for name, each in (sender.headers or {}).items() if keeps_login and name == "authorization"}
    credentials, headers = yield from current_results(connection.header_functions, kept)
    if any(each and not headers[name] for name, each in (sender.headers or {}).items()):
        return sender  # a function no longer knows this caller
    return replace(sender, credentials=credentials, headers=headers)
