name: Long tests and fresh seeds

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    strategy:
      fail-fast: false
      matrix:
        name: [long, seeds]
    runs-on: ubuntu-24.04
    # The same environment as in ci.yml.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory '*'
      - run: scripts/soak ${{ matrix.name }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.name }}
          path: "*/target/quick/surefire-reports"
