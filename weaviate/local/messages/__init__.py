"""Local mode's message API: the protobuf calls that weaviate-client 4 sends over gRPC, and this client over HTTP."""
