"""Words the messages of the client for a command: with its options, in place of the arguments of the Python API."""

import re
from ast import literal_eval

from weaviate.types import is_list

_PHRASES = (
    (r'client\.with_options\(accept=\["([a-z-]+)"\]\)(?:, or --accept \S+ in a command)?', r"--accept \1"),
    (r"batch\.update_objects\([^)]*\) \((--[^)]*)\)", r"\1"),
    (r': with_tenant\("name"\) in a query, tenant="name" in other calls', " with --tenant"),
    (r", or create it with schema\.add_class_tenants", ". Only the import of an export with its schema adds a tenant"),
    (r"If you mean that, call batch\.delete_objects\(.*", "Check the file: a command never empties its scope"),
    (r": for a copy, uuid=lambda row: .*", ", in a column that --uuid names. Or import into a new class"),
    (r'vector=\{(?:"name": )?\.\.\.\}(?:\. A function returns such a dict)?', "the columns vectors.NAME"),
    ("timeout_config of the client", "the command's timeout (see --help)"),
    (r", or lower batch_size\b", ""),
    (r"\bexact=True(?![,)])", "--exact"),
    (r"\bdelete_missing\b", "--delete-missing"),
)

_OPTIONS = (
    "columns|date_format|date_order|decimal|detect_types|encoding|if_exists|list_separator|null|objects_per_minute|"
    "quoting|rename|rows_key|schema|separator|sheet|skip_footer|skip_lines|tenant|uuid|vector"
)
_VALUE = r"""\{[^}]*\}|\[[^\]]*\]|"[^"]*"|'[^']*'|\d+|True|False"""
_CALL = r"\w\.\w+\([^()]*\)"
_ARGUMENT = re.compile(rf"{_CALL}|(?<![^ ])({_OPTIONS})=({_VALUE}|(?=[ ,.]|$))(?: \(--[^)]*\))?")
"""An argument, which may lack its value. A message for both kinds of users has the option in parentheses after it."""

_KEYWORD = re.compile(rf"(?<![^ ])((?=[a-z]+_)(?:{_OPTIONS}))(?= must | \(--)(?: \(--[^)]*\))?")
"""A keyword as the subject of a rule, as in `list_separator must be`. Without an underscore, it is a plain word."""


def for_shell(message: str) -> str:
    """Return a message with options in place of arguments. Calls that no command can make stay as they are.

    >>> for_shell('pass if_exists="replace" (--if-exists replace), or uuid=["doc", "position"]')
    'pass --if-exists replace, or --uuid doc --uuid position'
    """
    for pattern, replacement in _PHRASES:
        message = re.sub(pattern, replacement, message)
    message = _KEYWORD.sub(lambda keyword: f"--{keyword[1].replace('_', '-')}", message)
    return _ARGUMENT.sub(_option, message)


def _option(argument: re.Match[str]) -> str:
    from weaviate.files.import_report import Note  # every command loads this module, but no import code

    name = argument[1]
    if name is None:  # a call, with its own arguments
        return argument[0]
    try:
        value: object = literal_eval(argument[2] or "True")
    except SyntaxError, ValueError:  # it comes from the user's data
        return argument[0]
    values = value if name == "uuid" and is_list(value) else [value]
    return " ".join(Note("", name, each).for_shell().removeprefix(": ") for each in values)
