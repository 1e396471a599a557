"""Finds the layout of a table in a CSV or Excel file: its header, the titles above it, and a total or notes below it.

Only titles and repeats of the header are skipped unasked. `plan/table_checks.py` refuses what remains in doubt.
"""

import re
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from math import isclose
from typing import Any

from weaviate._core.hints import did_you_mean
from weaviate._core.uuids import is_uuid
from weaviate.files.import_report import FileError, Note
from weaviate.files.rows import Header, Line
from weaviate.files.values.cell_formats import looks_like_value, read_float, split_amount
from weaviate.files.values.column_names import ColumnFinder, is_unnamed, listed_names, name_key, spelling_key
from weaviate.files.values.conversions import NO_VALUES, NULLS

_TITLE_WIDTH = 3
"""In a table with at least this many columns, a line with only one non-empty cell is a title and not a header."""

TITLE_ROWS = 30
"""The header is looked for among this many rows."""

FOOTER_ROWS = 30
"""A total and notes are looked for among this many last rows."""

_LONGEST_NAME = 255

_LINE_END = re.compile(r"\r\n?|\n")
_FIGURE = re.compile(r"\W{0,3}\d")
"""Matches the start of a number, an amount, a limit such as <1, or a date."""

_TOTAL = re.compile(
    r"\b(grand |sub)?(totals?|totale|totaal|sum|summe|gesamt(summe|ergebnis)?|итого|合计|合計)\b:?", re.IGNORECASE
)
_NOTE = re.compile(r"(notes?|sources?|quelle|(generated|exported)( on| at| by)?):|©", re.IGNORECASE)


def find_header(
    rows: Sequence[Line], renamed: Collection[str], properties: Collection[str], *, is_given: bool
) -> Header | None:
    """Return the row that names the `properties`, or the first that is not a title, or None if all rows are empty.

    `renamed` are the columns that the user renames. `is_given` is True if the user has said that the first row is the
    header. Raises `FileError` if it is unclear which row is the header.
    """
    filled = [(line, cells) for line, cells in rows if any(cell.strip() for cell in cells)]
    if not filled:
        return None
    if not is_given and (best := _row_with_properties(filled, properties)):
        header = _header(*filled[best], renamed, [above for above, _ in filled[:best]])
        return header._replace(units=_line_of_units(filled[best + 1 :]))
    return _header_below_titles(filled, renamed, is_given=is_given)


def _header_below_titles(filled: Sequence[Line], renamed: Collection[str], *, is_given: bool) -> Header:
    width = Counter(len(cells) for _, cells in filled).most_common(1)[0][0]
    width = max(_used_width(cells) for _, cells in filled if len(cells) == width)
    for line, cells in filled:
        is_title = _count_filled(cells) == 1 and (len(cells) < width or width >= _TITLE_WIDTH)
        if is_given or (len(cells) >= width and not is_title):
            if not is_given:
                _refuse_row_of_values(line, cells, renamed, filled)
            header = _header(line, cells, renamed, [above for above, _ in filled if above < line])
            below = [row for row in filled if row[0] > line]
            return header._replace(
                rival=_rival(cells[:width], below), fullest=_fullest_names(cells, below), units=_line_of_units(below)
            )
        if not is_title:
            other, wide = next((line, cells) for line, cells in filled if _used_width(cells) >= width)
            raise FileError(
                f"line {line} has {len(cells)} cells and line {other} has {len(wide)}: is line {line} the header? "
                "Give the number of lines before the header",
                "skip_lines",
                other - 1,
            )
    line, cells = filled[0]
    return _header(line, cells, renamed, [])


def _row_with_properties(rows: Sequence[Line], properties: Collection[str]) -> int:
    """Return the index of a row that names several properties, and over twice as many as any row above it, or 0."""
    known = set(map(spelling_key, properties))
    counts = [count_known(cells, known) for _, cells in rows[:TITLE_ROWS]]
    best = counts.index(max(counts))
    return best if best and counts[best] > max(1, 2 * max(counts[:best])) else 0


