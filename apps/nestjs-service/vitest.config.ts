import { defineConfig } from 'vitest/config';

// The tests wait for Sentinel's elections.
export default defineConfig({ test: { testTimeout: 60_000, hookTimeout: 60_000 } });
