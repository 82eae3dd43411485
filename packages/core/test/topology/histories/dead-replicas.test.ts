import { describe, expect, test } from 'vitest';
import { pollTargets } from '../../../src/topology/polling/poll-targets.ts';
import type { ReportedReplica } from '../../../src/topology/replies/sentinel-messages.ts';
import {
  A,
  B,
  C,
  deadReplicas,
  isRefused,
  letter,
  listed,
  readFrom,
  reports,
  reportsHistory,
  runHistory,
  settled,
  threeSentinels,
  type History,
} from './history.ts';

const states = {
  healthy: { healthy: true, isDown: false, wasReplica: true },
  'without a master link': { healthy: false, isDown: false, wasReplica: true },
  'silent since the last failover': { healthy: false, isDown: false },
  down: { healthy: false, isDown: true, wasReplica: true },
} satisfies Record<string, Partial<ReportedReplica>>;

type State = keyof typeof states;

describe.each<[string, History]>([
  ['if the sentinels send no events', [[100, isRefused('sentinel', 'SUBSCRIBE')]]],
  ['while a reader waits for a replica', [[100, readFrom(A)]]],
  [
    'after the master has restarted',
    [
      [20, reportsHistory(A, 'a', 500, { runId: 'first' })],
      [100, reportsHistory(A, 'b', 600, { runId: 'second', before: ['a', 600] })],
    ],
  ],
])('%s', (_, cause) => {
  test.each<[State, State]>([
    ['healthy', 'silent since the last failover'],
    ['healthy', 'without a master link'],
    ['without a master link', 'silent since the last failover'],
    ['silent since the last failover', 'down'],
  ])('replicas that are %s are polled before those that are %s', (first, last) => {
    const replicas = [
      ...deadReplicas.map((one) => listed(one, states[last])),
      ...[B, C].map((one) => listed(one, states[first])),
    ];
    const listing = threeSentinels.map((one) => reports(one, A, 1, { replicas }));
    const { end } = runHistory([...settled, [10, ...listing], ...cause]);
    const polled = pollTargets(end, 100).map(({ address }) => letter(address));
    expect(polled.slice(0, 3)).toEqual(['A', 'B', 'C']);
  });
});
