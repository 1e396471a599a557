"""Translate GraphQL documents to gRPC search messages, and convert the replies to GraphQL answers."""
