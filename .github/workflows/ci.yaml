name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # All groups of `.ci/run`. The other jobs run every scenario, and other servers and runtimes.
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
      - run: .ci/run ${{ matrix.group }}

  test:
    name: test (all scenarios)
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npx --yes pnpm@12 test --all

  # These images have the server on PATH, where the tests find it.
  servers:
    name: test (${{ matrix.server }})
    runs-on: ubuntu-latest
    container: { image: '${{ matrix.server }}', options: --init }
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        server: ['redis:6.2', 'redis:7', 'redis:8', 'valkey/valkey:8', 'valkey/valkey:9']
    steps:
      # Node.js needs libatomic1, the tests need git and ps, and the checkout with git needs certificates.
      - run: apt-get -qq update && apt-get -qq -y install --no-install-recommends ca-certificates git libatomic1 procps
        env: { DEBIAN_FRONTEND: noninteractive }
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The same files as in scripts/matrix/main.mjs.
      - run: >-
          npx --yes pnpm@12 test --all packages/core/test packages/testing conformance packages/cache-manager/test
          packages/cli/test/doctor packages/cli/test/switchover

  runtimes:
    name: test (Bun and Deno)
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npx --yes pnpm@12 matrix --runtime bun,deno
