name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: The seed of a night to repeat

permissions:
  contents: read

jobs:
  nightly:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      # The tests fetch the versions of kubectl and helm that they need from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
      - run: npm ci
      - run: npm run test:nightly
        timeout-minutes: 80
        env:
          ORRERY_SEED: ${{ inputs.seed }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: nightly
          path: test-results
          retention-days: 14

  # The nightly job plays only a share of the recordings of kubectl and helm.
  conformance:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - uses: mamba-org/setup-micromamba@v3
      - run: npm ci
      - run: npm run conformance

  other-browsers:
    runs-on: ubuntu-latest
    # Debian has Firefox ESR and WebKitGTK's driver as plain packages.
    container: node:24-bookworm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: apt-get update && apt-get install -y --no-install-recommends firefox-esr webkit2gtk-driver xvfb xauth
      # The tests would skip a browser that is not on the PATH.
      - run: which firefox-esr WebKitWebDriver xvfb-run
      - run: npm ci
      - run: npm run build
      - run: npx --no-install playwright test otherBrowsers --workers=1
        timeout-minutes: 45
        env:
          ORRERY_NIGHTLY: "1"
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: other-browsers
          path: test-results
          retention-days: 14

  other-node-versions:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # The oldest version that package.json allows, the long-term releases beside CI's, and the newest.
        node: ["20.19", "22", "26", "latest"]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # The tests fetch the versions of kubectl and helm that they need from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run
        timeout-minutes: 80
        env:
          # Keeps every test on the matrix's Node.
          ORRERY_FASTER_NODE: ""
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: node-${{ matrix.node }}
          path: test-results
          retention-days: 14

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
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm test
        timeout-minutes: 45
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.os }}
          path: test-results
          retention-days: 14

  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - run: npm run audit
