// `pnpm check:install [filter…]` runs the install commands and examples of the documentation in fresh
// projects. Run `pnpm pack:all` first. With filters, only checks whose name contains one of them run.

import { equal, ok } from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { withSentinels } from '@switchmaster/test-support/examples';
import { startCluster } from '@switchmaster/testing';
import { bundlers } from './bundlers.ts';
import { expectTagsAfterCrash } from './cacheable-check.ts';
import { Checks } from './checks.ts';
import {
  buildScriptOf,
  containerCommand,
  sidecarCommand,
  systemdCommand,
  expectDocumentedPermissions,
  expectService,
  installGlobally,
  withLocalAddresses,
} from './cli-checks.ts';
import { expectExamples, expectLine } from './expect.ts';
import { TempProject } from './temp-project.ts';
import { fromTarballs, guides, extract, readDoc } from './docs.ts';
import { expectPods } from './kubernetes-check.ts';
import { expectNestService } from './nest-service.ts';
import {
  cacheApp,
  failoverApp,
  legacyCacheApp,
  olderCacheApp,
  pingApp,
  tracedApps,
  unmodifiedApps,
  missingPeersApp,
} from './sample-apps.ts';
import { expectTraced } from './tracing.ts';
import { expectWithYarn } from './yarn-check.ts';

const checks = new Checks(process.argv.slice(2));
const check = checks.run;

// Installing loads the machine, so give the master longer before the sentinels mark it as down.
await using cluster = await startCluster({ replicas: 1, downAfterMs: 5000 });
const withClusterAddresses = (code: string): string => withSentinels(code, cluster.sentinels);

const bundleEntries: Readonly<Record<string, string>> = {
  'packages/ioredis/README.md': pingApp,
  'packages/cache-manager/README.md': cacheApp,
};

// This check mostly waits for replication, so it runs concurrently. Only Linux routes all of 127.0.0.0/8.
const pods = process.platform === 'linux' ? check('the Kubernetes manifest', expectPods) : undefined;

await check('the CLI: proxy, systemd units and ACL permissions', async () => {
  await using project = await TempProject.create();
  await installGlobally(project, extract('packages/cli/README.md', /^npm install .*/m));
  await expectService(project, extract('packages/proxy/README.md', /^switchmaster proxy .*/m), cluster);
  for (const name of ['proxy', 'guard']) {
    await expectService(project, systemdCommand(`docs/${name}/switchmaster-${name}.service`), cluster);
  }
  await expectDocumentedPermissions(project, cluster);
});

await check('the Containerfiles and the sidecar', async () => {
  await using project = await TempProject.create();
  const [proxy, guard] = ['docs/proxy/Containerfile', 'docs/guard/Containerfile'];
  equal(
    buildScriptOf(guard),
    buildScriptOf(proxy),
    'both images must be built the same way, because only one is tested',
  );
  await installGlobally(project, buildScriptOf(proxy));
  for (const file of [proxy, guard]) await expectService(project, containerCommand(file), cluster);
  await expectService(project, sidecarCommand('docs/reference/kubernetes.md', proxy), cluster);
});
await pods;

for (const { adapter, library, code } of unmodifiedApps) {
  await check(`a mounted preload hook for ${adapter}`, async () => {
    await using host = await TempProject.create();
    await using image = await TempProject.create([library]);
    const recipe = (part: RegExp): string =>
      extract('docs/reference/clients.md', part).replace('ioredis', adapter);
    await host.shell(`${recipe(/^npm install .*/m)}\nmv hook mounted`);
    await image.write('app.js', withClusterAddresses(code));
    const variable = recipe(/NODE_OPTIONS=".*"/).replace('/opt/hook', join(host.path, 'mounted'));
    const output = await image.shell(`npm install\n${variable} node app.js`);
    for (const text of ["follows the master 'mymaster'", 'PONG']) expectLine(output, text);
  });
}

for (const { adapter, library } of unmodifiedApps) {
  await check(`file tracing with ${adapter}`, async () => {
    await using project = await TempProject.create([library, 'keyv']);
    const names = ['core', adapter, 'cache-manager'].map((name) => `@switchmaster/${name}`);
    await project.shell(fromTarballs(`npm install ${names.join(' ')}`));
    await expectTraced(project, tracedApps(adapter).map(withClusterAddresses));
  });
}

for (const install of ['npm install', 'pnpm add']) {
  for (const { adapter, library, code } of unmodifiedApps) {
    await check(`${install}: the preload hook for ${adapter}`, async () => {
      await using project = await TempProject.create([library]);
      await project.write('app.js', withClusterAddresses(code));
      const script = extract('README.md', /^npm install .*\nnode --require .*/m);
      const output = await project.shell(script.replace('npm install', install));
      for (const text of ["follows the master 'mymaster'", 'PONG']) expectLine(output, text);
    });
  }
  for (const guide of guides()) {
    await check(`${install}: ${guide.page}`, async () => {
      await using project = await TempProject.create(guide.dependencies);
      const flags = install === 'pnpm add' ? (readDoc(guide.page).match(/--allow-build=\w+/g) ?? []) : [];
      await project.shell([guide.install.replace('npm install', install), ...flags].join(' '));
      await expectExamples(project, guide, cluster);
      const entry = bundleEntries[guide.page];
      if (install === 'npm install' && entry) await expectBundles(project, entry);
    });
  }
  await check(`${install}, from git: a client that follows a failover, and the doctor`, async () => {
    await using project = await TempProject.create();
    await project.shell(
      extract('docs/reference/versions.md', new RegExp(`^${install}.* switchmaster@git.*`, 'm')),
    );
    await expectDoctor(project);
    expectLine(await project.runFile('follow.mjs', withClusterAddresses(failoverApp)), 'moved: value');
    if (install === 'npm install')
      await expectBundles(project, pingApp.replaceAll('@switchmaster/', 'switchmaster/'));
  });
}

