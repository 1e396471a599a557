"""Writes `weaviate/classes/_typing/generated`: the client and its clauses, as each type checker sees them."""
