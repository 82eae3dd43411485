import { expect, it } from 'vitest';
import { aNode, config, healthySnapshot, info, nodes } from '../../../test/healthy-snapshot.ts';
import { restartFinding } from '../../commands/repair/end-outage.ts';
import { repairBlocker } from '../../temporary-settings/fixes.ts';
import { runRules } from '../run-rules.ts';
import type { NodeSnapshot, Snapshot } from '../../snapshot/snapshot.ts';

type Fields = Record<string, string | number>;

/** The master has restarted from a snapshot of 100 keys, and its replicas have a higher offset. */
function restarted(linkDownSeconds: number, fields: Fields, more: Partial<NodeSnapshot> = {}): Snapshot {
  const master = info('10.0.0.1', {
    role: 'master',
    uptime_in_seconds: linkDownSeconds,
    db0: 'keys=5000',
    rdb_last_load_keys_loaded: 100,
    master_replid: 'bb',
    master_replid2: 'aa',
    second_repl_offset: 101,
    ...fields,
  });
  const replica = {
    db0: 'keys=100',
    master_replid: 'aa',
    slave_repl_offset: 200,
    master_link_status: 'down',
    master_link_down_since_seconds: linkDownSeconds,
  };
  return healthySnapshot(
    nodes({
      '10.0.0.1': { info: master, replicas: [], ...more },
      '10.0.0.2': { info: info('10.0.0.2', replica) },
      '10.0.0.3': { info: info('10.0.0.3', replica) },
    }),
  );
}

const adviceOf = (rule: string, snapshot: Snapshot): string | undefined =>
  runRules(snapshot).find((finding) => finding.rule === rule)?.todo;

it.each<[string, number, Fields]>([
  ['has no position', 5, { second_repl_offset: -1 }],
  ['may lack only hello messages', 5, {}],
  ['started empty an hour ago', 3600, { rdb_last_load_keys_loaded: 0 }],
  ['has refused writes for an hour', 3600, { min_slaves_good_slaves: 0 }],
])('the operator chooses if a restarted master %s', (_, seconds, fields) => {
  const snapshot = restarted(seconds, fields);
  expect(adviceOf('replica-link', snapshot)).toMatch(/^Back up .*1:6379 has 5000 keys.*2:6379 has 100 keys/);
  expect(runRules(snapshot).flatMap(({ commands }) => commands)).toEqual([]);
});

it.each([
  ['6.2.14', 'SHUTDOWN'],
  ['7.0.15', 'SHUTDOWN NOW'],
  ['10.0.0', 'SHUTDOWN NOW'],
])('a master of version %s is stopped with %s', (version, command) => {
  const advice = adviceOf('replica-link', restarted(5, { redis_version: version }));
  expect(advice).toContain(`run ${command} at 10.0.0.1:6379, and`);
});

const online = new Map(Object.entries({ ip: '10.0.0.3', port: '6379', state: 'online', lag: '0' }));

it('a replica that has synchronized is stopped too, and repair still fails', () => {
  const finding = restartFinding(restarted(5, {}, { replicas: [online] }));
  expect(finding?.todo).toContain('SHUTDOWN NOW at 10.0.0.1:6379 and 10.0.0.3:6379, and');
  expect(finding?.todo).toContain('Keep each of those nodes stopped until 10.0.0.2:6379 is promoted');
});

it.each<[string, boolean, Fields]>([
  ['is behind', true, { slave_repl_offset: 150 }],
  ['has lost its offset', true, { slave_repl_offset: 1 }],
  ['has the same data', false, {}],
])('another replica %s, and is stopped too: %s', (_, isStopped, fields) => {
  const snapshot = restarted(5, {});
  const [master, kept, other] = snapshot.nodes as [NodeSnapshot, NodeSnapshot, NodeSnapshot];
  const changes = Object.entries(fields).map(([name, value]) => [name, `${value}`] as const);
  const changed = { ...other, info: new Map([...other.info, ...changes]) };
  expect(adviceOf('replica-link', { ...snapshot, nodes: [master, kept, changed] })).toContain(
    `of 10.0.0.2:6379 and discard the master's, run SHUTDOWN NOW at 10.0.0.1:6379${isStopped ? ' and 10.0.0.3:6379' : ''}, and`,
  );
});

it('no failover is offered once another replica has copied the master', () => {
  expect(adviceOf('replica-link', restarted(5, {}))).toContain('SENTINEL FAILOVER');
  expect(adviceOf('replica-link', restarted(5, {}, { replicas: [online] }))).not.toContain('FAILOVER');
});

