// pnpm check:install [text…]: types the lines of the pages into a shell, in fresh folders. Needs `pnpm pack:all`.
// With texts, only the attempts whose names contain one of them are made.

import { equal, ok } from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { withSentinels } from '@switchmaster/test-support/examples';
import { startCluster } from '@switchmaster/testing';
import { bundlers } from './bundles.ts';
import {
  buildOf,
  commandOfContainer,
  commandOfSidecar,
  commandOfUnit,
  expectRights,
  expectService,
  installGlobally,
  onThisHost,
} from './command-line.ts';
import { expectExamples, expectLine } from './expect.ts';
import { Folder } from './folder.ts';
import { fromTarballs, guides, quote, read } from './pages.ts';
import { expectPods } from './pods.ts';
import { caching, following, pinging, unchanged, withoutPeers } from './programs.ts';

const wanted = process.argv.slice(2);
const allNames: string[] = [];

// Installations keep the machine busy, and the sentinels must not take a slow master for dead.
await using cluster = await startCluster({ replicas: 1, downAfterMs: 5000 });
const here = (code: string): string => withSentinels(code, cluster.sentinels);

const bundled: Readonly<Record<string, string>> = {
  'packages/ioredis/README.md': pinging,
  'packages/cache-manager/README.md': caching,
};

// The pods mostly wait for their replicas, so they run beside the next attempts. Only Linux has their addresses.
const pods = process.platform === 'linux' ? attempt('the Kubernetes manifest', expectPods) : undefined;

await attempt('the command line: the proxy, the systemd units, and rights', async () => {
  await using folder = await Folder.make();
  await installGlobally(folder, quote('packages/cli/README.md', /^npm install .*/m));
  await expectService(folder, quote('docs/proxy.md', /^switchmaster proxy .*/m), cluster);
  for (const name of ['proxy', 'guard']) {
    await expectService(folder, commandOfUnit(`docs/${name}/switchmaster-${name}.service`), cluster);
  }
  await expectRights(folder, cluster);
});

await attempt('the container files, and the sidecar', async () => {
  await using folder = await Folder.make();
  const [proxy, guard] = ['docs/proxy/Containerfile', 'docs/guard/Containerfile'];
  equal(buildOf(guard), buildOf(proxy), 'one installation stands for both images');
  await installGlobally(folder, buildOf(proxy));
  for (const file of [proxy, guard]) await expectService(folder, commandOfContainer(file), cluster);
  await expectService(folder, commandOfSidecar('docs/kubernetes.md', proxy), cluster);
});
await pods;

for (const install of ['npm install', 'pnpm add']) {
  for (const { adapter, library, code } of unchanged) {
    await attempt(`${install}: the flag for ${adapter}`, async () => {
      await using folder = await Folder.make([library]);
      await folder.write('app.js', here(code));
      const lines = quote('README.md', /^npm install .*\nnode --require .*/m);
      const output = await folder.type(lines.replace('npm install', install).replaceAll('ioredis', adapter));
      for (const text of ["follows the master 'mymaster'", 'PONG']) expectLine(output, text);
    });
  }
  for (const guide of guides()) {
    await attempt(`${install}: ${guide.page}`, async () => {
      await using folder = await Folder.make(guide.dependencies);
      const flags = install === 'pnpm add' ? (read(guide.page).match(/--allow-build=\w+/g) ?? []) : [];
      await folder.type([guide.install.replace('npm install', install), ...flags].join(' '));
      await expectExamples(folder, guide, cluster);
      const entry = bundled[guide.page];
      if (install === 'npm install' && entry) await expectBundles(folder, entry);
    });
  }
  await attempt(`${install}, from git: a client that follows a failover, and the doctor`, async () => {
    await using folder = await Folder.make();
    await folder.type(quote('docs/versions.md', new RegExp(`^${install}.* switchmaster@git.*`, 'm')));
    await expectDoctor(folder);
    expectLine(await folder.play('follow.mjs', here(following)), 'moved: value');
    if (install === 'npm install')
      await expectBundles(folder, pinging.replaceAll('@switchmaster/', 'switchmaster/'));
  });
}

await attempt('pnpm add, from git: packages by their paths', async () => {
  await using folder = await Folder.make();
  await folder.type(quote('docs/versions.md', /^pnpm add .*#path:.*/m));
  expectLine(await folder.play('ping.mjs', here(pinging)), 'PONG');
});

await attempt('pnpm add: the doctor', async () => {
  await using folder = await Folder.make();
  await folder.type(fromTarballs('npm install switchmaster').replace('npm install', 'pnpm add'));
  await expectDoctor(folder);
});

await attempt('npm install, without a client: messages name the package to install', async () => {
  await using folder = await Folder.make();
  const names = ['core', 'ioredis', 'node-redis', 'cache-manager', 'telemetry', 'nestjs'];
  await folder.type(
    fromTarballs(`npm install ${names.map((name) => `@switchmaster/${name}`).join(' ')} keyv@5`),
  );
  const output = await folder.play('missing.mjs', here(withoutPeers));
  for (const name of ['ioredis', '@switchmaster/node-redis redis']) expectLine(output, `npm install ${name}`);
  for (const name of [
    'redis',
    'prom-client',
    '@opentelemetry/api',
    '@nestjs/terminus',
    '@nestjs/microservices',
  ])
    expectLine(output, `Cannot find package '${name}'`);
});

for (const text of wanted) {
  ok(
    allNames.some((name) => name.includes(text)),
    `no attempt has '${text}' in its name`,
  );
}

async function expectDoctor(folder: Folder): Promise<void> {
  const doctor = onThisHost('node_modules/.bin/switchmaster doctor --sentinel s1:26379', cluster);
  await cluster.settled();
  // The doctor warns because all servers are on one machine.
  const report = await folder.type(`${doctor} --name mymaster --fail-on problem`);
  expectLine(report, cluster.name);
}

/** Bundles a program into one file, and runs the file without `node_modules`, as a cloud function does. */
async function expectBundles(folder: Folder, entry: string): Promise<void> {
  await folder.write('entry.mjs', here(entry));
  for (const [name, bundle] of Object.entries(bundlers)) {
    await bundle(folder.path, 'entry.mjs', name);
    await using alone = await Folder.make();
    expectLine(await alone.play(name, await readFile(join(folder.path, name), 'utf8')), 'bundled: PONG');
  }
}

async function attempt(name: string, work: () => Promise<void>): Promise<void> {
  allNames.push(name);
  if (wanted.length > 0 && !wanted.some((text) => name.includes(text))) return;
  const startedAt = performance.now();
  try {
    await work();
    console.log(`ok     ${name}, ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
  } catch (error) {
    process.exitCode = 1;
    console.log(`FAILED ${name}: ${(error as Error).message}`);
  }
}
