# Every job is skipped until a maintainer has followed docs/development/releases.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

concurrency:
  group: release

jobs:
  build: # the only job that runs code of the project or its dependencies, so it can't publish
    name: Build and check
    if: vars.PUBLISH_RELEASES == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6 # without a cache, which other runs could have written
        with:
          python-version-file: .python-version
      - name: Compare the tag with the version
        shell: python
        run: |
          import os
          import runpy
          import sys

          settings = runpy.run_path("weaviate/version.py")
          tag = os.environ["GITHUB_REF_NAME"]
          expected = f"v{settings['__version__']}"
          if tag != expected:
              sys.exit(f"The tag is {tag}, but the version in weaviate/version.py needs the tag {expected}.")
          if not (settings["REPOSITORY"] and settings["ON_INDEX"]):
              sys.exit("Set REPOSITORY and ON_INDEX in weaviate/version.py before the first upload.")
      - run: scripts/release
      - run: scripts/docs
      - uses: actions/upload-artifact@v7
        with:
          name: weaviate-typed
          path: dist/weaviate_typed-*
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: weaviate-typed-beside
          path: dist/weaviate_typed_beside-*
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: build/docs
          retention-days: 30 # the default is one day, and an approval can take longer

  upload:
    name: Upload ${{ matrix.package }}
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        package: [weaviate-typed, weaviate-typed-beside]
    environment:
      name: pypi-${{ matrix.package }} # PyPI takes only one pending publisher for each environment
      url: https://pypi.org/p/${{ matrix.package }}
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: ${{ matrix.package }}
          path: dist
      - uses: pypa/gh-action-pypi-publish@release/v1

  manual:
    name: Deploy the manual
    needs: upload
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment:
      name: github-pages
      url: ${{ steps.site.outputs.page_url }}
    permissions:
      id-token: write
      pages: write
    steps:
      - id: site
        uses: actions/deploy-pages@v5
