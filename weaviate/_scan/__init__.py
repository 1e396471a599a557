"""Reads or deletes all objects of a class, or all matches of a filter. Start with `object_reader.py`."""
