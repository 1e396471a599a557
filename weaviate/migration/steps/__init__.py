"""Changes one class on the server. Every delete goes through `gate`.

* `changes_in_place` and `vector_drops` make the changes that need no copy.
* `class_replacement` has the states of a copy. It fills the copy with `class_mirror`, and ends with `name_switch`,
  which may need `class_refill`.
* `kept_class` and `late_writes` wait for writes in flight. `old_checkpoints` upgrades the work of earlier releases.
"""
