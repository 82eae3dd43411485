import { describe, expect, it } from 'vitest';
import { addressKey, type NodeAddress } from '../../address.ts';
import {
  isPending,
  majorityOf,
  mayDecide,
  reportedMasters,
  voters,
  reportingSentinels,
  type SentinelViews,
  type SentinelView,
} from './consensus.ts';

const A = { host: '10.0.0.1', port: 6379 };
const B = { host: '10.0.0.2', port: 6379 };

interface ReportFields {
  /** The master that it reports; `null` if it does not monitor the name. */
  readonly master: NodeAddress | null;
  readonly epoch?: number;
  /** Its peers: by name, or by ID if their address has changed. */
  readonly of?: readonly string[];
}

const addressOf = (name: string): NodeAddress => ({ host: name, port: 26379 });

function view(
  name: string,
  state: SentinelView['state'],
  fields?: ReportFields,
  error?: Error,
): SentinelView {
  const peers = (fields?.of ?? ['s1', 's2', 's3']).filter((one) => one !== name);
  return {
    address: addressOf(name),
    id: `id-${name}`,
    configured: true,
    state,
    lastSeenAt: 0,
    error,
    report: fields && {
      master: fields.master ?? undefined,
      configEpoch: fields.epoch ?? 1,
      leading: false,
      failover: undefined,
      replicas: [],
      undemoted: [],
      peers: peers.map((peer) => ({
        id: peer.startsWith('id-') ? peer : '',
        address: peer.startsWith('id-') ? { host: 'elsewhere', port: 1 } : addressOf(peer),
      })),
      tickMs: undefined,
      askedAt: 0,
      since: 0,
    },
  };
}

const connecting = (name: string): SentinelView => view(name, 'connecting');
const lost = (name: string): SentinelView => view(name, 'lost', undefined, new Error('gone'));
const connected = (name: string): SentinelView => view(name, 'connected');
const denies = (name: string): SentinelView => view(name, 'connected', undefined, new Error('NOPERM'));
const reports = (
  name: string,
  master: NodeAddress | null,
  fields: Omit<ReportFields, 'master'> = {},
): SentinelView => view(name, 'connected', { master, ...fields });

const sentinels = (...views: readonly SentinelView[]): SentinelViews =>
  new Map(views.map((one) => [addressKey(one.address), one]));
const names = (views: readonly SentinelView[]): string => views.map(({ address }) => address.host).join(' ');

it.each([
  [1, 1],
  [2, 2],
  [3, 2],
  [4, 3],
  [5, 3],
])('the majority of %d is %d', (count, majority) => {
  expect(majorityOf(count)).toBe(majority);
});

describe('voters()', () => {
  it.each([
    ['is empty without sentinels', [], ''],
    [
      'includes all sentinels before any has replied',
      [connecting('s1'), lost('s2'), connected('s3')],
      's1 s2 s3',
    ],
    [
      'includes connected sentinels and their peers',
      [reports('s1', A), lost('s2'), connecting('s3')],
      's1 s2 s3',
    ],
    [
      'excludes a configured sentinel that no peer lists',
      [reports('s1', A, { of: ['s1', 's4', 's5'] }), lost('s2'), lost('s3'), connecting('s4'), lost('s5')],
      's1 s4 s5',
    ],
    [
      'includes a sentinel that is listed by ID at another address',
      [reports('s1', A, { of: ['id-s2'] }), lost('s2')],
      's1 s2',
    ],
    [
      'includes a sentinel that has not replied yet',
      [reports('s1', A, { of: [] }), connected('s2')],
      's1 s2',
    ],
    [
      'includes all sentinels if the only reply lists no peers, as after a reset',
      [reports('s1', A, { of: [] }), lost('s2'), lost('s3')],
      's1 s2 s3',
    ],
    [
      'excludes a sentinel that does not monitor the name',
      [reports('s1', A), reports('s2', null), lost('s3')],
      's1 s3',
    ],
  ])('%s', (_, views, expected) => {
    expect(names(voters(sentinels(...views)))).toBe(expected);
  });
});

