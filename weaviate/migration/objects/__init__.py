"""Reads, converts and writes the objects of a class. `weaviate copy` uses these modules too."""
