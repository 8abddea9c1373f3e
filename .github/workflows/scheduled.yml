name: Long tests and fresh seeds

on:
  schedule:
    - cron: "17 2 * * *"
    - cron: "17 7 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    if: github.event.schedule != '17 7 * * 0'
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

  # Each test has a machine to itself, because backup and steady have time limits. The image provides gcc.
  weekly:
    if: github.event.schedule != '17 2 * * *'
    strategy:
      fail-fast: false
      matrix:
        name: [backup, disasters, hostile, hostile-swarm, large, steady]
        include:
          # All three nodes share the memory of one runner.
          - name: large
            arguments: --records 4000000
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --global --add safe.directory '*'
      - if: matrix.name == 'large'
        run: scripts/swarm up --nodes 3 --groups 1
      - run: scripts/soak ${{ matrix.name }} ${{ matrix.arguments }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.name }}
          path: |
            */target/quick/surefire-reports
            swarmdns-bench/target/servers/**/log
            !swarmdns-bench/target/servers/**/data
            run/n*/log
