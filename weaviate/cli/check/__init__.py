"""`weaviate-typed check`: check the queries of a program without running it.

`project_files` finds the queries, `interpreter` follows their arguments on one way through the code, `ways` takes
all ways, `replay` gives what they wrote to the real builder, and `check_command` reports. `bounds` has the limits.
"""
