import { expect, test } from 'vitest';
import { exceptions, type Loss } from './exceptions.ts';

/** `loss` needs only the fields that this exception reads. */
function allows(id: string, loss: object): boolean | undefined {
  return exceptions.find((one) => one.id === id)?.allows(loss as Loss);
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
  const second = { master: 'B', candidate: 'A', startedAt: 60_000, announcedAt: 61_000 };
  const world = {
    failovers: [{ master: 'A', candidate: 'B', announcedAt: 50_000, ...first }, second],
    conversions: [{ name: 'A', of: 'B', at: 61_100, ...conversion }],
  };
  const loss = {
    simulation: { world },
    run: { node: { name: 'A' }, at: 60_500 },
    undone: { failover: second },
  };
  expect(allows('loss-repeated-demotion', loss)).toBe(isAllowed);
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
