name: Full tests

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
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
