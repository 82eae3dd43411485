import { expect, it } from 'vitest';
import { healthySnapshot, info, nodes } from '../../../test/healthy-snapshot.ts';
import { clientUsers } from './client-users.ts';

it('a missing password is a problem on a replica with another version too', () => {
  const logins = new Map([['app', { kind: 'password', hashes: new Set(['other']) }] as const]);
  const upgraded = { logins, info: info('10.0.0.2', { redis_version: '7.2.4' }) };
  expect(clientUsers.check(healthySnapshot(nodes({ '10.0.0.2': upgraded })))).toMatchObject([
    { severity: 'problem', about: ['10.0.0.2:6379'] },
  ]);
});
