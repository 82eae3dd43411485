import { expect, it } from 'vitest';
import type { NodeReport } from './node-reports.ts';
import { isRetired, isStranger, selectRoute, type Master } from './select-route.ts';

const at = (host: string): Master['node'] => ({ host, port: 6379 });
const listed = (ip: string, role: NodeReport['role'], runId = ip): NodeReport => ({
  ...{ node: at('name'), address: at(ip), role, runId },
  isListed: true,
});
const master = (ip: string, runId?: string): NodeReport => listed(ip, { kind: 'master', offset: 0 }, runId);
const replica = (ip: string, of: string): NodeReport =>
  listed(ip, { kind: 'replica', of: at(of), linkUp: true, offset: 0 });
const down = (ip: string): NodeReport => listed(ip, { kind: 'unreachable', error: new Error('refused') });

const configured: Master = {
  node: at('name'),
  address: at('a'),
  runId: 'a',
  isConfigured: true,
  isRetired: false,
};
const named: Master = { ...configured, node: at('a'), isConfigured: false };

it.each<[string, NodeReport[], string | undefined]>([
  ['the master in use before another one', [master('b'), master('a')], 'a'],
  ['also while it is down', [master('b'), down('a')], 'a'],
  ['another address of the same process', [down('a'), master('b', 'a')], 'b'],
  ['the first master if the name has moved', [replica('b', 'c'), master('c'), master('d')], 'c'],
  ['no remembered address', [{ ...master('a'), isListed: false }], undefined],
])('selectRoute(): %s', (_, reports, expected) => {
  expect(selectRoute(reports, reports, configured, 'master')?.address.host).toBe(expected);
});

it.each<[string, Master, NodeReport[], boolean]>([
  ['its name leads to another master', configured, [master('b')], true],
  ['its name leads there again', { ...configured, isRetired: true }, [master('a'), master('b')], false],
  ['an outdated record leads to a replica', configured, [replica('b', 'private')], false],
  ['the replica still names it', named, [replica('b', 'a')], false],
  ['the replica names another one', named, [replica('b', 'c')], true],
  ['the replica is down', named, [down('b')], false],
  ['the replica is down after it has named another one', { ...named, isRetired: true }, [down('b')], true],
])('isRetired(): %s', (_, inUse, reports, expected) => {
  expect(isRetired(reports, inUse)).toBe(expected);
});

it.each<[string, Master, NodeReport[], boolean]>([
  ['its name leads there', configured, [master('a', 'new')], false],
  ['its name has led there only while it was down', configured, [{ ...down('a'), runId: undefined }], true],
  ['its name has led only to the former process', configured, [master('a')], true],
  ['a replica names it', named, [replica('b', 'a')], false],
  ['nothing leads there', configured, [master('b')], true],
])("isStranger(): a new process at the master's address, if %s", (_, inUse, reports, expected) => {
  expect(isStranger({ ...inUse, runId: 'new' }, inUse, reports)).toBe(expected);
});
