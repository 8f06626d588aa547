# The checks that take too long for every push: all tests, all drills and new simulator seeds.
name: Scheduled

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  all-tests:
    name: .ci/run --all
    runs-on: ubuntu-24.04
    # The tests use Debian's packages. The init process removes the orphans of killed processes.
    container:
      image: node:24-bookworm
      # The repair plans run on hosts in private namespaces.
      options: --privileged --init --shm-size=2g
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: .ci/run --all

  drills:
    strategy:
      fail-fast: false
      matrix:
        engine: [raft, paxos, zookeeper]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      ENGINE: ${{ matrix.engine }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Download Kafka and HDFS
        run: |
          npm run -s muster -- workload download kafka
          npm run -s muster -- workload download hdfs
      # These two operators have no script in the drill files. They run first, so that a timeout cannot skip them.
      - if: matrix.engine == 'zookeeper'
        run: npm run drills -- --kinds incident,wiping --engine zookeeper --parallel 3 --fetch
      - if: ${{ !cancelled() }}
        run: >-
          npm run drills -- --engine "$ENGINE" --parallel 3
          ${{ matrix.engine == 'zookeeper' && '--fetch --kinds reference,accepted,wrong,varied,autopilot,slow,idle,careless,careful' || '' }}

  simulator:
    strategy:
      fail-fast: false
      matrix:
        engine: [raft, paxos]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      ENGINE: ${{ matrix.engine }}
      SEEDS: 1000
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Simulate seeds that no earlier run has used
        run: npm run sim -- --engine "$ENGINE" --seeds "$SEEDS" --from "$((1000000 + GITHUB_RUN_NUMBER * SEEDS))" --ticks 20000
