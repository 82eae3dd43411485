import { eventually } from '@switchmaster/testing';
import { expect, test, vi } from 'vitest';
import { now } from '../../src/clock.ts';
import { internalsOf } from '../../src/resolver/internals.ts';
import { MasterMonitor } from '../../src/resolver/master-monitor.ts';
import { assertNoLeaks, at, fastResolver, startFakes } from '../support/index.ts';

assertNoLeaks();

test('results that are checked inside one event run the rules once', async () => {
  await using fakes = await startFakes();
  await using resolver = fastResolver({ sentinels: fakes.addresses });
  const master = await resolver.master();
  using observe = vi.spyOn(MasterMonitor.prototype, 'observe');
  const times: number[] = [];
  const unsubscribe = resolver.on('topology', () => {
    unsubscribe();
    for (let call = 0; call < 3; call++) times.push(internalsOf(resolver).confirmedThrough(master));
  });
  fakes.select(at(fakes.sentinels, 0), fakes.replica);
  await eventually(() => expect(times).toHaveLength(3));
  expect(observe.mock.calls.filter(([{ type }]) => type === 'confirms-by-offsets')).toHaveLength(1);
});

test('the confirmed time advances when the candidate reaches the offset of the master', async () => {
  await using fakes = await startFakes();
  fakes.master.offset = 100;
  await using resolver = fastResolver({ sentinels: fakes.addresses, hold: { timeoutMs: 60_000 } });
  const master = await resolver.master();
  fakes.select(at(fakes.sentinels, 0), fakes.replica);
  await eventually(() => expect(resolver.topology.phase).toBe('holding'));
  expect(internalsOf(resolver).confirmedThrough(master)).toBe(-Infinity);

  const replicatedAt = now();
  fakes.replica.offset = 100;
  await eventually(() =>
    expect(internalsOf(resolver).confirmedThrough(master)).toBeGreaterThan(replicatedAt),
  );
  expect(internalsOf(resolver).confirmedThrough(master)).toBeLessThanOrEqual(now());
});
