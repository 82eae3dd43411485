// A process that is frozen while it waits for I/O, as on a serverless platform, does not notice that as a stall.
import { readFileSync } from 'node:fs';
import { createStore } from '@switchmaster/cache-manager';
import { createRedis } from '@switchmaster/ioredis';
import { bundleProgram } from '@switchmaster/test-support/bundle';
import { Program } from '@switchmaster/test-support/program';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';

const file = await bundleProgram('test/integration/frozen-reader-program.ts');
const readers = ['ioredis', 'node-redis', 'pool', 'GLIDE', 'store', 'factory'];

const everywhere = (value: string): object => Object.fromEntries(readers.map((name) => [name, value]));

async function valuesOf(program: Program, line: string): Promise<unknown> {
  const find = (): string | undefined => new RegExp(`^${line} (.*)\n`, 'm').exec(program.stdout)?.[1];
  await program.whileRunning(eventually(() => find() !== undefined, { timeoutMs: 30_000 }));
  return JSON.parse(find() ?? '');
}

async function reachedState({ child }: Program, state: 'sleeping' | 'stopped'): Promise<void> {
  const status = `/proc/${child.pid}/status`;
  await eventually(() => readFileSync(status, 'utf8').includes(`(${state})`), { intervalMs: 1 });
}

test.runIf(process.platform === 'linux')('the first read after a freeze sees the new master', async () => {
  const cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
  onTestFinished(() => cluster.stop());
  const deployment = { name: cluster.name, sentinels: cluster.sentinels };
  const redis = createRedis(deployment).on('error', () => {});
  const store = createStore({ resolver: deployment, writeTimeoutMs: 15_000 });
  onTestFinished(() => redis.disconnect());
  onTestFinished(() => store.disconnect());
  const write = (value: string): Promise<unknown> =>
    Promise.all([redis.set('value', value), store.set('value', value)]);

  await write('old');
  const program = new Program(file, [`${cluster.sentinels[0]?.port}`]);
  program.child.stdin?.write('before\n');
  expect(await valuesOf(program, 'before')).toEqual(everywhere('old'));

  await reachedState(program, 'sleeping');
  program.child.kill('SIGSTOP');
  await reachedState(program, 'stopped');
  // Sent first, so that the process reads this line before the sentinel's events.
  program.child.stdin?.write('after\n');
  const old = await cluster.master();
  await cluster.failover();
  await cluster.masterAfter(old);
  await write('new');
  program.child.kill('SIGCONT');
  expect(await valuesOf(program, 'after')).toEqual(everywhere('new'));
});
