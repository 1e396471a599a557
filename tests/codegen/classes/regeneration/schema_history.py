"""A schema changes again and again, and its module is generated after each change.

Only the first run has `--strict`, `--client` and `--required`. After each change, these rules hold:

* `--check` fails if and only if generating again changes a file.
* An attribute writes the same property as before.
* The required properties are those that the first run asked for.

The histories stay within these limits, which docs/reference/command-line.md describes:

* A module does not remember `--name`, so each run repeats it.
* A module keeps `--strict` and `--client`, so no run tries to drop them.
* A new class can take the name of a nested object's type, so attributes are compared by their paths from a class.
* `--check` can fail wrongly between a file and a server, so a history keeps to one of them.
"""

import re
from itertools import count
from random import Random

from tests.codegen.classes.regeneration.drawn_schemas import DrawnSchema, owners_of
from tests.codegen.classes.regeneration.user_project import Project, as_on_a_server

SOURCES = ("file", "server")
CHANGES = 5


def broken_rules(folder, source, seed):
    """Run one history of `CHANGES` changes in an empty folder, and return a line for each rule that it breaks."""
    history = History(Project(folder), source, Random(f"{source} {seed}"))
    history.generate_first()
    lines = []
    for number in range(1, CHANGES + 1):
        change = history.schema.change()
        lines += [f"{source} {seed}, change {number} ({change}): {line}" for line in history.generate_again()]
    return lines


def stored(place):
    """Return a place as the server spells it: a top-level property starts with a lowercase letter."""
    return re.sub(r"\.\w", lambda start: start[0].lower(), place, count=1)


class Requirements:
    """The drawn values of `--required`. Each ends when the schema loses what it names."""

    def __init__(self, random, owners):
        self.starred = set()
        self.excepted = set()
        self.named = set()
        for owner in owners:
            some = {place for place in owner.plain_places() if random.random() < 0.4}
            if random.random() < 0.3:
                self.starred.add(owner.place)
                self.excepted |= some
            else:
                self.named |= some

    def options(self):
        values = self.named | {f"{place}.*" for place in self.starred} | {f"!{place}" for place in self.excepted}
        return [f"--required={value}" for value in sorted(values)]

    def follow(self, owners):
        """Forget what the schema has lost, and return the places that are required now."""
        places = {place for owner in owners for place in owner.plain_places()}
        self.starred &= {owner.place for owner in owners}
        self.excepted &= places
        self.named &= places
        covered = {place for place in places if place.rpartition(".")[0] in self.starred}
        return {stored(place) for place in self.named | (covered - self.excepted)}


class History:
    def __init__(self, project, source, random):
        self.project = project
        self.source = source
        self.random = random
        self.schema = DrawnSchema(random)
        self.requirements = Requirements(random, owners_of(self._classes()))
        self.chosen_names = {}
        self.numbers = count(1)

    def generate_first(self):
        flags = [flag for flag in ("--strict", "--client") if self.random.random() < 0.5]
        self._generate(self._classes(), *flags, *self.requirements.options())

    def generate_again(self):
        """Run `--check`, generate the module, and yield a line for each broken rule."""
        classes = self._classes()
        old_files = self.project.files()
        old_attributes = self.project.attributes()

        check = self.project.generate(classes, *self._name_options(classes), "--check")
        self._generate(classes)

        has_changed = self.project.files() != old_files
        if has_changed and check.status == 0:
            yield "--check passed for an outdated module"
        if not has_changed and check.status != 0:
            yield f"--check failed for a current module: {check.output}"
        yield from _moves(old_attributes, self.project.attributes())
        if wrong := self.project.required() ^ self.requirements.follow(owners_of(classes)):
            yield f"wrongly required or optional: {sorted(wrong)}"

    def _classes(self):
        return as_on_a_server(self.schema.classes) if self.source == "server" else self.schema.classes

    def _name_options(self, classes):
        places = {place for owner in owners_of(classes) for place in owner.plain_places()}
        return [f"--name={place}={name}" for place, name in self.chosen_names.items() if place in places]

    def _generate(self, classes, *options):
        """Generate the module. If names collide or move, rename any property that the error offers."""
        while True:
            run = self.project.generate(classes, *self._name_options(classes), *options)
            if run.status == 0:
                return
            offered = set(re.findall(r"--name (\S+)=NAME", run.output)) - self.chosen_names.keys()
            assert offered, run.output
            self.chosen_names[self.random.choice(sorted(offered))] = f"other_{next(self.numbers)}"


def _moves(old, new):
    """Yield a line for each attribute that writes another property than before."""
    for path in sorted(old.keys() & new.keys()):
        if new[path].place != old[path].place:
            yield f"{path} moved from {old[path].place} to {new[path].place}"
