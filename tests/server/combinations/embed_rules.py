"""The oracle for jobs with `Embed`: the vector of a text, and what a complete run stores."""

import hashlib

from tests.server.combinations.embed_cases import INVALID, REJECTED, TABLES, TEXT_OF


def vector_of(name, text):
    """Return a vector that differs for each text, and for each name of a vector."""
    return [byte + 1.0 for byte in hashlib.sha256(f"{name}/{text}".encode()).digest()[:6]]


def has_text(text):
    return bool(text and text.strip())


def comparable(values):
    """Return an object's values without what depends on the container: the form of a blank, and of a number."""
    texts = {name: values[name] for name in ("text", "head") if has_text(values.get(name))}
    return texts | {"pages": int(values["pages"])}


class Expected:
    """The outcome of a complete run of a case, if the objects `before` exist.

    * `objects`: the stored values, by key.
    * `failed`, `skipped`: the indexes of these rows.
    * `unpaid`: the texts that the provider must not get.
    """

    def __init__(self, case, before):
        self.case = case
        self.objects = dict(before)
        self.failed = []
        self.skipped = []
        self.unpaid = set()
        for index, row in enumerate(case.rows):
            self._add(index, row, exists=row["key"] in before)

    def _add(self, index, row, *, exists):
        case = self.case
        texts = {row[TEXT_OF[name]] or "" for name in case.vectors}
        if case.call == "import missing" and exists:
            self.skipped.append(index)
            self.unpaid |= texts
        elif row["pages"] == INVALID:
            self.failed.append(index)
            self.unpaid |= texts
        elif any(text.endswith(REJECTED) for text in texts) or (case.call == "update" and not exists):
            self.failed.append(index)
        elif case.is_update and self._leaves_stale_vector(row):
            self.failed.append(index)
        elif case.is_update:
            self._update(row)
        else:
            self.objects[row["key"]] = row

    def _leaves_stale_vector(self, row):
        """Return True if a row has no text for a stored vector, and empties a text that the vector may come from."""
        stored = self.objects.get(row["key"], {})
        emptied = {
            name
            for name in row.keys() & TEXT_OF.values()
            if has_text(stored.get(name)) and not (has_text(row[name]) or self._is_empty_cell(row[name]))
        }
        sources = {TEXT_OF[name] for name in self.case.vectors}
        kept = {name for name in sources if has_text(stored.get(name)) and not has_text(row[name])}
        return bool(kept and emptied) if self.case.text_as == "function" else bool(kept & emptied)

    def _update(self, row):
        key = row["key"]
        changes = {name: value for name, value in row.items() if not self._is_empty_cell(value)}
        self.objects[key] = self.objects.get(key, {}) | changes

    def _is_empty_cell(self, value):
        container = self.case.container
        return (value is None and container in TABLES) or (value == "" and container == "csv")
