"""The errors for values that a program passes on, such as those of a web request.

Programs catch them by their public bases. A mistake in the program itself, such as a missing argument, raises Python's
own errors, so that a service's handler for bad input does not hide it.
"""

from weaviate.exceptions import QueryTypeError, QueryValueError, WriteRefusedError


class RefusedValueError(WriteRefusedError):
    """A value can't be stored. Unlike the refusal of a rule, no word of `accept` lets it pass."""


class RefusedTypeError(RefusedValueError, TypeError):
    """A value of a write has the wrong type."""


class IdentifierValueError(RefusedValueError, QueryValueError):
    """A uuid, a key or the name of a tenant is invalid. Reads and writes both take these, so it is an error of both."""


class IdentifierTypeError(RefusedTypeError, QueryTypeError):
    """A uuid has the wrong type."""


def as_query_error(error: TypeError | ValueError, prefix: str = "") -> QueryTypeError | QueryValueError:
    """Return the error of a check that writes use too as the error of a query."""
    kind = QueryTypeError if isinstance(error, TypeError) else QueryValueError
    return kind(f"{prefix}{error}")
