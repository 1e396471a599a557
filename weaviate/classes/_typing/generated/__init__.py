# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
"""The client and its clauses, as each type checker sees them."""
