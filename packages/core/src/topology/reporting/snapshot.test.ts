import { describe, expect, it } from 'vitest';
import { addressKey, type NodeAddress } from '../../address.ts';
import type { SentinelView } from '../state/consensus.ts';
import type { Replica, Report, ReportedReplica } from '../replies/sentinel-messages.ts';
import { isSameTopology, snapshot, type TopologySnapshot } from './snapshot.ts';
import { emptyTopology, type Topology } from '../state/topology.ts';

const A = { host: 'r1', port: 6379 };
const B = { host: 'r2', port: 6379 };
const C = { host: 'r3', port: 6379 };

const settings = {
  switchOn: 'promotion',
  holdTimeoutMs: 2000,
  stallTimeoutMs: 10_000,
  holdLeadMs: 10,
  onMinority: 'continue',
  discoveryTimeoutMs: 300,
  minorityAfterMs: 1000,
} as const;

const replica = (address: NodeAddress, fields: Partial<Replica> = {}): Replica => ({
  ...{ ...address, healthy: true, masterLinkDownMs: 0, offset: 100, lagBytes: 0, priority: 100 },
  ...fields,
});

const seen = (address: NodeAddress, fields: Partial<ReportedReplica> = {}): ReportedReplica => ({
  ...replica(address),
  isDown: false,
  ...fields,
});

/** All objects that are reachable from `value`, including itself. */
function objectsIn(value: unknown): object[] {
  if (typeof value !== 'object' || value === null) return [];
  const members: unknown[] = value instanceof Map ? [...value.values()] : Object.values(value);
  return [value, ...members.flatMap(objectsIn)];
}

function sentinel(name: string, report?: Partial<Report & { askedAt: number }>): [string, SentinelView] {
  const address = { host: name, port: 26379 };
  return [
    addressKey(address),
    {
      ...{ address, id: undefined, configured: true, state: 'connected', lastSeenAt: 0, error: undefined },
      report: report && {
        ...{
          master: A,
          configEpoch: 1,
          leading: false,
          failover: undefined,
          replicas: [],
          undemoted: [],
          peers: [],
          tickMs: undefined,
          askedAt: 0,
          since: 0,
        },
        ...report,
      },
    },
  ];
}

const at = (topology: Partial<Topology>): Topology => ({ ...emptyTopology(settings, 0), ...topology });
const known = { master: A, verified: true, configEpoch: 1 };
const hold = {
  kind: 'failover',
  id: 'x',
  since: 0,
  until: 2000,
  heldSince: 0,
  followsFailover: false,
  reportAt: 2000,
} as const;
const failover = {
  ...{
    leader: 's1',
    leaderLost: false,
    candidate: B,
    since: 0,
    selectedAt: 0,
    inSyncAt: undefined,
    promotingSince: undefined,
  },
  stage: 'selected',
} as const;
const provisional = {
  leader: 's1',
  leaderLost: false,
  aborted: false,
  since: 0,
  expiresAt: 1500,
  epochBefore: 1,
};

describe('the phase is', () => {
  it.each<[TopologySnapshot['phase'], string, Partial<Topology>]>([
    ['discovering', 'before there is a master', {}],
    ['following', 'once there is one', known],
    ['following', 'also while it has to confirm it again', { ...known, verified: false }],
    ['holding', 'while traffic is held', { ...known, hold, failover }],
    ['provisional', 'until a majority agrees to a move', { ...known, provisional }],
    ['holding', 'while a provisional master is in doubt', { ...known, hold, provisional }],
  ])('%s %s', (phase, _, topology) => {
    expect(snapshot('mymaster', at(topology)).phase).toBe(phase);
  });
});

