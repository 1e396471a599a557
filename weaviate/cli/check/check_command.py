"""Check all queries of a project, and print the findings."""

from __future__ import annotations

import ast
import re
import sys
import warnings
from collections import Counter, defaultdict
from pathlib import Path
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import property_name_of
from weaviate._core.definitions import checked_class, vectorizers
from weaviate.cli.check.interpreter import Interpreter
from weaviate.cli.check.model_fields import ModelCheck
from weaviate.cli.check.project_files import Project, name_of
from weaviate.cli.check.query_calls import MAY_HAVE_QUERY, is_ours, is_wrong_on_purpose, query_kind
from weaviate.cli.check.replay import Judge, Replay
from weaviate.cli.check.ways import Goal, all_ways, is_certain
from weaviate.cli.connection_options import UsageError, connect, connection_of
from weaviate.connect.json_source import json_object
from weaviate.gql.argument_checker import default_checker
from weaviate.gql.validation import ServerClasses, read_server_classes
from weaviate.migration.wanted_schema import listed_classes
from weaviate.types import printable

if TYPE_CHECKING:
    from argparse import Namespace
    from collections.abc import Iterator, Sequence

    from weaviate.cli.check.project_files import Source
    from weaviate.cli.check.ways import Way
    from weaviate.types import JsonObject

Place = tuple["Source", ast.Call]

_SILENCED = re.compile(r"#.*\bweaviate: *ignore\b")
_HAS_OWN_TYPES = re.compile(r"""Client\((?:[^()]|\([^()]*\))*\b(?:api|query_types) ?=|validation ?= ?["']off""")
_MAY_BE_NEWER = re.compile(
    r"If a newer server has it|: use one of|Unknown argument|unknown field|is not defined|enum|on type '\w+Additional"
)
"""Errors that don't hold for a client with the generated types of a newer server, or without validation."""
_MISSING_NAME = re.compile(r"(?:Cannot query field '|has no (?:property|method) )(\w+)")
_MOST_CALLERS = 5
_MODULES = ("ner-any", "qna-any", "reranker-any", "sum-any", "text-spellcheck")
_ANY_VECTORIZER = "multi2vec-bind"
"""It has all kinds of searches."""


def run_check(args: Namespace) -> int:
    """Print the findings and how much was checked. Return 1 if there are findings."""
    paths = [Path(path) for path in args.paths]
    if missing := [path for path in paths if not path.exists()]:
        raise UsageError(f"{missing[0]} does not exist: give Python files, notebooks or folders")
    classes = _classes(args)
    project = Project(paths)
    has_tenant = any("with_options(" in text for text in project.texts.values())
    check = ProjectCheck(project, Judge(classes.errors if classes else None, has_tenant))
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # Python's, about the files that it parses
        check.check_models(classes)
        for path in project.texts:
            check.check_file(path)
    sys.stderr.writelines(f"{printable(line)}\n" for line in [*project.unreadable, *check.skipped])
    for source, line, message in sorted(check.findings, key=lambda item: (item[0].path, *item[1:])):
        sys.stdout.write(printable(f"{source.place(line)}: {' '.join(message.split())}") + "\n")
    counts, found = check.counts, len(check.findings)
    sys.stdout.write(
        f"{found} finding{'s' * (found != 1)}. Queries checked: {counts['whole']} whole, {counts['in part']} in part,"
        f" {counts['not at all']} not at all.\n"
    )
    if classes is None:
        sys.stdout.write("Classes and properties were not checked: add --url or --schema.\n")
    return int(bool(found))


