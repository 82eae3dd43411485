import { expect, test } from 'vitest';
import { realTimings, shortTimings } from '../servers/timings.ts';
import { durableExceptions, exceptions, type Loss } from './exceptions.ts';

/** `loss` needs only the fields that this exception reads. */
function allows(id: string, loss: object): boolean | undefined {
  return [...exceptions, ...durableExceptions].find((one) => one.id === id)?.allows(loss as Loss);
}

/** A write to A, which a second failover has promoted, and which a sentinel then demotes. */
function lossAtDemotion(
  first: object,
  conversion: object,
  timings = realTimings,
  switchOn = 'promotion',
): object {
  const second = { master: 'B', candidate: 'A', startedAt: 60_000, announcedAt: 61_000 };
  const world = {
    timings,
    failovers: [{ master: 'A', candidate: 'B', announcedAt: 50_000, ...first }, second],
    conversions: [{ name: 'A', of: 'B', at: 61_100, ...conversion }],
  };
  return {
    simulation: { world, history: { options: { switchOn } } },
    run: { node: { name: 'A' }, at: 60_500 },
    undone: { failover: second },
  };
}

test.each([
  ['a sentinel undoes a second failover after its announcement', {}, {}, true],
  ['it does so before the announcement', {}, { at: 60_900 }, false],
  ['the write overtakes its REPLICAOF', {}, { at: 60_505 }, false],
  ['the node was never replaced', { master: 'C' }, {}, false],
  ['the first failover was a minute earlier', { announcedAt: 0 }, {}, false],
  ['no sentinel has demoted this node', {}, { name: 'C' }, false],
  ['the node becomes a replica of a third one', {}, { of: 'C' }, false],
])('judges a write to a master that is demoted, if %s', (_, first, conversion, isAllowed) => {
  expect(allows('loss-repeated-demotion', lossAtDemotion(first, conversion))).toBe(isAllowed);
});

test.each([
  ['promotion', true],
  ['announcement', false],
])(
  'judges a demotion before the announcement with short intervals and switchOn: %s',
  (switchOn, isAllowed) => {
    const loss = lossAtDemotion({}, { at: 60_900 }, shortTimings, switchOn);
    expect(allows('loss-repeated-demotion', loss)).toBe(isAllowed);
  },
);

test.each([
  ['a later failover promotes it', 'B', { startedAt: 1100 }, true],
  ['an operator promotes it', 'B', undefined, true],
  ['its failover had begun', 'B', { startedAt: 900 }, false],
  ['another replica is promoted', 'C', { startedAt: 1100 }, false],
])('judges a durable write while a replica is marked as down, if %s', (_, node, failover, isAllowed) => {
  const loss = { run: { at: 1000, down: ['B'] }, next: { node, at: 1200, failover } };
  expect(allows('loss-replica-down', loss)).toBe(isAllowed);
});

test.each([
  ['a sentinel was set up again during it', [3000], true],
  ['a sentinel was set up again before it', [500], false],
  ['only a node was reconfigured', [], false],
])('judges a write after a long outage, if %s', (_, setUpAgainAt, isAllowed) => {
  const failover = { master: 'A', candidate: 'B', leader: { name: 's1' }, startedAt: 2000 };
  const faults = { has: (_a: string, _b: string, from: number, to: number) => to >= 1000 && from <= 5000 };
  const world = { failovers: [failover], network: { faults }, reconfiguredAt: [3000], setUpAgainAt };
  const loss = {
    simulation: { world, history: { options: {} } },
    write: { calledAt: 4000 },
    run: { node: { name: 'A' }, blockedUntil: 5000 },
    repliedAt: 5010,
    next: { at: 2200, failover },
  };
  expect(allows('loss-dropped-packets', loss)).toBe(isAllowed);
});
