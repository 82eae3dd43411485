// Bundles the application and the CLI with the packages of the working tree or of a commit. The application itself and
// all third-party libraries come from the working tree, so that two releases differ only in switchmaster's code.

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Rolldown } from 'tsdown';

export interface Release {
  readonly name: string;
  /** The paths of the bundles, which are removed when this process exits. */
  readonly application: string;
  readonly cli: string;
}

/** The name of the working tree's release. */
export const current = 'current';

const root = resolve(import.meta.dirname, '../../../..');
const cache = join(root, 'node_modules/.cache/switchmaster-releases');
const condition = '@switchmaster/source';

/** @param commit Default: the working tree, which needs no git history. */
export async function buildRelease(commit?: string): Promise<Release> {
  const sources = commit === undefined ? root : checkOut(commit);
  const dir = mkdtempSync(join(tmpdir(), 'switchmaster-bundle-'));
  process.once('exit', () => rmSync(dir, { recursive: true, force: true }));
  const bundle = async (name: string, input: string): Promise<string> => {
    await Rolldown.build({
      input,
      platform: 'node',
      tsconfig: join(root, 'tsconfig.base.json'),
      transform: { target: 'node26' },
      resolve: { conditionNames: [condition, 'node', 'import'] },
      checks: { bundlerTimings: false },
      plugins: [packagesFrom(sources)],
      output: { dir, entryFileNames: `${name}.mjs`, chunkFileNames: `${name}-[hash].mjs` },
    });
    return join(dir, `${name}.mjs`);
  };
  return {
    name: commit ?? current,
    application: await bundle('application', join(import.meta.dirname, 'application-main.ts')),
    cli: await bundle('cli', join(sources, 'packages/cli/src/bin.ts')),
  };
}

/** Extracts the packages of a commit into the cache, once. */
function checkOut(commit: string): string {
  const found = spawnSync('git', ['rev-parse', '--verify', '--end-of-options', `${commit}^{commit}`], {
    cwd: root,
    encoding: 'utf8',
  });
  if (found.status !== 0)
    throw new Error(`This clone has no commit '${commit}'. If it is shallow, run "git fetch --unshallow".`);
  const hash = found.stdout.trim();
  const folder = join(cache, hash);
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  const partial = mkdtempSync(`${folder}-`);
  const input = execFileSync('git', ['archive', hash, 'packages'], { cwd: root, maxBuffer: Infinity });
  execFileSync('tar', ['-xf', '-', '-C', partial], { input });
  renameSync(partial, folder);
  return folder;
}

function packagesFrom(sources: string): Rolldown.Plugin {
  const inWorkingTree = (path: string): string => path.replace(sources, root);
  return {
    name: 'packages-from',
    resolveId: {
      filter: { id: /^[@a-z]/ },
      async handler(id, importer = '') {
        if (isBuiltin(id)) return null;
        const [, name, subpath = ''] = /^@switchmaster\/([^/]+)(.*)/.exec(id) ?? [];
        if (name) return entryPoint(join(name === 'testing' ? root : sources, 'packages', name), subpath);
        const library = await this.resolve(id, inWorkingTree(importer));
        if (!library) throw new Error(`${importer} imports ${id}, which the working tree has not installed.`);
        return { id: library.id, external: 'absolute' };
      },
    },
    // The packages also find libraries and files relative to their own location.
    transform: {
      filter: { code: 'import.meta.url' },
      handler: (code, path) =>
        code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(inWorkingTree(path)))),
    },
  };
}

function entryPoint(folder: string, subpath: string): string {
  const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
    exports: Record<string, Record<string, string>>;
  };
  const file = exports[`.${subpath}`]?.[condition];
  if (file === undefined) throw new Error(`${folder} does not export ".${subpath}".`);
  return join(folder, file);
}
