import { describe, expect, test } from 'vitest';
import { type Failover, followFailover } from './failover.ts';
import type { WatchEvent } from '../../terminal/event.ts';

const a = { host: '10.0.0.1', port: 1 };
const b = { host: '10.0.0.2', port: 2 };

function event(at: number, channel: string, payload: string): WatchEvent {
  return { type: 'event', at, sentinel: { host: 's1', port: 3 }, channel, payload };
}

const master = 'master m 10.0.0.1 1';
const replica = 'slave 10.0.0.2:2 10.0.0.2 2 @ m 10.0.0.1 1';
const moved: WatchEvent = {
  type: 'switch',
  at: 260,
  name: 'm',
  from: a,
  to: b,
  reason: 'promotion',
  configEpoch: 1,
  phases: { promotedAt: 250 },
};
const held: WatchEvent = { type: 'hold', at: 190, name: 'm', reason: 'failover', master: a, candidate: b };

function fold(history: readonly WatchEvent[]): Failover | undefined {
  let failover: Failover | undefined;
  for (const next of history) failover = followFailover(failover, next, 'm');
  return failover;
}

const rows: readonly [title: string, history: readonly WatchEvent[], expected: Partial<Failover>][] = [
  [
    'a planned failover has every phase except down',
    [
      event(100, '+elected-leader', master),
      event(180, '+selected-slave', replica),
      held,
      moved,
      event(900, '+switch-master', 'm 10.0.0.1 1 10.0.0.2 2'),
      { type: 'demoted', at: 9000, address: a },
    ],
    {
      from: '10.0.0.1:1',
      to: '10.0.0.2:2',
      startedAt: 100,
      state: 'done',
      times: {
        elected: 100,
        selected: 180,
        hold: 190,
        promoted: 250,
        moved: 260,
        announced: 900,
        demoted: 9000,
      },
    },
  ],
  [
    'a crash starts at the first +sdown',
    [
      event(100, '+sdown', master),
      event(130, '+sdown', master),
      event(150, '+odown', `${master} #quorum 2/2`),
    ],
    { times: { down: 100 }, state: 'under-way' },
  ],
  [
    'it is aborted when the master comes back',
    [event(100, '+sdown', master), event(130, '-sdown', master)],
    { state: 'called-off' },
  ],
  [
    'it is aborted when the leader gives up',
    [event(100, '+elected-leader', master), event(110, '-failover-abort-no-good-slave', master)],
    { state: 'called-off' },
  ],
  [
    'it stays aborted when another sentinel reports the master down later',
    [
      event(100, '+sdown', master),
      event(110, '-failover-abort-no-good-slave', master),
      event(120, '+odown', `${master} #quorum 2/2`),
    ],
    { state: 'called-off', reason: 'no replica is eligible for promotion' },
  ],
  [
    'late announcements belong to the completed failover',
    [
      moved,
      event(900, '+switch-master', 'm 10.0.0.1 1 10.0.0.2 2'),
      event(1900, '+switch-master', 'm 10.0.0.1 1 10.0.0.2 2'),
    ],
    { startedAt: 250, state: 'done', times: { promoted: 250, moved: 260, announced: 900 } },
  ],
  [
    'a hold before the election is added at the move',
    [
      { ...held, at: 40, candidate: undefined },
      event(100, '+elected-leader', master),
      { ...moved, phases: { heldAt: 40 } },
    ],
    { startedAt: 40, times: { hold: 40, elected: 100 } },
  ],
  [
    'joining midway, the announcement and the release complete it',
    [
      event(900, '+switch-master', 'm 10.0.0.1 1 10.0.0.2 2'),
      { type: 'release', at: 950, name: 'm', reason: 'confirmed', master: b, heldMs: 800 },
      event(1900, '+switch-master', 'm 10.0.0.1 1 10.0.0.2 2'),
    ],
    { startedAt: 900, state: 'done', times: { announced: 900 } },
  ],
  [
    'a hold until the new master has replicas does not start another one',
    [
      event(100, '+elected-leader', master),
      moved,
      { type: 'hold', at: 265, name: 'm', reason: 'few-replicas', master: b, candidate: undefined },
      event(900, '+switch-master', 'm 10.0.0.1 1 10.0.0.2 2'),
      { type: 'release', at: 950, name: 'm', reason: 'confirmed', master: b, heldMs: 685 },
      { type: 'demoted', at: 960, address: a },
    ],
    {
      from: '10.0.0.1:1',
      startedAt: 100,
      state: 'done',
      times: { elected: 100, promoted: 250, moved: 260, announced: 900, demoted: 960 },
    },
  ],
  [
    'a new one starts even if the last was never announced',
    [moved, event(5000, '+elected-leader', 'master m 10.0.0.2 2')],
    { from: '10.0.0.2:2', to: undefined, startedAt: 5000, times: { elected: 5000 } },
  ],
];

describe('tracking a failover from events', () => {
  test.each(rows)('%s', (_, history, expected) => {
    expect(fold(history)).toMatchObject(expected);
  });

  test.each<[string, readonly WatchEvent[]]>([
    ['no event', []],
    [
      'the hold after a quick restart',
      [{ type: 'hold', at: 100, name: 'm', reason: 'failover', master: a, candidate: undefined }],
    ],
    ['a replica that is down', [event(100, '+sdown', replica)]],
    [
      'a failover of another master name',
      [
        event(100, '+elected-leader', 'master other 10.0.0.9 1'),
        event(110, '+switch-master', 'other 10.0.0.9 1 10.0.0.8 1'),
      ],
    ],
  ])('%s starts no failover', (_, history) => {
    expect(fold(history)).toBeUndefined();
  });
});
