"""The rule for the names of a write's properties."""

from weaviate._core.arguments import property_name_of, with_lists
from weaviate._write import marks
from weaviate._write.write import ALL, Rule, Target, Write
from weaviate.connect.flow import Flow
from weaviate.exceptions import WriteRefusedError


def _refuse_two_spellings(target: Target, write: Write) -> Flow[None]:
    """The server takes "Title" for "title", and would store one of their values at random. None never wins."""
    yield from ()
    for key, value in write.values.items():
        name = property_name_of(key)
        other = write.values.get(name)
        if name != key and value is not None and other is not None and with_lists(value) != with_lists(other):
            raise WriteRefusedError(
                f"the fields {key!r} and {name!r} of the row are the property {target.class_name}.{name}: leave one out"
            )


ONE_SPELLING = Rule("", ALL, marks.SPELLINGS, _refuse_two_spellings)
