import { expect, test } from 'vitest';
import { selfSignedCertificate } from '../certificate.ts';
import { startCluster } from '../cluster/start-cluster.ts';
import { StallMonitor } from './stall-monitor.ts';
import { randomStall } from './stall.ts';
import { sendWithStall } from './stalled-command.ts';

test('random stalls depend only on the seed, and cover both kinds and the whole range', () => {
  const stalls = Array.from({ length: 500 }, (_, seed) => randomStall(seed));
  const durations = stalls.map(({ durationMs }) => durationMs).toSorted((a, b) => a - b);
  expect(randomStall(7)).toEqual(stalls[7]);
  expect(new Set(stalls.map(({ kind, startMs }) => `${kind} ${startMs < 0}`)).size).toBe(4);
  expect(durations[0]).toSatisfy((ms: number) => ms >= 20 && ms < 25);
  expect(durations.at(-1)).toSatisfy((ms: number) => ms > 4500 && ms <= 5000);
});

test('sendWithStall() stalls this process, and sends its command with TLS and a password', async () => {
  const tls = selfSignedCertificate();
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, nodePassword: 'secret', tls });
  const master = await cluster.master();
  for (const kind of ['stop', 'busy'] as const) {
    const monitor = new StallMonitor();
    await sendWithStall(master, ['SET', 'kind', kind], { kind, startMs: -20, durationMs: 300 });
    expect(monitor.stop()).toBeGreaterThan(250);
    expect(await master.command('GET', 'kind')).toBe(kind);
  }
  const refused = sendWithStall(master, ['NOPE'], { kind: 'stop', startMs: 0, durationMs: 1 });
  await expect(refused).rejects.toThrow(/^NOPE failed on .*unknown command/);
});
