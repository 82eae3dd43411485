// pnpm release:try: makes the next release of the last commit in a copy, publishes it to a registry on this machine, and
// installs each package from there, as its README says.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { startCluster } from '@switchmaster/testing';
import { expectExamples, expectLine } from './expect.ts';
import { Folder } from './folder.ts';
import { withInstallLines } from './install-lines.ts';
import { guides, root } from './pages.ts';
import { Registry } from './registry.ts';
import { run } from './run.ts';

await using workshop = await Folder.make();
await using registry = await Registry.start(workshop.path);

const copy = join(workshop.path, 'copy');
await run('git', ['clone', '--quiet', root, copy], workshop.path);
await registry.useIn(copy);
// A registry in the environment would override the one of the folder.
const publishing = { npm_config_registry: registry.url };
for (const step of ['install', 'run version', 'run release']) {
  await run('npx', ['--yes', 'pnpm@12', ...step.split(' ')], copy, publishing);
}
const { version } = JSON.parse(await readFile(join(copy, 'packages/core/package.json'), 'utf8')) as {
  version: string;
};
console.log(`published: ${version}`);

await using cluster = await startCluster({ replicas: 1 });
for (const guide of guides()) {
  await using folder = await Folder.make(guide.dependencies);
  await registry.useIn(folder.path);
  await folder.type(withInstallLines(guide.install, { published: true, version }));
  await expectExamples(folder, guide, cluster);
  console.log(`ok: ${guide.page}`);
}

await using folder = await Folder.make();
await registry.useIn(folder.path);
await folder.type('npm install switchmaster');
expectLine(await folder.type('node_modules/.bin/switchmaster --version'), version);
console.log('ok: the command line');
