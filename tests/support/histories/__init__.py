"""Drawn histories of several writers around timeouts, in local mode and on a simulated clock.

`calls.py` draws a history, `network.py` lets some of its requests time out, and `play.py` makes the calls. `verdict.py`
compares the outcome with that of a plain client.
"""
