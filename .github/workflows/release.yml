name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  tarballs:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, package-manager-cache: false }
      - name: Compare the tag with the version
        run: test "$GITHUB_REF_NAME" = "v$(node --print 'require("./package.json").version')"
      - run: npm ci
      - run: npm run build
      - run: npm pack . ./out/lockstep-concurrent
      - run: cp out/lockstep.vsix "lockstep-${GITHUB_REF_NAME#v}.vsix"
      - uses: actions/upload-artifact@v7
        with: { name: tarballs, path: lockstep-*.*, if-no-files-found: error }

  # These tests install packages without a lock file, so they run apart from the tarballs and the token.
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, check-latest: true, package-manager-cache: false }
      - run: npm ci
      - run: npm run test:all -- test/package test/api.test.ts test/released.test.ts

  publish:
    needs: [tarballs, test]
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { name: tarballs }
      - run: gh release create "$GITHUB_REF_NAME" ./lockstep-*.tgz ./lockstep-*.vsix --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
