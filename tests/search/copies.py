"""Draw classes with references, and check that they answer alike after a copy, an export and import, and a migration.

A case has a drawn class, and a second one for references to lead to. References may lead to the same class, to their
own object and to deleted objects, and may repeat. All data are model-written.
"""

import io
import tempfile
import warnings
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import weaviate
from tests.search.calls import VALUE_KEYS
from tests.search.drawn_calls import Filters, type_of
from tests.search.drawn_classes import Abilities, CaseRandom, draw_class, draw_row
from tests.search.plain_answers import Row
from tests.search.program_parts import remove, uid, write
from weaviate.cli.command_line import main
from weaviate.exceptions import WeaviateBaseError

QUESTIONS = 40
TENANT = "shop"


@dataclass(frozen=True)
class Question:
    """A filter and a sort for a class. The sort ends with the unique `n`, so there is one right order."""

    class_name: str
    where: Row | None
    sort: tuple[Row, ...]


class CopyCase:
    """The classes of one seed on a server. `run` returns a text for each answer that changed."""

    def __init__(self, seed: int, url: str, server: Abilities) -> None:
        self.draw = draw = CaseRandom(seed)
        self.url = url
        self.server = replace(server, has_own_process=False)  # draws no time to live, which a copy starts again
        self.size = draw.choice([8, 25, 25, 60, 220])
        self.name = f"Copied{seed}"
        self.other = f"Linked{seed}"
        definition = draw_class(draw, self.server)
        self.tenant = TENANT if "multiTenancyConfig" in definition else None
        self.values = {
            self.name: definition,
            self.other: definition | {"properties": definition["properties"][:2]},
        }
        """The definitions without their references."""
        self.references = self._draw_references()
        self.asked = 0

    def _draw_references(self) -> dict[str, dict[str, list[str]]]:
        """Return the target classes of each reference property, by class."""
        choices = {"parent": [self.name], "owner": [self.other], "about": [self.name, self.other]}
        names = self.draw.sample(list(choices), self.draw.randint(1, 3))
        # With tenants, the targets of a file must exist before its import, so two classes can't refer to each other.
        refers_back = not self.tenant and self.draw.random() < 0.4
        return {
            self.name: {name: choices[name] for name in names},
            self.other: {"back": [self.name]} if refers_back else {},
        }

    def run(self) -> list[str]:
        """Fill the classes, copy them in each way, and stop at the first way after which an answer differs."""
        ways = [*self.draw.sample([self.copy, self.export_and_import], 2), self.migrate]
        questions = [self._draw_question() for _ in range(QUESTIONS)]
        config = weaviate.Config(query_api=self.draw.choice(["graphql", "auto"]))
        with (
            warnings.catch_warnings(action="ignore"),
            weaviate.Client(self.url, additional_config=config) as client,
            tempfile.TemporaryDirectory() as folder,
        ):
            try:
                self._fill(client)
                before = self._answers(client, questions)
                for way in ways:
                    way(client, Path(folder))
                    after = self._answers(client, questions)
                    self.asked += len(questions)
                    changed = [
                        f"after {way.__name__}, {asked} gives {after[asked]!s:.300}, not {answer!s:.300}"
                        for asked, answer in before.items()
                        if after[asked] != answer
                    ]
                    if changed:
                        return changed
            finally:
                self._delete(client)
        return []

    # The source

    def _definitions(self) -> list[Row]:
        definitions = []
        for name, definition in self.values.items():
            references = [{"name": each, "dataType": targets} for each, targets in self.references[name].items()]
            definitions.append(definition | {"class": name, "properties": [*definition["properties"], *references]})
        return definitions

    def _fill(self, client: weaviate.Client) -> None:
        """Store the objects, then store them again with references, which the server indexes rightly."""
        client.schema.create({"classes": self._definitions()})
        rows = {}
        for name, definition in self.values.items():
            if self.tenant:
                client.schema.add_class_tenants(name, [weaviate.Tenant(self.tenant)])
            rows[name] = [draw_row(self.draw, number, definition, 0.2) for number in range(self.size)]
            write(client, name, self.tenant, rows[name])
        for name in self.values:
            write(client, name, self.tenant, [row | self._draw_links(name, row["n"]) for row in rows[name]])
        if not self.tenant and self.draw.random() < 0.6:  # tenants can't be given references to deleted objects
            for name in self.values:
                remove(client, name, None, self.draw.sample(range(self.size), min(self.size // 4, 8)))

    def _draw_links(self, class_name: str, number: int) -> Row:
        draw = self.draw
        links = {}
        for name, targets in self.references[class_name].items():
            if draw.random() < 0.25:
                continue
            numbers = [number, *draw.sample(range(self.size), 4)]
            chosen = draw.choices(numbers, k=draw.choice([0, 1, 1, 1, 2, 3]))
            links[name] = [{"beacon": f"weaviate://localhost/{draw.choice(targets)}/{uid(each)}"} for each in chosen]
        return links

    def _delete(self, client: weaviate.Client) -> None:
        for name in self.values:
            client.schema.delete_class(name)

    # Questions

    def _draw_question(self) -> Question:
        draw = self.draw
        name = self.other if self.references[self.other] and draw.random() < 0.2 else self.name
        filters = Filters(draw, self.values[name], self.size, self.server, None)
        chance = draw.random()
        where: Row | None = None
        if chance < 0.45:
            where = self._reference_filter(name)
        elif chance < 0.6:
            where = {"operator": draw.choice(["And", "Or"]), "operands": [self._reference_filter(name), filters.any()]}
        elif chance < 0.9:
            where = filters.any()
        sortable = [item["name"] for item in filters.properties if type_of(item) in VALUE_KEYS]
        keys = dict.fromkeys([*draw.sample(sortable, draw.randint(0, 1)), "n"])
        return Question(name, where, tuple({"path": [key], "order": draw.choice(["asc", "desc"])} for key in keys))

    def _reference_filter(self, class_name: str) -> Row:
        draw = self.draw
        name, targets = draw.choice(list(self.references[class_name].items()))
        indexes = self.values[class_name]["invertedIndexConfig"]
        comparison = {"operator": draw.choice(["Equal", "GreaterThan", "LessThan"]), "valueInt": draw.randint(0, 3)}
        below = {"operator": "LessThan", "valueInt": draw.randrange(self.size)}
        choices = [{"path": [name]} | comparison, {"path": [name, draw.choice(targets), "n"]} | below]
        if indexes["indexNullState"]:
            choices += [{"path": [name], "operator": "IsNull", "valueBoolean": each} for each in (True, False)]
        if indexes["indexPropertyLength"]:
            choices.append({"path": [f"len({name})"]} | comparison)
        return draw.choice(choices)

    def _answers(self, client: weaviate.Client, questions: list[Question]) -> dict[str, Any]:
        """Return the answer to each question, and the references of each object, by a text that names them."""
        answers: dict[str, Any] = {str(question): self._answer(client, question) for question in questions}
        for name, references in self.references.items():
            stored = {each["id"]: each["properties"] for each in client.data_object.iterate(name, tenant=self.tenant)}
            for number in range(self.size):
                properties = stored.get(uid(number), {})
                beacons = {each: [link["beacon"] for link in properties.get(each, ())] for each in references}
                answers[f"object {number} of {name}"] = beacons
        return answers

    def _answer(self, client: weaviate.Client, question: Question) -> Any:
        query = client.query.get(question.class_name, ["n"]).with_sort(list(question.sort)).with_limit(self.size)
        if question.where:
            query = query.with_where(question.where)
        if self.tenant:
            query = query.with_tenant(self.tenant)
        try:
            result = query.do()
        except WeaviateBaseError, ValueError:
            return "an error"
        if result.get("errors"):
            return "an error"
        return [row["n"] for row in result["data"]["Get"][question.class_name]]

    # The ways to copy

    def copy(self, client: weaviate.Client, folder: Path) -> None:
        """Copy the classes to a file, delete them, and copy them back."""
        file = folder / "copy.db"
        _command("copy", "--from", self.url, "--to", file, "--class", self.name, "--class", self.other)
        self._delete(client)
        _command("copy", "--from", file, "--to", self.url, "--accept", "blank-text", "--accept", "far-date")

    def export_and_import(self, client: weaviate.Client, folder: Path) -> None:
        """Export each class to a file, delete them, and import the files by the command or by a call."""
        draw = self.draw
        names = [self.other, self.name] if self.tenant or draw.random() < 0.5 else [self.name, self.other]
        files = {name: folder / f"{name}.{draw.choice(['jsonl', 'parquet'])}" for name in names}
        options = ["--url", self.url, *(["--tenant", self.tenant] if self.tenant else [])]
        for name, file in files.items():
            _command("export", "--class", name, "--out", file, "--vectors", "--schema", *options)
        self._delete(client)
        for name, file in files.items():
            if draw.random() < 0.5:
                _command("import", file, "--class", name, *options)
            else:
                result = client.batch.import_objects(file, name, tenant=self.tenant)
                assert not result.failed, result.failed[0]

    def migrate(self, client: weaviate.Client, _folder: Path) -> None:
        """Change the type of a property that no question uses, so that the class is copied."""
        classes = [client.schema.get(name) for name in self.values]
        for definition in classes[: self.draw.randint(1, 2)]:
            (mark,) = (item for item in definition["properties"] if item["name"] == "mark")
            mark["dataType"] = ["number"]
        client.schema.apply({"classes": classes}, accept=[f"{name}.times" for name in self.values])


def _command(*arguments: object) -> None:
    output = io.StringIO()
    with redirect_stdout(output), redirect_stderr(output):
        status = main([*map(str, arguments)])
    assert status == 0, f"{arguments}: {output.getvalue()}"
