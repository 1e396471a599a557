"""Imports and updates: turns files, tables and dicts into objects. Start reading at `jobs.row_import`.

Rows flow one way: from `sources`, through `plan` and `steps`, to `sinks`. See docs/development/architecture.md.
"""
