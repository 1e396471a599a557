name: Tests

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 5 * * 1" # a new release of the server can break what no commit has touched

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  everything:
    name: Linux with servers, Python ${{ matrix.python }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.14"]
    env:
      SERVERS: 1.24.26 1.30.23 1.39.0
      WEAVIATE_REQUIRE_SERVERS: 1.24,1.30,1.39,newest
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
          cache: pip
          cache-dependency-path: scripts/requirements/*.txt
      - name: Find the newest release of the server
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          newest=$(gh release list --repo weaviate/weaviate --exclude-drafts --exclude-pre-releases --json tagName --jq '.[].tagName' | sort -V | tail -1)
          echo "NEWEST=${newest#v}" >> "$GITHUB_ENV"
      - uses: actions/cache@v5
        with:
          path: ~/.cache/weaviate-embedded
          key: servers-${{ env.SERVERS }} ${{ env.NEWEST }}
      - run: scripts/install
      - name: Download the servers as embedded mode does
        run: |
          .venv/bin/python - <<'SOURCE'
          import os

          from weaviate.embedded import EmbeddedDB, EmbeddedOptions

          for version in [*os.environ["SERVERS"].split(), os.environ["NEWEST"]]:
              database = EmbeddedDB(EmbeddedOptions(version=version))
              database.ensure_paths_exist()
              database.ensure_weaviate_binary_exists()
          SOURCE
      - run: scripts/test
      - run: scripts/test --long

  short: # the job above runs the short part on the oldest and the newest Python
    name: Short part on Linux, Python ${{ matrix.python }}
    runs-on: ubuntu-latest
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        python: ["3.12", "3.13"]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: ${{ matrix.python }}
          cache: pip
          cache-dependency-path: scripts/requirements/*.txt
      - run: scripts/test

  unit:
    name: Unit tests on ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
          cache: pip
          cache-dependency-path: scripts/requirements/*.txt
      # With dependencies, because the lists lack those that only Windows needs.
      - run: python -m pip install -r scripts/requirements/runtime.txt -r scripts/requirements/dev.txt --editable .
      - run: python -m pytest tests/unit --numprocesses logical --dist loadfile -rsfE
