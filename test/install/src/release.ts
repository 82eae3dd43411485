// `pnpm release:try` rehearses the release procedure of CONTRIBUTING.md in a clone of HEAD. It publishes to a local
// registry, and installs each package from there as its README describes.

import { deepEqual, equal, match, rejects } from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { startCluster } from '@switchmaster/testing';
import { manifests } from './compatibility/peers.ts';
import { guides, root, version as currentVersion } from './docs.ts';
import { expectExamples, expectLine } from './expect.ts';
import { withInstallLines } from './install-lines.ts';
import { Registry } from './registry.ts';
import { run } from './run.ts';
import { TempProject } from './temp-project.ts';

const repository = { type: 'git', url: 'git+https://example.invalid/switchmaster.git' };

await using scratch = await TempProject.create();
await using registry = await Registry.start(scratch.path);
const clone = join(scratch.path, 'copy');
const inClone = (script: string, env: NodeJS.ProcessEnv = {}): Promise<string> =>
  run('bash', ['-ec', script], clone, env);

await run('git', ['clone', '--quiet', root, clone], scratch.path);
await inClone('git config user.name rehearsal; git config user.email rehearsal@example.invalid');
await inClone('pnpm install --prefer-offline');
const version = await setVersion();
await publish();
console.log(`published: ${version}`);
await expectGuides();
await expectCli();

async function readJson(path: string): Promise<Record<string, unknown>> {
  return JSON.parse(await readFile(path, 'utf8')) as Record<string, unknown>;
}

async function setVersion(): Promise<string> {
  const path = join(clone, 'package.json');
  const manifest = await readJson(path);
  // Like a manual edit, this leaves the file unformatted.
  const edit = (fields: object): Promise<void> => writeFile(path, JSON.stringify({ ...manifest, ...fields }));
  await edit({ published: true, repository: undefined });
  await rejects(inClone('node scripts/release/check-release.mjs'), /Set `repository`/);
  await edit({ published: true, repository });
  await inClone('pnpm install-lines; pnpm format:check');

  // Between releases there may be no changeset, and `changeset version` would then do nothing.
  if (currentVersion !== '0.0.0')
    await writeFile(
      join(clone, '.changeset/rehearsal.md'),
      "---\n'switchmaster': patch\n---\n\nA rehearsal.\n",
    );
  await inClone('pnpm run version; git add --all; git commit --quiet --message "Set the version"');
  const next = String((await readJson(join(clone, 'packages/core/package.json')))['version']);
  if (currentVersion === '0.0.0') equal(next, '0.1.0');
  expectLine(await readFile(join(clone, 'packages/core/CHANGELOG.md'), 'utf8'), `## ${next}`);
  equal((await readJson(path))['version'], next);
  const readme = await readFile(join(clone, 'README.md'), 'utf8');
  match(readme, /^npm install @switchmaster\//m);
  expectLine(readme, 'git clone https://example.invalid/switchmaster.git');
  return next;
}

async function publish(): Promise<void> {
  await registry.useIn(clone, 'all');
  // Whatever this machine's configuration says, nothing may be published elsewhere.
  for (const tool of ['npm', 'pnpm']) {
    for (const key of ['registry', '@switchmaster:registry'])
      equal(
        (await inClone(`${tool} config get ${key} 2>/dev/null`, registry.environment)).trim(),
        registry.url,
      );
  }
  // pnpm asks for the second factor only in a terminal, which `script` provides.
  const release = "script --quiet --return --command 'pnpm run release' /dev/null";
  match(await inClone(release, registry.environment), /\/-\/auth/);
  const tags = await inClone('git tag --points-at HEAD');
  for (const { name } of manifests) {
    expectLine(tags, `${name}@${version}`);
    equal((await fetch(`${registry.url}${name}/${version}`)).status, 200, `${name} was not published`);
  }
  // After an interruption, the command is run again, and must skip what is published.
  await inClone('pnpm run release', registry.environment);
  equal(await inClone("git status --porcelain -- '*.md'"), '');
  const view = await inClone('npm view @switchmaster/proxy --json 2>/dev/null', registry.environment);
  // npm 12 prints an array, and earlier versions print an object.
  const [published = {}] = [JSON.parse(view)].flat() as Record<string, unknown>[];
  deepEqual(published['peerDependencies'], { '@switchmaster/core': version });
  deepEqual(published['repository'], { ...repository, directory: 'packages/proxy' });
}

async function expectGuides(): Promise<void> {
  await using cluster = await startCluster({ replicas: 1, downAfterMs: 5000 });
  for (const guide of guides()) {
    await using project = await TempProject.create(guide.dependencies);
    await registry.useIn(project.path, 'scoped');
    await project.shell(withInstallLines(guide.install, { published: true, version }));
    await expectExamples(project, guide, cluster);
    console.log(`ok: ${guide.page}`);
  }
}

async function expectCli(): Promise<void> {
  await using project = await TempProject.create();
  await project.shell('npm install switchmaster', registry.environment);
  expectLine(await project.shell('node_modules/.bin/switchmaster --version'), version);
  const readme = await readFile(join(project.path, 'node_modules/switchmaster/README.md'), 'utf8');
  match(readme, /\]\(https:\/\/example\.invalid\/switchmaster\/blob\/HEAD\/docs\//);
  console.log('ok: the CLI');
}
