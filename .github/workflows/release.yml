name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  package:
    runs-on: ubuntu-24.04
    # The oldest supported system, so that the dependencies of the Debian package exist there.
    container: buildpack-deps:bookworm
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: azure/setup-helm@v5
      - name: Check that the tag matches the version
        run: test "$GITHUB_REF_NAME" = "v$(scripts/version)"
      - run: git config --global --add safe.directory "$PWD"
      - run: apt-get update && apt-get install -y --no-install-recommends debhelper asciidoctor jq systemd
      - run: scripts/package
      - run: scripts/check-package swarmdns-dist/target/packages/*.deb
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: swarmdns-dist/target/packages

  draft:
    needs: [test, package]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." ./*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
