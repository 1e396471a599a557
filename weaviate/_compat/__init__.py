"""Compatibility with earlier releases of this package. Compatibility with weaviate-client 3 is not here.

* `pickles` has the tables of moved names and added attributes.
* `old_checkpoints` upgrades the checkpoint of a migration that an earlier release began.
* `old_forms` reads the older forms of checkpoints and generated classes.
* `legacy_uuids` computes the uuids that earlier releases gave to imported rows. `merged_rows` finds rows they merged.
* `unsorted_sets` keeps the order in which they hashed the sets of a model.
* The `.pyi` files serve the stubs that earlier releases generated.
"""
