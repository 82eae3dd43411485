import { expect, test } from 'vitest';
import { confirmUntil, isPromotionPending, finishWithinMs } from './pending-promotion.ts';
import {
  defaults,
  early,
  promoted,
  publishes,
  runHistory,
  settled,
  type History,
} from '../../../test/topology/histories/history.ts';
import { parseNotice } from '../replies/notices.ts';
import { emptyTopology } from '../state/topology.ts';

test.each<[channel: string, payload: string, finishWithinMs: number | undefined, isPending: boolean]>([
  ['+try-failover', 'master mymaster a 6379', 40, true],
  ['+selected-slave', 'slave b:6379 b 6379 @ mymaster a 6379', 10, true],
  ['+failover-state-send-slaveof-noone', 'slave b:6379 b 6379 @ mymaster a 6379', undefined, true],
  ['+promoted-slave', 'slave b:6379 b 6379 @ mymaster a 6379', undefined, false],
  ['+sdown', 'master mymaster a 6379', undefined, false],
])('%s', (channel, payload, expected, isPending) => {
  const [, notice] = parseNotice(channel, payload) ?? [];
  if (notice === undefined) throw new Error('it says nothing');
  const observation = { type: 'notice', sentinel: 's1', notice } as const;
  expect(finishWithinMs(emptyTopology(defaults, 0), observation)).toBe(expected);
  expect(finishWithinMs(emptyTopology({ ...defaults, holdTimeoutMs: undefined }, 0), observation)).toBe(
    undefined,
  );
  expect(isPromotionPending(observation)).toBe(isPending);
});

const begun: History = [...settled, [100, publishes('s1', { kind: 'begun' })]];

test.each<[title: string, history: History, until: number]>([
  ['without a failover', settled, -Infinity],
  ['after the first event', begun, 600],
  ['during the hold', promoted.slice(0, -1), Infinity],
  ['after the move', promoted, -Infinity],
  ['after an abort', [...begun, [110, publishes('s1', { kind: 'aborted' })]], -Infinity],
  ['on a provisional master', [...promoted, [200, publishes('s2', { kind: 'begun' })]], -Infinity],
])('%s, writes are confirmed until the right time', (_, history, until) => {
  expect(confirmUntil(runHistory(history, early).end)).toBe(until);
});
