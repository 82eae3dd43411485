packages:
  - packages/*
  - apps/*
  - test/*

# `pnpm test` on a fresh clone installs the dependencies first.
verifyDepsBeforeRun: install

# Dependencies run no install scripts. The root's `prepare` (npm) and `prepack` (pnpm) serve installations from git.
ignoreScripts: true

# Versions that several packages use. Published packages list their runtime dependencies directly, because an installation
# from git cannot read the catalog. Newer major versions are omitted where they require Node.js 22.
catalog:
  '@keyv/redis': ^5.1.6
  commander: ^14.0.3
  ioredis: ^6.2.0
  iovalkey: ^0.4.0
  keyv: ^5.6.0
  picocolors: ^1.1.1
  '@valkey/valkey-glide': ^2.5.3
  redis: ^6.4.0

# The cache's tests have Keyv 5 under the name `keyv`, so @keyv/redis 6 needs its own copy of Keyv 6.
packageExtensions:
  '@keyv/redis@6':
    dependencies:
      keyv: ^6.2.0

# The newest versions of these require Node.js 22. These versions also run on Node.js 20.
overrides:
  '@keyv/redis@6>keyv:peer': '-'
  ast-kit@^3: 3.0.0-beta.1
  '@babel/helper-string-parser@^8': 8.0.0-rc.3
  '@babel/helper-validator-identifier@^8': 8.0.0-rc.3
  '@babel/parser@^8': 8.0.0-rc.3
  '@babel/types@^8': 8.0.0-rc.3
  cacheable>qified: ^0.10.1
  # tsdown needs TypeScript 5 or 6 only to generate declarations, which oxc does here.
  tsdown>typescript:peer: ^7.0.0
  rolldown-plugin-dts>typescript:peer: ^7.0.0
  # The last SDK for Node.js 20 does not list the newest API, which is backward compatible.
  '@opentelemetry/api:peer': ^1.9.0
