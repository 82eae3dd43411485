import { readFileSync, readdirSync } from 'node:fs';
import { defineConfig, type UserConfig } from 'tsdown';

// Builds the single package for `npm install git+https://…`. It exports `@switchmaster/ioredis` as `./ioredis`, and so on.

type Exports = Record<string, string | { '@switchmaster/source'?: string }>;

const entry: Record<string, string> = {};
const alias: Record<string, string> = {};
for (const folder of readdirSync('packages')) {
  const manifest = JSON.parse(readFileSync(`packages/${folder}/package.json`, 'utf8')) as {
    name: string;
    exports: Exports;
  };
  for (const [path, target] of Object.entries(manifest.exports)) {
    if (typeof target === 'string' || !target['@switchmaster/source']) continue;
    const source = `packages/${folder}/${target['@switchmaster/source'].slice(2)}`;
    entry[folder + path.slice(1)] = source;
    alias[manifest.name + path.slice(1)] = `${process.cwd()}/${source}`;
  }
}

const common: UserConfig = {
  alias,
  platform: 'node',
  target: 'node26',
  tsconfig: 'tsconfig.base.json',
  logLevel: 'warn',
  checks: { legacyCjs: false },
  dts: { generator: 'oxc' },
  outputOptions: {
    comments: { jsdoc: false },
    // See tsdown.config.ts.
    codeSplitting: { groups: [{ name: 'runtime', test: /rolldown[:/]runtime/ }] },
  },
  deps: { neverBundle: true, alwaysBundle: Object.keys(alias) },
  outExtensions: ({ format }) =>
    format === 'cjs' ? { js: '.cjs', dts: '.d.cts' } : { js: '.mjs', dts: '.d.mts' },
};

export default defineConfig([
  { ...common, format: 'esm', entry: { ...entry, cli: 'packages/cli/src/bin.ts' } },
  { ...common, format: 'cjs', entry, clean: false },
]);
