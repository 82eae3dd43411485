import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { basename } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { eventually, startCluster } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { fromSource } from '@switchmaster/bench/scenario/cli-process';

type Counts = Readonly<Record<string, { readonly acked: number; readonly failed: number }>>;

/** `pnpm matrix` sets this to the path of Bun or Deno. */
const runtime = process.env['SWITCHMASTER_RUNTIME'] ?? process.execPath;
const condition = '--conditions=@switchmaster/source';
const flagsByRuntime: Readonly<Record<string, readonly string[]>> = {
  bun: [condition, '--no-install'],
  deno: ['run', '--allow-all', '--no-config', '--no-lock', '--node-modules-dir=manual', condition],
};
const flags = flagsByRuntime[basename(runtime)] ?? fromSource;
const program = fileURLToPath(new URL('runtime-program.ts', import.meta.url));

test(`on ${basename(runtime)}, the clients connect, survive a planned failover and a crash, and exit`, async () => {
  await using cluster = await startCluster({ failoverTimeoutMs: 2000 });
  const { name, sentinels } = cluster;
  const child = spawn(runtime, [...flags, program, JSON.stringify({ name, sentinels })], {
    env: { ...process.env, DENO_NO_UPDATE_CHECK: '1', DO_NOT_TRACK: '1' },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const exited = once(child, 'exit');
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const readCounts = async (): Promise<Counts> => {
    child.stdin.write('\n');
    const line = await lines.next();
    if (line.done) throw new Error('The program exited early.');
    return JSON.parse(line.value) as Counts;
  };
  const waitForWrites = async (): Promise<Counts> => {
    const before = await readCounts();
    return await eventually(async () => {
      const now = await readCounts();
      const stuck = Object.keys(now).filter(
        (client) => (now[client]?.acked ?? 0) < (before[client]?.acked ?? 0) + 20,
      );
      expect(stuck).toEqual([]);
      return now;
    });
  };

  expect(Object.keys(await waitForWrites())).toEqual(['ioredis', 'node-redis', 'proxy']);

  const first = await cluster.master();
  await cluster.failover();
  const second = await cluster.masterAfter(first);
  for (const [client, { acked, failed }] of Object.entries(await waitForWrites())) {
    const members = Array.from({ length: acked }, (_, i) => i);
    const found = (await second.command('SMISMEMBER', client, ...members)) as readonly number[];
    expect({ client, failed, lost: found.filter((one) => one === 0).length }).toEqual({
      client,
      failed: 0,
      lost: 0,
    });
  }

  await cluster.kill(await cluster.settled());
  await cluster.masterAfter(second);
  await waitForWrites();

  child.stdin.end();
  expect(await exited).toEqual([0, null]);
}, 120_000);
