"""Compares class definitions: `class_comparison` finds the changes that `wanted_schema` and its `renames` ask for."""
