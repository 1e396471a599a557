"""The workarounds for server bugs. `weaviate._query.stages` lists them in their order."""
