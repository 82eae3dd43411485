import type { TopologySnapshot } from '@switchmaster/core';
import { expect, test } from 'vitest';
import { evaluateHealth, type Health } from './health.ts';

const sentinel = { host: 's', port: 1, origin: 'configured', master: undefined, configEpoch: 0 } as const;
const [one, lost] = [{ ...sentinel, state: 'connected' } as const, { ...sentinel, state: 'lost' } as const];

const healthy: TopologySnapshot = {
  name: 'mymaster',
  phase: 'following',
  master: { host: 'm', port: 1 },
  verified: true,
  candidate: undefined,
  replicas: [],
  sentinels: [one, one, one],
  configEpoch: 1,
  minority: false,
};
const pong = undefined;
const timeout = new Error('timed out');
const candidate = { host: 'c', port: 2 };

const cases: [
  title: string,
  seen: Partial<TopologySnapshot>,
  ping: Error | undefined,
  state: Health['state'],
  message: string,
][] = [
  ['healthy', {}, pong, 'up', ''],
  ['standalone', { sentinels: [] }, pong, 'up', ''],
  ['PING times out', {}, timeout, 'down', 'timed out'],
  ['a sentinel is lost', { sentinels: [one, one, lost] }, pong, 'up', ''],
  [
    'only a minority of the sentinels is reachable',
    { sentinels: [one, lost, lost], minority: true },
    pong,
    'degraded',
    'half or more',
  ],
  [
    'all sentinels are lost',
    { sentinels: [lost, lost, lost], minority: true },
    pong,
    'degraded',
    'may be stale',
  ],
  [
    'the master and all sentinels are lost',
    { sentinels: [lost, lost, lost], minority: true },
    timeout,
    'down',
    'timed out; no sentinel',
  ],
  ['a hold, and PING succeeds', { phase: 'holding', candidate }, pong, 'degraded', 'failover'],
  [
    'a hold, and PING times out',
    { phase: 'holding', candidate },
    timeout,
    'degraded',
    'timed out; a failover',
  ],
  ['a hold for lack of a majority', { phase: 'holding', minority: true }, timeout, 'down', 'half or more'],
  ['provisional', { phase: 'provisional' }, pong, 'degraded', 'failover'],
  ['the master is unverified', { verified: false }, pong, 'degraded', 'has not confirmed'],
  ['the master is dead', { verified: false }, timeout, 'down', 'has not confirmed'],
  [
    'no master yet',
    { phase: 'discovering', master: undefined, verified: false },
    timeout,
    'down',
    'no master',
  ],
  ['closed', { phase: 'closed' }, pong, 'down', 'closed'],
];

test.each(cases)('%s', (_, seen, ping, state, message) => {
  const health = evaluateHealth({ ...healthy, ...seen }, ping);
  expect(health.state).toBe(state);
  expect(health.data.message ?? '').toContain(message);
});

test('reports the master and the number of connected sentinels', () => {
  expect(evaluateHealth({ ...healthy, sentinels: [one, lost] }, undefined).data).toEqual({
    master: 'm:1',
    phase: 'following',
    sentinels: '1 of 2',
  });
});

test('if a failover has ended during the check, a timeout is degraded, and a reply is up', () => {
  const facts = { hasOverlappedFailover: true };
  expect([timeout, pong].map((ping) => evaluateHealth(healthy, ping, facts))).toMatchObject([
    { state: 'degraded', data: { message: 'timed out; a failover has just ended' } },
    { state: 'up' },
  ]);
  expect(evaluateHealth({ ...healthy, phase: 'closed' }, timeout, facts).state).toBe('down');
});

test('a master that rejects writes is degraded if it replies, and down otherwise', () => {
  const states = [pong, timeout].map((ping) => evaluateHealth(healthy, ping, { rejectsWrites: true }).state);
  expect(states).toEqual(['degraded', 'down']);
});

test('durable writes without a replica are degraded, even if PING waits behind them, unless the master is gone', () => {
  const facts = { replicaShortage: 'durable writes are waiting' };
  expect([pong, timeout].map((ping) => evaluateHealth(healthy, ping, facts))).toMatchObject([
    { state: 'degraded', data: { message: 'durable writes are waiting' } },
    { state: 'degraded', data: { message: 'timed out; durable writes are waiting' } },
  ]);
  expect(evaluateHealth({ ...healthy, verified: false }, timeout, facts).state).toBe('down');
});

test.each([pong, new Error('Closed.')])('puts no period before a semicolon (PING: %s)', (ping) => {
  const { data } = evaluateHealth({ ...healthy, phase: 'discovering', sentinels: [lost] }, ping, {
    noMasterReason: 'Refused.',
  });
  expect(data.message).toMatch(/^(Closed; )?Refused; no sentinel/);
});
