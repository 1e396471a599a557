"""The meaning of a query's text."""

import re

from graphql import parse


def meaning(query: str):
    """Return the AST without the differences between int and float, and with unordered parts sorted."""

    def normal(node, unordered=False):
        if isinstance(node, list):
            return [normal(item, unordered) for item in node]
        if not isinstance(node, dict):
            return node
        if node.get("kind") in {"int_value", "float_value"}:
            return float(node["value"])
        unordered = unordered or (node.get("kind") == "field" and node["name"]["value"] == "_additional")
        result = {key: normal(value, unordered) for key, value in node.items()}
        for key in ("fields", "selections") if unordered or node.get("kind") == "object_value" else ():
            if key in result:
                result[key].sort(key=lambda field: field["name"]["value"])
        return result

    return normal(parse(query, no_location=True).to_dict())


def server_decoded(literal: str) -> str:
    """Decode a string literal as servers do, which read each escape on its own."""
    assert literal[0] == literal[-1] == '"'
    assert not re.search("[\x00-\x08\x0a-\x1f]", literal), "servers refuse raw control characters"
    simple = {"n": "\n", "r": "\r", "t": "\t", '"': '"', "\\": "\\", "b": "\b", "f": "\f", "/": "/"}

    def unescape(match: re.Match[str]) -> str:
        if match[1]:
            char = chr(int(match[1], 16))
            return "�" if 0xD800 <= ord(char) < 0xE000 else char
        return simple[match[2]]

    return re.sub(r"\\(?:u([0-9a-fA-F]{4})|(.))", unescape, literal[1:-1], flags=re.DOTALL)
