import { defineConfig } from 'tsdown';

// A program and no library: one format, no declarations. The packages of this repository are built into it, so that it
// can be run alone; the rest is named in its package.json.
export default defineConfig({
  entry: ['src/bin.ts'],
  format: 'esm',
  platform: 'node',
  target: 'node26',
  sourcemap: true,
  outputOptions: { comments: { jsdoc: false }, sourcemapExcludeSources: true },
  inputOptions: { resolve: { conditionNames: ['@switchmaster/source', 'import', 'node', 'default'] } },
  logLevel: 'warn',
  failOnWarn: true,
  dts: false,
  deps: { alwaysBundle: [/^@switchmaster\//], onlyBundle: [] },
  outExtensions: () => ({ js: '.mjs' }),
});
