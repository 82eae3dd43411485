// `pnpm release:try` rehearses a release: it versions a clone of HEAD, publishes to a local registry, and
// installs each package from there as its README describes.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { startCluster } from '@switchmaster/testing';
import { expectExamples, expectLine } from './expect.ts';
import { TempProject } from './temp-project.ts';
import { withInstallLines } from './install-lines.ts';
import { guides, root } from './docs.ts';
import { Registry } from './registry.ts';
import { run } from './run.ts';

await using scratch = await TempProject.create();
await using registry = await Registry.start(scratch.path);

const clone = join(scratch.path, 'copy');
await run('git', ['clone', '--quiet', root, clone], scratch.path);
await registry.useIn(clone);
// Set explicitly, because an inherited `npm_config_registry` would override the clone's `.npmrc`.
const publishEnv = { npm_config_registry: registry.url };
for (const step of ['install', 'run version', 'run release']) {
  await run('npx', ['--yes', 'pnpm@12', ...step.split(' ')], clone, publishEnv);
}
const { version } = JSON.parse(await readFile(join(clone, 'packages/core/package.json'), 'utf8')) as {
  version: string;
};
console.log(`published: ${version}`);

await using cluster = await startCluster({ replicas: 1 });
for (const guide of guides()) {
  await using project = await TempProject.create(guide.dependencies);
  await registry.useIn(project.path);
  await project.shell(withInstallLines(guide.install, { published: true, version }));
  await expectExamples(project, guide, cluster);
  console.log(`ok: ${guide.page}`);
}

await using project = await TempProject.create();
await registry.useIn(project.path);
await project.shell('npm install switchmaster');
expectLine(await project.shell('node_modules/.bin/switchmaster --version'), version);
console.log('ok: the CLI');
