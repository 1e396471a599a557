"""The way from a built query to its answer: workarounds, and the choice of API. Start with `stages.py`."""
