import type { ClientSetup } from './client/clients.ts';
import type { PlannedHistory } from './scenarios/planned.ts';
import type { History } from './scenarios/sentinel.ts';
import type { StartHistory } from './scenarios/start.ts';

/*
 * Histories in which an earlier version violated an invariant. They do not depend on the generators, and each is run with many seeds,
 * because any change in core shifts the details.
 */

type Finding = Omit<PlannedHistory, 'seed'> | Omit<StartHistory, 'seed'>;
type Failover = PlannedHistory['failovers'][number];
type Stall = Failover['stalls'][number];

const stream = {
  client: 'stream',
  resends: false,
  reconnects: true,
  everyMs: 10,
  burst: 1,
  chain: 0,
} as const;
const factory = { ...stream, client: 'factory' } as const;
/** B is promoted. */
const setup = { nodes: 3, sentinels: 3, wantsReplicas: false, priorities: [100, 150] };
const near = { positions: {}, jitterMs: 0.5 };
const idle = { pingIntervalMs: 5000, roleIntervalMs: 5000, refreshIntervalMs: 30_000 };
const quiet = { busy: 0, isPollOrdered: false, splitsReplies: false };
const laggingB = [0, 3000, 0];

const failover = (fields: Partial<Failover> = {}): Failover => ({
  leader: 0,
  afterMs: 0,
  resets: [],
  lagsMs: [],
  stalls: [],
  ...fields,
});

/** By default, it lasts until 1.5 s after the promotion. */
const stall = (after: string, place: Stall['place'], fields: Partial<Stall> = {}): Stall => ({
  after,
  place,
  delayMs: 0,
  skip: 0,
  promotions: 1,
  ms: 1500,
  ...fields,
});

const history = (fields: Partial<PlannedHistory>): Omit<PlannedHistory, 'seed'> => ({
  setup: { ...setup, geography: near },
  process: quiet,
  options: { switchOn: 'announcement' },
  writers: [stream],
  failovers: [failover()],
  ...fields,
});

/** The replies to writes that B lacks are read more than `hold.timeoutMs` after the first event. */
export const longStall: Finding = history({
  failovers: [failover({ lagsMs: laggingB, stalls: [stall('+selected-slave', 'callback', { ms: 2500 })] })],
});

/** The former master is selected just before a sentinel demotes it, and the process stalls through its promotion. */
export const stallAtSecondSelection: Finding = history({
  writers: [{ ...stream, client: 'follow', everyMs: 22 }],
  failovers: [
    failover(),
    failover({
      leader: 2,
      afterMs: 8854,
      stalls: [stall('+selected-slave', 'callback', { delayMs: 0.2, promotions: 2, ms: 49 })],
    }),
  ],
});

/** A is replaced and promoted again while the process stalls. */
export const returnWithinStall: Finding = history({
  setup: { ...setup, nodes: 2, geography: near },
  writers: [factory],
  failovers: [
    failover({ lagsMs: laggingB, stalls: [stall('+selected-slave', 'callback', { promotions: 2 })] }),
    failover({ afterMs: 14_000 }),
  ],
});

/** The faults end `lastMs` after the last one. */
const withFaults = (nodes: number, lastMs: number, faults: History['faults']): Omit<History, 'seed'> => ({
  setup: { ...setup, nodes },
  process: quiet,
  options: { switchOn: 'announcement' },
  writers: [{ ...factory, everyMs: 100 }],
  faults: [...faults, { afterMs: lastMs, fault: { at: 'network', island: [], what: 'heal' } }],
});

/** B is already a master, so the final master's data does not come through the failover that replaces A. */
export const unreachableEarlierLeader: Omit<History, 'seed'> = withFaults(2, 3000, [
  { afterMs: 200, fault: { at: 'sentinel', which: 0, what: 'cut off from the client' } },
  { afterMs: 0, fault: { at: 'node', which: 1, what: 'promote' } },
  { afterMs: 0, fault: { at: 'sentinel', which: 0, what: 'failover' } },
]);

/** The client and s2 are cut off during a failover, and s1 then loses its config epoch. */
export const sentinelSetUpAgain: Omit<History, 'seed'> = withFaults(2, 850, [
  { afterMs: 200, fault: { at: 'network', island: [true, false, false, false, true], what: 'partition' } },
  { afterMs: 500, fault: { at: 'node', which: 0, what: 'freeze' } },
  { afterMs: 3500, fault: { at: 'sentinel', which: 0, what: 'monitor again' } },
]);

