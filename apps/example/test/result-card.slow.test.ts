import { allowWarning } from '@switchmaster/test-support/warnings';
import { eventually } from '@switchmaster/testing';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { createModel } from '../client/model.ts';
import { describeVerdict, type VerdictText } from '../client/verdict-text.ts';
import {
  injectFault,
  runExampleApp,
  type RunningExample,
  waitForProgress,
  waitForResult,
} from './helpers.ts';

// The texts of the card that a visitor rarely sees, from real servers.

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

let running: RunningExample;

beforeAll(async () => {
  // On a busy machine, a healthy server can take more than a second to reply.
  running = await runExampleApp({ replicas: 1, downAfterMs: 5000 });
});

afterAll(() => running[Symbol.asyncDispose]());

test('the card gives the reason for a failover that the sentinels refuse', async () => {
  await setReplicaPriority(0);
  onTestFinished(() => setReplicaPriority(100));
  expect(await running.page.post('/api/faults/failover')).toMatchObject({ status: 409 });
  const { headline, details } = await card();
  expect(headline).toBe('Planned failover: not possible');
  expect(details.at(-1)).toContain('No suitable replica to promote');
});

test('the card explains the writes that a crash has lost', async () => {
  allowWarning(/is still waiting for|The cache is unavailable/);
  const { page, example } = running;
  const master = await example.cluster.settled();
  await waitForProgress(page);
  using client = await master.client();
  const kill = example.cluster.kill.bind(example.cluster);
  // The replica must be in sync when the fault is requested, and lag when the master dies.
  vi.spyOn(example.cluster, 'kill').mockImplementationOnce(async (target) => {
    await Promise.all([
      client.command('ACL', 'SETUSER', 'default', '-psync', '-sync'),
      client.command('CLIENT', 'KILL', 'TYPE', 'replica'),
    ]);
    await waitForProgress(page);
    await kill(target);
  });
  await injectFault(page, 'kill');
  await waitForResult(page);
  const { tone, headline, details } = await card();
  expect(tone).toBe('bad');
  expect(headline).toMatch(/^Kill the master: \d of 7 switchmaster lanes lost writes\./);
  expect(details.join(' ')).toMatch(/the new master lacks the last writes of [\w -]+ with switchmaster/);
});

async function card(): Promise<VerdictText> {
  return describeVerdict(createModel(await running.page.state()));
}

/** Resolves when every sentinel knows the new priority. They never promote a replica whose priority is 0. */
async function setReplicaPriority(priority: number): Promise<void> {
  const { cluster } = running.example;
  for (const replica of await cluster.replicas())
    await replica.command('CONFIG', 'SET', 'replica-priority', priority);
  for (const sentinel of cluster.sentinelHandles) {
    const replicas = async (): Promise<string> =>
      JSON.stringify(await sentinel.command('SENTINEL', 'REPLICAS', cluster.name));
    await eventually(async () => expect(await replicas()).toContain(`"slave-priority","${priority}"`), {
      timeoutMs: 60_000,
      intervalMs: 250,
    });
  }
}
