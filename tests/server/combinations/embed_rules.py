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
    * `emptied`: the key and the property of each text that an update empties. Its old vector stays.
    * `seems_emptied`: True if a row without a text empties another property, which the text might have come from.
    """

    def __init__(self, case, before):
        self.case = case
        self.objects = dict(before)
        self.failed = []
        self.skipped = []
        self.unpaid = set()
        self.emptied = set()
        self.seems_emptied = False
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
        """Return True if a row empties a text that has a vector, and the update can tell which property that is."""
        stored = self.objects.get(row["key"], {})
        names = [TEXT_OF[name] for name in self.case.vectors if not self.case.hides_property(TEXT_OF[name])]
        emptied = [name for name in names if not (has_text(row[name]) or self._is_empty_cell(row[name]))]
        return any(has_text(stored.get(name)) for name in emptied)

    def _update(self, row):
        key = row["key"]
        changes = {name: value for name, value in row.items() if not self._is_empty_cell(value)}
        self.objects[key] = self.objects.get(key, {}) | changes
        embedded = {TEXT_OF[name] for name in self.case.vectors}
        self.emptied |= {(key, name) for name in embedded & changes.keys() if not has_text(changes[name])}
        empties_any = any(not has_text(changes[name]) for name in changes.keys() & TEXT_OF.values())
        if empties_any and any(map(self.case.hides_property, embedded - changes.keys())):
            self.seems_emptied = True

    def _is_empty_cell(self, value):
        container = self.case.container
        return (value is None and container in TABLES) or (value == "" and container == "csv")
