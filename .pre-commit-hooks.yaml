- id: weaviate-typed-check
  name: weaviate-typed check
  description: Find mistakes in Weaviate queries without running them
  language: python
  # A changed constant or schema can break a query in another file.
  entry: weaviate-typed check .
  pass_filenames: false
  files: \.(py|ipynb|json)$
