name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  suite:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, check-latest: true, cache: npm }
      - run: npm ci
      - name: Install the servers and clients that the tests start
        run: |
          sudo apt-get update
          sudo apt-get install --yes --no-install-recommends postgresql etcd-server redis-server bind9-dnsutils
      - name: Download TLC, without which its tests are skipped
        run: node bin/lockstep.js tlc two-phase-commit --config MCTCommit.cfg
      - name: Run the tests, among them the installations with the newest npm and pnpm
        run: >-
          npm run test:all -- --shard=${{ matrix.shard }}/6
          --reporter=default --reporter=junit --outputFile.junit=out/suite.xml
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: suite-${{ matrix.shard }}
          path: out

  newest-test-runners:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, check-latest: true, cache: npm }
      - run: npm ci
      - name: Install the Vitest and Jest that a new user gets
        run: npm install --no-save --ignore-scripts --legacy-peer-deps vitest@latest jest@latest
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends postgresql
      - run: >-
          npx vitest run test/concurrent/fresh-modules.test.ts
          test/cli/race/runners.test.ts test/cli/race/jest.test.ts

  new-seed:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - run: npm ci
      - run: npm run verify -- --shard ${{ matrix.shard }}/4 --seed ${{ github.run_number }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: verify-${{ matrix.shard }}
          path: out

  fuzz:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - run: npm ci
      - uses: actions/cache/restore@v5
        with:
          path: out/corpus
          key: corpus-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: corpus-
      - run: >-
          node bin/lockstep.js fuzz raft --seconds 1800 --corpus out/corpus
          --seed ${{ github.run_number }} --shard ${{ matrix.shard }}/4
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: corpus-${{ matrix.shard }}
          path: out/corpus
          overwrite: true

  fuzz-report:
    needs: fuzz
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          pattern: corpus-*
          path: out/corpus
          merge-multiple: true
      - uses: actions/cache/save@v5
        with:
          path: out/corpus
          key: corpus-${{ github.run_id }}-${{ github.run_attempt }}
      - run: node bin/lockstep.js fuzz raft --merge --corpus out/corpus
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: fuzz-failures
          path: out/failures
