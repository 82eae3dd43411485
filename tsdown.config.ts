import { readFileSync } from 'node:fs';
import { defineConfig, type Rolldown } from 'tsdown';

type Exports = Record<string, string | { '@switchmaster/source'?: string }>;

// Runs in a package's folder, and takes the entry points from its `exports`, so that a new package needs no config.
const { exports } = JSON.parse(readFileSync('package.json', 'utf8')) as { exports: Exports };

const entry = Object.values(exports).flatMap((target) =>
  typeof target === 'object' && target['@switchmaster/source'] ? [target['@switchmaster/source']] : [],
);

// Jest refuses `import()` in CommonJS mode. Rolldown's `dynamicImportInCjs: false` would put `require()` into a callback,
// but bundlers tolerate a missing optional package only if its `require()` is directly inside a `try` block.
const requireInCommonJs: Rolldown.Plugin = {
  name: 'require-in-commonjs',
  renderChunk(source, { fileName }) {
    if (!fileName.endsWith('.cjs')) return null;
    const code = source.replaceAll('await import("', 'await require("');
    if (/\bimport\([^)]/.test(code))
      this.error(`${fileName} calls import(). Write \`await import('name')\`, which becomes require().`);
    return { code, map: null };
  },
};

export default defineConfig({
  cwd: process.cwd(),
  entry,
  format: ['esm', 'cjs'],
  platform: 'node',
  target: 'node26',
  sourcemap: true,
  plugins: [requireInCommonJs],
  outputOptions: {
    // Node.js keeps the source text of loaded modules in memory. Editors read the JSDoc from the declaration files.
    comments: { jsdoc: false },
    sourcemapExcludeSources: true,
    // Rolldown may otherwise put its helpers into one entry point, which all others then load, with its optional peers.
    codeSplitting: { groups: [{ name: 'runtime', test: /rolldown[:/]runtime/ }] },
  },
  logLevel: 'warn',
  failOnWarn: true,
  checks: { legacyCjs: false },
  // TypeScript 7 has no compiler API for a bundler to call: oxc writes the declarations, one file at a time.
  dts: { generator: 'oxc', sourcemap: true },
  // Bundle no dependency or workspace package: each must be declared in package.json.
  deps: { onlyBundle: [] },
  outExtensions: ({ format }) =>
    format === 'cjs' ? { js: '.cjs', dts: '.d.cts' } : { js: '.mjs', dts: '.d.mts' },
});
