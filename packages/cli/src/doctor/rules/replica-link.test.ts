import { expect, test } from 'vitest';
import { healthySnapshot, info, nodes } from '../../../test/healthy-snapshot.ts';
import { runRules } from '../run-rules.ts';
import { replicaLink } from './replica-link.ts';

const older = { master_link_status: 'down', redis_version: '6.2.14' };
const olderPatch = { master_link_status: 'down', redis_version: '7.0.1' };

test.each([
  ['an older replica', older, {}, /^Upgrade 10.0.0.2:6379 \(6.2.14\) now.*\(7.0.15\)(?!.*masterauth)/],
  ['an older patch version', olderPatch, {}, /^Check the replica's log.*masterauth/],
  ['one of each', older, olderPatch, /^Upgrade 10.0.0.2:6379 \(6.2.14\) now.*10.0.0.3:6379.*masterauth/],
])('the advice for the broken link of %s', (_, first, second, advice) => {
  const snapshot = healthySnapshot(
    nodes({ '10.0.0.2': { info: info('10.0.0.2', first) }, '10.0.0.3': { info: info('10.0.0.3', second) } }),
  );
  expect(runRules(snapshot, [replicaLink])[0]?.todo).toMatch(advice);
});

test.each([
  [0, /^Check the replica's log.*masterauth/],
  [3, /^Upgrade/],
])('the advice for an older replica after %i full synchronizations', (count, advice) => {
  const master = { info: info('10.0.0.1', { sync_full: count }) };
  const snapshot = healthySnapshot(
    nodes({ '10.0.0.1': master, '10.0.0.2': { info: info('10.0.0.2', older) } }),
  );
  expect(runRules(snapshot, [replicaLink])[0]?.todo).toMatch(advice);
});
