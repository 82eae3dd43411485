import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../docs.ts';
import { expectLine } from '../expect.ts';
import { TempProject } from '../temp-project.ts';

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly peerDependencies?: Readonly<Record<string, string>>;
}

const manifests = readdirSync(join(root, 'packages')).map(
  (folder) => JSON.parse(readFileSync(join(root, 'packages', folder, 'package.json'), 'utf8')) as Manifest,
);

export async function installTarballs(project: TempProject): Promise<void> {
  const files = manifests.map(
    ({ name, version }) => `${name.replace('@', '').replace('/', '-')}-${version}.tgz`,
  );
  // The other libraries need not accept each other: `pnpm check:install` tests our own ranges with npm's resolver.
  await project.shell(`npm install --legacy-peer-deps "$SWITCHMASTER"/tarballs/{${files.join(',')}}`);
}

/** Runs every library through connect, failover and close, at one end of its peer range. */
export async function expectPeers(end: 'lowest' | 'newest'): Promise<void> {
  const peers = manifests
    .flatMap(({ peerDependencies = {} }) => Object.entries(peerDependencies))
    .filter(([name]) => !name.startsWith('@switchmaster/'))
    .map(([name, range]) => `${name}@${end === 'lowest' ? lowestOf(range) : range}`);
  await using project = await TempProject.create([...peers, 'reflect-metadata@0.1', 'rxjs@7']);
  await installTarballs(project);
  const program = readFileSync(join(root, 'apps/install/programs/peers.mjs'), 'utf8');
  expectLine(await project.runFile('peers.mjs', program), 'all closed');
}

/** The first version of a range such as `^5.0.0 || ^6.0.0` or `>=14 <16`. */
function lowestOf(range: string): string {
  const [major = '0', minor = '0', patch = '0'] = /[\d.]+/.exec(range)?.[0].split('.') ?? [];
  return `${major}.${minor}.${patch}`;
}
