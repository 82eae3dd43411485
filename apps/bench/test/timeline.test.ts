import { describe, expect, test } from 'vitest';
import { clientEntries, clientTimeline } from '../src/demo/timeline.ts';
import type { TimedEvent } from '../src/scenario/messages.ts';

const old = '127.0.0.1:1';
const promoted = '127.0.0.1:2';
const faultAt = 1000;

const held: readonly TimedEvent[] = [
  { kind: 'connected', to: old, at: 10 },
  { kind: 'first-ack', at: 20 },
  { kind: 'held', reason: 'failover', at: 1100 },
  { kind: 'disconnected', at: 1200 },
  { kind: 'connected', to: promoted, at: 1205 },
  { kind: 'first-ack', at: 1206 },
];
const retrying: readonly TimedEvent[] = [
  { kind: 'connected', to: old, at: 10 },
  { kind: 'disconnected', at: 1003 },
  { kind: 'disconnected', at: 1100 },
  { kind: 'connected', to: old, at: 1200 },
  { kind: 'first-ack', at: 1201 },
  { kind: 'disconnected', at: 1300 },
  { kind: 'connected', to: promoted, at: 3000 },
  { kind: 'first-ack', at: 3010 },
];

describe("a client's failover milestones", () => {
  test.each([
    ['held and moved', held, { heldMs: 100, movedMs: 205, firstWriteMs: 206 }],
    [
      'reconnected to the old master first',
      retrying,
      { heldMs: undefined, movedMs: 2000, firstWriteMs: 2010 },
    ],
    [
      'not yet connected to the new master',
      held.slice(0, 4),
      { heldMs: 100, movedMs: undefined, firstWriteMs: undefined },
    ],
    [
      'not moved at all',
      held.slice(0, 2),
      { heldMs: undefined, movedMs: undefined, firstWriteMs: undefined },
    ],
  ])('%s', (_, events, expected) => {
    expect(clientTimeline(events, faultAt, old)).toEqual(expected);
  });
});

describe('timeline entries', () => {
  test.each([
    ['held and moved', held, [100, 200, 205, 206]],
    ['failed reconnect attempts are omitted', retrying, [3, 200, 300, 2000, 2010]],
  ])('%s', (_, events, times) => {
    expect(clientEntries('client', events, faultAt, old).map(({ atMs }) => atMs)).toEqual(times);
  });
});
