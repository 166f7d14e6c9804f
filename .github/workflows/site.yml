name: Tests, site and release

on:
  push:
    branches: [main]
    tags: ["v[0-9]*"]
  pull_request:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # A pull request gets the checks of every commit and one slice of the other tests.
  ci:
    if: github.event_name == 'pull_request'
    timeout-minutes: 40
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: .ci/run

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    timeout-minutes: 20
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test

  verify:
    if: github.event_name != 'pull_request'
    strategy:
      fail-fast: false
      matrix:
        slice: [1, 2, 3, 4]
    timeout-minutes: 60
    runs-on: ubuntu-latest
    env:
      REQUIRE_BROWSERS: "1"
      REQUIRE_PYTHON: "1"
      REBUILD_SITE: "1"
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run verify -- --slice ${{ matrix.slice }}/${{ strategy.job-total }}
      - uses: actions/upload-pages-artifact@v5
        if: matrix.slice == 1 && github.event_name != 'schedule' && github.ref == 'refs/heads/main'
        with:
          path: dist

  publish:
    needs: [quick, verify]
    if: github.event_name != 'schedule' && github.ref == 'refs/heads/main'
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    concurrency: pages
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  tag:
    if: github.event_name == 'push' && github.ref_type == 'tag'
    timeout-minutes: 5
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - name: Check that the tag names the package's version
        run: |
          expected="v$(jq -r .version package.json)"
          if [ "$GITHUB_REF_NAME" != "$expected" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but the version in package.json needs the tag $expected."
            exit 1
          fi

  # This job is skipped whenever the job `tag` is skipped.
  release:
    needs: [tag, quick, verify]
    timeout-minutes: 20
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run release
      - run: gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title "Clusterscope ${GITHUB_REF_NAME#v}" --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
