import { describe, expect, it } from 'vitest';
import { config, healthySnapshot, nodes } from '../../../test/healthy-snapshot.ts';
import { brokenSnapshots } from '../../../test/broken-snapshots.ts';
import { findingsFor } from './safety.ts';

const candidate = { host: '10.0.0.2', port: 6379 };

const blocking = [
  'stuck-failover',
  'stale-master',
  'master-address',
  'node-down',
  'false-alarm',
  'no-replica',
  'replica-link',
  'replica-priority',
  'ckquorum',
  'quorum',
  'tilt',
  'server-rights',
  'renamed-commands',
  'client-users',
  'master-auth',
  'min-replicas',
  'failover-timeout',
];
/** These do not affect a failover, or the plan prefers a sentinel or replica that does not have them. */
const harmless = [
  'no-eligible-replica',
  'down-after',
  'second-name',
  'second-address',
  'name-unknown',
  'refuses-writes',
  'sentinel-count',
  'sentinel-peers',
  'unreachable-address',
  'own-rights',
  'protected-mode',
  'certificate-name',
  'certificate-expiry',
];

describe('doctor problems that block a switchover', () => {
  const rows = brokenSnapshots.map(([title, change, expected]) => {
    const problems = expected
      .filter((one) => one.startsWith('problem '))
      .map((one) => one.split(' ')[1] ?? '');
    return [title, change, problems] as const;
  });

  it.each(rows)('%s', (_, change, problems) => {
    const { blockers, others } = findingsFor(healthySnapshot(change), candidate);
    expect(blockers.map(({ rule }) => rule)).toEqual(problems.filter((rule) => blocking.includes(rule)));
    expect(others.filter(({ severity }) => severity === 'problem').map(({ rule }) => rule)).toEqual(
      problems.filter((rule) => harmless.includes(rule)),
    );
  });

  it('are classified for every rule that can report a problem', () => {
    const known = new Set(rows.flatMap(([, , problems]) => problems));
    expect([...blocking, ...harmless].toSorted()).toEqual([...known].toSorted());
  });
});

it.each([
  ['10.0.0.2', [expect.stringContaining('maxmemory')]],
  ['10.0.0.3', []],
])('warns only of the settings of the candidate %s', (host, expected) => {
  const snapshot = healthySnapshot(nodes({ '10.0.0.2': { config: config({ maxmemory: 3_000_000 }) } }));
  expect(findingsFor(snapshot, { host, port: 6379 }).others.map(({ what }) => what)).toEqual(expected);
});
