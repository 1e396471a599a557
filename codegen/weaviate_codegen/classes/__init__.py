"""Generates typed classes from the schema of a server. Start with `schema.py` and `module.py`."""
