"""Single values and columns, wherever they come from.

* `cell_formats` parses numbers and dates, and `table_cells` converts the cells of dataframes and Arrow tables.
* `type_inference` finds a data type for values, and `conversions` converts a value to a given data type.
* `column_names` reads a column's role from its name, and `column_survey` reads its data type from its values.
"""