// Unlike npm and pnpm, Plug'n'Play resolves only the packages that a project names.
for (const guide of guides().filter(({ page }) => page in bundleEntries)) {
  await check(`yarn add: ${guide.page}`, () => expectWithYarn(guide, cluster));
}

await check('npm install: the Nest service', () => expectNestService('npm install', 'ioredis'));
await check('pnpm add: the Nest service', () => expectNestService('pnpm add', 'node-redis'));

// npm rejects a peer dependency conflict, where pnpm only warns. The checks above use the latest versions.
for (const [label, page, dependencies] of [
  ['Nest 10', 'nestjs', ['@nestjs/common@10', '@nestjs/core@10', 'reflect-metadata', 'rxjs']],
  ['Nest 11', 'nestjs', ['@nestjs/common@11', '@nestjs/core@11', 'reflect-metadata', 'rxjs']],
] as const) {
  await check(`supported majors: ${label}`, async () => {
    const guide = guides().find((candidate) => candidate.page === `packages/${page}/README.md`);
    ok(guide);
    await using project = await TempProject.create(dependencies);
    await project.shell(guide.install);
    await expectExamples(project, guide, cluster);
  });
}

// Without a `keyv` of its own, the application gets that of its cache-manager.
for (const dependencies of [
  ['cache-manager@7'],
  ['cache-manager@7', 'keyv@5'],
  ['cache-manager@6', 'keyv@6'],
]) {
  await check(`supported majors: ${dependencies.join(' and ')}`, async () => {
    await using project = await TempProject.create(dependencies);
    await project.shell(extract('packages/cache-manager/README.md', /^npm install .*/m).replace(' keyv', ''));
    expectLine(await project.runFile('older.mjs', withClusterAddresses(olderCacheApp)), 'cached: first');
  });
}

await check('supported majors: cache-manager 5', async () => {
  await using project = await TempProject.create(['cache-manager@5']);
  await project.shell(extract('packages/cache-manager/README.md', /^npm install .*/m));
  expectLine(await project.runFile('legacy.mjs', withClusterAddresses(legacyCacheApp)), 'cached: value');
});

await check("Cacheable's tags after a crash", expectTagsAfterCrash);

await check('pnpm add, from git: single packages by path', async () => {
  await using project = await TempProject.create();
  await project.shell(extract('docs/reference/versions.md', /^pnpm add .*#path:.*/m));
  expectLine(await project.runFile('ping.mjs', withClusterAddresses(pingApp)), 'PONG');
});

await check('pnpm add: the doctor', async () => {
  await using project = await TempProject.create();
  await project.shell(fromTarballs('npm install switchmaster').replace('npm install', 'pnpm add'));
  await expectDoctor(project);
});

await check('npm install, without a client: messages name the package to install', async () => {
  await using project = await TempProject.create();
  const names = ['core', 'ioredis', 'node-redis', 'cache-manager', 'telemetry', 'nestjs'];
  await project.shell(fromTarballs(`npm install ${names.map((name) => `@switchmaster/${name}`).join(' ')}`));
  const load = `node -e "import('@switchmaster/cache-manager').catch((error) => console.log(error.message))"`;
  expectLine(await project.shell(load), "Cannot find package 'keyv'");
  await project.shell('npm install keyv');
  const output = await project.runFile('missing.mjs', withClusterAddresses(missingPeersApp));
  for (const name of ['ioredis', '@switchmaster/node-redis redis']) expectLine(output, `npm install ${name}`);
  for (const name of ['redis', '@opentelemetry/api', '@nestjs/terminus', '@nestjs/microservices'])
    expectLine(output, `Cannot find package '${name}'`);
});

checks.assertFiltersMatched();

async function expectDoctor(project: TempProject): Promise<void> {
  const doctor = withLocalAddresses('node_modules/.bin/switchmaster doctor --sentinel s1:26379', cluster);
  await cluster.settled();
  // The doctor warns because all servers are on one machine.
  const report = await project.shell(`${doctor} --name mymaster --fail-on problem`);
  expectLine(report, cluster.name);
}

/** Bundles a program and runs the bundle without `node_modules`, as a serverless function would. */
async function expectBundles(project: TempProject, entry: string): Promise<void> {
  await project.write('entry.mjs', withClusterAddresses(entry));
  for (const [name, bundle] of Object.entries(bundlers)) {
    await bundle(project.path, 'entry.mjs', name);
    await using emptyProject = await TempProject.create();
    expectLine(
      await emptyProject.runFile(name, await readFile(join(project.path, name), 'utf8')),
      'bundled: PONG',
    );
  }
}
