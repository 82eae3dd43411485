import { expect, it } from 'vitest';
import { healthySnapshot, info, nodes, users } from '../../../test/healthy-snapshot.ts';
import type { AclUser, NodeSnapshot } from '../../snapshot/snapshot.ts';
import { clientUsers } from './client-users.ts';

type User = Partial<AclUser>;

const check = (onMaster: User, onReplica: User | null, replica: Partial<NodeSnapshot> = {}) =>
  clientUsers.check(
    healthySnapshot(
      nodes({
        '10.0.0.1': { users: users(onMaster) },
        '10.0.0.2': { users: users(onReplica), ...replica },
        '10.0.0.3': { failure: { reason: 'silent', message: 'timed out' } },
      }),
    ),
  );

const passwords = (...hashes: string[]): User => ({ passwords: new Set(hashes) });
const permissions = (...rules: string[]): User => ({ permissions: new Set(rules) });
const disabled = { isEnabled: false };
const nopass: User = { passwords: 'nopass' };

it('a missing password is a problem on a replica with another version too', () => {
  expect(check({}, passwords('other'), { info: info('10.0.0.2', { redis_version: '7.2.4' }) })).toMatchObject(
    [{ severity: 'problem', about: ['10.0.0.2:6379'] }],
  );
});

it.each<[string, User | null]>([
  ['is missing', null],
  ['is disabled', disabled],
  ['lacks a password', passwords('other')],
])('a user that %s is a problem only on a replica that can be promoted', (_, user) => {
  const severities = [100, 0].map(
    (priority) => check({}, user, { info: info('10.0.0.2', { slave_priority: priority }) })[0]?.severity,
  );
  expect(severities).toEqual(['problem', 'warning']);
});

it.each<[User, User, string]>([
  [permissions('+@all', '-set'), permissions('+@all'), 'The master has -set, unlike 10.0.0.2:6379.'],
  [permissions('~*'), permissions('~*', '&a', '~"b'), '10.0.0.2:6379 has &a and "~\\"b", unlike the master.'],
  [passwords('hash'), passwords('hash', 'hash2'), '10.0.0.2:6379 has another password, unlike the master.'],
  [passwords('hash'), { passwords: 'nopass' }, '10.0.0.2:6379 has nopass, unlike the master.'],
  [disabled, {}, '10.0.0.2:6379 has on, unlike the master.'],
  [disabled, disabled, 'It is disabled on the master, where only its open connections still work.'],
])('names the difference (%#)', (onMaster, onReplica, sentence) => {
  const found = check(onMaster, onReplica);
  expect(found.map(({ what }) => what)).toEqual([expect.stringContaining(sentence)]);
  expect(JSON.stringify(found)).not.toContain('hash');
});

it.each<[string, User, User | null]>([
  ['is disabled on a replica', nopass, { ...nopass, ...disabled }],
  ['is missing on a replica', nopass, null],
  ['is disabled on the master', { ...nopass, ...disabled }, nopass],
  ['is enabled only on a replica, which alone has nopass', disabled, nopass],
])('the rules of a user with nopass are not copied if it %s', (_, onMaster, onReplica) => {
  expect(check(onMaster, onReplica)).toMatchObject([
    { todo: expect.stringMatching(/^Do not enable/) as string },
  ]);
});

it.each<[string, User, User, string[]]>([
  ['is disabled everywhere', disabled, disabled, []],
  ['is disabled only on the master', disabled, {}, ['warning']],
  [
    'is disabled everywhere, with different passwords',
    disabled,
    { ...disabled, ...passwords() },
    ['warning'],
  ],
  ['is disabled only on a replica', {}, disabled, ['problem']],
])('the default user %s', (_, onMaster, onReplica, severities) => {
  const node = (user: User) => ({
    sentinelUsers: [],
    users: new Map([['default', users(user).get('app') as AclUser]]),
  });
  const change = { '10.0.0.1': node(onMaster), '10.0.0.2': node(onReplica), '10.0.0.3': node(onMaster) };
  const found = clientUsers.check(healthySnapshot(nodes(change)));
  expect(found.map(({ severity }) => severity)).toEqual(severities);
});
