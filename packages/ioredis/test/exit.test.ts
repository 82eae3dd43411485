import { eventually, startCluster } from '@switchmaster/testing';
import { afterAll, expect, test } from 'vitest';
import { bundleProgram } from '../../../test/support/bundle.ts';
import { Program } from '../../../test/support/program.ts';

const file = await bundleProgram('packages/ioredis/test/programs/last-writes.ts');
const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
afterAll(() => cluster.stop());

test.each<[kind: string, ending: string, signal?: string]>([
  ['createRedis', 'before exit()'],
  ['createRedis', 'in an earlier exit listener'],
  ['createRedis', 'in a later exit listener'],
  ['createRedis', 'in a handler of uncaught exceptions'],
  ['createRedis', 'after an event-loop stall'],
  ['createRedis', 'while a reply is being delivered'],
  ['createRedis', 'before the signal is raised again', 'SIGTERM'],
  ['createRedis', 'before the listener is removed, after an event-loop stall', 'SIGTERM'],
  ['hook', 'before exit()'],
])('%s: the last writes of a process arrive %s', async (kind, ending, signal) => {
  const master = await cluster.settled();
  const program = new Program(file, [kind, ending, cluster.name, String(cluster.sentinels[0]?.port)]);
  expect(await program.end()).toBe(signal ?? 0);
  await eventually(async () =>
    expect(await master.command('LRANGE', `${kind} ${ending}`, '0', '-1')).toEqual(['1', '2', '3']),
  );
});
