import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, type OxlintOverride } from 'oxlint';

/**
 * A folder imports only those before it, as docs/internals/architecture.md says. Folders in one inner list do not
 * import each other.
 */
const importOrder: Readonly<Record<string, readonly (string | readonly string[])[]>> = {
  'packages/core/src': [
    ['auth', 'commands'],
    'wire',
    'topology',
    ['sentinels', 'nodes'],
    ['guard', 'standalone'],
    'options',
    'event-loop',
    'resolver',
    'connection',
    ['factory', 'engine'],
    'stream',
    'adapter',
    'internal',
  ],
  'packages/core/src/topology': [
    'replies',
    'state',
    'identity',
    'replicas',
    'master',
    'holds',
    'loss',
    'polling',
    'reporting',
  ],
  'packages/cli/src': [
    'terminal',
    'servers',
    'options',
    'snapshot',
    'temporary-settings',
    'diagnosis',
    'commands',
  ],
  'packages/cache-manager/src': [
    'layout',
    'redis',
    'journal',
    'recovery',
    'availability',
    'entries',
    'options',
    'backend',
    'keyv',
    'cache-manager',
  ],
};

interface Pattern {
  readonly regex?: string;
  readonly group?: readonly string[];
  readonly allowImportNames?: readonly string[];
  readonly message: string;
}

/** The harmless modules are the exceptions, so that a new module with a socket or a timer is restricted too. */
const impure = [
  'node:*',
  'node:*/*',
  '**/{clock,waiters,emitter}.ts',
  '**/{wire,sentinels,nodes,guard,standalone,event-loop,resolver,connection}/**',
  '!**/wire/resp/*',
];

const pureFolders: Readonly<Record<string, Pattern>> = {
  'packages/core/src/topology': {
    group: [...impure, '**/cross-copy.ts', '!**/wire/reached.ts'],
    message: 'topology/ is pure: it uses no clock, timer, socket or random number.',
  },
  'packages/core/src/engine': {
    group: [
      ...impure,
      '!node:{crypto,util}',
      '!**/wire/concat-unpooled.ts',
      '!**/connection/{in-flight-window,latency-tracker,reply-check,scan-cursors}.ts',
    ],
    allowImportNames: ['PollMark', 'RecentWrites'],
    message: 'engine/ has no clock, timer or socket: add an event, an effect or a fact.',
  },
};

function restrictImports(files: string, ...patterns: Pattern[]): OxlintOverride {
  return { files: [files], rules: { 'eslint/no-restricted-imports': ['error', { patterns }] } };
}

