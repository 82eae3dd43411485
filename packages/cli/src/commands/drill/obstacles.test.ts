import { expect, it } from 'vitest';
import { aSentinel, masterRow, replicaRow, row } from '../../../test/healthy-snapshot.ts';
import type { Row } from '../../servers/replies.ts';
import { findObstacle, findObstacleAtMaster, type SentinelReplies } from './obstacles.ts';

type Fields = Parameters<typeof row>[0];

const replica = (fields: Fields): { replicas: Row[] } => ({
  replicas: [replicaRow('10.0.0.2', fields), replicaRow('10.0.0.3')],
});
const unlinked = (fields: Fields = {}) => replica({ 'master-link-status': 'err', ...fields });
const twice = (fields: Fields = {}) => ({
  replicas: ['10.0.0.2', 'redis-2'].map((ip) => replicaRow(ip, { runid: 'same', ...fields })),
});
const demoted = (ip: string, agoMs: number) => ({
  master: masterRow({ 'info-refresh': 5000 }),
  ...replica({ ip, 'role-reported-time': agoMs }),
});

it.each<[string, 'wait' | 'refuse' | 'start', Partial<SentinelReplies>]>([
  ['a healthy deployment', 'start', {}],
  ['a running failover', 'wait', { master: masterRow({ flags: 'master,failover_in_progress' }) }],
  ['a sentinel that missed a failover', 'wait', { master: masterRow({ ip: '10.0.0.9', 'config-epoch': 2 }) }],
  ['a lower epoch for the same master', 'start', { master: masterRow({ 'config-epoch': 0 }) }],
  ['a host name for the same master', 'start', { master: masterRow({ ip: 'redis-1' }) }],
  ['a replica without a link', 'wait', unlinked()],
  ['a second master', 'wait', replica({ 'role-reported': 'master' })],
  ['a replica of the previous master', 'wait', replica({ 'master-host': '10.0.0.3', 'master-port': 6379 })],
  [
    "a replica that uses the master's name",
    'start',
    replica({ 'master-host': 'redis-1', 'master-port': 6379 }),
  ],
  ['a replica before its first INFO', 'wait', unlinked({ runid: '', flags: 'slave,disconnected' })],
  ['a replica that is blocked', 'wait', unlinked({ 'last-ok-ping-reply': 6000 })],
  ['a dead replica', 'start', unlinked({ flags: 'slave,disconnected', 'last-ok-ping-reply': 6000 })],
  ['a replica that is marked as down', 'start', unlinked({ flags: 'slave,s_down' })],
  ['priority 0', 'start', unlinked({ 'slave-priority': 0 })],
  ['a link that has been down too long', 'start', unlinked({ 'master-link-down-time': 51_000 })],
  [
    'a broken link, without SENTINEL MASTER',
    'wait',
    { master: row({}), ...unlinked({ 'master-link-down-time': 1000, 'down-after-milliseconds': 5000 }) },
  ],
  ['a replica that is listed twice', 'refuse', twice()],
  ['a replica with priority 0 that is listed twice', 'start', twice({ 'slave-priority': 0 })],
  [
    'a master that is listed as a replica',
    'refuse',
    { master: masterRow({ runid: 'a' }), ...replica({ runid: 'a' }) },
  ],
  ["a host name demoted after the master's INFO", 'wait', demoted('redis-2', 3000)],
  ["a host name demoted before the master's INFO", 'start', demoted('redis-2', 7000)],
  ["an IP address demoted after the master's INFO", 'start', demoted('10.0.0.2', 3000)],
])('%s: %s', (_, action, change) => {
  expect(findObstacle([aSentinel(1), aSentinel(2, change)])?.action ?? 'start').toBe(action);
});

it.each([
  [['online', 'online'], undefined],
  [['online', 'wait_bgsave'], '10.0.0.1:6379 is still synchronizing'],
  [[], 'no replica is connected to the master'],
])('a master whose replicas are %j', (states, reason) => {
  const info = new Map(states.map((state, i) => [`slave${i}`, `ip=10.0.0.${i},port=6379,state=${state}`]));
  expect(findObstacleAtMaster(info, [])?.reason).toBe(reason);
});

it.each<[string, Row[], 'wait' | 'start']>([
  ['none is listed', [], 'wait'],
  ['the listed one has the link', [replicaRow('10.0.0.2')], 'wait'],
  ['the listed one is down', [replicaRow('10.0.0.3', { flags: 'slave,s_down' })], 'start'],
])('one of two replicas is connected, and %s', (_, replicas, action) => {
  const info = new Map([['slave0', 'ip=10.0.0.2,port=6379,state=online,offset=9,lag=0']]);
  const sentinel = aSentinel(1, { master: masterRow({ 'num-slaves': 2 }), replicas });
  expect(findObstacleAtMaster(info, [sentinel])?.action ?? 'start').toBe(action);
});

it('expects no number of links without SENTINEL MASTER, because a listed replica may be chained', () => {
  const info = new Map([['slave0', 'ip=10.0.0.3,port=6379,state=online,offset=9,lag=0']]);
  const chained = replica({ 'master-host': '10.0.0.3', 'master-port': 6379, 'slave-priority': 0 });
  expect(findObstacleAtMaster(info, [aSentinel(1, { master: row({}), ...chained })])).toBeUndefined();
});

it.each([
  ['a synchronized replica', 2, 'start', 'port=6379,state=online,offset=9,lag=1'],
  ['a loading replica', 2, 'wait', 'port=6379,state=online,offset=0,lag=0'],
  ['a dead connection', 2, 'wait', 'port=6379,state=online,offset=9,lag=8'],
  ['a backup tool', 2, 'wait', 'port=0,state=online,offset=0,lag=0'],
  ['a backup tool', 1, 'start', 'port=0,state=online,offset=0,lag=0'],
])("the master's second row is %s, with %i unlisted: %s", (_, count, action, fields) => {
  const info = row({
    slave0: 'ip=10.0.0.2,port=6379,state=online,offset=9,lag=0',
    slave1: `ip=10.0.0.3,${fields}`,
    master_repl_offset: 9,
  });
  const sentinel = aSentinel(1, { master: masterRow({ 'num-slaves': count }), replicas: [] });
  expect(findObstacleAtMaster(info, [sentinel])?.action ?? 'start').toBe(action);
});
