"""Generates the types of GraphQL queries. Read `introspection.py` first, then `document`, `naming` and `package`."""
