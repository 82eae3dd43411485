import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { type Cluster, startCluster, until } from '@switchmaster/testing';
import { createClient } from 'redis';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Proxy } from '../src/index.ts';
import { portOf, startProxy } from './support.ts';

/** Debian's Python packages are installed for this interpreter, which may not be the first in PATH. */
const python = '/usr/bin/python3';
const pythonWriter = fileURLToPath(new URL('programs/writer.py', import.meta.url));
const phpWriter = fileURLToPath(new URL('programs/writer.php', import.meta.url));

describe('clients without Sentinel support keep their connections through a planned failover', () => {
  let cluster: Cluster;
  let proxy: Proxy;
  beforeAll(async () => {
    cluster = await startCluster();
    proxy = await startProxy(cluster);
  });
  afterAll(async () => {
    await proxy.close({ graceMs: 1 });
    await cluster.stop();
  });

  it.skipIf(isMissing('redis-cli'))('redis-cli', async () => {
    await using cli = start('redis-cli', ['-p', port(), '-3', '-n', '1']);
    expect([await cli.request('CLIENT SETNAME cli'), await cli.request('SET cli 1')]).toEqual(['OK', 'OK']);
    await failOver();
    expect([await cli.request('CLIENT GETNAME'), await cli.request('GET cli')]).toEqual(['cli', '1']);
  });

  it.skipIf(isMissing('redis-benchmark'))('redis-benchmark', async () => {
    const args = ['-p', port(), '-c', '20', '-P', '4', '-t', 'set,incr,mset', '-n', '2000', '-l', '-q'];
    await using benchmark = start('redis-benchmark', args);
    await until(() => proxy.stats.clients === 20, { what: 'its clients' });
    await failOver();
    const { commands } = proxy.stats;
    await until(() => proxy.stats.commands > commands + 5000, { what: 'more commands' });
    expect(benchmark.child.exitCode).toBeNull();
  });

  it.skipIf(isMissing(python, ['-c', 'import redis']))("Python's redis", async () => {
    await using program = start(python, [pythonWriter, port()]);
    expect(await program.line()).toBe('ready');
    await failOver();
    const results: unknown = JSON.parse(await program.request('stop'));
    expect(results).toEqual({ name: 'python', lost: 0, popped: 'item', message: 'after' });
  });

  it.skipIf(isMissing('php', ['-r', 'exit(class_exists("Redis") ? 0 : 1);']))("PHP's redis", async () => {
    await using program = start('php', [phpWriter, port()]);
    expect(await program.line()).toBe('ready');
    await failOver();
    expect(JSON.parse(await program.request('stop'))).toEqual({ lost: 0, popped: ['item'] });
  });

  it('node-redis', async () => {
    const socket = { port: Number(port()), reconnectStrategy: false } as const;
    const client = createClient({ socket, database: 3, name: 'node', RESP: 3 });
    client.on('error', () => {});
    await client.connect();
    let count = 0;
    const stop = new AbortController();
    const counting = (async () => {
      while (!stop.signal.aborted) count = await client.incr('node');
    })();
    await failOver();
    stop.abort();
    await counting;
    expect([await client.clientGetName(), await client.get('node')]).toEqual(['node', String(count)]);
    await client.close();
  });

  const port = (): string => String(portOf(proxy.address).port);

  async function failOver(): Promise<void> {
    const old = await cluster.master();
    await cluster.failover();
    await cluster.masterAfter(old);
    expect(proxy.stats.cut).toBe(0);
  }
});

interface Program extends AsyncDisposable {
  readonly child: ChildProcess;
  line(): Promise<string>;
  request(line: string): Promise<string>;
}

function start(command: string, args: readonly string[]): Program {
  const child = spawn(command, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const line = async (): Promise<string> => String((await lines.next()).value);
  return {
    child,
    line,
    request: (text) => {
      child.stdin.write(`${text}\n`);
      return line();
    },
    async [Symbol.asyncDispose]() {
      if (child.exitCode !== null) return;
      const gone = once(child, 'exit');
      child.kill('SIGKILL');
      await gone;
    },
  };
}

function isMissing(command: string, args: readonly string[] = ['--version']): boolean {
  return spawnSync(command, args).status !== 0;
}