/** B hangs before A has become its replica, so A is promoted again. */
export const unsynchronizedFormerMaster: Omit<History, 'seed'> = withFaults(2, 3300, [
  { afterMs: 300, fault: { at: 'sentinel', which: 0, what: 'failover' } },
  { afterMs: 2300, fault: { at: 'node', which: 1, what: 'freeze' } },
]);

/** A second failover returns to A soon after its demotion, while some sentinels still see it as a master. */
export const returnToFormerMaster: Omit<History, 'seed'> = withFaults(2, 2000, [
  { afterMs: 300, fault: { at: 'sentinel', which: 0, what: 'failover' } },
  { afterMs: 6000, fault: { at: 'sentinel', which: 0, what: 'failover' } },
]);

/** A hangs, and the leader crashes at its announcement. Both return together, after the hold has expired. */
export const lateAnnouncement: Omit<History, 'seed'> = withFaults(3, 4800, [
  { afterMs: 200, fault: { at: 'step', step: '+promoted-slave', whom: 'leader', what: 'crash' } },
  { afterMs: 0, fault: { at: 'node', which: 0, what: 'freeze' } },
]);

/** A replica is away until it no longer counts. Two seconds after its return, A crashes, and the lagging B is promoted. */
const withReturningReplica = (which: number, hasBackup: boolean): Omit<History, 'seed'> => {
  const base = withFaults(hasBackup ? 2 : 3, 3000, [
    { afterMs: 200, fault: { at: 'node', which, what: 'freeze' } },
    { afterMs: 4500, fault: { at: 'node', which, what: 'thaw' } },
    { afterMs: 2000, fault: { at: 'node', which: 0, what: 'crash' } },
  ]);
  return {
    ...base,
    setup: { ...base.setup, hasBackup, lagsMs: [0, 400, 0] },
    writers: [{ ...stream, client: 'durable', everyMs: 100 }],
  };
};

export const otherReplicaReturns: Omit<History, 'seed'> = withReturningReplica(2, false);
export const promotedReplicaReturns: Omit<History, 'seed'> = withReturningReplica(1, false);
export const replicaReturnsBesideBackup: Omit<History, 'seed'> = withReturningReplica(1, true);

export const deniedSentinelMaster: Finding = history({
  setup: { ...setup, deniesSentinelMaster: true, geography: near },
});

/** The process starts just after the promotion, and stalls at the reply to its first write. */
export const stallAfterHiddenStart: Finding = history({
  setup: deniedSentinelMaster.setup,
  failovers: [failover({ stalls: [stall('+try-failover', 'reply', { delayMs: 8, ms: 2300 })] })],
  start: { after: '+promoted-slave', delayMs: 22 },
});

/** One stall covers the promotion, and the next one the announcement. */
export const twoStallsInHiddenFailover: Finding = history({
  setup: deniedSentinelMaster.setup,
  failovers: [
    failover({
      stalls: [
        stall('+try-failover', 'callback', { ms: 500 }),
        stall('+try-failover', 'callback', { delayMs: 62, skip: 37, promotions: 0, ms: 3000 }),
      ],
    }),
  ],
});

export const durableStartInFailover: Finding = history({
  writers: [{ ...stream, client: 'durable' }],
  start: { after: '+failover-state-wait-promotion', delayMs: 10 },
});

export const stallIntoHiddenFailover: Finding = history({
  setup: deniedSentinelMaster.setup,
  failovers: [
    failover({ stalls: [stall('+selected-slave', 'callback', { promotions: 2, ms: 50 })] }),
    failover(),
  ],
});

/** The process is frozen while it waits for I/O, and nothing changes on the old master. */
const readAfterFreeze = (client: ClientSetup['client']): Finding =>
  history({
    setup: { ...setup, sentinels: 1, geography: near },
    options: { switchOn: 'announcement', ...idle },
    writers: [{ ...stream, client, everyMs: 300 }],
    writersRead: true,
    failovers: [failover({ stalls: [stall('notice', 'idle', { delayMs: 200, ms: 300 })] })],
  });

export const streamReadAfterFreeze: Finding = readAfterFreeze('stream');
export const loneReadAfterFreeze: Finding = {
  ...streamReadAfterFreeze,
  writers: [{ ...stream, everyMs: 80, isReader: true }],
};
export const factoryReadAfterFreeze: Finding = readAfterFreeze('factory');

