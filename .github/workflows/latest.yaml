name: latest

# Tests the newest client versions daily, so that we see a breaking change before users do.
on:
  schedule:
    - cron: '0 5 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  clients:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npx --yes pnpm@12 update --recursive --latest ioredis iovalkey redis @valkey/valkey-glide bullmq
      - run: npx --yes pnpm@12 test --all conformance packages/ioredis packages/node-redis packages/valkey-glide
