import { join } from 'node:path';
import ts from 'typescript';
import { afterAll, expect, test } from 'vitest';
import { publicEntries, root } from '../src/reference.ts';

/** A call of each entry point, by import specifier. `$` marks an object whose options are checked. */
const calls: Readonly<Record<string, readonly string[]>> = {
  core: [
    'createResolver({ sentinels, $ })',
    'createResolver({ url, $ })',
    'createResolver({ nodes, $ })',
    ...['node', 'sentinel', 'hold', 'guard'].map((name) => `createResolver({ sentinels, ${name}: { $ } })`),
    'createSentinelSet({ sentinels, $ })',
    'createFailoverStream(value, { $ })',
    'createClientFactory(value, { $ })',
  ],
  ioredis: [
    'createRedis({ sentinels, $ })',
    'createRedis(url, { $ })',
    'sentinelConnection({ sentinels, $ })',
    'sentinelConnection(url, { $ })',
  ],
  'node-redis': [
    'createClient({ sentinels, $ })',
    'createClient(url, { $ })',
    'createClientPool({ sentinels, $ })',
    'createClientPool(url, { $ })',
  ],
  'node-redis/client': ['createClient({ sentinels, $ })', 'createClient(url, { $ })'],
  'valkey-glide': ['createGlideClient({ sentinels, $ })', 'createGlideClient(url, { $ })'],
  nestjs: [
    'SwitchmasterModule.forRoot({ sentinels, $ })',
    'SwitchmasterModule.forRoot({ url, $ })',
    'SwitchmasterModule.forRootAsync({ $ })',
    'SwitchmasterModule.forRootAsync({ useFactory: () => ({ sentinels, $ }) })',
  ],
  'nestjs/ioredis': ['ioredis({ $ })'],
  'nestjs/node-redis': ['nodeRedis({ $ })', 'nodeRedisPool({ $ })'],
  'nestjs/microservices': ['sentinelTransport({ sentinels, $ })'],
  'cache-manager': [
    'createStore({ $ })',
    'createStore({ resolver: { sentinels, $ } })',
    'createLegacyStore({ $ })',
  ],
  proxy: ['createProxy({ sentinels, $ }, value)', 'createProxy(url, { $ })'],
  'telemetry/opentelemetry': ['instrument(value, { $ })'],
  testing: ['startCluster({ $ })'],
};

const entries = publicEntries();
const rows = Object.entries(calls).flatMap(([entry, list]) => list.map((call) => ({ entry, call })));
const files = new Map(rows.map((row, index) => [fileOf(index), programOf(row, '')]));
const config = ts.readJsonConfigFile(join(root, 'tsconfig.base.json'), (file) => ts.sys.readFile(file));
const { options } = ts.convertCompilerOptionsFromJson(
  (ts.convertToObject(config, []) as { compilerOptions: object }).compilerOptions,
  root,
);
const service = ts.createLanguageService({
  ...ts.sys,
  useCaseSensitiveFileNames: () => true,
  getCurrentDirectory: () => root,
  getCompilationSettings: () => options,
  getDefaultLibFileName: ts.getDefaultLibFilePath,
  getProjectVersion: () => [...files.values()].join(),
  getScriptFileNames: () => [...entries.keys(), ...files.keys()],
  getScriptVersion: (file) => files.get(file) ?? '',
  getScriptSnapshot: (file) => ts.ScriptSnapshot.fromString(files.get(file) ?? ts.sys.readFile(file) ?? ''),
});
afterAll(() => service.dispose());

// All files change at once, because every change makes the compiler start again.
const cases = rows.map((row, index) => {
  const file = fileOf(index);
  return { ...row, file, names: suggestedOptions(file, programOf(row, '$').indexOf('$')) };
});
for (const one of cases)
  files.set(one.file, programOf(one, one.names.map((name) => `${name}: value`).join(', ')));

test.each(cases.map((one) => [`${one.call} of ${one.entry}`, one] as const))(
  '%s has hover text',
  (_, { file, names }) => {
    const text = files.get(file) ?? '';
    const lacksText = (position: number): boolean => {
      const { documentation = [], tags = [] } = service.getQuickInfoAtPosition(file, position) ?? {};
      return documentation.length + tags.length === 0;
    };
    expect(names).not.toEqual([]);
    expect(lacksText(text.indexOf('(') - 1), 'the function lacks it').toBe(false);
    expect(names.filter((name) => lacksText(text.indexOf(` ${name}: value`) + 1))).toEqual([]);
  },
);

test('no link in the hover text of these functions is broken', () => {
  const broken = cases.flatMap(({ file, call }) => {
    const info = service.getQuickInfoAtPosition(file, (files.get(file) ?? '').indexOf('(') - 1);
    const parts = [...(info?.documentation ?? []), ...(info?.tags ?? []).flatMap(({ text = [] }) => text)];
    return parts.filter(({ kind }) => kind === 'linkText').map(({ text }) => `${call}: ${text}`);
  });
  expect(broken).toEqual([]);
});

function fileOf(index: number): string {
  return join(import.meta.dirname, `call-${index}.ts`);
}

function programOf({ entry, call }: (typeof rows)[number], members: string): string {
  const [source] = [...entries].find(([, specifier]) => specifier === `@switchmaster/${entry}`) ?? [];
  return `import * as api from '${source}';
    declare const value: never, sentinels: string, nodes: string, url: string;
    api.${call.replace('$', () => members)};`;
}

/**
 * The options that an editor suggests at a position, except those of other libraries. Where a resolver is accepted too,
 * its members are left out, and with them `name`, `prefer` and `mapAddress`: TypeScript shows no text for a name that two
 * members of a union declare.
 */
function suggestedOptions(file: string, position: number): string[] {
  const isOption = (declaration: ts.Declaration): boolean =>
    !/node_modules|resolver\/types\.ts/.test(declaration.getSourceFile().fileName);
  return (service.getCompletionsAtPosition(file, position, { includeSymbol: true })?.entries ?? [])
    .filter(({ symbol }) => symbol?.declarations?.every(isOption))
    .map(({ name }) => name);
}
