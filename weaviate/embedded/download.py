"""Finds the binary of the embedded server in the cache, or downloads, verifies and unpacks it."""

import hashlib
import json
import os
import platform
import re
import shutil
import sys
import tarfile
import tempfile
import zipfile
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path
from typing import IO, cast
from urllib.parse import urlsplit, urlunsplit

from weaviate.connect.http import open_url
from weaviate.embedded.options import LATEST, release_tag
from weaviate.exceptions import WeaviateConnectionError, WeaviateStartUpError

BINARY_VARIABLE = "WEAVIATE_BINARY"
RELEASES = "https://github.com/weaviate/weaviate/releases/download"
NEWEST = "https://api.github.com/repos/weaviate/weaviate/releases/latest"
MACHINES = {"x86_64": "amd64", "amd64": "amd64", "aarch64": "arm64", "arm64": "arm64"}
CHUNK = 2**20


def find_binary(version: str, folder: Path, *, releases: str = RELEASES, newest: str = NEWEST) -> Path:
    """Return the path of the server binary for `version`, which is downloaded to `folder` unless it is cached there.

    If the environment variable WEAVIATE_BINARY is set, return that path instead.
    """
    if named := os.environ.get(BINARY_VARIABLE):
        if not os.access(named, os.X_OK) or Path(named).is_dir():
            raise WeaviateStartUpError(f"{BINARY_VARIABLE} must be the path of an executable file, it is {named!r}")
        return Path(named)
    binary = folder / f"weaviate-{release_tag(version) or ''}-{hashlib.sha256(version.encode()).hexdigest()}"
    if not binary.exists():
        try:
            install(version, binary, releases, newest)
        except WeaviateConnectionError as error:
            raise WeaviateStartUpError(
                f"can't download the embedded server: {error}. Check the version and the network, or set"
                f" {BINARY_VARIABLE} to the path of a binary"
            ) from error
    return binary


def install(version: str, binary: Path, releases: str, newest: str) -> None:
    """Download, verify and unpack the binary of a version."""
    tag = newest_tag(newest) if version == LATEST else release_tag(version)
    url = f"{releases}/{tag}/{archive_name(tag)}" if tag else version
    with tempfile.TemporaryDirectory(prefix=".download-", dir=binary.parent) as temporary:
        archive, unpacked = Path(temporary, "archive"), Path(temporary, "weaviate")
        expected = published_checksum(url, required=tag is not None)
        actual = download(url, archive)
        if expected not in (None, actual):
            raise WeaviateStartUpError(f"{url} is damaged or was changed: its SHA-256 is {actual}, not {expected}")
        unpack(url, archive, unpacked)
        unpacked.chmod(0o755)
        try:
            unpacked.replace(binary)
        except PermissionError:  # on Windows, while another download has the file open
            if not binary.exists():
                raise


def archive_name(tag: str) -> str:
    """Return the file name of a release's archive for this machine."""
    system, machine = platform.system(), platform.machine().lower()
    if system == "Darwin":
        return f"weaviate-{tag}-Darwin-all.zip"
    if system != "Linux" or machine not in MACHINES:
        raise WeaviateStartUpError(
            f"Weaviate has no binary for {system} on {machine}: use Client(':memory:'), which needs none, or the URL of"
            " a server"
        )
    return f"weaviate-{tag}-Linux-{MACHINES[machine]}.tar.gz"


def newest_tag(url: str) -> str:
    """Return the tag of the newest release."""
    with open_url(url) as response:
        content = response.read()
    try:
        tag = json.loads(content)["tag_name"]
    except ValueError, KeyError, TypeError:
        tag = None
    if not isinstance(tag, str) or not re.fullmatch(r"v[-.0-9A-Za-z]+", tag):
        raise WeaviateStartUpError(f"{url} does not name the newest release: give EmbeddedOptions a version")
    return tag


def published_checksum(url: str, *, required: bool) -> str | None:
    """Return the SHA-256 that is published as `<url>.sha256`, or None if there is none and it is not required."""
    parts = urlsplit(url)
    beside = urlunsplit(parts._replace(path=f"{parts.path}.sha256"))
    try:
        with open_url(beside) as response:
            text = response.read().decode("ascii", "replace")
    except WeaviateConnectionError:
        if required:
            raise
        return None
    checksum = re.match(r"\s*([0-9a-f]{64})\b", text.lower())
    if checksum is None:
        raise WeaviateStartUpError(f"{beside} holds no SHA-256 checksum")
    return checksum[1]


def download(url: str, target: Path) -> str:
    """Download a file, with progress on a terminal, and return its SHA-256."""
    digest = hashlib.sha256()
    size = 0
    with open_url(url) as response, target.open("wb") as file:
        length = int(response.headers.get("Content-Length", 0))
        for chunk in response.iter_raw(CHUNK):
            digest.update(chunk)
            size += file.write(chunk)
            if sys.stderr.isatty():
                sys.stderr.write(f"\rDownloading {url}: {size >> 20} of {length >> 20} MiB")
    if sys.stderr.isatty():
        sys.stderr.write("\n")
    return digest.hexdigest()


def unpack(url: str, archive: Path, target: Path) -> None:
    """Extract the file `weaviate` of an archive, and nothing else."""
    try:
        with open_member(archive, is_zip=urlsplit(url).path.endswith(".zip")) as source, target.open("wb") as file:
            shutil.copyfileobj(source, file, CHUNK)
    except KeyError as error:
        raise WeaviateStartUpError(f"{url} has no file 'weaviate' at its top level") from error
    except (tarfile.TarError, zipfile.BadZipFile, EOFError, OSError) as error:
        raise WeaviateStartUpError(f"{url} can't be unpacked: {error}") from error


@contextmanager
def open_member(archive: Path, *, is_zip: bool) -> Generator[IO[bytes]]:
    """Open the file `weaviate` of an archive. Raises `KeyError` if there is none."""
    if is_zip:
        with zipfile.ZipFile(archive) as files, files.open("weaviate") as source:
            yield source
        return
    with tarfile.open(archive, "r:gz") as packed:
        members = {member.name.removeprefix("./"): member for member in packed if member.isfile()}
        yield cast("IO[bytes]", packed.extractfile(members["weaviate"]))  # None is for members that are no files
