import { readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../docs.ts';
import { expectLine } from '../expect.ts';
import { run } from '../run.ts';
import { TempProject } from '../temp-project.ts';

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly exports: object;
  readonly peerDependencies?: Readonly<Record<string, string>>;
}

export const manifests: readonly Manifest[] = readdirSync(join(root, 'packages')).map(
  (folder) => JSON.parse(readFileSync(join(root, 'packages', folder, 'package.json'), 'utf8')) as Manifest,
);

export const peerRanges: ReadonlyMap<string, string> = new Map(
  manifests
    .flatMap(({ peerDependencies = {} }) => Object.entries(peerDependencies))
    .filter(([name]) => !name.startsWith('@switchmaster/')),
);

export function tarballOf({ name, version }: Manifest): string {
  return `${name.replace('@', '').replace('/', '-')}-${version}.tgz`;
}

export async function installTarballs(project: TempProject): Promise<void> {
  const files = manifests.map(tarballOf);
  // The other libraries need not accept each other: `pnpm check:install` tests our own ranges with npm's resolver.
  await project.shell(`npm install --legacy-peer-deps "$SWITCHMASTER"/tarballs/{${files.join(',')}}`);
}

/** Runs every library through connect, failover and close, and the cache through its contract, at one end of its peer range. */
export async function expectPeers(end: 'lowest' | 'newest'): Promise<void> {
  const peers: string[] = [];
  for (const [name, range] of peerRanges)
    peers.push(`${name}@${end === 'lowest' ? await lowestOf(name, range) : range}`);
  peers.push(`@nestjs/cache-manager@${end === 'lowest' ? 2 : 12}`);
  await using project = await TempProject.create([...peers, 'reflect-metadata@0.1', 'rxjs@7']);
  await installTarballs(project);
  expectLine(await runProgram(project, 'peers.mjs'), 'all closed');
  await runProgram(project, 'cache-contract.mjs');
  await runProgram(project, 'nest-modules.mjs');
}

export async function runProgram(project: TempProject, name: string): Promise<string> {
  return await project.runFile(name, readFileSync(join(root, 'test/install/programs', name), 'utf8'));
}

/** The lowest published version in a range. The range's own lower bound need not exist. */
async function lowestOf(name: string, range: string): Promise<string> {
  const output = await run(
    'npm',
    ['view', `${name}@${range}`, 'version', '--json', '--prefer-offline'],
    tmpdir(),
  );
  const versions = output.match(/(?<=")\d+\.\d+\.\d+(?=")/g) ?? [];
  const [lowest] = versions.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  if (lowest === undefined) throw new Error(`No version of ${name} matches ${range}.`);
  return lowest;
}
