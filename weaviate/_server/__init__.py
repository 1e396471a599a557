"""The client's knowledge of its server: classes, aliases, replicas, error texts, pagination and retries of jobs."""
