import { expect, test } from 'vitest';
import { healthySnapshot, infoRow, masterRow, sentinels, settings } from '../../test/healthy-snapshot.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';
import { checkGuardReadiness } from './guard-readiness.ts';

const old = 'name=old,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3';

test.each<[string, Partial<Snapshot>, string]>([
  ['nothing is wrong', {}, ''],
  ['down-after-milliseconds is at the minimum', settings({ 'down-after-milliseconds': 1000 }), ''],
  [
    'one sentinel is below the minimum',
    sentinels({ 2: { master: masterRow({ 'down-after-milliseconds': 999 }) } }),
    'down-after-milliseconds is less than 1000',
  ],
  ['there are two names', sentinels({ 1: { info: infoRow({ master0: old }) } }), "under the name 'old'"],
  ['a replica is hidden', settings({ 'num-slaves': 3 }), 'replica-announced no'],
  ['there is a pause', settings({ 'down-after-milliseconds': 1_800_500 }), 'are paused'],
])('the doctor reports whether the guard would act when %s', (_, change, expected) => {
  const [first] = checkGuardReadiness(healthySnapshot(change));
  expect(first?.what ?? 'nothing').toContain(expected || 'nothing');
});
