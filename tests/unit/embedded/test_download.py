"""Downloads of the embedded server's binary: releases, archives, checksums, and the cache."""

import hashlib
import io
import os
import tarfile
import zipfile
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.web_servers import QuietHandler, WebServer, running
from weaviate.embedded.download import find_binary
from weaviate.exceptions import WeaviateStartUpError

BINARY = b"#!/bin/sh\nexit 0\n"
RELEASE = "/releases/v1.39.0/weaviate-v1.39.0-Linux-amd64.tar.gz"


def tar_of(**members):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for name, content in members.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    return packed.getvalue()


def zip_of(**members):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, content in members.items():
            archive.writestr(name, content)
    return packed.getvalue()


TAR = tar_of(LICENSE=b"...", weaviate=BINARY)
ZIP = zip_of(LICENSE=b"...", weaviate=BINARY)


class Site:
    """A web server with `files` by path; `requested` lists the paths of all requests."""

    def __init__(self, url):
        self.url = url
        self.files = {}
        self.requested = []

    def add(self, path, content, checksum=None):
        self.files[path] = content
        self.files[f"{path}.sha256"] = checksum or f"{hashlib.sha256(content).hexdigest()}\n".encode()


@pytest.fixture
def site(monkeypatch):
    for name in ("http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"):
        monkeypatch.delenv(name, raising=False)

    class Handler(QuietHandler):
        def do_GET(self):
            made.requested.append(self.path)
            content = made.files.get(self.path.partition("?")[0])
            self.send_response(404 if content is None else 200)
            self.send_header("Content-Length", str(len(content or b"")))
            self.end_headers()
            self.wfile.write((content or b"").removesuffix(b"(cut off)"))

    with running(WebServer(Handler)) as server:
        made = Site(server.url)
        yield made


@pytest.fixture
def find(site, tmp_path, monkeypatch):
    """`find_binary` with the releases of `site`, on Linux with an x86-64 processor."""
    monkeypatch.delenv("WEAVIATE_BINARY", raising=False)
    monkeypatch.setattr("platform.system", lambda: "Linux")
    monkeypatch.setattr("platform.machine", lambda: "x86_64")
    (tmp_path / "cache").mkdir()
    return lambda version: find_binary(
        version, tmp_path / "cache", releases=f"{site.url}/releases", newest=f"{site.url}/latest"
    )


def test_a_release_is_downloaded_once(site, find, tmp_path):
    site.add(RELEASE, TAR)

    binary = find("1.39.0")
    again = find("1.39.0")

    assert binary == again == tmp_path / "cache" / f"weaviate-v1.39.0-{hashlib.sha256(b'1.39.0').hexdigest()}"
    assert binary.read_bytes() == BINARY
    assert os.access(binary, os.X_OK)
    assert site.requested == [f"{RELEASE}.sha256", RELEASE]
    assert list(binary.parent.iterdir()) == [binary]


def test_the_newest_release(site, find):
    site.files["/latest"] = b'{"tag_name": "v1.39.0"}'
    site.add(RELEASE, TAR)

    assert find("latest").read_bytes() == BINARY


@pytest.mark.parametrize("answer", [b"", b"[]", b"{}", b'{"tag_name": 5}', b'{"tag_name": "../../x"}'])
def test_no_newest_release(answer, site, find):
    site.files["/latest"] = answer

    with pytest.raises(WeaviateStartUpError, match="does not name the newest release: give EmbeddedOptions a version"):
        find("latest")


@pytest.mark.parametrize(
    ("system", "machine", "name", "content"),
    [("Linux", "aarch64", "Linux-arm64.tar.gz", TAR), ("Darwin", "arm64", "Darwin-all.zip", ZIP)],
)
def test_the_archives_of_other_machines(system, machine, name, content, site, find, monkeypatch):
    site.add(f"/releases/v1.39.0/weaviate-v1.39.0-{name}", content)
    monkeypatch.setattr("platform.system", lambda: system)
    monkeypatch.setattr("platform.machine", lambda: machine)

    assert find("1.39.0").read_bytes() == BINARY


def test_a_machine_without_a_release(find, monkeypatch):
    monkeypatch.setattr("platform.machine", lambda: "riscv64")

    with pytest.raises(WeaviateStartUpError, match="Weaviate has no binary for Linux on riscv64"):
        find("1.39.0")


@pytest.mark.parametrize(("name", "content"), [("w.tar.gz", TAR), ("w.zip", ZIP)])
def test_a_custom_url_needs_no_checksum(name, content, site, find):
    site.files[f"/{name}"] = content

    assert find(f"{site.url}/{name}?token=1").read_bytes() == BINARY
    assert site.requested == [f"/{name}.sha256?token=1", f"/{name}?token=1"]


def test_the_checksum_of_a_custom_url_is_verified_if_there_is_one(site, find):
    site.add("/w.zip", ZIP, checksum=b"0" * 64)

    with pytest.raises(WeaviateStartUpError, match="is damaged or was changed"):
        find(f"{site.url}/w.zip")


@pytest.mark.parametrize(
    ("content", "checksum", "message"),
    [
        (TAR, b"0" * 64, "is damaged or was changed: its SHA-256 is .*, not 0000"),
        (TAR, b"abc", "holds no SHA-256 checksum"),
        (b"hello", None, "can't be unpacked"),
        (TAR[:50], None, "can't be unpacked"),
        (TAR + b"(cut off)", None, "can't download the embedded server"),
        (tar_of(LICENSE=b"..."), None, "has no file 'weaviate' at its top level"),
        (tar_of(**{"a/weaviate": BINARY}), None, "has no file 'weaviate' at its top level"),
        (tar_of(**{"../weaviate": BINARY}), None, "has no file 'weaviate' at its top level"),
    ],
)
def test_a_bad_archive_is_not_used(content, checksum, message, site, find, tmp_path):
    site.add(RELEASE, content, checksum)

    with pytest.raises(WeaviateStartUpError, match=message):
        find("1.39.0")

    assert list((tmp_path / "cache").iterdir()) == []


def test_a_release_without_a_checksum_is_not_used(site, find):
    site.files[RELEASE] = TAR

    with pytest.raises(
        WeaviateStartUpError,
        match="can't download the embedded server: GET .*sha256 failed with status 404.*WEAVIATE_BINARY",
    ):
        find("1.39.0")


def test_weaviate_binary_names_a_binary(site, find, tmp_path, monkeypatch):
    (tmp_path / "mine").write_bytes(BINARY)
    (tmp_path / "mine").chmod(0o755)
    monkeypatch.setenv("WEAVIATE_BINARY", str(tmp_path / "mine"))

    assert find("1.39.0") == tmp_path / "mine"
    assert site.requested == []


@pytest.mark.parametrize("is_terminal", [True, False])
def test_a_terminal_shows_progress(is_terminal, site, find, monkeypatch):
    site.add(RELEASE, TAR)
    stream = io.StringIO()
    stream.isatty = lambda: is_terminal
    monkeypatch.setattr("sys.stderr", stream)

    find("1.39.0")

    assert stream.getvalue() == (f"\rDownloading {site.url}{RELEASE}: 0 of 0 MiB\n" if is_terminal else "")


def test_concurrent_downloads(site, find, tmp_path):
    site.add(RELEASE, TAR)

    with ThreadPoolExecutor(4) as threads:
        binaries = list(threads.map(find, ["1.39.0"] * 4))

    assert {binary.read_bytes() for binary in binaries} == {BINARY}
    assert len(list((tmp_path / "cache").iterdir())) == 1
