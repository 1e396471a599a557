"""Generates the REST package from the server's OpenAPI document. Start with `generate.py`."""
