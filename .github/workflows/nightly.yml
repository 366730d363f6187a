name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      # The tests fetch the versions of kubectl and helm that they need from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
      - run: npm ci
      - run: npm run test:full
      - run: npm run conformance

  other-browsers:
    runs-on: ubuntu-latest
    # Debian has Firefox ESR and WebKitGTK's driver as plain packages.
    container: node:24-bookworm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - run: apt-get update && apt-get install -y --no-install-recommends firefox-esr webkit2gtk-driver xvfb xauth
      - run: npm ci
      - run: npm run build
      - run: npx --no-install playwright test otherBrowsers --workers=1
        env:
          ORRERY_FULL: "1"

  other-node-versions:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # The oldest version that package.json allows, the long-term releases beside CI's, and the newest.
        node: ["20.19", "22", "26", "latest"]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # The tests fetch the versions of kubectl and helm that they need from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run

  # The README's test command. The slower tests need Bash and programs built for Linux.
  other-systems:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    env:
      # With CI set, a missing kubectl would be a failure instead of a skipped test.
      CI: ""
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm test

  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - run: npm run audit