describe('reportingSentinels()', () => {
  it.each([
    [
      'includes connected sentinels that report a master',
      [reports('s1', A), reports('s2', B)],
      's1:26379 s2:26379',
    ],
    ['excludes sentinels that do not monitor the name', [reports('s1', null), reports('s2', B)], 's2:26379'],
    ['excludes sentinels that have not replied yet', [connected('s1'), connecting('s2'), lost('s3')], ''],
    ['excludes disconnected sentinels', [view('s1', 'lost', { master: A })], ''],
  ])('%s', (_, views, expected) => {
    expect(
      reportingSentinels(sentinels(...views))
        .map(([key]) => key)
        .join(' '),
    ).toBe(expected);
  });
});

describe('reportedMasters()', () => {
  it.each([
    ['is empty without reports', [connected('s1'), lost('s2')], []],
    ['counts the sentinels that report an address', [reports('s1', A), reports('s2', A)], [[A, 1, 2]]],
    [
      'merges different spellings of an address',
      [reports('s1', { host: '::1', port: 1 }), reports('s2', { host: '0:0::1', port: 1 })],
      [[{ host: '::1', port: 1 }, 1, 2]],
    ],
    [
      'sorts the highest config epoch first, regardless of the count',
      [reports('s1', A, { epoch: 4 }), reports('s2', A, { epoch: 4 }), reports('s3', B, { epoch: 5 })],
      [
        [B, 5, 1],
        [A, 4, 2],
      ],
    ],
    [
      'breaks ties by count, as after SENTINEL RESET',
      [reports('s1', A, { epoch: 0 }), reports('s2', B, { epoch: 0 }), reports('s3', B, { epoch: 0 })],
      [
        [B, 0, 2],
        [A, 0, 1],
      ],
    ],
    [
      'uses the highest epoch reported for an address',
      [reports('s1', A, { epoch: 3 }), reports('s2', A, { epoch: 6 }), reports('s3', A, { epoch: 5 })],
      [[A, 6, 3]],
    ],
  ] as const)('%s', (_, views, expected) => {
    const found = reportedMasters(sentinels(...views));
    expect(found.map((one) => [one.address, one.configEpoch, one.supporters.length])).toEqual(expected);
  });
});

describe('mayDecide()', () => {
  it.each([
    ['is false before any reply', [connected('s1'), connecting('s2'), connecting('s3')], false],
    ['is false without a majority', [reports('s1', A), connecting('s2'), connecting('s3')], false],
    ['is true with a majority', [reports('s1', A), reports('s2', A), connecting('s3')], true],
    ['is true when no reply is pending', [reports('s1', A), lost('s2'), lost('s3')], true],
    ['waits for one of two pending sentinels', [reports('s1', A), lost('s2'), connecting('s3')], false],
    [
      'does not wait for a sentinel that returned an error',
      [reports('s1', A), denies('s2'), lost('s3')],
      true,
    ],
    [
      'is false if no sentinel monitors the name',
      [reports('s1', null), reports('s2', null), lost('s3')],
      false,
    ],
    [
      'does not count sentinels that do not monitor the name',
      [reports('s1', null), reports('s2', null), reports('s3', A, { of: ['s3'] })],
      true,
    ],
    ['is false if all sentinels are down', [lost('s1'), lost('s2')], false],
  ])('%s', (_, views, expected) => {
    expect(mayDecide(sentinels(...views))).toBe(expected);
  });
});

describe('isPending()', () => {
  it.each([
    ['connecting for the first time', connecting('s1'), true],
    ['reconnecting', view('s1', 'connecting', undefined, new Error('refused')), false],
    ['connected without a reply', connected('s1'), true],
    ['has replied', reports('s1', A), false],
    ['does not monitor the name', reports('s1', null), false],
    ['returned an error', denies('s1'), false],
    ['disconnected', lost('s1'), false],
  ])('%s: %s', (_, one, expected) => {
    expect(isPending(one)).toBe(expected);
  });
});
