import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type Cluster,
  connectRedis,
  eventually,
  selfSignedCertificate,
  startCluster,
} from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Environment } from '../src/options/environment.ts';
import { cli, flagsOf } from './switchover-support.ts';

interface Listening {
  readonly type: 'listening';
  readonly address: { readonly host: string; readonly port: number };
}

type Command = readonly [string, ...string[]];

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

  /** Runs a proxy with `flags`, and sends it `commands` on one connection. Errors are returned as strings. */
  function send(flags: readonly string[], ...commands: readonly Command[]): Promise<unknown[]> {
    return sendWith([...flags, ...flagsOf(cluster)], {}, commands);
  }

  async function sendWith(
    flags: readonly string[],
    env: Environment,
    commands: readonly Command[],
  ): Promise<unknown[]> {
    const stop = new AbortController();
    const replies: unknown[] = [];
    const sendAll = async ({ address }: Listening): Promise<void> => {
      using client = await connectRedis(address);
      for (const command of commands) replies.push(await client.command(...command).catch(String));
    };
    let sent: Promise<void> | undefined;
    const onOutput = (text: string): void => {
      sent ??= sendAll(JSON.parse(text.split('\n')[0] ?? '') as Listening).finally(() => stop.abort());
    };
    await cli(['proxy', '--listen', '0', '--json', ...flags], { signal: stop.signal, env, onOutput });
    await sent;
    return replies;
  }

  test.each([
    [['--durable', '--durable-timeout-ms', '20000'], /^OK$/],
    [['--durable', 'all', '--durable-timeout-ms', '20000'], /^OK$/],
    [['--durable', '2', '--durable-timeout-ms', '50'], /IN_DOUBT/],
  ])('with %j and one replica, replies to a write with %s', async (flags, expected) => {
    expect(await send(flags, ['SET', 'key', 'value'])).toEqual([expect.stringMatching(expected)]);
  });

  describe('with SWITCHMASTER_SINGLE_NODE', () => {
    const env = { SWITCHMASTER_SINGLE_NODE: '1' };

    test('--durable has no effect', async () => {
      const { address } = await cluster.master();
      const flags = ['--url', `redis://${address}`, '--durable', '2', '--durable-timeout-ms', '50'];
      expect(await sendWith(flags, env, [['SET', 'key', 'value']])).toEqual(['OK']);
    });

    test('refuses sentinels, and names the variable', async () => {
      const stop = new AbortController();
      const options = { env, signal: stop.signal, onOutput: () => stop.abort() };
      expect(await cli(['proxy', '--listen', '0', ...flagsOf(cluster)], options)).toMatchObject({
        exitCode: 2,
        stderr: expect.stringMatching(
          /^error: SWITCHMASTER_SINGLE_NODE cannot be combined with sentinels/,
        ) as unknown,
      });
    });
  });

  test('sends reads to a replica with --read-replicas', async () => {
    const replica = cluster.nodes[1];
    await eventually(async () => {
      await send(['--read-replicas'], ...Array.from({ length: 50 }, () => ['STRLEN', 'key'] as const));
      expect(await replica?.command('INFO', 'commandstats')).toContain('cmdstat_strlen');
    });
  });

  test('serves a renewed certificate once its key is replaced too', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'proxy-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const [first, renewed] = [selfSignedCertificate(), selfSignedCertificate()];
    const [cert, key] = [join(folder, 'cert'), join(folder, 'key')];
    writeFileSync(cert, first.cert);
    writeFileSync(key, first.key);
    const stop = new AbortController();
    let log = '';
    const flags = ['--listen', '0', '--json', '--listen-cert', cert, '--listen-key', key];
    const result = cli(['proxy', ...flags, ...flagsOf(cluster)], {
      signal: stop.signal,
      onOutput: (text) => (log += text),
    });
    onTestFinished(async () => {
      stop.abort();
      await result;
    });
    await eventually(() => expect(log).toContain('"listening"'));
    const { address } = JSON.parse(log.split('\n')[0] ?? '') as Listening;
    writeFileSync(cert, renewed.cert);
    await eventually(() => expect(log).toContain('Still serving the previous certificate'));
    // The log removes the start of the proxy's message, which names an option instead of a flag.
    expect(log).toMatch(/--listen-key: error:\w+:x509/);
    using before = await connectRedis({ ...address, ca: first.cert });
    writeFileSync(key, renewed.key);
    await eventually(() => expect(log).toContain('"type":"certificate"'));
    using after = await connectRedis({ ...address, ca: renewed.cert });
    expect([await before.command('PING'), await after.command('PING')]).toEqual(['PONG', 'PONG']);
  });

  test.each([
    ['announcement', []],
    ['promotion', ['--switch-on', 'promotion']],
  ])('moves at the %s with the flags %j', async (reason, switchFlags) => {
    await using own = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
    await own.settled();
    const stop = new AbortController();
    let failover: Promise<unknown> | undefined;
    const onOutput = (text: string): void => {
      if (text.includes('"type":"switch"')) failover ??= own.failover();
      if (/"reason":"(promotion|announcement)"/.test(text)) stop.abort();
    };
    const flags = ['--listen', '0', '--json', ...switchFlags];
    const { stdout } = await cli(['proxy', ...flags, ...flagsOf(own)], { signal: stop.signal, onOutput });
    await failover;
    expect(stdout).toContain(`"reason":"${reason}"`);
  });

  test('logs the writes that a failover lost', async () => {
    await using own = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 30_000 });
    const old = await own.settled();
    const stop = new AbortController();
    const loseWrite = async (): Promise<void> => {
      await own.failover();
      await own.masterAfter(old);
      await old.command('SET', 'key', 'value');
    };
    let lost: Promise<void> | undefined;
    const onOutput = (text: string): void => {
      if (text.includes('switch ')) lost ??= loseWrite();
      if (text.includes('bytes so far')) stop.abort();
    };
    const { stdout } = await cli(['proxy', '--listen', '0', ...flagsOf(own)], {
      signal: stop.signal,
      onOutput,
    });
    await lost;
    expect(stdout).toMatch(/may have been lost: .* has \d+ bytes so far that the new master lacks/);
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
    expect(stdout).toContain('Check that --name matches');
  });

  test.each([
    [['--listen', 'here:there'], '--listen: expected a port, host:port or the path of a Unix socket'],
    [['--listen-cert', 'cert.pem'], 'expected --listen-cert and --listen-key together'],
    [['--switch-on', 'never'], 'Allowed choices are announcement, promotion'],
    [['--socket-mode', '999'], 'Expected three octal digits'],
    [['--socket-mode', '660'], '--socket-mode needs the path of a Unix socket in --listen'],
    [['--durable', 'most'], 'Expected a whole number greater than 0, or "all".'],
    [['--durable-timeout-ms', '100'], '--durable-timeout-ms needs --durable'],
    [['--durable', '--durable-timeout-ms', '99999999999'], '--durable-timeout-ms'],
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
