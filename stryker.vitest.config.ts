import { defineConfig } from 'vitest/config';

const conditions = ['@switchmaster/source', 'module', 'node', 'development|production'];

export default defineConfig({
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  test: {
    // Set by scripts/run/mutation.mjs.
    include: process.env['MUTATION_TESTS']?.split(' ') ?? [],
    globalSetup: 'test/support/bundle-folder.ts',
    setupFiles: ['test/support/restore-globals.ts'],
    isolate: false,
    // Stryker counts a test that times out as a detection, so run it on an idle machine.
    testTimeout: 25_000,
    hookTimeout: 25_000,
  },
});
