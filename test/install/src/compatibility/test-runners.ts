import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { startCluster } from '@switchmaster/testing';
import { root } from '../docs.ts';
import { TempProject } from '../temp-project.ts';
import { installTarballs } from './peers.ts';

const dependencies = [
  'jest@30',
  'jest29@npm:jest@29',
  'vitest@4',
  '@nestjs/common@11',
  '@nestjs/core@11',
  '@nestjs/testing@11',
  '@valkey/valkey-glide@2',
  'cache-manager@7',
  'ioredis@6',
  'ioredis-mock@8',
  'redis@6',
  'reflect-metadata',
  'rxjs@7',
];

const jestFlags = '--runInBand --transform={} --cacheDirectory=cache';
const commands = {
  jest29: `jest29/bin/jest.js ${jestFlags}`,
  jest30: `jest/bin/jest.js ${jestFlags}`,
  vitest: 'vitest/vitest.mjs run --globals fake-timers test-kit',
};

/** Runs the tests of mocks, fake timers and the test kit in each runner. Jest exits only if they leave nothing open. */
export async function expectTestRunners(): Promise<void> {
  await using project = await TempProject.create(dependencies);
  await installTarballs(project);
  for (const name of ['fake-timers', 'jest-mocks', 'test-kit'])
    await copyFile(join(root, `test/install/programs/${name}.cjs`), join(project.path, `${name}.test.js`));
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  const sentinels = cluster.sentinels.map(({ host, port }) => ({ host, port }));
  const DEPLOYMENT = JSON.stringify({ name: cluster.name, sentinels });
  for (const [RUNNER, command] of Object.entries(commands))
    await project.shell(`node node_modules/${command} --testTimeout=60000`, { RUNNER, DEPLOYMENT });
}
