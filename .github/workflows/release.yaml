name: release

on: workflow_dispatch

permissions:
  contents: read

concurrency: release

jobs:
  check:
    name: check (${{ matrix.group }})
    runs-on: ubuntu-latest
    # `.ci/run` installs a server and a browser from Debian.
    container: { image: 'node:26-bookworm', options: --init }
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        group: [static, tests, faults, packaging]
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      # Without micromamba, Valkey 9 would come from Debian's unstable release, which changes daily.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: git config --global --add safe.directory '*'
      - run: node scripts/release/check-release.mjs --before-version
      - run: .ci/run ${{ matrix.group }}

  # This job can publish, so its actions are pinned by commit, and pnpm by version.
  release:
    needs: check
    permissions:
      contents: write
      pull-requests: write
      id-token: write
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
        with:
          node-version: 26
      - run: npx --yes pnpm@12.32.0 install
      # Opens a pull request while there are changesets; publishes once it is merged.
      - uses: changesets/action@8e7ff653316c02f4d48119ea3c54515d9625d65a # v2.2.0
        with:
          version-script: npx --yes pnpm@12.32.0 run version
          publish-script: npx --yes pnpm@12.32.0 run release
        env:
          PNPM_CONFIG_PROVENANCE: 'true'
