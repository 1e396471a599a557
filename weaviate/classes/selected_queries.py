"""Queries for the classes of `--strict` modules have no code of their own. `selected_queries.pyi` has their types."""
