"""The message definitions inside weaviate-client 4. Its modules are parsed, never imported."""

import ast
import zipfile
from pathlib import Path, PurePosixPath

from weaviate_codegen.errors import CodegenError
from weaviate_codegen.output import parse_module

_MAIN_MODULE = "weaviate_pb2.py"


def is_official_client(path: Path) -> bool:
    """Return True for a wheel, and for the folder of an installed weaviate-client 4."""
    return path.suffix == ".whl" or (path / "proto" / "v1" / "__init__.py").is_file()


def descriptors_in(path: Path) -> list[bytes]:
    """Return the serialized descriptor of each .proto file that the client was built with."""
    try:
        modules = _modules(path)
        # The client has the same definitions once for each version of protobuf.
        main = max((name for name in modules if name.name == _MAIN_MODULE), default=None)
        trees = [
            parse_module(source) for name, source in sorted(modules.items()) if main and name.parent == main.parent
        ]
    except (OSError, SyntaxError, ValueError, zipfile.BadZipFile) as error:
        raise CodegenError(f"cannot read weaviate-client: {error}", path) from error
    found = [data for tree in trees for node in ast.walk(tree) if (data := _descriptor(node))]
    if not found:
        raise CodegenError(f"expected a wheel of weaviate-client 4, with {_MAIN_MODULE} in it", path)
    return found


def _modules(path: Path) -> dict[PurePosixPath, bytes]:
    if path.is_dir():
        return {PurePosixPath(file.as_posix()): file.read_bytes() for file in path.rglob("*_pb2.py")}
    with zipfile.ZipFile(path) as wheel:
        return {PurePosixPath(name): wheel.read(name) for name in wheel.namelist() if name.endswith("_pb2.py")}


def _descriptor(node: ast.AST) -> bytes | None:
    match node:
        case ast.Call(func=ast.Attribute(attr="AddSerializedFile"), args=[ast.Constant(value=bytes(data))]):
            return data
        case _:
            return None
