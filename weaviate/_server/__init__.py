"""Shared code for talking to a server: classes, aliases, replicas, error texts, pages and waiting."""
