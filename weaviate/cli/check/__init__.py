"""`weaviate-typed check`: check the queries of a program without running it.

`project_files` parses the files, and `query_calls` finds the queries in them. `interpreter` evaluates a query's
arguments along one execution path (a `Way`), and `ways` enumerates the paths. `replay` repeats the recorded calls on
the real query builder, and `check_command` reports the findings. `bounds` limits the work per file.
"""
