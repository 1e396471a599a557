"""`python -m weaviate.local`: run a local server for other processes and languages."""

import argparse
import os
import sys
from collections.abc import Sequence

from weaviate._core.terminal import CommandParser, escape_unknown_characters
from weaviate.exceptions import WeaviateBaseError
from weaviate.local.embedding_model import DEFAULT_MODEL, ModelVectorizer
from weaviate.local.exchange import VERSION
from weaviate.local.http_server import wait_for_signal
from weaviate.local.server_settings import VARIABLES, data_file
from weaviate.local.serving import serve
from weaviate.local.vectorizer import HashingVectorizer
from weaviate.version import install_command

DESCRIPTION = f"""\
Run a local server that behaves like Weaviate {VERSION}, for development and tests.
weaviate-typed and weaviate-client 3 work with it. weaviate-client 4 also needs --grpc-port.
Generative searches return their prompts, and reranking compares words.
"""


def _serve(given: argparse.Namespace) -> None:
    """Start the server with the parsed command-line options, and run it until SIGTERM or SIGINT."""
    path = given.path or data_file(os.environ)
    with serve(
        path,
        vectorizer=_vectorizer(given),
        production_schema=given.production_schema,
        host=given.host,
        port=given.port,
        grpc_port=given.grpc_port,
        allowed_hosts=given.allow_host,
        env=os.environ,
    ) as server:
        if given.grpc_port is not None and server.grpc_port is None:
            raise ImportError(f"--grpc-port needs the package grpcio: {install_command('grpc')}")
        grpc = "" if server.grpc_port is None else f" and at gRPC port {server.grpc_port}"
        wait_for_signal(f"Weaviate {VERSION} in local mode is ready at {server.url}{grpc} (in {path or 'memory'})")


def _vectorizer(given: argparse.Namespace) -> HashingVectorizer | ModelVectorizer | None:
    if given.model is not None:
        return ModelVectorizer(given.model)
    return HashingVectorizer() if given.vectorizer == "hashing" else None


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command and return its exit code."""
    escape_unknown_characters()
    parser = CommandParser(
        prog="python -m weaviate.local",
        description=DESCRIPTION,
        epilog=VARIABLES,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--port", type=int, default=8080, help="default: 8080; 0 picks a free port")
    parser.add_argument("--grpc-port", type=int, help="usually 50051, default: no gRPC; 0 picks a free port")
    parser.add_argument("--host", default="127.0.0.1", help="address to listen at, default: 127.0.0.1")
    parser.add_argument(
        "--allow-host",
        metavar="NAME",
        action="append",
        default=[],
        help="a name under which browsers may use the server, besides localhost; can be repeated",
    )
    parser.add_argument("--path", help="file for the data, default: memory")
    parser.add_argument(
        "--production-schema",
        action="store_true",
        help="accept classes with replication, a dynamic index or any module",
    )
    texts = parser.add_mutually_exclusive_group()
    texts.add_argument("--vectorizer", choices=["hashing"], help="make vectors from the words of texts, for tests")
    texts.add_argument(
        "--model",
        metavar="NAME",
        nargs="?",
        const=DEFAULT_MODEL,
        help=f"make vectors with an embedding model: a folder, or a name on Hugging Face, by default {DEFAULT_MODEL}",
    )
    given = parser.parse_args(arguments)
    try:
        _serve(given)
    except (ImportError, OSError, ValueError) as error:
        reason = error.message if isinstance(error, WeaviateBaseError) else str(error)
        sys.stderr.write(f"python -m weaviate.local: {reason}\n")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
