"""The workarounds for the query of one class. `weaviate._query.stages` lists them in their order."""
