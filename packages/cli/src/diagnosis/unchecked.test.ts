import { describe, expect, test } from 'vitest';
import { brokenSnapshots, unreachable } from '../../test/broken-snapshots.ts';
import {
  healthySnapshot,
  info,
  infoRow,
  nodes,
  replicaRow,
  row,
  sentinels,
  settings,
} from '../../test/healthy-snapshot.ts';
import { rules } from './rules/index.ts';
import { runRules } from './run-rules.ts';
import { unlistedReplicaHint } from './sentinel-reset.ts';
import type { NodeSnapshot, SentinelSnapshot, Snapshot } from '../snapshot/snapshot.ts';
import { requiringEvidence } from './unchecked.ts';

const named = rules.map(requiringEvidence);
const everyNode = (change: Partial<NodeSnapshot>): Partial<Snapshot> =>
  nodes({ '10.0.0.1': change, '10.0.0.2': change, '10.0.0.3': change });
const everySentinel = (change: Partial<SentinelSnapshot>): Partial<Snapshot> =>
  sentinels({ 1: change, 2: change, 3: change });
const withoutInfo = { info: infoRow({}), replicas: [] };
const byName = { host: 'redis-1', port: 6379 };
const dead = { ...withoutInfo, failure: unreachable };
const onlyMaster = { nodes: healthySnapshot().nodes.slice(0, 1) };
const denying = (command: string) => everySentinel({ deniedCommands: [command] });
const markedDown = (ip: string) => replicaRow(ip, { flags: 's_down,slave' });

test('a healthy deployment passes every named rule', () => {
  expect(runRules(healthySnapshot(), named)).toEqual([]);
});

