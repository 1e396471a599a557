"""`weaviate_graphql/schema.py`: the types of all server versions under the server's own names.

The client makes GraphQL schemas from them, for local mode, validation, and introspection where GraphQL is off.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from typing import NamedTuple

from weaviate_codegen.graphql.document import Document, enum_values
from weaviate_codegen.graphql.history import ARRIVALS, document_at
from weaviate_codegen.graphql.introspection import (
    ANY_NAME,
    BY_PROPERTY,
    CONDITIONS,
    JSON,
    MODULE_ARGUMENTS,
    MODULE_FIELDS,
    MODULES,
    parent,
    scalar_name,
    steps,
)
from weaviate_codegen.graphql.naming import NAMED_TYPE
from weaviate_codegen.installed import version_numbers
from weaviate_codegen.output import braces, constant, header

_TOP = '''"""The GraphQL types of all server versions, under the server's own names.

"{class}" in a name stands for a class. Another placeholder stands for a property of that kind, for a named vector, or
for a generative provider. Lists of arguments, and types that also have the user's properties, are listed by their
place in a query: "Get", "_additional.group", "_additional.rerank()".
"""

from collections.abc import Mapping
from typing import Final, NamedTuple


class Member(NamedTuple):
    """A field, an argument, or a value of an enum."""

    name: str
    type: str = ""
    arguments: str = ""
    """The key of its arguments in `MEMBERS`."""
    needs: str = ""
    """A pattern for what a class needs to have it: "multi-tenancy", "replication", or the name of a module."""
    deprecation: str | None = None
    since: tuple[int, int] = (0, 0)
    """The first version that has it."""
    until: tuple[int, int] | None = None
    """The first version that no longer has it."""

'''

_ARGUMENT_ROOTS = ("Get", "Aggregate", "Explore")
_DEPRECATIONS = {"AggregateProperty.reference.pointingTo": "Experimental, the format will change"}
_MORE_MODULES = {"1.31": {"nearAudio": "multi2vec-(google|palm)", "nearVideo": "multi2vec-voyageai"}}
"""Additions to `MODULE_ARGUMENTS`, by server version: patterns for more modules that provide an argument."""

_GENERATE = "_additional.generate"
_PROMPTS = (f"{_GENERATE}(singleResult)", f"{_GENERATE}(groupedResult)")
_NEW_PROVIDER = "{provider}"
_PROVIDER_MODULES = {"google": "(google|palm)"}
"""Patterns for the module names of generative providers whose module was renamed."""


class _Member(NamedTuple):
    name: str
    type: str = ""
    arguments: str = ""
    needs: str = ""
    deprecation: str = ""


def schema_module(snapshots: Sequence[Document]) -> bytes:
    """Return the module for these snapshots, the oldest first, and for the versions between them."""
    changes = {*(each.version for each in snapshots), *(each.version for each in ARRIVALS), *_MORE_MODULES}
    # A snapshot lacks the names of types that none of its classes had. The other snapshots stand in.
    names = {path: name for each in snapshots for path, name in each.names.items()}
    versions = [_Version(document_at(each, snapshots), names) for each in sorted(changes, key=version_numbers)]
    kinds = {name: json.dumps(kind) for version in versions for name, kind in version.kinds.items()}
    members = {
        key: "(\n" + "".join(f"        {line},\n" for line in _lines(key, versions)) + "    )"
        for key in sorted({key for version in versions for key in version.members})
    }
    about_kinds = 'What each type is: "object", "input", "enum", or a scalar: "Json" or a key of `tables.SCALARS`.'
    parts = [
        header("graphql") + _TOP,
        constant("KINDS", "Mapping[str, str]", braces(dict(sorted(kinds.items()))), about_kinds),
        constant("MEMBERS", "Mapping[str, tuple[Member, ...]]", braces(members), "The members of each type or place."),
    ]
    return "\n".join(parts).encode()


def _lines(key: str, versions: Sequence[_Version]) -> Iterator[str]:
    """Yield a `Member(...)` expression for each member of `key` and each unbroken range of versions that has it."""
    having = [version for version in versions if key in version.members]
    for member in sorted({member for version in having for member in version.members[key]}):
        values = [json.dumps(text) for text in member[:2] if text]
        values += [f"{name}={json.dumps(text)}" for name, text in list(member._asdict().items())[2:] if text]
        end = 0
        for is_there, run in groupby([member in version.members[key] for version in having]):
            start, end = end, end + len(list(run))
            since = [f"since={having[start].numbers}"] if start else []
            until = [f"until={having[end].numbers}"] if end < len(having) else []
            if is_there:
                yield f"Member({', '.join(values + since + until)})"


class _Version:
    """The GraphQL types of one server version, as `kinds` and `members`: its share of KINDS and MEMBERS."""

    def __init__(self, document: Document, names: Mapping[str, str]) -> None:
        self.numbers = version_numbers(document.version)
        self.kinds = {JSON: JSON}
        self.members: dict[str, set[_Member]] = {}
        self._facts = {path: type_ for path, type_ in document.facts.items() if parent(path)}
        self._names = {**names, **document.names}
        self._providers = self._open_providers()
        # Only a server with one vectorizer has `Explore`, so snapshots show few of its arguments.
        for name in MODULE_ARGUMENTS:
            self._copy(f"Aggregate.{name}", f"Explore.{name}", "Aggregate{class}", "Explore")
        of_users = [steps(path) for path in self._facts if path.endswith(ANY_NAME)]
        self._places = {".".join(parts[:length]) for parts in of_users for length in range(len(parts))}
        self._with_arguments = {parent(path) for path in self._facts if path.endswith(")")}
        for path, type_ in self._facts.items():
            if path not in self._places and type_ != "property":
                self._add(path)

    def _open_providers(self) -> list[str]:
        """Replace the options of each generative provider with a scalar that accepts anything.

        The real options change with patch releases. Also adds the placeholder "{provider}" for providers that are newer
        than the snapshots. It gets OpenAI's result fields, which most providers share.

        Returns the names of the providers.
        """
        found = [steps(path)[-1] for path, type_ in self._facts.items() if (parent(path), type_) == (_PROMPTS[0], "{}")]
        providers = [*found, "dummy", _NEW_PROVIDER] if found else []  # the server's module for tests has no results
        options = [f"{prompt}.{provider}" for prompt in _PROMPTS for provider in providers]
        below = tuple(f"{path}." for path in options)
        self._facts = {path: type_ for path, type_ in self._facts.items() if not path.startswith(below)}
        self._facts |= dict.fromkeys(options, "scalar")
        self._names |= dict.fromkeys(options, "{class}GenerativeOptions")
        self._copy(f"{_GENERATE}.openai", f"{_GENERATE}.{_NEW_PROVIDER}", "openai", _NEW_PROVIDER)
        return providers

    def _copy(self, source: str, target: str, old: str, new: str) -> None:
        """Copy the facts at and below `source` to `target`, and replace `old` with `new` in their type names.

        Facts that `target` already has are kept.
        """
        for path in [path for path in self._facts if f"{path}.".startswith(f"{source}.")]:
            copy = target + path.removeprefix(source)
            self._facts.setdefault(copy, self._facts[path].replace(f"^{source}", f"^{target}"))
            if path in self._names:
                self._names.setdefault(copy, self._names[path].replace(old, new))

    def _add(self, path: str) -> None:
        above = parent(path)
        owner = self._name(above) if above in self._facts and above not in self._places else above
        member = _Member(
            steps(path)[-1].strip("()"),
            NAMED_TYPE.sub(lambda found: self._declare(path, found[0]), self._facts[path]),
            f"{path}()" if path in self._with_arguments else "",
            self._needs(path),
            _DEPRECATIONS.get(path, ""),
        )
        self.members.setdefault(f"{above}()" if path.endswith(")") else owner, set()).add(member)

    def _declare(self, path: str, type_: str) -> str:
        """Register the type at `path` in `kinds` as a scalar, input, object or enum, and return its name.

        `type_` is "scalar", "{}", "<a|b>" or "^path". The values of an enum are also added to `members`. "^path"
        registers nothing, and returns the name of the type at that other path.
        """
        if type_.startswith("^"):
            return self._name(type_[1:])
        name = self._name(path)
        if type_ == "scalar":
            self.kinds[name] = JSON if parent(path) in _PROMPTS else scalar_name(path)
        elif type_ == "{}":
            self.kinds[name] = "input" if "(" in path or steps(path)[0] in _ARGUMENT_ROOTS else "object"
        else:
            self.kinds[name] = "enum"
            self.members[name] = {_Member(value) for value in enum_values(type_)}
        return name

    def _name(self, path: str) -> str:
        """Return the server's name of a type. One that only messages have is named after its path."""
        words: list[str] = re.findall("[A-Za-z0-9]+", path)
        return self._names.get(path) or "".join(word[0].upper() + word[1:] for word in words) + "{class}Obj"

    def _needs(self, path: str) -> str:
        name, condition = steps(path)[-1], CONDITIONS.get(path, "")
        if condition == MODULES:
            later = [more for since, more in _MORE_MODULES.items() if version_numbers(since) <= self.numbers]
            return "|".join(modules[name] for modules in (MODULE_ARGUMENTS, MODULE_FIELDS, *later) if name in modules)
        if name == _NEW_PROVIDER:
            known = "|".join(_PROVIDER_MODULES.get(each, each) for each in self._providers if each != name)
            return f"generative-(?!({known})$).+"
        if name in self._providers and parent(path) in {_GENERATE, *_PROMPTS}:
            return f"generative-{_PROVIDER_MODULES.get(name, name)}"
        if name == "autocorrect":
            return MODULE_FIELDS["spellCheck"]
        return "" if condition == BY_PROPERTY else condition
