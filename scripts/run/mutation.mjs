// pnpm mutation [TARGET] [Stryker arguments]
//   Runs the mutation tests of one target, by default core, and writes coverage/mutation.json.
//   `--mutate FILE:FROM-TO` narrows the target to some of its lines.

import { removeGlideLeftovers } from './glide-leftovers.mjs';
import { runNode } from './run-node.mjs';

const cacheTests = [
  'src/{journal,recovery,availability,entries}/*',
  'test/{contract,errors,invalidation,layout,migration,outages,patterns,tags}',
  'test/{stale,stale-replies,tag-reads,waiting}',
  'test/model/model',
];

/** The patterns omit `.ts` and `.test.ts`. Tests run once for each mutant that they cover, so list only quick ones. */
const targets = {
  core: {
    sources: [
      'address',
      'topology/**/*',
      'engine/**/*',
      'commands/harmful-resends',
      'connection/reply-check',
      'connection/reply-gate',
      'event-loop/poll-clock',
      'resolver/followers',
      'resolver/sharing-key',
      'wire/backoff',
    ],
    tests: [
      'src/address',
      'src/topology/**/*',
      'src/commands/harmful-resends',
      'src/connection/reply-gate',
      'src/event-loop/poll-clock',
      'src/resolver/{followers,sharing-key}',
      'src/wire/backoff',
      'test/topology/histories/*',
      'test/engine/**/*',
    ],
  },
  ioredis: {
    sources: ['reconnect/*'],
    tests: ['src/reconnect/*', 'test/{attempts,fake-servers,handshake,hold,reconnect}'],
  },
  'node-redis': {
    sources: ['commands/*'],
    tests: [
      'src/commands/*',
      'test/{connection-state,healthy,lost-connection,queued-commands,sentinel-import}',
    ],
  },
  'valkey-glide': { sources: ['calls'], tests: ['src/*', 'test/{access,commands,hold}'] },
  'cache-manager/journal': { sources: ['{journal,recovery}/*'], tests: cacheTests },
  'cache-manager/entries': { sources: ['entries/*'], tests: cacheTests },
  'cache-manager/queue': {
    sources: ['redis/{request-queue,pipeline,waiting-requests,gate}', 'availability/state'],
    tests: ['src/redis/{request-queue,gate}', ...cacheTests],
  },
};

const args = process.argv.slice(2);
const name = args[0] === undefined || args[0].startsWith('-') ? 'core' : args.shift();
if (!Object.hasOwn(targets, name)) {
  console.error(`Unknown target "${name}". Use one of: ${Object.keys(targets).join(', ')}.`);
  process.exit(2);
}

const { sources, tests } = targets[name];
const folder = `packages/${name.split('/')[0]}`;
const mutated = [...sources.map((source) => `${folder}/src/${source}.ts`), '!**/*.test.ts'];

process.on('exit', () => removeGlideLeftovers());

// Stryker is a dependency of core, because an installation from git would download those of the root.
const stryker = 'packages/core/node_modules/@stryker-mutator/core/bin/stryker.js';
await runNode([stryker, 'run', `--mutate=${mutated.join(',')}`, ...args], {
  MUTATION_TESTS: tests.map((test) => `${folder}/${test}.test.ts`).join(' '),
  SWITCHMASTER_TESTS: 'short',
});
