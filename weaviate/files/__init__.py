"""Turns files, tables and dicts into objects. `row_import` is the start: sources yield rows, and a plan maps them."""
