import { expect, test } from 'vitest';
import { replicaLink } from '../src/diagnosis/rules/replica-link.ts';
import type { NodeSnapshot, Snapshot } from '../src/snapshot/snapshot.ts';
import { requiringEvidence } from '../src/diagnosis/unchecked.ts';
import { decide } from '../src/commands/switchover/plan.ts';
import { planJson } from '../src/commands/switchover/report.ts';
import { config, healthySnapshot, info, infoRow, nodes, row, settings } from './healthy-snapshot.ts';

type Change = Partial<NodeSnapshot>;

const host = '10.0.0.2';
const options = { to: { host, port: 6379 }, maxLagBytes: 10_000 };
const link = (ip: string, offset = 5000) => row({ ip, port: 6379, state: 'online', offset, lag: 0 });
const byName = { replicates: { host: 'redis', port: 6379 } };
const announcing = { ...byName, config: config({ 'replica-announce-ip': 'redis-2' }) };

/** The replica 10.0.0.2, with its rows on the master and on the other replica. */
function snapshotOf(replica: Change, atMaster = [link(host)], atOther: Change['replicas'] = []): Snapshot {
  return healthySnapshot(
    nodes({
      '10.0.0.1': { replicas: [link('10.0.0.3'), ...atMaster] },
      [host]: replica,
      '10.0.0.3': { replicas: atOther },
    }),
  );
}

function findings(snapshot: Snapshot): string {
  return requiringEvidence(replicaLink)
    .check(snapshot)
    .map(({ what }) => what)
    .join();
}

test.each([
  ['knows the master by name', snapshotOf(byName)],
  ['also announces a name', snapshotOf(announcing, [link('redis-2')])],
  ['has not acknowledged an offset yet', snapshotOf(byName, [link(host, 0)])],
  ['has just left another replica', snapshotOf(byName, [link(host)], [link(host)])],
])('a replica that %s passes replica-link, and can be promoted', (_, snapshot) => {
  expect(findings(snapshot)).toBe('');
  const decision = decide(snapshot, options);
  expect(decision).toMatchObject({ plan: { candidate: options.to, masterAlias: byName.replicates } });
  expect(decision.kind === 'go' && JSON.stringify(planJson(decision.plan))).not.toContain('masterAlias');
});

test.each([
  ['by its address', snapshotOf({ replicates: { host: '10.0.0.3', port: 6379 } })],
  ['by name', snapshotOf(byName, [], [link(host)])],
  ['by name, and announces a name', snapshotOf(announcing, [], [link('redis-2')])],
])('a replica that replicates another replica %s fails replica-link, and is not promoted', (_, snapshot) => {
  expect(findings(snapshot)).toContain('10.0.0.2:6379 replicates another replica');
  expect(decide(snapshot, options)).toMatchObject({
    reasons: [expect.stringContaining('instead of the master')],
  });
});

test.each([
  [
    'another replication ID',
    snapshotOf({ ...byName, info: info(host, { master_replid: 'other' }) }),
    'instead of',
  ],
  ['no row on the master', snapshotOf(byName, []), 'instead of'],
  [
    'a broken link',
    snapshotOf({ ...byName, info: info(host, { master_link_status: 'down' }) }, []),
    'is disconnected',
  ],
])('a replica of a host name is not promoted with %s', (_, snapshot, reason) => {
  expect(decide(snapshot, options)).toMatchObject({ reasons: [expect.stringContaining(reason)] });
});

test('a row at offset 0 proves no link to replica-link', () => {
  expect(findings(snapshotOf({ info: infoRow({}) }, [link(host, 0)]))).toContain('is unknown');
  const unlisted = { ...snapshotOf({}, [link(host), link('10.0.0.4', 0)]), ...settings({ 'num-slaves': 3 }) };
  expect(findings(unlisted)).toContain('may be disconnected');
});