test.each<[string, Partial<Snapshot>, string | undefined]>([
  ['replica-link', everyNode(withoutInfo), 'INFO failed on the master'],
  ['replica-link', nodes({ '10.0.0.1': { role: 'replica' } }), 'the master is not known to work'],
  ['replica-link', nodes({ '10.0.0.1': { replicas: [] } }), 'the master lists no replica as online'],
  [
    'replica-link',
    nodes({ '10.0.0.1': { replicas: [] }, '10.0.0.2': withoutInfo }),
    'the replication link of 10.0.0.2:6379 is unknown',
  ],
  [
    'replica-link',
    {
      ...nodes({ '10.0.0.1': { replicas: [] }, '10.0.0.2': dead, '10.0.0.3': dead }),
      ...everySentinel({ replicas: ['10.0.0.2', '10.0.0.3'].map(markedDown) }),
    },
    'no replica is known to be running',
  ],
  ['replica-link', nodes({ '10.0.0.2': withoutInfo }), undefined],
  [
    'replica-link',
    nodes({
      '10.0.0.1': { replicas: [] },
      '10.0.0.2': { info: infoRow({ master_link_status: 'up', master_replid: 'other' }) },
    }),
    'the replication link of 10.0.0.2:6379 is unknown',
  ],
  [
    'replica-link',
    settings({ 'num-slaves': 3 }),
    `a replica that the sentinels do not list may be disconnected. ${unlistedReplicaHint}`,
  ],
  ['second-address', everyNode({ config: row({}) }), undefined],
  [
    'second-address',
    {
      ...nodes({ '10.0.0.1': { address: byName, config: row({}) } }),
      ...everySentinel({ masterAddress: byName }),
    },
    'CONFIG GET failed on the master',
  ],
  ['persistence', nodes({ '10.0.0.2': { config: row({}) } }), undefined],
  [
    'server-rights',
    everyNode({ info: info('10.0.0.1', { redis_version: '6.2.14' }) }),
    'ACL DRYRUN failed on every node',
  ],
  ['no-eligible-replica', settings({ flags: 'master,failover_in_progress' }), 'a failover is in progress'],
  ['down-after', settings({ 'down-after-milliseconds': 1_800_500 }), 'the sentinels are paused'],
  ['stale-master', everyNode({ role: undefined }), 'ROLE failed on every node'],
  ['client-users', everyNode({ clientUsers: [] }), 'CLIENT LIST failed on the master'],
  ['renamed-commands', everyNode({ deniedCommands: ['COMMAND'] }), 'COMMAND INFO failed on every node'],
  ['master-auth', everyNode({ allowsAnonymous: undefined }), 'ACL GETUSER failed on every node'],
  ['server-rights', everyNode({ deniedCommands: ['ACL DRYRUN'] }), 'ACL DRYRUN failed on every node'],
  [
    'node-settings',
    nodes({ '10.0.0.2': { config: row({}) }, '10.0.0.3': { config: row({}) } }),
    'no replica could be queried with CONFIG GET',
  ],
  ['node-settings', everyNode({ config: row({}) }), 'CONFIG GET failed on the master'],
  ['false-alarm', denying('SENTINEL MASTER'), 'SENTINEL MASTER failed on every sentinel'],
  ['false-alarm', everyNode(dead), 'no node could be queried'],
  ['no-eligible-replica', onlyMaster, 'the sentinels report no replica'],
  ['no-eligible-replica', nodes({ '10.0.0.1': { role: 'replica' } }), 'the master is not known to work'],
  ['client-users', everyNode({ allowsAnonymous: undefined }), 'ACL GETUSER failed on the master'],
  ['client-users', onlyMaster, 'no replica could be queried with ACL GETUSER'],
  ['master-auth', everyNode({ config: row({}) }), 'CONFIG GET failed on every node'],
  ['protected-mode', everyNode({ config: row({}) }), 'CONFIG GET failed on every node'],
  ['protected-mode', everyNode({ allowsAnonymous: undefined }), 'ACL GETUSER failed on every node'],
  ['leftover-sentinel', denying('SENTINEL SENTINELS'), 'SENTINEL SENTINELS failed on every sentinel'],
  ['sentinel-peers', denying('SENTINEL SENTINELS'), 'SENTINEL SENTINELS failed on every sentinel'],
  ['replica-lag', everyNode(withoutInfo), 'INFO failed on the master'],
  ['replica-lag', everyNode({ replicas: [] }), 'the master lists no replica as online'],
  ['unconfirmed-replica', everyNode(withoutInfo), 'INFO failed on the master'],
  ['unconfirmed-replica', everyNode({ replicas: [] }), 'the master lists no replica as online'],
  ['min-replicas', everyNode({ config: row({}) }), 'CONFIG GET failed on every node'],
  ['min-replicas', onlyMaster, 'the sentinels report no replica'],
  ['single-host', denying('SENTINEL REPLICAS'), 'SENTINEL REPLICAS failed on every sentinel'],
  ['tilt', everyNode(dead), undefined],
])('%s, case %#', (name, change, missing) => {
  const found = runRules(healthySnapshot(change), named).filter(({ rule }) => rule === name);
  const expected = missing === undefined ? [] : [`The rule ${name} could not be checked: ${missing}.`];
  expect(found.map(({ what }) => what)).toEqual(expected);
});

describe('a fault that the doctor cannot see', () => {
  const refused: Partial<NodeSnapshot> = {
    ...{
      ...withoutInfo,
      config: row({}),
      users: new Map(),
      clientUsers: [],
      renamed: [],
      missingPermissions: [],
    },
    ...{
      role: undefined,
      replicates: undefined,
      certificate: undefined,
      pingError: undefined,
      writesPaused: false,
    },
    ...{
      hasMasterAuth: undefined,
      allowsAnonymous: undefined,
      failure: { reason: 'refused', message: 'NOAUTH' },
    },
  };
  const denied: Partial<SentinelSnapshot> = {
    ...{ ...withoutInfo, master: row({}), peers: [], quorumError: undefined },
    deniedCommands: [
      'INFO',
      'SENTINEL MASTER',
      'SENTINEL REPLICAS',
      'SENTINEL SENTINELS',
      'SENTINEL CKQUORUM',
    ],
  };

  const faults = brokenSnapshots.filter(([, , expected]) => expected.length > 0);

  test.each(faults)('does not pass its rule: %s', (_, change, expected) => {
    const broken = healthySnapshot(change);
    const snapshot = {
      ...broken,
      nodes: broken.nodes.slice(0, 1).map((node) => ({ ...node, ...refused })),
      sentinels: broken.sentinels.map((sentinel) => ({ ...sentinel, ...denied })),
    };
    const detecting = named.filter(({ name }) => expected.some((title) => title.endsWith(` ${name}`)));
    expect(detecting.filter((rule) => rule.check(snapshot).length === 0)).toEqual([]);
  });
});
