import { mkdtemp } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Rolldown } from 'tsdown';
import { inject } from 'vitest';

declare module 'vitest' {
  interface ProvidedContext {
    /** From bundle-folder.ts. */
    bundleFolder: string;
  }
}

const root: string = fileURLToPath(new URL('../..', import.meta.url));

/**
 * Bundles a program of this repository into plain JavaScript, which loads six times faster than the sources. The bundle
 * is removed at the end of the run.
 *
 * @param source Path from the repository root, such as `packages/cli/src/bin.ts`.
 * @returns the path of the bundle
 */
export async function bundleProgram(source: string): Promise<string> {
  const folder = await mkdtemp(join(inject('bundleFolder'), 'program-'));
  await Rolldown.build({
    input: join(root, source),
    platform: 'node',
    tsconfig: true,
    transform: { target: 'node26' },
    resolve: { conditionNames: ['@switchmaster/source', 'node', 'import'] },
    external: (id, _, isResolved) => isResolved && id.includes('/node_modules/'),
    plugins: [keepImportMetaUrl],
    output: { dir: folder, entryFileNames: 'program.mjs', chunkFileNames: '[name]-[hash].mjs' },
  });
  return join(folder, 'program.mjs');
}

/** Preserves each module's `import.meta.url`, and also bundles the programs that a module spawns by URL. */
const keepImportMetaUrl: Rolldown.Plugin = {
  name: 'keep-import-meta-url',
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, path) {
      const here = JSON.stringify(pathToFileURL(path).href);
      const urls = /new URL\('([^']+)\.ts', import\.meta\.url\)|import\.meta\.url/g;
      return code.replaceAll(urls, (_, other?: string) => {
        if (other === undefined) return here;
        const fileName = `${basename(other)}.mjs`;
        this.emitFile({ type: 'chunk', id: join(dirname(path), `${other}.ts`), fileName });
        return `new URL('${fileName}', import.meta.url)`;
      });
    },
  },
};