describe('a snapshot', () => {
  it('contains the known state', () => {
    const sentinels = new Map([
      sentinel('s1', { replicas: [seen(B)] }),
      ['x', { ...sentinel('s2')[1], configured: false, state: 'lost' }] as const,
    ]);
    expect(snapshot('mymaster', at({ ...known, sentinels, failover, minority: true }))).toEqual({
      name: 'mymaster',
      phase: 'following',
      promotableReplicas: 0,
      master: A,
      verified: true,
      candidate: B,
      replicas: [replica(B)],
      unfit: [],
      lacksReplicas: false,
      sentinels: [
        { host: 's1', port: 26379, state: 'connected', origin: 'configured', master: A, configEpoch: 1 },
        {
          host: 's2',
          port: 26379,
          state: 'lost',
          origin: 'learnt',
          master: undefined,
          configEpoch: undefined,
        },
      ],
      configEpoch: 1,
      minority: true,
    });
  });

  it('is deeply frozen and shares no objects with the internal state', () => {
    const topology = at({
      ...known,
      failover,
      sentinels: new Map([sentinel('s1', { replicas: [seen(B)] })]),
      unfit: [C],
    });
    const shown = objectsIn(snapshot('mymaster', topology));
    const internal = new Set(objectsIn(topology));
    expect(shown).toContainEqual([C]);
    expect(shown.filter((part) => !Object.isFrozen(part))).toEqual([]);
    expect(shown.filter((part) => internal.has(part))).toEqual([]);
  });

  it.each<[string, [string, SentinelView][], NodeAddress[]]>([
    ['none before any report', [sentinel('s1')], []],
    [
      'those of the newest report',
      [
        sentinel('s1', { replicas: [seen(B)], askedAt: 1 }),
        sentinel('s2', { replicas: [seen(B), seen(C)], askedAt: 2 }),
      ],
      [B, C],
    ],
    [
      'those of a sentinel that reports our master, even if another report is newer',
      [
        sentinel('s1', { replicas: [seen(B)], askedAt: 1 }),
        sentinel('s2', { master: B, replicas: [seen(A), seen(C)], askedAt: 2 }),
      ],
      [B],
    ],
    [
      'not the master, even if outdated reports list it',
      [sentinel('s1', { master: B, replicas: [seen(A), seen(C)] })],
      [C],
    ],
  ])('its replicas: %s', (_, sentinels, expected) => {
    const shown = snapshot('mymaster', at({ ...known, sentinels: new Map(sentinels) }));
    expect(shown.replicas.map(({ host, port }) => ({ host, port }))).toEqual(expected);
  });
});

describe('a `topology` event', () => {
  const base = at({ ...known, sentinels: new Map([sentinel('s1', { replicas: [seen(B)] })]) });
  const withReplica = (fields: Partial<ReportedReplica>): Topology =>
    at({ ...known, sentinels: new Map([sentinel('s1', { replicas: [seen(B, fields)] })]) });

  it.each<[string, Topology, boolean]>([
    ['is not emitted for an identical snapshot', { ...base }, false],
    [
      'is not emitted for an identical report',
      at({ ...known, sentinels: new Map([sentinel('s1', { replicas: [seen(B)], askedAt: 9 })]) }),
      false,
    ],
    ['is not emitted for new offsets', withReplica({ offset: 200, lagBytes: 5 }), false],
    ['is not emitted for a longer link downtime', withReplica({ masterLinkDownMs: 5000 }), false],
    ['is emitted when a replica becomes unhealthy', withReplica({ healthy: false }), true],
    ['is emitted for a new priority', withReplica({ priority: 1 }), true],
    ['is emitted for a new master', { ...base, master: C }, true],
    ['is emitted when the master becomes unverified', { ...base, verified: false }, true],
    ['is emitted for a candidate', { ...base, failover }, true],
    ['is emitted for a hold', { ...base, hold }, true],
    ['is emitted for a new config epoch', { ...base, configEpoch: 2 }, true],
    ['is emitted for a minority', { ...base, minority: true }, true],
    ['is emitted when a sentinel is removed', { ...base, sentinels: new Map() }, true],
  ])('%s', (_, changed, isChanged) => {
    expect(isSameTopology(snapshot('mymaster', base), snapshot('mymaster', changed))).toBe(!isChanged);
  });
});
