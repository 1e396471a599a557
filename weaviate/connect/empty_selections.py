"""Refuse the requests in which the server reads an empty list or text as "all".

The check reads the encoded request. So it holds for every container and model, and for every generated package.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from weaviate.connect.transport import Request

_TENANTS = re.compile(r"/v1/schema/[^/]+/tenants/?(\?.*)?")


def refuse_empty_selection(request: Request) -> None:
    """Raise `ValueError` if a request selects nothing, and the server would apply it to everything."""
    if request.method == "DELETE" and _TENANTS.fullmatch(request.target) and request.content == b"[]":
        raise ValueError(
            "the list of tenants is empty, and the server would erase the objects of all tenants. "
            "Name at least one tenant, or skip the call"
        )
