"""Translate GraphQL documents to search messages, and their replies to answers."""
