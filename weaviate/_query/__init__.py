"""The pipeline that answers a built query: it applies workarounds and chooses the API. Start with `stages.py`."""
