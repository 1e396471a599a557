"""Objects and cross-references in local mode: validation, auto-schema, and the endpoints of `/v1/objects`."""
