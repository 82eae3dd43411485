import { readdirSync, readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { parseExamples, type Example } from '@switchmaster/test-support/examples';
import { startCluster } from '@switchmaster/testing';
import type { Checks } from '../checks.ts';
import { root } from '../docs.ts';
import { expectExamples } from '../expect.ts';
import { TempProject } from '../temp-project.ts';
import { installTarballs, runProgram } from './peers.ts';

const frozen = join(root, 'apps/install/released');

/** The master names that the examples use. */
const names = ['mymaster', 'orders', 'carts', 'jobs'];

/** The names that each entry point exports, separated by spaces. */
type ExportLists = Readonly<Record<string, { readonly values: string; readonly types: string }>>;

interface Release {
  readonly commit: string;
  readonly exports: ExportLists;
  readonly examples: readonly Example[];
}

export async function checkFrozen(checks: Checks): Promise<void> {
  const releases = readReleases();
  await using project = await TempProject.create();
  let installed: Promise<void> | undefined;
  const check = (name: string, work: () => Promise<unknown>): Promise<void> =>
    checks.run(`frozen ${name}`, async () => {
      await (installed ??= install(project));
      await work();
    });

  await check('exports', () => project.runFile('exports.mjs', valueImports(releases)));
  await check('types', () => expectTypes(project, releases));
  for (const { commit, examples } of releases) {
    await check(`examples of ${commit}`, async () => {
      await using cluster = await startCluster({ names, replicas: 1, sentinels: 1, downAfterMs: 5000 });
      const withOutput = examples.filter(({ expectedOutput }) => expectedOutput.length > 0);
      await expectExamples(project, { examples: withOutput }, cluster);
    });
  }
  for (const file of readdirSync(join(frozen, 'programs')).filter((name) => name !== 'support.mjs'))
    await check(`programs: ${file}`, () => project.shell(`node programs/${file}`));
  // The ends of the peer range cover only Nest 10 and 12.
  await check('Nest 11', () => runProgram(project, 'nest-modules.mjs'));
}

function readReleases(): Release[] {
  const commits = readdirSync(frozen).filter((name) => /^[\da-f]{7,}$/.test(name));
  return commits.map((commit) => ({
    commit,
    exports: JSON.parse(readFileSync(join(frozen, commit, 'exports.json'), 'utf8')) as ExportLists,
    examples: parseExamples(readFileSync(join(frozen, commit, 'examples.md'), 'utf8')),
  }));
}

async function install(project: TempProject): Promise<void> {
  await cp(frozen, project.path, { recursive: true });
  await installTarballs(project);
}

const namesIn = (list: string): string[] => list.split(' ').filter(Boolean);

/** A program that throws if an entry point or a value is missing, in either module format. */
function valueImports(releases: readonly Release[]): string {
  const values = releases.flatMap(({ exports }) =>
    Object.entries(exports).map(([entry, lists]) => [entry, namesIn(lists.values)]),
  );
  return `
    import { deepEqual } from 'node:assert/strict';
    import { createRequire } from 'node:module';

    for (const [entry, names] of ${JSON.stringify(values)}) {
      for (const loaded of [await import(entry), createRequire(import.meta.url)(entry)])
        deepEqual({ entry, missing: names.filter((name) => loaded[name] === undefined) }, { entry, missing: [] });
    }
  `;
}

/** Compiles the type tests, the examples, and an import of every exported name. */
async function expectTypes(project: TempProject, releases: readonly Release[]): Promise<void> {
  for (const { commit, exports, examples } of releases) {
    for (const [index, [entry, { values, types }]] of Object.entries(exports).entries()) {
      const list = namesIn(`${values} ${types}`).join(', ');
      await project.write(`${commit}/exports-${index}.mts`, `export type { ${list} } from '${entry}';`);
    }
    for (const { heading, code } of examples)
      await project.write(`${commit}/${heading.replaceAll(/\W+/g, '-')}.mts`, code);
  }
  await project.shell(`node '${join(root, 'node_modules/typescript/bin/tsc')}'`);
}
