"""The steps that converted rows pass before a sink gets them. Each job lists its own, and `row_steps` runs them."""
