"""The rules that every write passes before it is sent. `rules.py` has their order."""
