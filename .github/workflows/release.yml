name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  tarballs:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with: { node-version: 24, cache: npm }
      - run: npm ci
      - name: Compare the tag with the version
        run: test "$GITHUB_REF_NAME" = "v$(node --print 'require("./package.json").version')"
      - run: npx vitest run test/package.test.ts test/promises.test.ts
      - run: npm run build
      - run: npm pack . ./out/lockstep-concurrent
      - run: gh release create "$GITHUB_REF_NAME" ./lockstep-*.tgz --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
