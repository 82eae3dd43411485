packages:
  - packages/*
  - apps/*
  - test

# `pnpm test` on a fresh clone installs by itself first.
verifyDepsBeforeRun: install

# What is installed runs no script of its own. The root's `prepare` (npm) and `prepack` (pnpm) are for those who install from git.
ignoreScripts: true

# Versions that more than one package names. What a published package needs stands in its package.json, as git installs that.
# Where a newer major is left out, here or there, it asks for Node 22.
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

# The newest versions of these ask for Node 22; the ones named run on Node 20 too.
overrides:
  '@keyv/redis@6>keyv:peer': '-'
  ast-kit@^3: 3.0.0-beta.1
  '@babel/helper-string-parser@^8': 8.0.0-rc.3
  '@babel/helper-validator-identifier@^8': 8.0.0-rc.3
  '@babel/parser@^8': 8.0.0-rc.3
  '@babel/types@^8': 8.0.0-rc.3
  # tsdown asks TypeScript 5 or 6 for declarations; here oxc writes them.
  tsdown>typescript:peer: ^7.0.0
  rolldown-plugin-dts>typescript:peer: ^7.0.0
  # The last SDK that runs on Node 20 does not know the newest API yet, which is made to fit older ones.
  '@opentelemetry/api:peer': ^1.9.0
