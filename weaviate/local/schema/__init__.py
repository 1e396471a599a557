"""The schema in local mode: classes, properties, tenants, shards and aliases."""
