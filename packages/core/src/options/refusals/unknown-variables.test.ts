import { warningsOf } from '@switchmaster/test-support/warnings';
import { expect, it } from 'vitest';
import { optionsFromEnv } from '../environment.ts';

const base = { REDIS_SENTINELS: 's1', REDIS_PASSWORD: 'of-another-redis', REDIS_TLS: '1' };
const read = (env: Record<string, string>): unknown => optionsFromEnv({ ...base, ...env });
const prefixed = (names: string): string[] => names.split(' ').map((name) => `SWITCHMASTER_${name}`);

it.each([
  ...prefixed(
    'PASSWORD PASS AUTH NODE_PASS SENTINEL_PASS NODES_PASSWORD NODEPASSWORD PASSWORD_FILE node_password',
  ),
  ...prefixed('NODES_TLS TLS_VERIFY SERVERNAME CA CACERT CERT KEY KEY_FILE NODE_KEY_PASSPHRASE'),
])('%s is refused, without its value', (name) => {
  expect(() => read({ [name]: 'hunter2' })).toThrow(new RegExp(`^${name} cannot be applied`));
  expect(() => read({ [name]: 'hunter2' })).not.toThrow('hunter2');
  expect(warningsOf(() => read({ [name]: '' }))).toEqual([]);
});

it.each([
  ['1', 'VERSION DURABLE KEY_PREFIX AUTHOR CACHE BYPASS SERVICE_NAME TLS NODE_SSL'],
  ['26380', 'PORT SENTINEL_PORT'],
  ['0', 'TLS DB'],
])('%s causes a warning in %s', (value, names) => {
  for (const name of prefixed(names))
    expect(warningsOf(() => read({ [name]: value }))).toEqual([
      `${name} is ignored. There is no such variable.`,
    ]);
});

it('the variables of our other programs cause no warning', () => {
  const names = ['SWITCHMASTER', ...prefixed('CONFIG REGISTER SANDBOX TESTS SEEDS FIGURES RUNTIME')];
  expect(warningsOf(() => read(Object.fromEntries(names.map((name) => [name, 'a']))))).toEqual([]);
});

it.each(['SWITCHMASTER', ...prefixed('PROXY SENTINEL NODE TLS AUTH_PROXY')])(
  'the variables that Kubernetes sets for the Service %s cause no warning',
  (service) => {
    const env = {
      [`${service}_SERVICE_HOST`]: '10.0.0.1',
      [`${service}_SERVICE_PORT`]: '6379',
      [`${service}_SERVICE_PORT_REDIS_TLS`]: '6379',
      [`${service}_PORT`]: 'tcp://10.0.0.1:6379',
      [`${service}_PORT_6379_TCP`]: 'tcp://10.0.0.1:6379',
      [`${service}_PORT_6379_TCP_PROTO`]: 'tcp',
      [`${service}_PORT_6379_TCP_PORT`]: '6379',
      [`${service}_PORT_6379_TCP_ADDR`]: '10.0.0.1',
    };
    expect(warningsOf(() => read(env))).toEqual([]);
  },
);

it('the variables that Docker sets for a link cause no warning', () => {
  const copied = { SWITCHMASTER_PROXY_ENV_REDISCLI_AUTH: 'a', SWITCHMASTER_PROXY_ENV_NODE_VERSION: '26' };
  expect(warningsOf(() => read({ ...copied, SWITCHMASTER_PROXY_NAME: '/app/switchmaster-proxy' }))).toEqual(
    [],
  );
  expect(() => read(copied)).toThrow('SWITCHMASTER_PROXY_ENV_REDISCLI_AUTH cannot be applied');
});

it('the error for a missing address names the unknown variables', () => {
  expect(() => optionsFromEnv({ SWITCHMASTER_HOST: 's1' })).toThrow('does not read SWITCHMASTER_HOST.');
});
