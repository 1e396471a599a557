"""Turns files, tables and dicts into objects.

Start reading at `row_import`: a source yields rows, and an import plan maps their columns to properties, the uuid and
vectors.
"""
