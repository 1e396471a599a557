"""The documentation site: it builds without a warning, its reference is complete, and a browser shows it well."""

import html
import http.server
import inspect
import re
import shutil
import sys
from functools import cached_property, partial
from importlib import import_module
from types import FunctionType
from typing import TypeVar

import pytest
from playwright.sync_api import sync_playwright
from sphinx.util.inventory import InventoryFile

import weaviate
from tests.support.paths import ROOT
from tests.support.tools import run_python
from tests.support.web_servers import WebServer, running
from weaviate.classes.property import TypedProperty
from weaviate.connect import Connection

pytestmark = [pytest.mark.tools, pytest.mark.large_package]

MODULES = [
    *("weaviate", "weaviate.auth", "weaviate.backup", "weaviate.batch", "weaviate.classes", "weaviate.classification"),
    *("weaviate.cluster", "weaviate.config", "weaviate.connect", "weaviate.contextionary", "weaviate.data"),
    *("weaviate.data.references", "weaviate.embedded", "weaviate.exceptions", "weaviate.gql", "weaviate.gql.filter"),
    *("weaviate.gql.get", "weaviate.local", "weaviate.schema", "weaviate.schema.properties", "weaviate.types"),
    *("weaviate.display", "weaviate.gateway", "weaviate.util", "weaviate.warnings"),
]
BUILDING_BLOCKS = {
    *("Additional", "LenientAdditional", "LenientMultiVectorAdditional", "MultiVectorAdditional", "Behind", "Path"),
    *("ObjectUuid", "Properties", "Required", "Step", "VectorNames", "client_name", "client_names"),
}
"""The names in `weaviate.classes` that only generated modules use, besides the subclasses of `TypedProperty`."""

HELPERS = {"Generic", "HasStatusAndBody", "Warnings", "resource"}
"""The classes in public modules that only the package itself uses."""

INTERNAL_METHODS = {"check_tenant", "rows"}
"""The methods of typed queries that only `multi_get` calls."""

PHONE, LAPTOP = 390, 1366
CUT_OFF_EXAMPLES = """
    [...document.querySelectorAll("article pre:not(.mermaid), article .table-wrapper")]
        .filter(block => block.scrollWidth > block.clientWidth)
        .map(block => block.innerText.slice(0, 60))
"""

PATIENCE = 600_000
"""Milliseconds to wait for the browser. Playwright's 30 s are too short for a busy machine."""


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """The folder of the built site."""
    folder = tmp_path_factory.mktemp("site")
    options = ["--quiet", "--fail-on-warning", "--keep-going", "-d", folder / "doctrees"]
    built = run_python("-m", "sphinx", *options, ROOT / "docs", folder / "html")
    assert built.returncode == 0, built.stderr
    return folder / "html"


def is_building_block(name, value):
    return name in BUILDING_BLOCKS or (inspect.isclass(value) and issubclass(value, TypedProperty))


def public_objects():
    """Every public class and function by its name, and the public methods and properties of the classes."""
    for module in map(import_module, MODULES):
        classes = (
            name
            for name, value in vars(module).items()
            if getattr(value, "__module__", "") == module.__name__ and name[0] != "_" and name not in HELPERS
        )
        for name in getattr(module, "__all__", classes):
            value = getattr(module, name)
            if module is weaviate.classes and is_building_block(name, value):
                continue
            if inspect.isclass(value) or (inspect.isfunction(value) and hasattr(module, "__all__")):
                yield f"{module.__name__}.{name}", value
            if inspect.isclass(value) and not issubclass(value, Connection):  # only its name is public
                for attribute in sorted({*dir(value)} - INTERNAL_METHODS):
                    member = inspect.getattr_static(value, attribute)
                    if not attribute.startswith("_") and isinstance(member, (FunctionType, property, cached_property)):
                        yield f"{module.__name__}.{name}.{attribute}", member


def resolve(name):
    """Return the object that an entry of the reference describes."""
    path = name.split(".")
    value = weaviate
    for at, part in enumerate(path[1:], 2):
        if inspect.isclass(value):
            value = inspect.getattr_static(value, part, None)
        else:
            value = getattr(value, part, None) or import_module(".".join(path[:at]))
    return value


@pytest.fixture(scope="module")
def described(site):
    """The names in the reference."""
    inventory = InventoryFile.loads((site / "objects.inv").read_bytes(), uri="")
    return [name for kind, names in inventory.data.items() if kind.startswith("py:") for name in names]


def test_the_reference_has_every_public_name(described):
    found = {id(resolve(name)) for name in described}

    assert [name for name, value in public_objects() if id(value) not in found] == []


def test_the_reference_has_no_helper_of_the_package(described):
    names = {name.rpartition(".")[2] for name in described}

    assert names & {*HELPERS, "has_items", "is_object", "printable", "redirect_advice", "warn_caller"} == set()


def test_the_reference_has_what_programs_reach_through_a_generated_module(described):
    names = {".".join(name.split(".")[-2:]) for name in described}

    assert {"TypedClient", "AsyncTypedClient", "ReferenceExpression.on", "AdditionalValues.score"} <= names
    assert not {"Step.wrap", "NestedStep.wrap"} & names


