import { closedAddress } from '@switchmaster/test-support/closed-port';
import { expect, test } from 'vitest';
import { runProgram } from '../../../test/program.ts';

// The invalid flag ends a proxy whose variables are accepted.
const argv = ['proxy', '--name', 'm', '--durable-timeout-ms', '1'];
const accepted = '--durable-timeout-ms needs --durable';

test.each([
  [[], { REDIS_SENTINELS: closedAddress, REDIS_DB: '2' }, 'cannot apply REDIS_DB'],
  [[], { REDIS_SENTINELS: closedAddress, REDIS_DATABASE: '2' }, 'cannot apply REDIS_DATABASE'],
  [
    [],
    { SWITCHMASTER_SENTINEL: closedAddress, SWITCHMASTER_DATABASE: '2' },
    'cannot apply SWITCHMASTER_DATABASE',
  ],
  [[], { REDIS_SENTINELS: closedAddress, REDIS_DATABASE_INDEX: '2' }, 'cannot apply REDIS_DATABASE_INDEX'],
  [[], { REDIS_SENTINELS: closedAddress, REDIS_DATABASE: '"2"' }, 'cannot apply REDIS_DATABASE'],
  [[], { REDIS_SENTINELS: closedAddress, REDIS_DB: '0' }, accepted],
  [[], { REDIS_SENTINELS: closedAddress, REDIS_URL: 'redis://localhost/2' }, accepted],
  [[], { SWITCHMASTER_SENTINEL: closedAddress, REDIS_HOST: '127.0.0.1', REDIS_DB: '2' }, accepted],
  [[], { SWITCHMASTER_SENTINEL: closedAddress, REDIS_DB: '2' }, accepted],
  [['--sentinel', closedAddress], { REDIS_DB: '2' }, accepted],
])('a database is refused among the variables that name the servers: %j, %j', async (flags, env, message) => {
  const { code, stderr } = await runProgram([...argv, ...flags], { env });
  expect(stderr).toContain(message);
  expect(code).toBe(2);
});
