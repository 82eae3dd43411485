name: chaos

# The chaos tests that take too long to run before every merge.
on:
  schedule:
    - cron: '0 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  chaos:
    name: chaos ${{ matrix.test }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        test: [guard, kubernetes]
    steps:
      - uses: actions/checkout@v7
        with:
          # A scenario reads the manifest of an earlier commit.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npx --yes pnpm@12 install
      # The simulated pods are network namespaces, which only root can create.
      - run: sudo env "PATH=$PATH" node scripts/run/source.mjs apps/bench/src/main.ts chaos ${{ matrix.test }}
