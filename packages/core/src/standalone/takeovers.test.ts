import { expect, it } from 'vitest';
import type { ServerProcess } from '../nodes/client-sockets.ts';
import type { PollResult } from '../nodes/node-monitor.ts';
import { Takeovers } from './takeovers.ts';

/** A process is written as its peer and its run ID, if it shows one: `a1`. */
const processOf = ([peer, runId]: string): ServerProcess => ({ peer, runId });

function pollOf(event: string): PollResult {
  const times = { peer: undefined, roundTripMs: 1, askedAt: 0 };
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
