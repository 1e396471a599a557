"""Imports and updates: turns files, tables and dicts into objects.

There are four layers. Each imports only from those below it:

* `jobs` runs an import or an update, and sends all requests. Start reading at `jobs.row_import`.
* `plan` maps columns to properties, the uuid and vectors, and converts each row as it has decided.
* `sources` reads rows.
* `values` parses and converts single values, and surveys the values of a column.

All layers use the notes and errors of `import_report`.
"""
