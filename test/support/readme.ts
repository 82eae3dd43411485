/*
 * Runs the examples of a README against a real deployment, so that they stay correct.
 *
 * - Each `ts` code block is a complete module that exits by itself.
 * - `['s1:26379', 's2:26379', 's3:26379']` or `['127.0.0.1:26379']` is replaced with the addresses of the test's sentinels.
 * - `console.log(…); // text` means that the example must print `text`.
 * - No example may cause a warning from switchmaster, except about an outage.
 */
import { execFile } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';
import { afterAll, expect, onTestFinished, TestRunner, vi } from 'vitest';
import { withSentinels, type Example } from './examples.ts';

export { joinFiles, parseExamples, type Example } from './examples.ts';

const root: string = fileURLToPath(new URL('../..', import.meta.url));

interface Manifest {
  readonly name: string;
  readonly exports: Readonly<Record<string, { readonly '@switchmaster/source'?: string }>>;
}

/** The source file of each entry point of our packages, by import specifier. */
const sourceEntries: ReadonlyMap<string, string> = new Map(
  readdirSync(join(root, 'packages')).flatMap((folder) => {
    const base = join(root, 'packages', folder);
    const { name, exports } = JSON.parse(readFileSync(join(base, 'package.json'), 'utf8')) as Manifest;
    return Object.entries(exports).flatMap(([subpath, { '@switchmaster/source': source }]) =>
      source ? [[name + subpath.slice(1), join(base, source)] as const] : [],
    );
  }),
);

export interface RunOptions {
  /** `import.meta.url` of the test: imports are resolved from there. */
  readonly from: string;
  /** Paths of other `package.json` files from which to resolve the remaining imports. */
  readonly alsoFrom?: readonly string[];
  /** The folder to run the example in, if its compiler options matter. Default: a temporary folder. */
  readonly inside?: string;
  readonly sentinels: readonly { readonly host: string; readonly port: number }[];
  /** Code to append, such as an `export` of a client that the test then uses. */
  readonly append?: string;
  /** Code to remove, such as the `close()` of a client that the test then uses. */
  readonly without?: string;
}

export interface ExampleResult {
  /** One line for each `console.log()`. */
  readonly output: readonly string[];
  readonly exports: Readonly<Record<string, unknown>>;
}

/** Runs an example to completion. Rejects if the example throws. */
export async function runExample({ code }: Example, options: RunOptions): Promise<ExampleResult> {
  const { from, alsoFrom = [], inside, sentinels, append = '', without = '' } = options;
  if (!code.includes(without)) throw new Error(`The example does not contain ${JSON.stringify(without)}`);
  const source = withSentinels(`${code.replace(without, '')}\n${append}`, sentinels).replaceAll(
    /(?<=\bfrom )'(.*)'/g,
    (_, name: string) => `'${resolveImport(name, [from, ...alsoFrom])}'`,
  );
  forbidWarnings();
  return await withTempFolder(inside, async (folder) => {
    const file = join(folder, 'example.ts');
    await writeFile(file, source);
    const log = vi.spyOn(console, 'log').mockImplementation(() => {});
    try {
      const exports = (await import(file)) as Record<string, unknown>;
      return {
        output: log.mock.calls.map((values: unknown[]) => values.map(formatValue).join(' ')),
        exports,
      };
    } finally {
      log.mockRestore();
    }
  });
}

/** These report on the servers, which some tests stop and a busy machine can delay. */
const outageCodes = new Set(['SWITCHMASTER_WAITING', 'SWITCHMASTER_CACHE_UNAVAILABLE']);

/** Listens until the end of the test or suite, because a Nest module reads its options only when a test starts it. */
function forbidWarnings(): void {
  const warnings: string[] = [];
  const record = ({ name, code = '', message }: NodeJS.ErrnoException): void => {
    if (name === 'SwitchmasterWarning' && !outageCodes.has(code)) warnings.push(message);
  };
  process.on('warning', record);
  const atEnd = TestRunner.getCurrentTest() ? onTestFinished : afterAll;
  atEnd(async () => {
    // Node.js emits a warning in the next tick.
    await new Promise((resolve) => process.nextTick(resolve));
    process.off('warning', record);
    expect(warnings, 'the warnings of an example').toEqual([]);
  });
}

/** Type-checks the examples in strict mode and returns the compiler's errors, or an empty string. */
export async function typeErrors(
  examples: readonly Example[],
  { from }: { readonly from: string },
): Promise<string> {
  return await withTempFolder(undefined, async (folder) => {
    await Promise.all(examples.map(({ code }, index) => writeFile(join(folder, `${index}.ts`), code)));
    await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
    const modules = nearestModules(from);
    // Packages without `exports` resolve only through a folder named `node_modules`.
    await symlink(modules, join(folder, 'node_modules'));
    await writeFile(
      join(folder, 'tsconfig.json'),
      JSON.stringify({
        extends: join(root, 'tsconfig.base.json'),
        compilerOptions: {
          noUnusedLocals: false,
          isolatedDeclarations: false,
          declaration: false,
          declarationMap: false,
          typeRoots: [join(root, 'node_modules/@types')],
          paths: {
            ...Object.fromEntries([...sourceEntries].map(([name, path]) => [name, [path]])),
            '*': [join(modules, '*'), join(root, 'node_modules/*')],
          },
        },
        files: examples.map((_, index) => `${index}.ts`),
      }),
    );
    const compiler = createRequire(import.meta.url)
      .resolve('typescript/package.json')
      .replace('package.json', 'bin/tsc');
    return await new Promise<string>((resolve) => {
      execFile(process.execPath, [compiler, '--project', folder], (error, stdout) =>
        resolve(error ? stdout || error.message : ''),
      );
    });
  });
}

/** The `node_modules` of the package that contains this file. */
function nearestModules(file: string): string {
  const folders = createRequire(file).resolve.paths('vitest') ?? [];
  return folders.find((folder) => existsSync(folder)) ?? join(root, 'node_modules');
}

/** Resolves an import to an absolute path. Our own packages resolve to their sources. */
function resolveImport(name: string, from: readonly string[]): string {
  const source = sourceEntries.get(name);
  if (source) return source;
  const found = from.flatMap((base) => {
    try {
      return [createRequire(base).resolve(name)];
    } catch {
      return [];
    }
  });
  return found[0] ?? name;
}

function formatValue(value: unknown): string {
  return typeof value === 'string' ? value : inspect(value);
}

async function withTempFolder<T>(
  parent: string | undefined,
  use: (folder: string) => Promise<T>,
): Promise<T> {
  const folder = await mkdtemp(join(parent ?? tmpdir(), 'switchmaster-readme-'));
  try {
    return await use(folder);
  } finally {
    await rm(folder, { recursive: true });
  }
}
