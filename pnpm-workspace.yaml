packages:
  - packages/*
  - apps/*
  - test/*

# `pnpm test` on a fresh clone installs the dependencies first.
verifyDepsBeforeRun: install

# Dependencies run no install scripts. The root's `prepare` (npm) and `prepack` (pnpm) serve installations from git.
ignoreScripts: true

# Versions that several packages use. Published packages list their runtime dependencies directly, because an installation
# from git cannot read the catalog. Keyv and @keyv/redis stay at 5, because cache-manager depends on Keyv 5.
catalog:
  '@keyv/redis': ^5.1.6
  commander: ^15.1.0
  ioredis: ^6.2.0
  iovalkey: ^0.4.0
  keyv: ^5.6.0
  '@valkey/valkey-glide': ^2.6.2
  redis: ^6.4.0

# The cache's tests have Keyv 5 under the name `keyv`, so @keyv/redis 6 needs its own copy of Keyv 6.
packageExtensions:
  '@keyv/redis@6':
    dependencies:
      keyv: ^6.3.0

overrides:
  '@keyv/redis@6>keyv:peer': '-'
  # The suite is given our Vitest, so its types must be the same.
  '@keyv/test-suite>vitest': ^5.1.2
  '@keyv/test-suite>@vitest/coverage-v8': '-'

permissions:
  tsdown:
    skills: false