def _rival(header: Sequence[str], below: Sequence[Line]) -> int:
    """Return the first full line below a header if it looks more like the header, or else 0.

    It must have only distinct names. Also, the header must be shorter, or the next line must head columns of numbers.
    """
    width = len(header)
    full = [index for index, (_, cells) in enumerate(below[:TITLE_ROWS]) if _count_filled(cells) >= width]
    if not full:
        return 0
    line, names = below[full[0]]
    if len(set(names[:width])) < width or any(name.strip()[:1].isdigit() for name in names):
        return 0
    rows = [cells for _, cells in below[full[0] + 1 :] if len(cells) >= width and cells != names]
    above_numbers = _names_above_numbers(names, rows)
    if not all(name[:1].isalpha() and name.lower() not in NULLS for name in above_numbers):
        return 0
    is_header_short = not header[-1].strip()
    return line if is_header_short or (full[0] == 0 and len(above_numbers) > 1) else 0


def _names_above_numbers(names: Sequence[str], rows: Sequence[Sequence[str]]) -> list[str]:
    """Return the names of the columns that have several numbers, and nothing else."""
    found: list[str] = []
    for name, column in zip(names, zip(*rows, strict=False), strict=False):
        values = [cell.strip() for cell in column if cell.strip()]
        if len(values) > 1 and all(map(looks_like_value, values)):
            found.append(name.strip())
    return found


def _fullest_names(header: Sequence[str], below: Sequence[Line]) -> int:
    """Return the first of the lines with the most cells and no number, if it has more than the header, or else 0."""
    counts = {line: _count_filled(cells) for line, cells in below[:TITLE_ROWS] if not any(map(_FIGURE.match, cells))}
    fuller = [line for line, count in counts.items() if count > _count_filled(header)]
    return max(fuller, key=counts.__getitem__, default=0)


def _line_of_units(rows: Sequence[Line]) -> int:
    """Return the line of the first row if each of its values is a word or a sign above numbers or dates, or else 0.

    So a row with a label or a number of its own is data, and so is one that only says that its values are missing.
    """
    if not rows or len(rows[0][1]) < 2:
        return 0
    line, cells = rows[0]
    units = {place: cell for place in range(len(cells)) if (cell := _value_at(cells, place))}
    if not units or any(_FIGURE.match(unit) or unit == "?" for unit in units.values()):
        return 0
    return line if all(_has_only_figures(rows[1:], place) for place in units) else 0


def _has_only_figures(rows: Sequence[Line], place: int) -> bool:
    """Return True if a column has several numbers or dates, and no other value."""
    values = [value for _, cells in rows if (value := _value_at(cells, place))]
    return len(values) > 1 and all(map(_FIGURE.match, values))


def _value_at(cells: Sequence[str], place: int) -> str:
    """Return a cell without the spaces around it, or "" if it is absent or stands for no value."""
    text = cells[place].strip() if place < len(cells) else ""
    return "" if text.lower() in NO_VALUES else text


def without_group_labels(
    header: Header, rows: Sequence[Line], renamed: Collection[str], properties: Collection[str]
) -> Header:
    """Return the second row of a header that is two rows high, if it names columns that the first leaves unnamed.

    The first row then has labels for groups of columns, such as `Price` above `Net` and `Gross`.
    """
    below = [row for row in rows if row[0] > header.line]
    unnamed = [name for name, cell in zip(header.names, below[0][1], strict=False) if is_unnamed(name) and cell]
    if not unnamed or unnamed[0] in renamed or is_unnamed(header.names[0]):
        return header
    second = find_header(below, renamed, properties, is_given=True) or header
    return second._replace(titles=[*header.titles, header.line])


def _count_filled(cells: Sequence[str]) -> int:
    return sum(1 for cell in cells if cell.strip())


def selects_from(header: Header, listed: Sequence[object], renamed: Mapping[str, str | None]) -> bool:
    """Return True if a header has all the names in the option `columns`, so that the option selects from them.

    Otherwise the file has no header, and the option names its columns. A line with a single cell is never taken for a
    header, because a list of words may begin with the word that names its column.

    Raises `FileError` if `columns` is meant to select from this header, but has a name that the header lacks. That is
    the case if the header has some of the names or a similar one, and `columns` can't name all columns of the file,
    because their numbers differ. It is also the case if `renamed` has a name that `columns` lacks, which only a header
    can have.
    """
    columns = listed_names(listed, header.names, renamed)
    finder = ColumnFinder(header.names)
    new_names = [new for old, new in renamed.items() if new and finder.matches(old)]
    finder = ColumnFinder([*header.names, *new_names])
    unknown = [name for name in columns if not finder.matches(name)]
    if not unknown:
        return len(header.names) > 1
    width = _used_width(["" if is_unnamed(name) else name for name in header.names])
    if len(columns) in range(width, len(header.names) + 1):
        return False
    hint = did_you_mean(unknown[0], header.names)
    needs_header = not all(map(ColumnFinder(columns).matches, renamed))
    names_some_columns = len(unknown) < len(columns)
    looks_like_typo = hint and len(columns) < width
    if names_some_columns or looks_like_typo or needs_header:
        problem = f"columns: the file has no column {unknown[0]!r}{hint or '.'}"
        raise FileError(f"{problem} It has {', '.join(header.names) or 'none'}")
    return False


