import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import { createResolver, type FailoverPhases, type HoldReason, type Resolver } from '@switchmaster/core';
import { startCluster, until } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import { instrument } from '../src/opentelemetry/index.ts';
import { createFakeResolver, type FakeResolver } from './fake-resolver.ts';

const start = Date.now();
const [from, to] = [
  { host: 'a', port: 6379 },
  { host: 'b', port: 6379 },
];

/** Returns a function that lists the start and the end of each finished span, in milliseconds after `start`. */
function trace(resolver: Resolver): () => number[][] {
  const exporter = new InMemorySpanExporter();
  const tracerProvider = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] });
  onTestFinished(instrument(resolver, { tracerProvider }));
  return () =>
    exporter
      .getFinishedSpans()
      .map(({ startTime, endTime }) =>
        [startTime, endTime].map(([s, ns]) => Math.round(s * 1e3 + ns / 1e6 - start)),
      );
}

type Step = (fake: FakeResolver) => void;

const hold =
  (reason: HoldReason): Step =>
  ({ emit }) =>
    emit('hold', { reason });

const release =
  (heldAt: number, at: number): Step =>
  ({ emit }) =>
    emit('release', { master: to, reason: 'confirmed', heldMs: at - heldAt, at: start + at });

const move =
  (times: FailoverPhases & { movedAt: number }, phase = 'following'): Step =>
  ({ emit, update }) => {
    update({ phase });
    const phases = Object.fromEntries(Object.entries(times).map(([key, ms]) => [key, start + ms]));
    emit('switch', { from, to, reason: 'promotion', phases, at: start + times.movedAt });
  };

test.each<[string, Step[], number[][]]>([
  [
    'a crash starts when the master went down',
    [hold('failover'), move({ downAt: 0, heldAt: 4800, movedAt: 5800 })],
    [[0, 5800]],
  ],
  [
    'a planned failover starts at the selection',
    [hold('failover'), move({ selectedAt: 0, heldAt: 50, movedAt: 90 })],
    [[0, 90]],
  ],
  ['an aborted failover lasts as long as its hold', [hold('failover'), release(10, 70)], [[10, 70]]],
  [
    'a failover includes the wait for a replica',
    [move({ heldAt: 0, movedAt: 90 }, 'holding'), hold('few-replicas'), release(90, 300)],
    [[0, 300]],
  ],
  [
    'later holds are not failovers',
    [
      move({ heldAt: 0, movedAt: 90 }),
      hold('leader-lost'),
      release(95, 99),
      hold('few-replicas'),
      release(100, 300),
    ],
    [[0, 90]],
  ],
  [
    'a second failover ends the wait of the first',
    [move({ heldAt: 0, movedAt: 90 }, 'holding'), hold('few-replicas'), move({ downAt: 100, movedAt: 500 })],
    [
      [0, 500],
      [100, 500],
    ],
  ],
  [
    'closing the resolver ends the wait',
    [move({ heldAt: 0, movedAt: 0 }, 'holding'), ({ update }) => update({ phase: 'closed' })],
    [[0, expect.any(Number) as number]],
  ],
])('%s', (_, steps, expected) => {
  const fake = createFakeResolver();
  const spans = trace(fake.resolver);
  for (const step of steps) step(fake);
  expect(spans()).toEqual(expected);
});

test('with min-replicas-to-write, a failover is one span that ends when writes resume', async () => {
  await using cluster = await startCluster({ sentinels: 1, nodeConfig: { 'min-replicas-to-write': '1' } });
  const old = await cluster.settled();
  await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  await resolver.master();
  const spans = trace(resolver);
  let resumedAt: number | undefined;
  resolver.on('release', ({ master, at }) => master.port !== old.port && (resumedAt ??= at));
  await cluster.failover();
  const at = await until(() => resumedAt);
  expect(spans()).toEqual([[expect.any(Number), expect.closeTo(at - start, -1)]]);
});
