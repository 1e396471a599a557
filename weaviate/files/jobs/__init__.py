"""Runs imports and updates. This is the only layer that sends requests.

* `row_import` turns a source into objects, for both jobs. `class_setup` creates the class and properties they need.
* `bulk_import` runs `import_objects`, and `row_queue` hands its objects to the batch engine.
* `bulk_update` runs `update_objects`. `update_changes` builds its patches, and `kept_vectors` sends them without
  needless embedding.
* `uuid_look_up` asks which objects exist. `existing_rows` and `key_spellings` match rows with them, and
  `twin_vectors` keeps an edited export from storing an outdated vector.
"""
