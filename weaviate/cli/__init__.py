"""The `weaviate` command: import and export files, copy between servers, show and change the schema."""
