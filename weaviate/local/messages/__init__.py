"""The message API: what weaviate-client 4 sends by gRPC, and this client over HTTP."""
