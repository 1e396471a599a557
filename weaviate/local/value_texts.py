"""Values as the server writes them in names of groups, in prompts, and in the texts that it embeds."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

import orjson

from weaviate.types import is_object

ESCAPED = {ord(each): f"\\u{ord(each):04x}" for each in "<>&\u2028\u2029"}


def json_text(value: Any) -> str:
    """Return JSON as Go writes it: with sorted keys, and safe for HTML."""
    return orjson.dumps(value, option=orjson.OPT_SORT_KEYS).decode().translate(ESCAPED)


def value_text(value: Any, *, smallest: int = -4, largest: int = 6, width: int = 3) -> str:
    """Return the text of a value as the server formats it.

    Numbers get an exponent below 10**smallest and from 10**largest on. `width` is that of the exponent.
    """
    if isinstance(value, bool):
        return "true" if value else "false"
    if is_object(value):
        return f"map[{' '.join(f'{key}:{value_text(value[key])}' for key in sorted(value))}]"
    if not isinstance(value, int | float):
        return str(value)
    number = Decimal(repr(float(value))).normalize()
    if not number or smallest <= number.adjusted() < largest:
        return f"{number:f}"
    return f"{number.scaleb(-number.adjusted()):f}e{number.adjusted():+0{width}}"
