"""What happens to converted rows before a sink gets them. `row_steps` has the order."""
