import { describe, expect, it } from 'vitest';
import { addressKey, type NodeAddress } from '../../address.ts';
import { SwitchmasterError } from '../../errors.ts';
import type { SentinelView } from '../state/consensus.ts';
import { diagnose, isFatal } from './diagnosis.ts';
import type { NodeRole } from '../replies/node-role.ts';
import { emptyTopology, type Topology, type Unreachable } from '../state/topology.ts';

const A = { host: 'r1', port: 6379 };

function sentinel(name: string, view: Partial<SentinelView>): [string, SentinelView] {
  const address = { host: name, port: 26379 };
  const base = { id: undefined, configured: true, lastSeenAt: 0, report: undefined, error: undefined };
  return [addressKey(address), { address, state: 'connected', ...base, ...view }];
}

const connecting = (name: string): [string, SentinelView] => sentinel(name, { state: 'connecting' });
const waits = (name: string): [string, SentinelView] => sentinel(name, {});
const lost = (name: string, error: Error): [string, SentinelView] => sentinel(name, { state: 'lost', error });
const denies = (name: string, error: Error): [string, SentinelView] => sentinel(name, { error });
const reports = (name: string, master: NodeAddress | undefined): [string, SentinelView] =>
  sentinel(name, {
    report: {
      master,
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
  });

const settings = {
  switchOn: 'promotion',
  holdTimeoutMs: 2000,
  stallTimeoutMs: 10_000,
  holdLeadMs: 10,
  onMinority: 'continue',
  discoveryTimeoutMs: 300,
  minorityAfterMs: 1000,
} as const;

interface Known {
  readonly sentinels: [string, SentinelView][];
  readonly role?: NodeRole | Unreachable;
  readonly master?: NodeAddress;
  readonly heldFor?: 'failover';
}

function topology({ sentinels, role, master, heldFor }: Known): Topology {
  return {
    ...emptyTopology(settings, 0),
    sentinels: new Map(sentinels),
    master,
    roles: new Map(
      role && [[addressKey(A), { ...role, address: A, peer: undefined, askedAt: 0, readAt: 0, since: 0 }]],
    ),
    hold: heldFor && {
      kind: heldFor,
      id: heldFor,
      since: 0,
      until: 2000,
      heldSince: 0,
      followsFailover: false,
      reportAt: 2000,
    },
  };
}

const unreachable = (message: string): SwitchmasterError =>
  new SwitchmasterError('SENTINELS_UNREACHABLE', message);
const authRefused = new SwitchmasterError(
  'AUTH_REFUSED',
  'Sentinel s2:26379 rejected the connection: WRONGPASS',
);
const noRedis = new SwitchmasterError('PROTOCOL_ERROR', 'sentinel s2:26379 does not speak TLS');
const named = "The sentinels report r1:6379 as master 'mymaster'";

const cases: readonly (Known & { title: string; code: string; message: string; fatal?: boolean })[] = [
  {
    title: 'no sentinel has replied yet',
    sentinels: [connecting('s1'), waits('s2')],
    code: 'SENTINELS_UNREACHABLE',
    message: "No sentinel replied for master 'mymaster' (tried s1:26379, s2:26379).",
  },
  {
    title: 'no sentinel is reachable, and all errors are listed',
    sentinels: [lost('s1', unreachable('s1 is away')), lost('s2', unreachable('s2 is too'))],
    code: 'SENTINELS_UNREACHABLE',
    message: "No sentinel replied for master 'mymaster' (tried s1:26379, s2:26379). s1 is away. s2 is too.",
  },
  {
    title: 'an authentication error takes precedence over a connection error',
    sentinels: [lost('s1', unreachable('s1 is away')), lost('s2', authRefused)],
    code: 'AUTH_REFUSED',
    message: authRefused.message,
    fatal: true,
  },
  {
    title: 'an authentication error is not fatal while a reply is pending',
    sentinels: [connecting('s1'), lost('s2', authRefused)],
    code: 'AUTH_REFUSED',
    message: authRefused.message,
  },
  {
    title: 'a connected sentinel denies the query',
    sentinels: [denies('s2', authRefused)],
    code: 'AUTH_REFUSED',
    message: authRefused.message,
    fatal: true,
  },
  {
    title: 'a protocol error is not fatal',
    sentinels: [lost('s2', noRedis)],
    code: 'PROTOCOL_ERROR',
    message: noRedis.message,
  },
  {
    title: 'the error is not a SwitchmasterError',
    sentinels: [lost('s1', new Error('boom'))],
    code: 'SENTINELS_UNREACHABLE',
    message: "No sentinel replied for master 'mymaster' (tried s1:26379). boom.",
  },
  {
    title: 'no reachable sentinel monitors the name',
    sentinels: [reports('s1', undefined), reports('s2', undefined), lost('s3', unreachable('away'))],
    code: 'NAME_UNKNOWN',
    message:
      "No master named 'mymaster' is monitored by s1:26379, s2:26379. Check that `name` matches `sentinel monitor` in sentinel.conf.",
    fatal: true,
  },
  {
    title: 'one sentinel does not monitor the name, and another has not replied',
    sentinels: [reports('s1', undefined), connecting('s2')],
    code: 'NAME_UNKNOWN',
    message:
      "No master named 'mymaster' is monitored by s1:26379. Check that `name` matches `sentinel monitor` in sentinel.conf.",
  },
  {
    title: 'the name is no longer monitored',
    sentinels: [reports('s1', undefined)],
    master: A,
    role: { kind: 'master', offset: 0 },
    code: 'TIMED_OUT',
    message: "No reachable sentinel monitors master 'mymaster', and it has not replied to ROLE yet.",
  },
  {
    title: 'the master has not been polled yet',
    sentinels: [reports('s1', A)],
    code: 'TIMED_OUT',
    message: `${named}, but it has not replied to ROLE yet.`,
  },
  {
    title: 'traffic is held',
    sentinels: [reports('s1', A)],
    master: A,
    role: { kind: 'master', offset: 0 },
    heldFor: 'failover',
    code: 'TIMED_OUT',
    message: `${named}, but traffic is held because a failover is in progress.`,
  },
  {
    title: 'the master is unreachable',
    sentinels: [reports('s1', A)],
    role: { kind: 'unreachable', error: new Error('connect ECONNREFUSED') },
    code: 'MASTER_UNREACHABLE',
    message: `${named}, but it is unavailable. connect ECONNREFUSED. If it has a different address from here (containers, NAT), set \`mapAddress\`.`,
  },
  {
    title: 'the master is unreachable, but was reachable before',
    sentinels: [reports('s1', A)],
    master: A,
    role: { kind: 'unreachable', error: new Error('connect ECONNREFUSED') },
    code: 'MASTER_UNREACHABLE',
    message: `${named}, but it is unavailable. connect ECONNREFUSED.`,
  },
  {
    title: 'the master is a replica',
    sentinels: [reports('s1', A)],
    role: { kind: 'replica', of: undefined, linkUp: false, offset: 0 },
    code: 'ROLE_MISMATCH',
    message: `${named}, but it is a replica.`,
  },
  {
    title: 'the master rejects the credentials',
    sentinels: [reports('s1', A)],
    role: { kind: 'unreachable', error: authRefused },
    code: 'AUTH_REFUSED',
    message: authRefused.message,
    fatal: true,
  },
  {
    title: 'the master rejects credentials that it accepted before',
    sentinels: [reports('s1', A)],
    master: A,
    role: { kind: 'unreachable', error: authRefused },
    code: 'AUTH_REFUSED',
    message: authRefused.message,
  },
];

describe('diagnose()', () => {
  it.each(cases)('$title', ({ code, message, fatal = false, ...known }) => {
    const t = topology(known);
    const diagnosis = diagnose('mymaster', t);
    expect(diagnosis).toMatchObject({ name: 'SwitchmasterError', code, message });
    expect(isFatal(t, diagnosis)).toBe(fatal);
  });
});
