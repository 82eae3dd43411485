import { expect, it } from 'vitest';
import { config, healthySnapshot, info, nodes } from '../../test/healthy-snapshot.ts';
import type { NodeSnapshot } from '../snapshot/snapshot.ts';
import { formatSteps } from './advice.ts';
import { refusesWrites } from './rules/refuses-writes.ts';
import { runRules } from './run-rules.ts';

const rdb = { rdb_last_bgsave_status: 'err' };
const aof = { aof_enabled: 1, aof_last_write_status: 'err' };
type Fields = Parameters<typeof info>[1];

const failing = (host: string, fields: Fields): Partial<NodeSnapshot> => ({
  info: info(host, fields),
  config: config({ save: '3600 1', 'stop-writes-on-bgsave-error': 'yes' }),
});

const wait = 'PING (repeated until PONG) at 10.0.0.2:6379';
const [saveReplica, saveMaster] = [`BGSAVE SCHEDULE and ${wait}`, 'BGSAVE at 10.0.0.1:6379'];

it.each<[string, Fields, Fields, string[]]>([
  ['the snapshots', rdb, rdb, [saveReplica, saveMaster]],
  ['the append-only files', aof, aof, [wait, '']],
  ['both kinds of file', { ...aof, ...rdb }, { ...aof, ...rdb }, [saveReplica, saveMaster]],
  ['different files', rdb, aof, [wait, saveMaster]],
])('a replica is fixed before the master if %s fail', (_, master, replica, steps) => {
  const change = { '10.0.0.1': failing('10.0.0.1', master), '10.0.0.2': failing('10.0.0.2', replica) };
  const found = runRules(healthySnapshot(nodes(change)), [refusesWrites]);
  expect(found.map(({ about }) => about)).toEqual([['10.0.0.2:6379'], ['10.0.0.1:6379']]);
  expect(found.map(({ commands = [] }) => formatSteps(commands))).toEqual(steps);
  expect(found[1]?.todo).toMatch(/^Fix 10.0.0.2:6379 first/);
});
