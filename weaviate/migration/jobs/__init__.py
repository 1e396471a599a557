"""Runs `schema.apply` and `schema.ensure`. Only this layer knows all the others.

* `plan_execution` carries out a plan. `additions` makes only the changes that a worker may make at its start.
* `run_lease` admits one run at a time, `class_backup` saves a class first, and `run_outcome` explains a failed run.
"""
