"""`weaviate-typed switch`: call `install_as_weaviate` in every process of an environment.

The switch is one `.pth` file, which Python runs at startup. No package owns the file, so installers don't remove it.
"""

import site
import sys
import sysconfig
from argparse import ArgumentParser, Namespace
from pathlib import Path

from weaviate.cli.connection_options import UsageError
from weaviate.version import BESIDE

_FILE_NAME = "weaviate-typed-switch.pth"

# The finder waits for the first import of `weaviate`, and does nothing if this package was uninstalled. It imports the
# package in `create_module`, because `find_spec` holds the global import lock, and programs also call `find_spec` just
# to check if a package exists.
_FINDER = """\
import sys
class WeaviateSwitch:
    def find_spec(self, name, path=None, target=None):
        if name != 'weaviate':
            return None
        from importlib.util import find_spec, spec_from_file_location
        own = find_spec('weaviate_typed')
        if own is None or own.origin is None:
            return None
        folders = own.submodule_search_locations
        return spec_from_file_location(name, own.origin, loader=self, submodule_search_locations=folders)
    def create_module(self, spec):
        import weaviate_typed
        weaviate_typed.install_as_weaviate()
        spec.loader_state = weaviate_typed.__spec__
        return weaviate_typed
    def exec_module(self, module):
        module.__spec__ = module.__spec__.loader_state
sys.meta_path.insert(0, WeaviateSwitch())
"""
_CONTENT = f"""\
# Written by `weaviate-typed switch on`. To undo it, run `weaviate-typed switch off`, or delete this file.
import sys; exec({_FINDER!r}, {{}})
"""


def add_switch_options(parser: ArgumentParser) -> None:
    """Add the arguments of the command."""
    parser.add_argument("state", choices=["on", "off", "status"], help="turn the switch on or off, or show it")
    parser.add_argument(
        "--yes", action="store_true", help="don't ask outside a virtual environment, as in a Dockerfile"
    )


def run_switch(args: Namespace) -> int:
    """Run `switch on`, `off` or `status`: write or remove the `.pth` file, and print the state."""
    file = _own_folder() / _FILE_NAME
    if args.state == "off":
        file.unlink(missing_ok=True)
    elif args.state == "on" and BESIDE:
        if not (_is_virtual() or args.yes or file.exists() or _confirm()):
            sys.stdout.write("Nothing was changed.\n")
            return 1
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(_CONTENT, "ascii")
    sys.stdout.write(f"{_status()}\n")
    return 0


def _status() -> str:
    if not BESIDE:
        return "The name weaviate is this client already. The switch is for the package weaviate-typed-beside."
    folders = [*site.getsitepackages(), *([site.getusersitepackages()] if site.ENABLE_USER_SITE else [])]
    for file in (Path(folder, _FILE_NAME) for folder in folders):
        if file.exists():
            return f"The switch is on: in new processes, the name weaviate imports this client. Its file is {file}"
    return f"The switch is off in {sys.prefix}"


def _is_virtual() -> bool:
    return sys.prefix != sys.base_prefix


def _own_folder() -> Path:
    """Return the environment's site-packages, or the user's after `pip install --user`."""
    of_user = Path(site.getusersitepackages())
    is_of_user = not _is_virtual() and Path(__file__).is_relative_to(of_user)
    return of_user if is_of_user else Path(sysconfig.get_path("purelib"))


def _confirm() -> bool:
    warning = f"{sys.prefix} is not a virtual environment, so the switch applies to all programs of {sys.executable}"
    if not sys.stdin or not sys.stdin.isatty():
        raise UsageError(f"{warning}. There is no terminal to confirm that: add --yes")
    try:
        return input(f"{warning}. Turn it on? [y/N] ").strip().lower() in {"y", "yes"}
    except EOFError:
        return False
