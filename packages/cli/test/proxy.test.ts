import { type Cluster, connectRedis, startCluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { cli, flagsOf } from './switchover-support.ts';

interface Listening {
  readonly type: 'listening';
  readonly address: { readonly host: string; readonly port: number };
}

describe('proxy', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await startCluster({ replicas: 1, sentinels: 1 });
  });
  afterAll(() => cluster.stop());

  test('routes clients to the master until it is stopped', async () => {
    const stop = new AbortController();
    let role: Promise<unknown> | undefined;
    const onOutput = (text: string): void => {
      role ??= queryRole(JSON.parse(text.split('\n')[0] ?? '') as Listening).finally(() => stop.abort());
    };
    const result = await cli(['proxy', '--listen', '0', '--json', ...flagsOf(cluster)], {
      signal: stop.signal,
      onOutput,
    });
    expect(await role).toBe('master');
    expect(result).toMatchObject({ exitCode: 0, stderr: '' });
  });

  test('logs an unknown master name, and keeps running', async () => {
    const stop = new AbortController();
    const { exitCode, stdout } = await cli(
      ['proxy', '--listen', '0', ...flagsOf(cluster), '--name', 'typo'],
      {
        signal: stop.signal,
        onOutput: (text) => text.includes('NAME_UNKNOWN') && stop.abort(),
      },
    );
    expect([exitCode, stdout]).toEqual([0, expect.stringContaining("No master named 'typo'")]);
    expect(stdout).toContain('check --name against');
  });

  test.each([
    [['--listen', 'here:there'], '--listen: expected a port, host:port or the path of a unix socket'],
    [['--listen-cert', 'cert.pem'], 'expected --listen-cert and --listen-key together'],
    [['--max-clients', '0'], 'Expected a whole number greater than 0.'],
  ])('rejects %j', async (flags, message) => {
    const { exitCode, stderr } = await cli(['proxy', ...flags, ...flagsOf(cluster)]);
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

async function queryRole({ address }: Listening): Promise<unknown> {
  using client = await connectRedis(address);
  const [role] = (await client.command('ROLE')) as readonly unknown[];
  return role;
}
