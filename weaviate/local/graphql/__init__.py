"""Parse and answer GraphQL queries in local mode, where no server runs."""
