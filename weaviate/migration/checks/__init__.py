"""Checks that a migration may go on, and that a copy is complete. Deletes nothing.

* Objects: `evidence` compares classes, `sample_check` reads a sample by uuid, `tally` counts a refill, and
  `stale_objects` finds the objects of a deleted class.
* Shards and indexes: `shard_states`, `vector_queues` and `index_checks`.
* Permissions and limits: `role_checks` and `refill_checks`.
"""
