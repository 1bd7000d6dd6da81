name: Test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest]
        node: [20, 22, 24, 26]
        include:
          - { os: macos-latest, node: 24 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      # With CI set, this would be the full suite.
      - run: env -u CI npm test

  # Lint, types, `verify` for the changed protocols, and the tests of the harness.
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - name: Install the servers and clients that the tests start
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends postgresql etcd-server redis-server bind9-dnsutils
      - run: bash .ci/run
        env:
          BASE: ${{ github.event.pull_request.base.sha || (!github.event.created && !github.event.forced && github.event.before) || '' }}

  # The short suite. The tests of the harness assume POSIX paths and signals.
  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - run: npm ci
      # With CI set, this would be the full suite.
      - run: npm test
        env:
          CI: "false"
      - run: npx lockstep verify two-phase-commit
      - run: npx lockstep study paxos
      - run: npm run build
