"""The steps that converted rows pass before a sink gets them. `row_steps` has the order."""
