"""Single values and columns, wherever they come from.

* `cell_formats` parses numbers, and `date_formats` dates. `formula_escapes` protects the texts of a CSV export.
* `table_cells` converts the cells of dataframes and Arrow tables.
* `type_inference` finds a data type for values, and `conversions` converts a value to a given data type.
* `column_names` reads a column's role from its name, and `column_survey` reads its data type from its values.
  `cell_survey` does that for strings, and also finds their format.
"""
