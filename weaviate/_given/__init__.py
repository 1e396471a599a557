"""Converts the objects that programs write: dicts, typed objects, pydantic models and JSON files.

Start with `entrance.py`.
"""
