"""A tour: generate typed classes, import a file, search it, and let a type checker find a typo.

    python examples/quickstart.py                          # on a server inside this process
    python examples/quickstart.py http://localhost:8080    # on a running Weaviate

Each step prints its code, and then runs exactly that code. The tour works in a temporary folder. On a server, it
creates one class, and deletes it at the end.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
import textwrap
from contextlib import chdir, redirect_stderr, redirect_stdout
from importlib.util import find_spec
from io import StringIO
from pathlib import Path
from typing import Any

from weaviate_codegen.cli import main as codegen

import weaviate
from weaviate.exceptions import UnauthorizedException, WeaviateBaseError
from weaviate.version import manual_hint

FILES = Path(__file__).resolve().with_name("tour")

GENERATE = "weaviate-codegen classes --strict --schema schema.json --out library.py"

STEPS = {
    "Create the class, and import a CSV file": """
        import library
        from library import QuickstartArticle as Article

        client = library.TypedClient(ARGUMENTS)
        client.schema.ensure(library)
        result = client.batch.import_objects("articles.csv", Article)
        print(f"{result.stored} rows stored, {len(result.failed)} failed")
        """,
    "Search with a filter. The result is a list of Article": """
        long_reads = (Article.topic == "sea") & (Article.word_count > 1500)
        query = client.query.get(Article).with_where(long_reads)
        for article in query.with_sort(Article.word_count.desc()).do():
            print(f"{article.title}: {article.word_count} words, {article.published:%B %Y}")
        """,
    "Search by keyword and by meaning together": """
        sea_and_sky = [0.7, 0.7, 0.0]  # a toy embedding with three axes: sea, sky and food
        hits = client.query.get(Article).with_hybrid("moon", vector=sea_and_sky).with_limit(3).do()
        for hit in hits:
            print(f"{hit.title} ({hit.topic})")
        """,
    "Run the same search with the strings and dicts of weaviate-client 3": """
        search = client.query.get("QuickstartArticle", ["title"])
        response = search.with_hybrid("moon", vector=sea_and_sky).with_limit(3).do()
        for row in response["data"]["Get"]["QuickstartArticle"]:
            print(row)
        """,
}

TYPO = "print(hits[0].titel)"

CHECKERS = {"ty": ["check", "--output-format", "concise"], "mypy": []}
"""Type checkers with their arguments. ty comes first, because it needs only a second."""

READ_NEXT = """
Read next:
  tutorial.md                  typed classes for your own schema
  guides/queries.md            filters, sorting and pages
  switching/after-graphql.md   keep your code for weaviate-client 3 running
