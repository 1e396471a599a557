"""A replacement for the distribution `weaviate-client`, for packages that depend on it.

    python -m weaviate.compat DIR --version 3.23.1

writes a wheel named `weaviate-client` to DIR. It has no code and depends on weaviate-typed. The wheel satisfies other
packages' requirement for that version of weaviate-client, so installers don't overwrite this package with the original.
"""

import base64
import hashlib
import re
import zipfile
from collections.abc import Sequence
from pathlib import Path

from weaviate._core.terminal import CommandParser, escape_unknown_characters

NAME = "weaviate-client"
LAST_RELEASE = "3.26.7"
VERSION = f"{LAST_RELEASE}+typed"
REQUIRES = ("weaviate-typed", "requests")
"""`requests` was a dependency of v3, so programs may import it."""

_METADATA = f"""\
Metadata-Version: 2.1
Name: {NAME}
Version: {{version}}+typed
Summary: Replaces weaviate-client {{version}} by weaviate-typed
Requires-Python: >=3.14
{"".join(f"Requires-Dist: {requirement}{chr(10)}" for requirement in REQUIRES)}"""
_WHEEL = """\
Wheel-Version: 1.0
Generator: weaviate.compat
Root-Is-Purelib: true
Tag: py3-none-any
"""
_EARLIEST = (1980, 1, 1, 0, 0, 0)


def write_wheel(folder: Path | str, version: str = LAST_RELEASE) -> Path:
    """Write the wheel for a version 3.x to a folder, which is created if necessary, and return its path."""
    if not re.fullmatch(r"3(\.(0|[1-9][0-9]*)){1,2}((a|b|rc)[0-9]+)?", version):
        raise ValueError(
            f"version must be one of weaviate-client 3, such as 3.23.1, not {version!r}. "
            "Packages that require version 4 need the official client, and weaviate-typed-beside next to it"
        )
    stem = f"{NAME.replace('-', '_')}-{version}+typed"
    info = f"{stem}.dist-info"
    files = {f"{info}/METADATA": _METADATA.format(version=version), f"{info}/WHEEL": _WHEEL}
    record = "".join(f"{name},{_digest(text)},{len(text.encode())}\n" for name, text in files.items())
    files[f"{info}/RECORD"] = f"{record}{info}/RECORD,,\n"
    path = Path(folder) / f"{stem}-py3-none-any.whl"
    path.parent.mkdir(parents=True, exist_ok=True)
    with zipfile.ZipFile(path, "w") as archive:
        for name, text in files.items():
            archive.writestr(zipfile.ZipInfo(name, _EARLIEST), text)
    return path


def _digest(text: str) -> str:
    digest = hashlib.sha256(text.encode()).digest()
    return f"sha256={base64.urlsafe_b64encode(digest).rstrip(b'=').decode()}"


def main(arguments: Sequence[str] | None = None) -> None:
    """Write the wheel and print its path."""
    escape_unknown_characters()
    parser = CommandParser(
        prog="python -m weaviate.compat",
        description=f"Write a wheel {NAME} without code that requires {' and '.join(REQUIRES)}.",
    )
    parser.add_argument("folder", metavar="DIR", help="folder for the wheel")
    parser.add_argument("--version", default=LAST_RELEASE, help="a version that your packages accept (%(default)s)")
    options = parser.parse_args(arguments)
    try:
        print(write_wheel(options.folder, options.version))  # noqa: T201 - the command's result
    except (ValueError, OSError) as error:
        parser.error(str(error))


if __name__ == "__main__":
    main()