export const findings = (seed: number): Readonly<Record<string, Finding>> => ({
  'a stream reads the old master after a freeze': streamReadAfterFreeze,
  'offsets confirm a stale read of a client factory': factoryReadAfterFreeze,
  'offsets confirm a stale read for confirmWrite()': readAfterFreeze('follow'),
  'a report without SENTINEL MASTER ends the hold': deniedSentinelMaster,
  'a former master is not counted': history({
    options: { refreshIntervalMs: 30_000 },
    writers: [{ ...stream, client: 'durable', everyMs: 50 }],
    failovers: [failover(), failover({ afterMs: 12_000, lagsMs: [3000, 0, 0] })],
  }),
  'no replica is counted after SENTINEL RESET': history({
    setup: { ...setup, sentinels: 1, geography: near },
    writers: [{ ...stream, client: 'durable' }],
    failovers: [failover({ resets: [0], lagsMs: laggingB })],
  }),
  'the candidate is not counted after its promotion': history({
    failovers: [failover({ lagsMs: laggingB })],
  }),
  'a ROLE reply from before a stall ends the hold': history({
    setup: { ...setup, geography: { ...near, positions: { B: 8, C: 8, s1: 1, s2: 8, s3: 8 } } },
    failovers: [failover({ stalls: [stall('+selected-slave', 'poll', { delayMs: 2, ms: 2500 })] })],
  }),
  'an idle process dates the first event too early': history({
    options: idle,
    failovers: [failover({ lagsMs: laggingB })],
    firstWrite: { after: '+try-failover', delayMs: 10 },
  }),
  'a reply that waits for a poll is not confirmed after a stall': history({
    failovers: [
      failover({
        lagsMs: laggingB,
        stalls: [
          stall('+try-failover', 'callback', { delayMs: 10, skip: 3, promotions: 0, ms: 15 }),
          stall('+try-failover', 'reply', { delayMs: 10 }),
        ],
      }),
    ],
    firstWrite: { after: '+try-failover', delayMs: 10 },
  }),
  'a confirmation times out before the events are read': history({
    failovers: [
      failover({ lagsMs: laggingB, stalls: [stall('+try-failover', 'callback', { delayMs: 40 })] }),
    ],
    firstWrite: { after: '+try-failover', delayMs: 10 },
  }),
  'a move forgets the next failover': history({
    setup: { ...setup, geography: { ...near, positions: { s1: 8, C: 8 } } },
    failovers: [failover({ stalls: [stall('notice', 'callback', { promotions: 2, ms: 50 })] }), failover()],
  }),
  'discovery uses a report from before a stall': history({
    setup: { ...setup, sentinels: 1, geography: { ...near, positions: { s1: 8 } } },
    start: { after: 'notice', delayMs: 100, stall: { place: 'query', skip: 0, promotions: 1, ms: 100 } },
  }),
  'the wait for a distant leader ends during a stall': history({
    setup: { ...setup, geography: { ...near, positions: { s1: 25, B: 25 } } },
    start: { after: '+try-failover', delayMs: 0, stall: { place: 'poll', skip: 0, promotions: 0, ms: 180 } },
  }),
  'a factory does not wait for a replica that is 80 ms behind': history({
    writers: [factory],
    failovers: [failover({ lagsMs: [0, 80, 0] })],
  }),
  'a result is confirmed between the announcement and the move': history({
    setup: { ...setup, nodes: 2, geography: { ...near, positions: { B: 10 } } },
    writers: [factory],
    failovers: [
      failover({ resets: [0, 2], lagsMs: laggingB, stalls: [stall('+selected-slave', 'callback')] }),
    ],
  }),
  'the first master is promoted again within one stall': returnWithinStall,
  // Each seed stalls at another read of the clock.
  'a stall between two reads of the clock makes an event look new': history({
    writers: [{ ...stream, client: 'follow' }],
    failovers: [failover({ stalls: [stall('+selected-slave', 'instruction', { skip: seed })] })],
  }),
  'results behind a waiting one are in doubt': history({
    setup: { ...setup, writeEveryMs: 10, geography: { ...near, positions: { B: 27, C: 15, s1: 18 } } },
    writers: [factory],
  }),
  'the promotion is predicted from the tick of a later report': history({
    setup: { ...setup, sentinels: 1, geography: near },
    failovers: [
      failover({
        stalls: [
          stall('+selected-slave', 'query', { ms: 1 }),
          stall('+failover-state-wait-promotion', 'callback', { ms: 2500 }),
        ],
      }),
    ],
  }),
  'a promotion closes the first connection to a watched replica': {
    ...history({ setup }),
    hasFailedOverBefore: false,
    startMs: 45,
    obstacle: 'unreachable leader',
  },
});
