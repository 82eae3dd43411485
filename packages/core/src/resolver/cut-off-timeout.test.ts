import { expect, test } from 'vitest';
import {
  A,
  B,
  connected,
  isDown,
  isMaster,
  lost,
  reports,
  runHistory,
  settled,
  type ObservationAt,
} from '../../test/topology/histories/history.ts';
import { now } from '../clock.ts';
import type { Settings } from '../topology/state/topology.ts';
import { CutOffTimeout } from './cut-off-timeout.ts';

const cutOff = [isDown(A), lost('s1'), lost('s2')];
const expired = { holdTimeoutMs: 0 };

test.each<[string, ObservationAt[], Partial<Settings>, 'no' | 'for a limited time' | 'until a reply']>([
  ['without the master and most sentinels', cutOff, {}, 'until a reply'],
  ['with a majority of the sentinels', [isDown(A), lost('s1')], {}, 'no'],
  ['with the master', [lost('s1'), lost('s2'), lost('s3')], {}, 'no'],
  [
    'once the master and a minority have replied',
    [...cutOff, isMaster(A), reports('s3', A)],
    {},
    'for a limited time',
  ],
  ['once a majority has reported', [...cutOff, connected('s1'), reports('s1', A)], {}, 'no'],
  ['once traffic has moved', [...cutOff, reports('s3', B, 2), isMaster(B)], {}, 'no'],
  ['after the timeout', [...cutOff, isMaster(A)], expired, 'no'],
  ['in the next outage', [...cutOff, isMaster(A), isDown(A)], expired, 'until a reply'],
  ['without Sentinel', cutOff, { standalone: true }, 'no'],
])('whether replicas must confirm writes %s', (_, observations, settings, expected) => {
  const timeout = new CutOffTimeout();
  for (let count = 1; count <= observations.length; count++) {
    const history = [...settled, [100, ...observations.slice(0, count)] as const];
    timeout.update(runHistory(history, { holdTimeoutMs: 60_000, ...settings }).end);
  }
  const limited = now() < timeout.confirmUntil ? 'for a limited time' : 'no';
  expect(timeout.confirmUntil === Infinity ? 'until a reply' : limited).toBe(expected);
});
