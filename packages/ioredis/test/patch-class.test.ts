import { closedPort } from '@switchmaster/test-support/closed-port';
import { expectWarnings, warningsOf } from '@switchmaster/test-support/warnings';
import { Redis } from 'ioredis';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { sourceFor } from '../src/register/leases.ts';
import { patchClass } from '../src/register/patch-class.ts';
import { SentinelConnector } from '../src/register/sentinel-connector.ts';
import { resolverOptions } from '../src/sentinel-options.ts';

test('a class is patched only once', () => {
  class Patched extends Redis {}
  const lines: string[] = [];
  for (const library of ['first', 'second'])
    patchClass(Patched as never, library, (line) => lines.push(line));
  new Patched({
    name: 'mymaster',
    sentinels: [{ host: '127.0.0.1', port: closedPort }],
    lazyConnect: true,
  }).disconnect();
  expect(lines).toEqual([expect.stringMatching(/^first follows the master 'mymaster'/)]);
});

function setTimeoutVariable(value: string): void {
  vi.stubEnv('SWITCHMASTER_TIMEOUT_MS', value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

describe('the failover options', () => {
  class Patched extends Redis {}
  patchClass(Patched as never, 'ioredis', () => {});

  function create(options: object): Redis {
    const sentinels = [{ host: '127.0.0.1', port: closedPort }];
    const client = new Patched({ name: 'mymaster', sentinels, lazyConnect: true, ...options });
    onTestFinished(() => client.disconnect());
    return client;
  }

  test.each([
    { switchOn: 'promotion' },
    { hold: { timeoutMs: 900 } },
    { onMinority: 'hold' },
    { discoveryTimeoutMs: 900 },
    { connectTimeoutMs: 900 },
  ])('%j reaches a resolver that only equal clients share', (own) => {
    const { options } = create(own);
    expect(resolverOptions(options)).toMatchObject(own);
    expect(sourceFor(options)).toBe(sourceFor(create(structuredClone(own)).options));
    expect(sourceFor(options)).not.toBe(sourceFor(create({}).options));
  });

  test('any other resolver option causes a warning, unless it is in effect, and the hook still applies', () => {
    expectWarnings(/^`roleIntervalMs` is ignored.*The preload hook does not take it\. Use createRedis\(\)/);
    const { options } = create({ roleIntervalMs: 5, password: 'secret', node: { password: 'secret' } });
    expect(options.Connector).toBe(SentinelConnector);
  });

  test('`singleNode` is refused, because the client has sentinels', () => {
    expect(() => create({ singleNode: true })).toThrow('`singleNode` cannot be applied');
  });

  test('`sentinelCommandTimeout` causes a warning only if it exceeds the timeout in effect', () => {
    const warningsFor = (options: object): string[] => warningsOf(() => create(options));
    expect(warningsFor({ sentinelCommandTimeout: 1000 })).toEqual([]);
    expect(warningsFor({ sentinelCommandTimeout: 5000 })).toEqual([
      expect.stringMatching(/^`sentinelCommandTimeout` is ignored.* 1000 ms.*`SWITCHMASTER_TIMEOUT_MS`/),
    ]);
    setTimeoutVariable('6000');
    expect(warningsFor({ sentinelCommandTimeout: 6000 })).toEqual([]);
  });

  test("the resolver's timeout comes from the environment, and not from the application's `commandTimeoutMs`", () => {
    expectWarnings(/^`commandTimeoutMs` is ignored(?!.*Move it).*`commandTimeout`/);
    const { options } = create({ commandTimeoutMs: 15_000 });
    expect(resolverOptions(options).commandTimeoutMs).toBeUndefined();
    setTimeoutVariable('2000');
    expect(resolverOptions(options)).toMatchObject({ commandTimeoutMs: 2000, connectTimeoutMs: 2000 });
  });

  test('an invalid timeout in the environment gets the default, and the hook still applies', () => {
    expectWarnings(/`SWITCHMASTER_TIMEOUT_MS` is ignored.*'2s'/);
    setTimeoutVariable('2s');
    expect(create({}).options.Connector).toBe(SentinelConnector);
  });

  test('an invalid one gets the default, and the hook still applies', () => {
    expectWarnings(/`switchOn` is ignored.*'late'/);
    const { options } = create({ switchOn: 'late', hold: false });
    expect(options.Connector).toBe(SentinelConnector);
    expect(sourceFor(options)).toBe(sourceFor(create({ hold: false }).options));
  });
});
