import { describe, expect, test } from 'vitest';
import type { FaultName, NodeView, SentinelView, Topology } from '../page/messages.ts';
import { planFault } from './fault-plan.ts';

const replica: NodeView = {
  address: '',
  state: 'running',
  isolated: false,
  role: 'replica',
  replicates: 'a',
  linkUp: true,
};
const sentinel: SentinelView = {
  address: '',
  state: 'running',
  isolated: false,
  link: 'connected',
  master: 'a',
  configEpoch: 0,
};

type Override = Partial<Pick<NodeView, 'state' | 'isolated' | 'role' | 'replicates' | 'linkUp'>>;

/** Nodes a (the master), b and c, and sentinels s, t and u, with the given differences. */
function topology(overrides: Readonly<Record<string, Override>> = {}): Topology {
  return {
    at: 0,
    name: 'mymaster',
    phase: 'following',
    master: 'a',
    candidate: null,
    configEpoch: 0,
    minority: false,
    settled: true,
    obstacles: {},
    nodes: ['a', 'b', 'c'].map((address) => ({
      ...replica,
      address,
      role: address === 'a' ? 'master' : 'replica',
      ...overrides[address],
    })),
    sentinels: ['s', 't', 'u'].map((address) => {
      const { state = 'running', isolated = false } = overrides[address] ?? {};
      return { ...sentinel, address, state, isolated };
    }),
  };
}

const dead = { state: 'dead', role: null } as const;

describe('a possible fault lists its targets', () => {
  test.each<{ fault: FaultName; overrides?: Record<string, Override>; targets: string[] }>([
    { fault: 'failover', targets: ['a'] },
    { fault: 'kill', targets: ['a'] },
    { fault: 'freeze', overrides: { b: dead }, targets: ['a'] },
    { fault: 'stop-sentinel', targets: ['u'] },
    { fault: 'stop-sentinel', overrides: { u: dead }, targets: ['t'] },
    { fault: 'thaw', overrides: { b: { state: 'frozen' } }, targets: ['b'] },
    { fault: 'restart', overrides: { b: dead, c: dead }, targets: ['b', 'c'] },
    { fault: 'restart', overrides: { a: dead, b: dead }, targets: ['b'] },
    { fault: 'heal', overrides: { b: { isolated: true }, s: { isolated: true } }, targets: ['b', 's'] },
    { fault: 'start-sentinel', overrides: { s: dead, u: dead }, targets: ['s', 'u'] },
  ])('$fault with $overrides', ({ fault, overrides, targets }) => {
    expect(planFault(fault, topology(overrides))).toEqual({ targets });
  });
});

describe('an impossible fault is refused with a one-sentence reason', () => {
  test.each<{ fault: FaultName; overrides?: Record<string, Override>; reason: string }>([
    { fault: 'kill', overrides: { a: dead }, reason: 'a is down' },
    { fault: 'kill', overrides: { a: { isolated: true } }, reason: 'a is down or isolated' },
    { fault: 'kill', overrides: { b: dead, c: { state: 'frozen' } }, reason: 'No replica is in sync' },
    { fault: 'kill', overrides: { b: { role: 'master' }, c: dead }, reason: 'No replica is in sync' },
    { fault: 'freeze', overrides: { t: dead, u: dead }, reason: 'needs a majority of the sentinels' },
    {
      fault: 'kill',
      overrides: { b: { replicates: 'c' }, c: { linkUp: false } },
      reason: 'No replica is in sync',
    },
    { fault: 'failover', overrides: { b: dead, c: dead }, reason: 'No replica is in sync' },
    {
      fault: 'stop-sentinel',
      overrides: { t: dead, u: dead },
      reason: 'The last sentinel cannot be stopped',
    },
    { fault: 'thaw', reason: 'Nothing is frozen' },
    { fault: 'restart', reason: 'No node was killed' },
    { fault: 'restart', overrides: { a: dead }, reason: 'a is still the master' },
    { fault: 'heal', reason: 'Nothing is isolated' },
    { fault: 'start-sentinel', reason: 'No sentinel was stopped' },
  ])('$fault with $overrides', ({ fault, overrides, reason }) => {
    const plan = planFault(fault, topology(overrides));
    expect(plan).toEqual({ obstacle: expect.stringMatching(/^[^.]*\.$/) as string });
    expect(plan).toHaveProperty('obstacle', expect.stringContaining(reason));
  });
});
