import { defineConfig, type ViteUserConfig } from 'vitest/config';

const conditions = ['@switchmaster/source', 'module', 'node', 'development|production'];

const config: ViteUserConfig = defineConfig({
  cacheDir: '../../../node_modules/.vite/browser',
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  test: {
    name: 'browser',
    include: ['*.test.{ts,js}'],
    // An example that competes with another for the CPU would report an overload.
    fileParallelism: false,
    testTimeout: 240_000,
    // Starting Nest, six servers and a browser is slow on a busy machine.
    hookTimeout: 180_000,
    // Sentinel demotes an old master ten seconds after a failover.
    retry: process.env['CI'] ? 1 : 0,
  },
});

export default config;
