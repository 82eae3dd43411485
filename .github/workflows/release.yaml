name: release

on: workflow_dispatch

permissions:
  contents: read

concurrency: release

jobs:
  check:
    runs-on: ubuntu-latest
    # `.ci/run` installs servers and a browser from Debian.
    container: { image: 'node:20-bookworm', options: --init }
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory '*'
      - run: node scripts/check-release.mjs --before-version
      - run: .ci/run

  release:
    needs: check
    permissions:
      contents: write
      pull-requests: write
      id-token: write
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npx --yes pnpm@12 install
      # Opens a pull request while there are changesets; publishes once it is merged.
      - uses: changesets/action@v1
        with:
          version: npx --yes pnpm@12 run version
          publish: npx --yes pnpm@12 run release
        env:
          GITHUB_TOKEN: ${{ github.token }}
          NPM_CONFIG_PROVENANCE: 'true'
