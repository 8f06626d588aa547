# Tests every push and pull request on the three systems, with the Electron version in package.json.
name: Test

on:
  push:
    branches: ['**']
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  quick:
    name: npm test (${{ matrix.os }}, Node ${{ matrix.node }})
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
        node: ['24']
        include:
          # The oldest supported version.
          - os: ubuntu-24.04
            node: '20.19'
          # The newest version.
          - os: ubuntu-24.04
            node: '26'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          node-version: ${{ matrix.node }}
      - run: npm test

  check:
    name: npm run check (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: npm run check

  slow-node:
    name: Slow tests that need only Node (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: npm test -- --slow --project=unit --project=dom --project=smoke

  stages:
    name: List the stages of .ci/run
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The job `desktop` runs the stage `electron`, because Electron's sandbox refuses the root user of a container.
      - id: list
        run: |
          names="$(.ci/run --list | jq -Rnc '[inputs] - ["electron"]')"
          echo "names=$names" >>"$GITHUB_OUTPUT"

  stage:
    name: .ci/run ${{ matrix.stage }}
    needs: stages
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.stages.outputs.names) }}
    runs-on: ubuntu-24.04
    # The tests use Debian's packages. The init process removes the orphans of killed processes.
    container:
      image: node:24-bookworm
      # The repair plans run on hosts in private namespaces.
      options: --privileged --init --shm-size=2g
    timeout-minutes: 30
    env:
      STAGE: ${{ matrix.stage }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: .ci/run "$STAGE"

  desktop:
    name: Desktop app (${{ matrix.os }})
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: npx --no-install install-electron
      - name: Install ZooKeeper, start a display and allow Chromium's sandbox
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends zookeeper xvfb
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          Xvfb :99 -screen 0 1600x1000x24 -nolisten tcp >/dev/null 2>&1 &
          echo DISPLAY=:99 >>"$GITHUB_ENV"
      - name: Install ZooKeeper
        if: runner.os == 'macOS'
        run: brew install zookeeper
      - name: Test the window, npm start and the packaged app
        run: npm test -- --stage=electron
      - name: Package the app
        if: ${{ !cancelled() }}
        run: npm run dist -- dir || { cat release/*.log; exit 1; }
      - uses: ./.github/actions/packaged-drill
        if: ${{ !cancelled() }}
      - name: Run that drill without a display
        if: ${{ !cancelled() && runner.os == 'Linux' }}
        uses: ./.github/actions/packaged-drill
        env:
          DISPLAY: invalid