"""


def main() -> None:
    parser = argparse.ArgumentParser(
        description="Take a tour of weaviate-typed. On a server, it creates one class, and deletes it at the end."
    )
    parser.add_argument("url", nargs="?", default=":memory:", help="such as http://localhost:8080 (default: no server)")
    parser.add_argument("--api-key-env", metavar="NAME", help="environment variable with the API key")
    options = parser.parse_args()
    if options.api_key_env and not os.environ.get(options.api_key_env):
        parser.error(f"the environment variable {options.api_key_env} is not set")
    try:
        take_tour(options.url, options.api_key_env)
    except UnauthorizedException:
        sys.exit("The server needs a valid API key. Put it into an environment variable, and add --api-key-env NAME.")
    except WeaviateBaseError as error:
        sys.exit(f"The tour failed: {error}")
    except KeyboardInterrupt:
        sys.exit(130)


def take_tour(url: str, key_variable: str | None) -> None:
    """Run the tour on the server at `url`, and leave nothing behind."""
    (definition,) = json.loads((FILES / "schema.json").read_text("utf-8"))["classes"]
    with connect(url, key_variable) as client, tempfile.TemporaryDirectory() as folder, chdir(folder):
        print(f"A tour of weaviate-typed on {describe(client, url)}")
        make_room(client, definition)
        shutil.copytree(FILES, folder, dirs_exist_ok=True)
        sys.path.insert(0, folder)
        try:
            generate()
            program = run_steps(url, key_variable)
        finally:
            client.schema.delete_class(definition["class"])
        find_typo(program)
    print(READ_NEXT)
    print(manual_hint())


def connect(url: str, key_variable: str | None) -> weaviate.Client:
    try:
        return weaviate.Client(url, weaviate.AuthApiKey(os.environ[key_variable]) if key_variable else None)
    except ValueError as error:
        sys.exit(f"The tour failed: {error}")


def describe(client: weaviate.Client, url: str) -> str:
    if url == ":memory:":
        return "a stand-in for Weaviate inside this process"
    return f"Weaviate {client.get_meta()['version']} at {url}"


def make_room(client: weaviate.Client, definition: dict[str, Any]) -> None:
    """Delete the class that an interrupted tour left behind. Exit if another class has its name."""
    name: str = definition["class"]
    if not client.schema.exists(name):
        return
    if client.schema.get(name).get("description") != definition["description"]:
        sys.exit(f"The tour needs the class name {name}, but the server has such a class. Run the tour without a URL.")
    client.schema.delete_class(name)


def generate() -> None:
    """Show the schema, and write its classes to `library.py`."""
    print("\n1. Generate typed classes from a schema")
    show_code("$ cat schema.json")
    show_output(Path("schema.json").read_text("utf-8"))
    show_code(f"$ {GENERATE}")
    with redirect_stderr(StringIO()) as printed:
        status = codegen(GENERATE.split()[1:])
    show_output(printed.getvalue())
    if status:
        sys.exit(status)


def with_login(step: str, url: str, key_variable: str | None) -> str:
    """Return the code of a step, with the arguments of its client filled in. The key itself is never shown."""
    code = textwrap.dedent(step).lstrip()
    arguments = json.dumps(url, ensure_ascii=False)
    if key_variable and "ARGUMENTS" in code:
        code = f"import os\nimport weaviate\n{code}"
        arguments += f", weaviate.AuthApiKey(os.environ[{json.dumps(key_variable)}])"
    return code.replace("ARGUMENTS", arguments)


def run_steps(url: str, key_variable: str | None) -> str:
    """Show and run the steps in one namespace. Return them as one program."""
    namespace: dict[str, Any] = {}
    program = ""
    try:
        for number, (title, step) in enumerate(STEPS.items(), 2):
            code = with_login(step, url, key_variable)
            print(f"\n{number}. {title}")
            show_code(code)
            with redirect_stdout(StringIO()) as printed:
                exec(code, namespace)  # noqa: S102 - the code is from this file
            show_output(printed.getvalue())
            program += code
    finally:
        if "client" in namespace:
            namespace["client"].close()
    return program


def find_typo(program: str) -> None:
    """Add a line with a typo to the program, and show all that a type checker says about it."""
    print(f"\n{len(STEPS) + 2}. Misspell a property. A type checker finds it without running the program")
    checker = next(filter(find_spec, CHECKERS), None)
    if checker is None:
        show_code(TYPO)
        print("   This step needs a type checker. Run `pip install ty`, and start the tour again.")
        return
    Path("tour.py").write_text(f"{program}{TYPO}\n", "utf-8")
    command = [checker, *CHECKERS[checker], "tour.py"]
    show_code(f"{TYPO}  # added to the code above, in tour.py\n$ {' '.join(command)}")
    if checker == "ty":  # it would look for packages in the first Python on the PATH
        command += ["--python", sys.executable]
    checked = subprocess.run([sys.executable, "-m", *command], capture_output=True, text=True, check=False)  # noqa: S603
    show_output(checked.stdout + checked.stderr)
    if "titel" not in checked.stdout:
        sys.exit(f"The tour failed: {checker} did not report the typo.")


def show_code(code: str) -> None:
    print()
    print(textwrap.indent(code.rstrip(), "     "))
    print(flush=True)


def show_output(text: str) -> None:
    for line in text.splitlines():
        print(f"   > {line}".rstrip())


if __name__ == "__main__":
    main()