def count_known(cells: Sequence[str], known: Collection[str]) -> int:
    """Count the properties that a row names. `known` has the `spelling_key` of each property."""
    if not known:
        return 0
    names = {spelling_key(cell.strip()) for cell in cells if len(cell) <= _LONGEST_NAME}
    return len(names.intersection(known))


def _used_width(cells: Sequence[str]) -> int:
    """Return the number of cells, not counting empty cells at the end."""
    return max((index for index, cell in enumerate(cells, 1) if cell.strip()), default=0)


def _refuse_row_of_values(line: int, cells: Sequence[str], renamed: Collection[str], rows: Sequence[Line]) -> None:
    """Raise `FileError` if a line repeats a value: a number, a code, or a text that later rows have there."""
    names = _names(cells, renamed)
    counts = Counter(names)
    places = [place for place, name in enumerate(names) if counts[name] > 1]
    below = [row for number, row in rows if number > line and row != cells]  # joined files repeat their header
    for place in places:
        text = names[place]
        recurs = any(place < len(row) and row[place].strip() == text for row in below)
        if recurs or looks_like_value(text):
            raise FileError(
                f"line {line} has {text!r} in several columns, and looks like a row of values. If it is the header, "
                f"pass skip_lines={line - 1} (--skip-lines {line - 1}). Otherwise, give the names of all columns",
                "columns",
                ["name1", "name2"],
            )


def _header(line: int, cells: Sequence[str], renamed: Collection[str], titles: Sequence[int]) -> Header:
    """Return the header with these cells, in which repeated names are numbered."""
    names = _names(cells, renamed)
    numbered = numbered_repeats(names)
    return Header(line, numbered, titles, notes_on_repeats(names, numbered), cells)


def _names(cells: Sequence[str], renamed: Collection[str]) -> list[str]:
    """Return the names in a header's cells. A column that is unnamed, or renamed by its position, is named by that."""
    names: list[str] = []
    for index, cell in enumerate(cells, 1):
        position = f"column {index}"
        is_named = cell.strip() and position not in renamed
        names.append(cell.strip() if is_named else position)
    return names


def numbered_repeats(names: Sequence[str]) -> list[str]:
    """Return distinct names for columns: the second `Comment` is `Comment_2`, unless another column has that name."""
    taken = {name_key(str(name)) for name in names}
    last_numbers: dict[str, int] = {}
    numbered: list[str] = []
    for name in names:
        if name not in last_numbers:
            last_numbers[name] = 1
            numbered.append(name)
            continue
        number = last_numbers[name] + 1
        while name_key(f"{name}_{number}") in taken:
            number += 1
        last_numbers[name] = number
        numbered.append(f"{name}_{number}")
        taken.add(name_key(numbered[-1]))
    return numbered


def notes_on_repeats(names: Sequence[str], numbered: Sequence[str]) -> list[Note]:
    """Return a note that lists the new names of repeated columns, or an empty list."""
    repeats: dict[str, list[str]] = {}
    for name, new in zip(names, numbered, strict=True):
        if new is not name:
            repeats.setdefault(name, []).append(new)
    if not repeats:
        return []
    ranges = [new[0] if len(new) == 1 else f"{new[0]} to {new[-1]}" for new in repeats.values()]
    return [Note(f"columns with a repeated name are numbered: {', '.join(ranges)}")]


def repeats_header(cells: Sequence[str], header: Sequence[str]) -> bool:
    """Return True for the header of another file that was joined to this one. It may start with a byte-order mark."""
    return len(header) > 1 and cells[1:] == header[1:] and cells[0].strip('\ufeff"') == header[0]


