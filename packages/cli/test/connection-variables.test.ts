import { fileURLToPath } from 'node:url';
import { optionsFromEnv, type ServerOptions } from '@switchmaster/core';
import { closedAddress } from '@switchmaster/test-support/closed-port';
import { Command } from 'commander';
import { expect, it } from 'vitest';
import { addConnectionOptions, readConnectionOptions } from '../src/options/connection.ts';
import type { ConnectionOptions } from '../src/servers/connection-options.ts';
import { aContext, runProgram } from './program.ts';

type Variables = Record<string, string>;

const ca = fileURLToPath(import.meta.url);
const own = {
  SWITCHMASTER_SENTINEL: 's1,s2',
  SWITCHMASTER_NAME: 'm',
  SWITCHMASTER_SENTINEL_PASSWORD: 'ours',
};

async function read(env: Variables, flags: string[] = []): Promise<ConnectionOptions> {
  const command = addConnectionOptions(new Command()).parse(flags, { from: 'user' });
  return await readConnectionOptions(command, aContext({ env }).context);
}

function accessOf({ username, password, tls }: ServerOptions = {}): object {
  return { username, password, tls: tls || false };
}

it.each<Variables>([
  { REDIS_TLS: '1' },
  { REDIS_TLS: '1', SWITCHMASTER_NODE_CA: ca },
  { REDIS_TLS: '1', REDIS_SENTINEL_TLS: '0' },
  { REDIS_TLS: '1', SWITCHMASTER_NODE_TLS: '0' },
  { REDIS_TLS: '1', REDIS_SSL: 'true' },
  { REDIS_TLS: '1', REDIS_HOST: 'r1' },
  { REDIS_TLS: '1', REDIS_SENTINELS: 's9' },
  { REDIS_SENTINEL_TLS: '1' },
])('beside SWITCHMASTER_SENTINEL, %j has the same effect as in optionsFromEnv()', async (more) => {
  const env = { ...own, ...more };
  const expected = optionsFromEnv(env);
  for (const flags of [[], ['-s', 's2']]) {
    const { node, sentinel } = await read(env, flags);
    expect([node, sentinel].map(accessOf)).toEqual([expected.node, expected.sentinel].map(accessOf));
  }
});

it("the application's REDIS_* variables change neither the operator's address nor the login", async () => {
  const application = {
    REDIS_USERNAME: 'app',
    REDIS_PASSWORD: 'a',
    REDIS_USER: 'app',
    REDIS_MASTER_NAME: 'shop',
  };
  const service = { REDIS_SENTINEL_PORT: 'tcp://10.0.0.1:6379' };
  for (const flags of [[], ['-a', 'admin']]) {
    const { name, sentinels, node, sentinel } = await read({ ...own, ...application, ...service }, flags);
    expect(await read(own, flags)).toMatchObject({ name, sentinels, node, sentinel });
  }
});

it.each<Variables>([
  { REDIS_SSL: 'true' },
  { REDIS_SSL: 'true', SWITCHMASTER_NODE_CA: ca },
  { REDIS_SSL: 'true', REDIS_HOST: 'r1' },
  { SWITCHMASTER_TLS: '1', SWITCHMASTER_NODE_CA: ca },
  { SWITCHMASTER_PASSWORD: 'a' },
])('beside SWITCHMASTER_SENTINEL, the first variable of %j is refused', async (more) => {
  await expect(read({ ...own, ...more })).rejects.toThrow(`${Object.keys(more)[0]} cannot be applied`);
});

it.each<[Variables, string[]]>([
  [{}, []],
  [{ REDIS_HOST: 'r1' }, []],
  [{ REDIS_URL: 'rediss://app:b@r1' }, []],
  [{ REDIS_SENTINELS: 's9' }, []],
  [{}, ['-s', 's9']],
])('with %j and %j, REDIS_PASSWORD is meant for other servers', async (more, flags) => {
  expect((await read({ ...own, ...more, REDIS_PASSWORD: 'a' }, flags)).node.password).toBeUndefined();
});

it.each<[Variables, string[]]>([
  [own, ['--cacert', ca]],
  [{ REDIS_SENTINELS: 's1', REDIS_MASTER_NAME: 'm' }, ['--cacert', ca]],
  [{ ...own, SWITCHMASTER_NODE_CA: ca, REDIS_HOST: 'the-proxy' }, []],
])('REDIS_TLS=0 does not turn off the TLS of a certificate (%#)', async (env, flags) => {
  expect((await read({ ...env, REDIS_TLS: '0' }, flags)).node.tls).toHaveProperty('ca');
});

it('unknown SWITCHMASTER_* variables are checked although a flag has the address', async () => {
  const argv = ['doctor', '-s', closedAddress, '-n', 'm'];
  const refused = await runProgram(argv, { env: { SWITCHMASTER_PASS: 'a' } });
  expect(refused.stderr).toContain('SWITCHMASTER_PASS cannot be applied');
  expect(refused.code).toBe(2);
  const env = { SWITCHMASTER_VERSION: '1', SWITCHMASTER_PROXY_PORT: 'tcp://10.0.0.1:6379' };
  const { stderr } = await runProgram(argv, { env });
  expect(stderr.match(/^SWITCHMASTER.*/gm)).toEqual([
    'SWITCHMASTER_VERSION is ignored. There is no such variable.',
  ]);
});

it('SWITCHMASTER_SINGLE_NODE does not keep a command without durable writes from the sentinels', async () => {
  expect(await read({ ...own, SWITCHMASTER_SINGLE_NODE: '1' })).toMatchObject({
    sentinels: ['s1:26379', 's2:26379'],
  });
});