it('a master whose data is discarded stays stopped', () => {
  expect(adviceOf('replica-link', restarted(5, {}))).toMatch(
    /Keep the master stopped.*even if it has an append-only/,
  );
});

it.each<[string, boolean, Fields]>([
  ['has fewer keys', true, {}],
  ['is empty', true, { db0: 'keys=0', rdb_last_load_keys_loaded: 0, master_replid2: '00' }],
  ['has as many keys', false, { db0: 'keys=100' }],
  ['has a later snapshot', false, { second_repl_offset: 301 }],
  ['was promoted', false, { total_net_repl_input_bytes: 100 }],
])('the replicas have restarted too, and the master %s: repair fails: %s', (_, fails, fields) => {
  const master = { uptime_in_seconds: 5, db0: 'keys=10', total_net_repl_input_bytes: 0, ...fields };
  const todo = restartFinding(restarted(-1, master))?.todo ?? '';
  expect(todo).toMatch(fails ? /100 keys from before its own restart/ : /^$/);
});

it('repair fails while a master loads its append-only file', () => {
  const snapshot = restarted(5, { loading: 1 }, { config: config({ appendonly: 'yes' }) });
  expect(restartFinding(snapshot)?.todo).toMatch(/^Wait about/);
});

it('a master that has just started empty is replaced', () => {
  expect(adviceOf('replica-link', restarted(5, { rdb_last_load_keys_loaded: 0 }))).toMatch(/^Promote/);
});

it.each([
  [6, /^Promote/],
  [3600, /^Back up both/],
  [-1, /^Back up both/],
])('a master has been loading for 5 s, and the links have been down for %i s: %s', (seconds, advice) => {
  const snapshot = restarted(
    seconds,
    { loading: 1, uptime_in_seconds: 5 },
    { config: config({ appendonly: 'no' }) },
  );
  expect(adviceOf('refuses-writes', snapshot)).toMatch(advice);
});

it.each(['master-auth', 'server-rights'])('%s warns before it reconnects replicas that are ahead', (rule) => {
  const denied = { user: 'replica', purpose: 'replication', command: 'PSYNC', aclRules: ['+psync'] } as const;
  const snapshot = restarted(5, {}, { hasMasterAuth: false, missingPermissions: [denied] });
  expect(adviceOf(rule, snapshot)).toMatch(/^Follow the rule replica-link first/);
});

const promoted = { '10.0.0.1': { info: info('10.0.0.1', { master_replid: 'bb', master_replid2: 'aa' }) } };
const asMaster = { role: 'master', replicates: undefined } as const;

it.each<[string, boolean, Fields]>([
  ['the old master', false, { master_replid: 'aa' }],
  ['an abandoned candidate', false, { master_replid: 'cc', master_replid2: 'bb' }],
  ['a node with a common ancestor', true, { master_replid: 'cc', master_replid2: 'aa' }],
  ['an unrelated node', true, { master_replid: 'cc' }],
])('only the operator may delete the data of %s: %s', (_, mustAsk, fields) => {
  const data = { info: info('10.0.0.2', { db0: 'keys=5', ...fields }) };
  const chained = { ...data, replicates: { host: '10.0.0.3', port: 6379 } };
  const listed = (node: Partial<NodeSnapshot>) => healthySnapshot(nodes({ ...promoted, '10.0.0.2': node }));
  const unlisted = (node: Partial<NodeSnapshot>) =>
    healthySnapshot({ ...nodes(promoted), unmonitored: [aNode('10.0.0.9', node)] });
  const question = 'may its 5 keys be deleted?';
  expect(repairBlocker(listed({ ...data, ...asMaster })) !== undefined).toBe(mustAsk);
  expect(adviceOf('wrong-master', listed(chained))?.includes(question)).toBe(mustAsk);
  expect(adviceOf('wrong-master', unlisted(chained))?.includes(question)).toBe(mustAsk);
  expect(adviceOf('stale-master', unlisted({ ...data, ...asMaster }))).toContain(question);
});

it.each<[string, boolean, Fields]>([
  ['has fewer keys', true, {}],
  ['has as many keys', false, { db0: 'keys=5' }],
  ['was promoted', false, { total_net_repl_input_bytes: 100 }],
])('there is a second master, and the master %s: repair fails at once: %s', (_, fails, fields) => {
  const master = info('10.0.0.1', { db0: 'keys=1', total_net_repl_input_bytes: 0, ...fields });
  const second = { ...asMaster, info: info('10.0.0.2', { db0: 'keys=5', master_replid: 'cc' }) };
  const snapshot = healthySnapshot(nodes({ '10.0.0.1': { info: master }, '10.0.0.2': second }));
  expect(restartFinding(snapshot) !== undefined).toBe(fails);
});
