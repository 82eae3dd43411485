packages:
  - packages/*
  - apps/*
  - test/*

# `pnpm test` on a fresh clone installs the dependencies first.
verifyDepsBeforeRun: install

# Dependencies run no install scripts. The root's `prepare` (npm) and `prepack` (pnpm) serve installations from git.
ignoreScripts: true

# Versions that several packages use. Published packages list their runtime dependencies directly, because an installation
# from git cannot read the catalog.
catalog:
  '@keyv/redis': ^6.3.0
  cache-manager: ^8.0.1
  commander: ^15.1.0
  ioredis: ^6.2.0
  iovalkey: ^0.4.0
  keyv: ^6.3.0
  '@valkey/valkey-glide': ^2.6.2
  redis: ^6.4.0

# The cache's tests have Keyv 6 under the name `keyv`, so these packages need their own Keyv 5.
packageExtensions:
  '@keyv/redis@5':
    dependencies:
      keyv: ^5.6.0
  '@keyv/test-suite':
    dependencies:
      keyv: ^5.6.0
  # Users copy this application, so its package.json cannot use `workspace:`. Its README installs our packages.
  nestjs-service:
    dependencies:
      '@switchmaster/cache-manager': workspace:^
      '@switchmaster/core': workspace:^
      '@switchmaster/ioredis': workspace:^
      '@switchmaster/nestjs': workspace:^
      '@switchmaster/node-redis': workspace:^
      '@switchmaster/telemetry': workspace:^
      '@switchmaster/testing': workspace:^
      # An optional peer of Nest's dependencies. With another version, pnpm would install a second copy of Nest.
      supports-color: ^7.2.0

overrides:
  '@keyv/redis@5>keyv:peer': '-'
  '@keyv/test-suite>keyv:peer': '-'
  # The suite is given our Vitest, so its types must be the same.
  '@keyv/test-suite>vitest': ^5.1.2
  '@keyv/test-suite>@vitest/coverage-v8': '-'

permissions:
  tsdown:
    skills: false