/** One override for each folder in `parent`. It repeats the parent's patterns, because only the last override counts. */
function orderedImports(parent: string, inherited: readonly Pattern[] = []): OxlintOverride[] {
  const order = importOrder[parent];
  if (!order) return [];
  const entries = readdirSync(join(import.meta.dirname, parent), { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  const unlisted = folders.find((folder) => !order.flat().includes(folder));
  if (unlisted) throw new Error(`Add ${parent}/${unlisted} to \`importOrder\` in oxlint.config.ts.`);
  return order.flatMap((step, at) =>
    [step].flat().flatMap((folder) => {
      const path = `${parent}/${folder}`;
      const allowed = new Set([folder, ...order.slice(0, at).flat()]);
      const regex = String.raw`\.\./(${folders.filter((one) => !allowed.has(one)).join('|')})/`;
      const message = 'A folder imports only those before it in `importOrder` of oxlint.config.ts.';
      const patterns = [...inherited, { regex, message }, pureFolders[path] ?? []].flat();
      return [restrictImports(`${path}/**`, ...patterns), ...orderedImports(path, patterns)];
    }),
  );
}

const otherCommand = 'No command imports another.';

export default defineConfig({
  plugins: ['eslint', 'typescript', 'unicorn', 'oxc', 'import', 'promise', 'node', 'vitest'],
  env: { node: true, es2026: true },
  categories: {
    correctness: 'error',
    suspicious: 'error',
    perf: 'error',
  },
  rules: {
    'typescript/no-explicit-any': 'error',
    'typescript/no-non-null-assertion': 'error',
    'typescript/no-floating-promises': 'error',
    'typescript/no-misused-promises': 'error',
    'typescript/no-unsafe-argument': 'error',
    'typescript/no-unsafe-assignment': 'error',
    'typescript/no-unsafe-call': 'error',
    'typescript/no-unsafe-member-access': 'error',
    'typescript/no-unsafe-return': 'error',
    'typescript/no-unsafe-function-type': 'error',
    'typescript/no-empty-object-type': 'error',
    'typescript/no-deprecated': 'error',
    'typescript/no-import-type-side-effects': 'error',
    'typescript/consistent-type-imports': ['error', { fixStyle: 'inline-type-imports' }],
    'typescript/only-throw-error': 'error',
    'typescript/prefer-promise-reject-errors': ['error', { allowThrowingUnknown: true }],
    'typescript/prefer-readonly': 'error',
    'typescript/prefer-ts-expect-error': 'error',
    'typescript/ban-ts-comment': 'error',
    'typescript/return-await': ['error', 'error-handling-correctness-only'],
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    'typescript/use-unknown-in-catch-callback-variable': 'error',
    'eslint/eqeqeq': 'error',
    'eslint/no-console': 'error',
    'eslint/no-sequences': ['error', { allowInParentheses: false }],
    'eslint/no-var': 'error',
    'eslint/prefer-const': 'error',
    'import/no-cycle': ['error', { ignoreTypes: true }],
    'import/no-default-export': 'error',
    'import/extensions': ['error', 'always', { ignorePackages: true }],
    'unicorn/prefer-node-protocol': 'error',
    'unicorn/no-process-exit': 'error',

    // The name of a method of ioredis.
    'eslint/no-underscore-dangle': ['error', { allow: ['_readyCheck'] }],
    // Some modules are imported for their side effects.
    'import/no-unassigned-import': 'off',
    // Some of Node's own modules are used through their default export.
    'import/no-named-as-default-member': 'off',
    // Retries and sequential steps await in loops on purpose.
    'eslint/no-await-in-loop': 'off',
    // TypeScript's noImplicitReturns checks the same, with type information.
    'typescript/consistent-return': 'off',
    // Replies are validated where they are parsed, and a type guard would repeat that.
    'typescript/no-unsafe-type-assertion': 'off',
    // Libraries accept plain objects for option classes, and our wrappers are typed as the class that they wrap.
    'typescript/no-unsafe-class-instance-assignment': 'off',
    // `void` discards the result in an arrow function.
    'typescript/no-meaningless-void-operator': 'off',
    // Small helpers are easier to read next to their use.
    'unicorn/consistent-function-scoping': 'off',
    // Titles of table tests come from the table.
    'vitest/valid-title': 'off',
    // A copy is iterated wherever a listener may add or remove listeners.
    'unicorn/no-useless-spread': 'off',
    'unicorn/no-array-sort': 'off',
    'oxc/no-map-spread': 'off',
  },
  overrides: [
    {
      files: ['{packages,apps,test}/*/src/**', 'apps/example/client/**'],
      rules: { 'import/no-cycle': ['error', { ignoreTypes: false }] },
    },
    {
      files: ['packages/*/src/**'],
      excludeFiles: ['packages/core/src/process-warning.ts'],
      rules: {
        'eslint/no-restricted-properties': [
          'error',
          {
            object: 'process',
            property: 'emitWarning',
            message: "Use core's process-warning.ts, which requires a code.",
          },
        ],
      },
    },
    {
      ...restrictImports('packages/core/src/*.ts', {
        regex: String.raw`^\./[\w-]+/`,
        message: 'Every folder of core imports the top-level files, so they must not import from a folder.',
      }),
      excludeFiles: ['packages/core/src/index.ts'],
    },
    ...['core', 'cli', 'cache-manager'].flatMap((name) => orderedImports(`packages/${name}/src`)),
    restrictImports('packages/cli/src/commands/*/*.ts', {
      regex: String.raw`^\.\./\w|/commands/`,
      message: otherCommand,
    }),
    restrictImports('packages/cli/src/commands/*/*/*.ts', {
      regex: String.raw`^\.\./\.\./\w|/commands/`,
      message: otherCommand,
    }),
    {
      // A test may check what a later folder makes of the result.
      files: ['packages/{cli,cache-manager}/src/**/*.test.ts'],
      excludeFiles: ['packages/cli/src/commands/**'],
      rules: { 'eslint/no-restricted-imports': 'off' },
    },
    {
      // Decisions depend only on their arguments, which include the time.
      files: Object.keys(pureFolders).map((folder) => `${folder}/**`),
      rules: {
        'eslint/no-restricted-globals': [
          'error',
          'queueMicrotask',
          'setTimeout',
          'setInterval',
          'setImmediate',
          'Promise',
          'AbortSignal',
          'crypto',
          'globalThis',
          'Date',
          'performance',
          'process',
        ],
        'eslint/no-restricted-properties': ['error', { object: 'Math', property: 'random' }],
      },
    },
    {
      files: ['*.config.ts', 'test/support/*-reporter.ts'],
      rules: { 'import/no-default-export': 'off' },
    },
    {
      // Plain JavaScript has only inferred types.
      files: ['**/*.mjs', '**/*.cjs'],
      rules: {
        'typescript/no-unsafe-argument': 'off',
        'typescript/no-unsafe-assignment': 'off',
        'typescript/no-unsafe-call': 'off',
        'typescript/no-unsafe-member-access': 'off',
        'typescript/no-unsafe-return': 'off',
        'typescript/restrict-template-expressions': 'off',
      },
    },
    {
      // Nest modules are empty classes.
      files: ['apps/{example,nestjs-service}/src/**'],
      rules: { 'typescript/no-extraneous-class': 'off' },
    },
    {
      // With `emitDecoratorMetadata`, Nest injects by a parameter's type, so that class must be imported as a value.
      files: ['apps/nestjs-service/src/**'],
      rules: { 'typescript/consistent-type-imports': 'off' },
    },
    {
      files: ['apps/**', 'scripts/**', 'test/{explorer,install,integration,manual}/**', 'packages/cli/**'],
      rules: { 'eslint/no-console': 'off', 'unicorn/no-process-exit': 'off' },
    },
  ],
  ignorePatterns: ['**/dist/**'],
});
