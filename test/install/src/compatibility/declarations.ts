import { join } from 'node:path';
import { root } from '../docs.ts';
import { TempProject } from '../temp-project.ts';
import { manifests, peerRanges, runProgram, tarballOf } from './peers.ts';

/** Checks every public entry point with `declaration: true`. Under pnpm, a project cannot name the types of our dependencies. */
export async function expectDeclarations(): Promise<void> {
  const libraries = manifests.filter(({ name }) => name.startsWith('@switchmaster/'));
  const entries = libraries
    .flatMap(({ name, exports }) => Object.keys(exports).map((path) => name + path.slice(1)))
    .filter((entry) => !/\/(package\.json|internal)\b/.test(entry));
  await using project = await TempProject.create([
    ...libraries.map((library) => `${library.name}@file:${join(root, 'tarballs', tarballOf(library))}`),
    ...[...peerRanges].map(([name, range]) => `${name}@${range}`),
    '@types/node@26',
    'rxjs@7',
    // TypeScript 7 has no compiler API.
    'typescript@6',
  ]);
  await project.shell('pnpm install --ignore-scripts');
  await project.write('entries.json', JSON.stringify(entries));
  await runProgram(project, 'declarations.mjs');
}
