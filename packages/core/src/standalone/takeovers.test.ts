import { expect, it } from 'vitest';
import type { ServerProcess } from '../nodes/client-sockets.ts';
import type { PollResult } from '../nodes/node-monitor.ts';
import { Takeovers } from './takeovers.ts';

/** A process is written as its peer and its run ID, if it shows one: `a1`. */
const processOf = ([peer, runId]: string): ServerProcess => ({ peer, runId });

function pollOf(event: string): PollResult {
  const times = { peer: undefined, roundTripMs: 1, isNewConnection: false, askedAt: 0 };
  if (event === 'down') return { ...times, role: { kind: 'unreachable', error: new Error('No reply.') } };
  if (event === 'replica')
    return { ...times, role: { kind: 'replica', of: undefined, linkUp: true, offset: 0 } };
  return { ...times, role: { kind: 'master', offset: 0, instance: { ...processOf(event), startedBy: 0 } } };
}

it.each<[string, polls: string, expected: string]>([
  ['a new process without a fault', 'a1 a2', ''],
  ['the first master', 'replica a1', ''],
  ['the same process after an outage', 'a1 down a1', ''],
  ['the same process after a demotion', 'a1 replica a1', ''],
  ['an unknown process after an outage', 'a down a', ''],
  ['a new process after a fault that is over', 'a1 down a1 a2', ''],
  ['a new process after an outage', 'a1 down a2', 'replaced a1 b1 a'],
  ['a new process after a demotion', 'a1 replica b2', 'replaced a1 b1 a'],
  ['an unknown process after a demotion', 'a replica down a', 'replaced a1 a2 a'],
  ['an unknown process at a new IP address', 'a down b', 'replaced a1 a2 a'],
  ['the same process at a new IP address', 'a1 down b1', 'moved a1 a2 a'],
])('%s', (_, polls, expected) => {
  const takeovers = new Takeovers();
  const results = polls.split(' ').map((event) => takeovers.record({ host: 'name', port: 1 }, pollOf(event)));
  const takeover = results.at(-1);
  const former = ['a1', 'a2', 'b1', 'b2', 'a', 'b'].filter((one) => takeover?.isFormer(processOf(one)));
  expect([takeover?.kind, ...former].join(' ')).toBe(expected);
});

it.each<[string, polls: string, isNewConnection: boolean, expected: boolean]>([
  ['a poll on the same connection', 'a1 a1', false, false],
  ['the first connection', 'a1', true, false],
  ['a new connection', 'a1 a1', true, true],
  ['a new connection after a timeout', 'a1 down a1', true, false],
  ['a restart', 'a1 down a2', true, true],
  ['another IP address', 'a1 down b2', true, false],
])('whether the master has closed its connections: %s', (_, events, isNewConnection, expected) => {
  const [takeovers, name] = [new Takeovers(), { host: 'name', port: 1 }];
  const results = events.split(' ').map((event) => {
    const poll = { ...pollOf(event), isNewConnection };
    const result = takeovers.hasClosedConnections(name, poll);
    takeovers.record(name, poll);
    return result;
  });
  expect(results.at(-1)).toBe(expected);
});

it.each<[string, closedAfterMs: number[], openForMs: number, idleMs: number, expected: boolean]>([
  ['for the first time', [], 10, 3000, true],
  ['as long as last time', [2100], 10, 3000, false],
  ['as long as last time, and it has lasted about as long since', [2100], 2900, 3000, false],
  ['as long as last time, but it has lasted longer since', [2100], 8000, 3000, true],
  ['longer than last time', [2100], 10, 7000, true],
  ['less long than last time', [7000], 10, 2100, true],
  ['within the default interval', [2100], 10, 1200, true],
  ['within the default interval last time', [1200], 10, 2100, true],
])(
  'whether a closed connection counts if it was idle %s',
  (_, closedAfterMs, openForMs, idleMs, expected) => {
    const [takeovers, name] = [new Takeovers(), { host: 'name', port: 1 }];
    let askedAt = 0;
    const pollAfter = (ms: number, isNewConnection: boolean): PollResult => {
      askedAt += ms;
      return { ...pollOf('a1'), isNewConnection, askedAt };
    };
    takeovers.record(name, pollAfter(0, true));
    for (const ms of closedAfterMs) takeovers.record(name, pollAfter(ms, true));
    takeovers.record(name, pollAfter(openForMs, false));
    expect(takeovers.hasClosedConnections(name, pollAfter(idleMs, true))).toBe(expected);
  },
);
