"""The exceptions of this program, and JSON pointers for the place of an error."""


class CodegenError(Exception):
    """An error that ends the program with a message. `where` is a JSON pointer, a path or a URL."""

    def __init__(self, message: str, where: object = None) -> None:
        super().__init__(message)
        self.message = message
        self.where = None if where is None else str(where)

    def __str__(self) -> str:
        return self.message if self.where is None else f"{self.message} (at {self.where})"


class StatusError(CodegenError):
    """A server has answered with another status than 200."""

    def __init__(self, message: str, where: object, status: int) -> None:
        super().__init__(message, where)
        self.status = status


def pointer(base: str, *keys: str | int) -> str:
    """Return the JSON pointer (RFC 6901) of a value below `base`."""
    return base + "".join("/" + str(key).replace("~", "~0").replace("/", "~1") for key in keys)
