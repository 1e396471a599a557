"""What a client knows about its server: classes, aliases, replicas, error texts, pages, and how long to wait."""
