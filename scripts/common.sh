# Sourced by the other scripts: goes to the root of the checkout, sees to .venv, and puts its commands first.
# A script that needs few tools sets `packages=test` first.
# shellcheck shell=bash
set -euo pipefail
CDPATH='' cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.."
scripts/install "${packages:-dev}"
# Without cached bytecode, each process would compile the sources and the tests again.
unset PYTHONPATH PYTHONHOME PYTHONDONTWRITEBYTECODE
export PATH=$PWD/.venv/bin:$PATH

# step TITLE COMMAND...: the title, the command's output, and how long it took; a command that fails ends the script.
step() {
    local title=$1 started=$SECONDS
    shift
    printf '\n==> %s\n' "$title"
    "$@" || {
        printf '==> %s FAILED after %d s\n' "$title" $((SECONDS - started)) >&2
        exit 1
    }
    printf '==> %s: %d s\n' "$title" $((SECONDS - started))
}

# check_style [--check]: formats the code, or only says what it would format. Then runs ruff and import-linter.
check_style() {
    step "ruff format" ruff format "$@" .
    step "ruff check" ruff check .
    step "layers" lint-imports --no-cache --no-logo
}
