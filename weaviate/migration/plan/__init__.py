"""Decides how each class is changed, and whether the user has agreed to that. Changes nothing on the server.

* `planning` makes the plan. `copy_effects` and `expiry_effects` add its warnings.
* `consent` stops a plan that would harm stored objects unasked.
"""