class ProjectCheck:
    """Collects the findings in the files of a project."""

    def __init__(self, project: Project, judge: Judge) -> None:
        self._project, self._judge = project, judge
        self._has_own_types = any(map(_HAS_OWN_TYPES.search, project.texts.values()))
        self.findings: set[tuple[Source, int, str]] = set()
        self.counts = Counter[str]()
        self.skipped: list[str] = []

    def check_models(self, classes: ServerClasses | None) -> None:
        """Check the fields of the models that are read from typed classes or written to them."""
        models = ModelCheck(self._project, classes.definitions if classes else None)
        for source, call, message in models.problems():
            line = call.func.end_lineno or call.lineno
            if not _is_silenced(source, call, line):
                self.findings.add((source, line, message))
        self.skipped += models.skipped

    def check_file(self, path: Path) -> None:
        """Check the queries that start in a file."""
        may_have_query = MAY_HAVE_QUERY.search(self._project.texts[path]) is not None
        source = self._project.source(path, keep=may_have_query)
        self.skipped += source.skipped
        for call in filter(query_kind, source.calls if may_have_query else ()):
            self._check_query(source, call)

    def _check_query(self, source: Source, call: ast.Call) -> None:
        ways = all_ways(Goal(source, call), self._follow)
        if not is_ours(source, call, [trace for way in ways for trace in way.traces]):
            return
        replays = [] if is_wrong_on_purpose(source, call) else self._replay(ways)
        is_checked, is_whole = any(each.is_checked for each in replays), all(each.is_whole for each in replays)
        self.counts["not at all" if not is_checked else "whole" if is_whole else "in part"] += 1
        name = getattr(source.scope_of(call).node, "name", None)
        if name is not None and not is_whole:  # calls of its function in this file may give the rest
            callers = [caller for caller in source.calls if name_of(caller.func) in {name, f".{name}"}]
            for caller in callers[:_MOST_CALLERS]:
                if not is_wrong_on_purpose(source, caller):
                    self._replay(ways := all_ways(Goal(source, call, caller), self._follow, ways))

    def _follow(self, way: Way) -> None:
        Interpreter(self._project, way).run(way.goal.source.scope_of(way.goal.caller or way.goal.call))

    def _replay(self, ways: Sequence[Way]) -> list[Replay]:
        replays = {way: [Replay(trace, self._judge) for trace in way.traces] for way in ways}
        for (source, call), message in _certain_problems(replays):
            line = call.func.end_lineno or call.lineno
            if not _is_silenced(source, call, line) and not (self._has_own_types and _MAY_BE_NEWER.search(message)):
                self.findings.add((source, line, message))
        return [replay for way in ways for replay in replays[way]]


def _certain_problems(replays: dict[Way, list[Replay]]) -> Iterator[tuple[Place, str]]:
    """Yield the problems that don't rest on a combination of branches which the program may never take."""
    failing: dict[tuple[Place, str], dict[Way, Any]] = defaultdict(dict)
    for way, each in replays.items():
        for problem in (problem for replay in each for problem in replay.problems):
            missing = _MISSING_NAME.search(problem.message)
            if missing and missing[1] in way.tested:  # the program asks whether it exists
                continue
            if problem.step.place is not None:  # the position of an operand differs between ways
                failing[problem.step.place, re.sub(r"\[\d+\]", "", problem.message)].setdefault(way, problem)
    for (place, _), problems in failing.items():
        reaching = [way for way in replays if any(step.place == place for each in way.traces for step in each.steps)]
        first = next(iter(problems.values()))
        # A conflict raises an error, so callers avoid it: they give either a text or a vector.
        if len(problems) == len(reaching) if first.is_conflict else is_certain(problems, reaching):
            yield place, first.message


def _is_silenced(source: Source, call: ast.Call, line: int) -> bool:
    """Return True if a test expects the mistake, or the comment is on its line or above its statement."""
    statement = next(node for node in source.ancestors(call) if isinstance(node, ast.stmt))
    above = ["", *source.lines][statement.lineno - 1].lstrip()
    is_marked = _SILENCED.search(source.lines[line - 1]) or _SILENCED.match(above)
    return bool(is_marked) or is_wrong_on_purpose(source, call)


def _classes(args: Namespace) -> ServerClasses | None:
    if args.url is not None:
        with connect(args.url, args, must_exist=True) as client:
            classes = connection_of(client).run(read_server_classes())
    elif args.schema is not None:
        classes = _classes_of_file(listed_classes(json_object(args.schema, "--schema")))
    else:
        return None
    if classes.schema is None:
        raise UsageError(f"{'--url' if args.url else '--schema'} has no classes: create them first, or leave it out")
    return classes


def _classes_of_file(given: Sequence[JsonObject]) -> ServerClasses:
    """Return classes on the newest server that has all modules, and whose defaults allow every query."""
    classes: list[JsonObject] = []
    for item in map(checked_class, given):
        defaults = {"vectorizer": _ANY_VECTORIZER} if "vectorConfig" not in item else {}
        properties = [each | {"name": property_name_of(each["name"])} for each in item["properties"]]
        classes.append(defaults | {"replicationConfig": {"factor": 2}} | item | {"properties": properties})
    providers = default_checker().tables.INPUTS["GenerateSingleResult"].keys() - {"debug", "prompt"}
    modules = {*_MODULES, *(f"generative-{name}" for name in providers)}
    modules.update(name for item in classes for name in vectorizers(item))
    return ServerClasses({item["class"]: item for item in classes}, {"version": str(sys.maxsize), "modules": modules})
