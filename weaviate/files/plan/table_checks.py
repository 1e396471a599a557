"""Refuses a file whose table may not be laid out as it was read: its header, its last rows, or cells of a sheet.

`sources/table_layout.py` finds the layout. These checks come after the survey, when the columns have their properties.
"""

from collections.abc import Mapping

from weaviate.files.import_report import FileError
from weaviate.files.plan.import_plan import ImportPlan
from weaviate.files.rows import ROWS_UNDER_IDS, WHOLE, Header
from weaviate.files.values.column_names import SHOWN_NAMES, check_names, is_unnamed, is_year
from weaviate.files.values.conversions import NUMBER_TYPES, shortened

_NAMES_IN_A_HEADER = 10
"""A line is a header if at most one in this many of its cells is no valid name. Few texts don't show that."""


def check_plan(plan: ImportPlan) -> None:
    """Raise `FileError` for unusable names of columns, and for a file whose layout or formats are in doubt.

    Rows of JSON files and dicts may have different keys, so most conflicts there only fail single rows.
    """
    kept = plan.property_names()
    layout = plan.layout
    if layout.header:
        _check_table(plan, layout.header)
    elif ROWS_UNDER_IDS in layout.notes and None in kept.values():  # renaming the ids would not help
        raise FileError(ROWS_UNDER_IDS.text, "rows_key", WHOLE)
    else:
        layout.dialect.check_properties(kept, kept.get(plan.names.uuid or "") if layout.names else None)
    for name, strings in plan.strings.items():
        if definition := plan.properties.get(kept.get(name) or ""):
            layout.dialect.check_strings(strings, definition, plan.request.options)
    of_paths = {target for name, target in kept.items() if name in plan.edits.found_paths}
    check_names({name: target for name, target in kept.items() if target in of_paths}, is_table=True)


def _check_table(plan: ImportPlan, header: Header) -> None:
    """Raise `FileError` if the import of a file would store what is no row, or no value of its row."""
    properties = plan.property_names()
    _check_names(plan, header, properties)
    if header.units and plan.request.options.get("skip_lines") is None:
        raise _row_of_units(header)
    if not _is_header_confirmed(plan, properties):
        _refuse_doubtful_header(plan, header, has_properties=bool(properties))
    if footer := plan.layout.footer:
        line, cells = footer[0]
        raise FileError(
            f"line {line} has {shortened(' '.join(filter(None, cells)))}, which seems to be a total or a note below "
            "the table. Give the number of such rows, 0 to store them, or",
            "skip_footer",
            len(footer),
        )
    _refuse_unsaved_formulas(plan)
    _refuse_merged_numbers(plan)


def _check_names(plan: ImportPlan, header: Header, properties: Mapping[str, str | None]) -> None:
    """Raise `FileError` for unusable names. They may be the first values of a table without a header."""
    years = [name for name in properties if is_year(name) and not plan.names.is_renamed(name)]
    if all(is_year(str(plan.columns[name].first)) for name in years):  # years above years are values
        properties = {**properties, **dict.fromkeys(years)}
    try:
        _refuse_unnamed(plan, header)
        check_names(properties, is_table=True)
    except FileError as error:
        note = error.note
        invalid = list(properties.values()).count(None)
        has_mostly_names = 0 < invalid * _NAMES_IN_A_HEADER <= len(properties)
        if plan.request.roles.selected or note.option == "columns" or has_mostly_names:
            raise
        text = f"if the file has no header, name all its columns with columns= (--columns). Otherwise, {note.text}"
        raise FileError(text, note.option, note.value) from None


def _refuse_unnamed(plan: ImportPlan, header: Header) -> None:
    """Raise `FileError` if a column has values but no name in the header."""
    unnamed = [name for name in plan.property_targets() if is_unnamed(name) and not plan.names.is_renamed(name)]
    if not unnamed:
        return
    name = unnamed[0]
    line = plan.columns[name].first_line
    text = f"{name} has no name in the header, but {plan.columns[name].first!r} in line {line}"
    if len(unnamed) > 1:
        line = header.fullest or line
        raise FileError(f"{text}. If line {line} is the header, skip the lines before it", "skip_lines", line - 1)
    if header.rival == line:
        advice = f"Name the column with rename= (--rename), or if line {line} is the header, skip to it"
        raise FileError(f"{text}. {advice}", "skip_lines", line - 1)
    raise FileError(f"{text}. Name the column", "rename", {name: "name"})


def _row_of_units(header: Header) -> FileError:
    """Return the error for a row of units. No option skips that row alone, so `columns` replaces the header."""
    line = header.units
    as_header = f"If it is the header, pass skip_lines={line - 1}. " if header.rival == line else ""
    return FileError(
        f"line {line} has only words or signs above numbers, and seems to be a row of units. {as_header}To store it, "
        f"pass skip_lines={header.line - 1}. To skip it, pass skip_lines={line} (--skip-lines {line}) and",
        "columns",
        header.names,
    )


def _is_header_confirmed(plan: ImportPlan, properties: Mapping[str, str | None]) -> bool:
    """Return True if an option has chosen the header, or names a column, or a column is a key, vector or property."""
    if plan.request.options.get("skip_lines") is not None or plan.request.roles.all_columns():
        return True
    if plan.names.uuid or plan.vector_columns():
        return True
    return any(name in plan.properties or name == "uuid" for name in properties.values())


def _refuse_doubtful_header(plan: ImportPlan, header: Header, *, has_properties: bool) -> None:
    """Raise `FileError` if a later line looks more like the header, or if the header names nothing of the class."""
    if header.rival:
        raise FileError(
            f"line {header.rival} has names above numbers: is it the header, or line {header.line}? "
            f"Give the number of lines before it, {header.line - 1} or",
            "skip_lines",
            header.rival - 1,
        )
    if plan.properties and has_properties and plan.layout.count:
        raise FileError(
            f"line {header.line} has {', '.join(header.names[:SHOWN_NAMES])}, and names no property of "
            f"{plan.request.class_name}. If the file has no header, name its columns with columns= (--columns). "
            "If this is the header, and its columns are new",
            "skip_lines",
            header.line - 1,
        )


def _refuse_unsaved_formulas(plan: ImportPlan) -> None:
    """Raise `FileError` for a formula as a library writes it, which would be read as an empty cell."""
    for name, line in plan.layout.unsaved_formulas.items():
        if plan.targets.get(name):
            raise FileError(
                f"{name} has a formula without a saved result in line {line}. Open the file in a spreadsheet and save "
                "it, or drop the column",
                "rename",
                {name: None},
            )


def _refuse_merged_numbers(plan: ImportPlan) -> None:
    """Raise `FileError` for a number in cells that are merged across rows. It may be the amount of each, or of all."""
    for name, target in plan.property_targets().items():
        if name in plan.layout.merged_cells and target.data_type in NUMBER_TYPES and name != plan.names.uuid:
            line, cell = plan.layout.merged_cells[name]
            raise FileError(
                f"{name} is {cell} in line {line} only because that cell is merged with the one above, so a sum would "
                "count it twice. Unmerge the cells and give each row its own number, import into a class in which "
                f"{target.name} is a text, or drop the column",
                "rename",
                {name: None},
            )
