"""Values and rules without I/O: arguments, class definitions, objects and uuids."""