def test_the_reference_has_every_class_that_a_public_method_returns(described):
    objects = list(public_objects())  # imports all modules
    own = [vars(module) for name, module in sys.modules.copy().items() if name.startswith("weaviate.")]
    classes = {
        name
        for names in own
        for name, value in names.items()
        if inspect.isclass(value) and value.__module__ == names["__name__"]
    }
    missing = classes - {name.rpartition(".")[2] for name in described}

    for name, value in objects:
        function = getattr(value, "func", None) or getattr(value, "fget", None) or value
        if inspect.isfunction(function):
            returned = set(re.findall(r"\w+", str(function.__annotations__.get("return"))))
            scope = inspect.unwrap(function).__globals__
            variables = {each for each in returned if isinstance(scope.get(each), TypeVar)}
            assert missing & returned - variables == set(), name


@pytest.mark.parametrize(
    ("method", "result"),
    [
        ("iterate", "Iterator[A] | Iterator[JsonObject]"),
        ("export", "Export[A] | Export[JsonObject]"),
        ("get", "A | list[A] | JsonObject | None"),
    ],
)
def test_the_reference_shows_the_typed_results_of_reads(site, method, result):
    page = site.joinpath("api", "objects.html").read_text("utf-8")
    (signature,) = re.findall(rf'(?s)<dt [^>]*id="weaviate.data.DataObject.{method}">(.*?)</dt>', page)
    text = html.unescape(re.sub("<.*?>", "", signature))

    assert "class_name: str | type[A]" in text
    assert f"→ {result}" in text


def test_the_page_of_the_batch_begins_with_its_main_calls(site):
    members = re.findall(r'id="weaviate.batch.Batch.(\w+)"', site.joinpath("api", "batch.html").read_text("utf-8"))

    assert members[:4] == ["import_objects", "update_objects", "delete_objects", "add_data_object"]


class Handler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        """No log."""


@pytest.fixture(scope="module")
def url(site):
    """The address of the site."""
    with running(WebServer(partial(Handler, directory=site))) as server:
        yield f"{server.url}/"


@pytest.fixture(scope="module")
def browser():
    chromium = shutil.which("chromium") or shutil.which("chromium-browser") or shutil.which("google-chrome")
    if chromium is None:
        pytest.skip("no chromium on PATH")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=chromium, args=["--no-sandbox"], timeout=PATIENCE)
        yield browser
        browser.close()


def open_page(browser, **options):
    """Open a page in a context of its own."""
    page = browser.new_page(**options)
    page.set_default_timeout(PATIENCE)
    return page


def test_every_page_fits_a_phone_and_a_laptop_and_needs_no_other_host(site, url, browser):
    pages = sorted(path.relative_to(site).as_posix() for path in site.rglob("*.html"))
    page = open_page(browser)
    messages, requests, too_wide, cut_off = [], [], [], []
    page.on("console", lambda message: messages.append(message.text))
    page.on("pageerror", lambda error: messages.append(str(error)))
    page.on("request", lambda request: requests.append(request.url))

    for name in pages:
        page.goto(url + name)
        for width in PHONE, LAPTOP:
            page.set_viewport_size({"width": width, "height": 800})
            if page.evaluate("document.documentElement.scrollWidth") > width:
                too_wide.append((name, width))
        cut_off += [(name, text) for text in page.evaluate(CUT_OFF_EXAMPLES)]

    page.close()
    assert len(pages) > 30
    assert messages == []
    assert [request for request in requests if not request.startswith((url, "data:"))] == []
    assert too_wide == []
    assert cut_off == []


def test_dark_mode_changes_text_and_diagrams(url, browser):
    color = "selector => getComputedStyle(document.querySelector(selector)).color"
    shown = {}
    for scheme in ("light", "dark"):
        page = open_page(browser, color_scheme=scheme)
        page.goto(url + "how-it-works.html")
        page.wait_for_selector(".mermaid svg .nodeLabel")
        shown[scheme] = {page.evaluate(color, "article p"), page.evaluate(color, ".mermaid .nodeLabel")}
        page.close()

    assert shown == {"light": {"rgb(0, 0, 0)"}, "dark": {"rgb(207, 208, 208)"}}


def test_search_finds_a_method(url, browser):
    page = open_page(browser)

    page.goto(url)
    page.fill("input[name=q]", "with_near_vector")
    page.press("input[name=q]", "Enter")
    first = page.wait_for_selector("ul.search li a")

    assert first.inner_text() == "weaviate.gql.get.GetBuilder.with_near_vector"
    first.click()
    assert page.url.startswith(url + "api/queries.html")
    page.close()


def test_code_is_copied_without_prompts_and_output(url, browser):
    page = open_page(browser, permissions=["clipboard-read", "clipboard-write"])
    page.goto(url + "api/util.html")

    example = page.locator("div.highlight", has_text="generate_uuid5").first
    example.hover()
    example.locator("button.copybtn").click()
    copied = page.evaluate("navigator.clipboard.readText()")

    page.close()
    assert copied.strip() == 'from weaviate.util import generate_uuid5\ngenerate_uuid5("ab")'