def with_footer(chunks: Iterable[list[tuple[int, Any]]], count: int) -> Iterator[list[tuple[int, Any]]]:
    """Yield the same rows, with None in place of the cells of the last `count` rows that are not empty."""
    held: list[tuple[int, Any]] = []
    for some in chunks:
        held += some
        filled = [index for index, (_, cells) in enumerate(held) if cells.__class__ is not list or _count_filled(cells)]
        if len(filled) >= count and (end := filled[-count]):
            yield held[:end]
            held = held[end:]
    if held:
        yield [(line, None) for line, _ in held]


def find_footer(last: Sequence[Line], read_rows: Callable[[], Iterable[Line]]) -> Sequence[Line]:
    """Return those of the `last` rows of a table that seem to be a total or notes. `read_rows` reads all rows again."""
    if not last or is_uuid(last[-1][1][0]):  # a row of an export, whatever its texts say
        return ()
    start = min(_start_of_notes(last), _start_of_scattered_notes(last))
    if start > 2 and _is_total(last[start - 1], last[start - 2], read_rows):
        start -= 1
    return last[start:]


def _start_of_notes(last: Sequence[Line]) -> int:
    """Return the index of the first note among the last rows, or their number if there is none.

    Notes have one cell each. The first starts with a word such as "Source:", or it alone follows an empty row.
    """
    start = len(last)
    if all(_count_filled(cells) == 1 for _, cells in last):  # the table is a list
        return start
    for index in range(len(last) - 1, 0, -1):
        cells = last[index][1]
        if _count_filled(cells) != 1:
            break
        is_apart = index > 1 and _has_gap(last[index - 1], last[index]) and not _has_gap(*last[index - 2 : index])
        if is_apart or _NOTE.match("".join(cells).strip()):
            start = index
    return start


def _start_of_scattered_notes(last: Sequence[Line]) -> int:
    """Return the index from which the last rows have few cells and no number, if one has words below numbers.

    Otherwise return the number of rows.
    """
    start = len(last)
    width = len(last[0][1])
    while start and 2 * _count_filled(last[start - 1][1]) <= width and not any(map(_FIGURE.match, last[start - 1][1])):
        start -= 1
    for place in {place for _, cells in last[start:] for place in range(len(cells)) if _value_at(cells, place)}:
        if _has_only_figures(last[:start], place):
            return start
    return len(last)


def _has_gap(above: Line, below: Line) -> bool:
    """Return True if an empty line is between two rows. A row of a CSV file can have several lines."""
    line, cells = above
    return below[0] > line + 1 + len(_LINE_END.findall(",".join(cells)))


def _is_total(row: Line, above: Line, read_rows: Callable[[], Iterable[Line]]) -> bool:
    """Return True for a row that is called a total and has a column's sum, or that has no label and only sums."""
    _, cells = row
    if any(_TOTAL.search(cell) for cell in cells):  # also "Total sales" and "Account Total"
        return bool(_columns_with_sums(row, read_rows))
    lacks_label = not cells[0].strip() and bool(above[1][0].strip())
    stands_out = _count_filled(cells) > 1 or _has_gap(above, row)  # one number may be a sum by chance
    numbers = sum(1 for cell in cells if _number(cell, ".") or _number(cell, ","))
    # The sums take another pass over the file, so they come last.
    return lacks_label and stands_out and _count_filled(cells) == numbers == len(_columns_with_sums(row, read_rows))


def _columns_with_sums(row: Line, read_rows: Callable[[], Iterable[Line]]) -> set[int]:
    """Return the places at which a row has the sum of the rows above it but subtotals, with either decimal mark."""
    line, cells = row
    totals = {(place, mark): _number(cell, mark) for place, cell in enumerate(cells) for mark in ".,"}
    sums = {key: 0.0 for key, total in totals.items() if total}
    if not sums:
        return set()
    for number, other in read_rows():
        if number < line and len(other) >= len(cells) and not any(_TOTAL.fullmatch(it.strip()) for it in other):
            for place, mark in sums:
                sums[place, mark] += _number(other[place], mark)
    # A spreadsheet adds up the exact numbers, and saves rounded ones.
    return {place for (place, mark), found in sums.items() if isclose(found, totals[place, mark], rel_tol=1e-4)}


def _number(cell: str, decimal: str) -> float:
    with suppress(ValueError):
        return read_float(split_amount(cell)[1], decimal)
    return 0
