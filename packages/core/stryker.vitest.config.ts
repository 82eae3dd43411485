import { defineConfig } from 'vitest/config';

// The tests of what decides: no socket, no server, so that hundreds of mutants are tried in minutes.
export default defineConfig({
  resolve: { conditions: ['@switchmaster/source', 'module', 'node', 'development|production'] },
  test: {
    include: [
      'src/address.test.ts',
      'src/topology/**/*.test.ts',
      'src/connection/reply-gate.test.ts',
      'src/event-loop/poll-clock.test.ts',
      'src/resolver/followers.test.ts',
      'src/resolver/sharing-key.test.ts',
      'src/wire/backoff.test.ts',
      'test/histories/*.test.ts',
      'test/engine/**/*.test.ts',
    ],
  },
});
