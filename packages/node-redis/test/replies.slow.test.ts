import assert from 'node:assert/strict';
import net from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { createResolver } from '@switchmaster/core';
import { clientsForLevel } from '@switchmaster/test-support/test-level';
import { startCluster, until, type Cluster, type ClusterNode } from '@switchmaster/testing';
import * as redis from 'redis';
import * as redis5 from 'redis5';
import { afterAll, beforeAll, describe, it, onTestFinished, vi } from 'vitest';
import type { Library } from '../src/library.ts';
import { createTestClient, report, withoutPause } from './harness.ts';

const drops = 200;
const libraries: [name: string, library: Library][] = [
  ['node-redis 6', redis],
  ['node-redis 5', redis5],
  ['node-redis 5 without _pause()', withoutPause(redis5)],
];

let cluster: Cluster;
let master: ClusterNode;

beforeAll(async () => {
  cluster = await startCluster({ replicas: 0, sentinels: 1 });
  master = await cluster.master();
});
afterAll(() => cluster.stop());

/** Compares each reply with the expected one. */
class ReplyChecker {
  right = 0;
  rejected = 0;
  readonly wrong: string[] = [];

  async check(expected: unknown, reply: Promise<unknown>): Promise<void> {
    const got = await reply.catch((error: unknown) => error);
    if (
      got instanceof Error &&
      /connection .*was lost|written to a broken connection|client is offline/.test(got.message)
    )
      this.rejected++;
    else if (JSON.stringify(got) === JSON.stringify(expected)) this.right++;
    else this.wrong.push(`expected ${JSON.stringify(expected)}, got ${String(got)}`);
  }
}

describe.each(clientsForLevel(libraries))('%s', (name, library) => {
  it.each([{ RESP: 2 }, { RESP: 3 }, { RESP: 3, disableOfflineQueue: true }])(
    `no reply reaches the wrong caller through ${drops} drops at random moments (%j)`,
    async (options) => {
      await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
      const client = createTestClient(library, resolver, options);
      await client.connect();
      const checker = new ReplyChecker();
      const load = { on: true, connections: 0 };
      const worker = async (id: number): Promise<void> => {
        for (let i = 0; load.on; i++) {
          const unique = `${id}:${i}`;
          const kinds = [
            () => checker.check(unique, client.echo(unique)),
            () => checker.check('OK', client.set(`key:${id}`, unique)),
            () =>
              checker.check(
                [`${unique}a`, `${unique}b`],
                client.multi().echo(`${unique}a`).echo(`${unique}b`).exec(),
              ),
            () => checker.check(unique, client.asap().echo(unique)),
            () =>
              Promise.all([
                checker.check(unique, client.echo(unique)),
                checker.check(`${unique}!`, client.echo(`${unique}!`)),
              ]),
            () =>
              checker.check(
                ['x', unique],
                client.sendCommand(['EVAL', `return {'x', ARGV[1]}`, '0', unique]),
              ),
          ];
          await kinds[Math.floor(Math.random() * kinds.length)]?.();
          // Without an offline queue, commands are rejected at once and this loop would starve the reconnect.
          if (!client.isReady) await setImmediate();
        }
      };
      const workers = Array.from({ length: 50 }, (__, id) => worker(id));
      client.on('ready', () => load.connections++);
      const more = async (count: number): Promise<void> => {
        const goal = checker.right + count;
        await until(() => checker.right >= goal, { intervalMs: 1 });
      };
      while (load.connections < drops) {
        await more(Math.random() * 100);
        await master.command('CLIENT', 'KILL', 'TYPE', 'normal');
      }
      await more(1000);
      load.on = false;
      await Promise.all(workers);
      client.destroy();
      assert.deepEqual(checker.wrong, []);
      report({ library: name, ...options, drops, right: checker.right, rejected: checker.rejected });
    },
    // Each drop needs a new connection, which is slow on a busy machine.
    300_000,
  );

  it('asap() does not split a transaction under backpressure', async () => {
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    const client = createTestClient(library, resolver);
    await client.connect();
    const waiting = Array.from({ length: 2000 }, (_, i) => client.echo(String(i)));
    const transaction = client.multi();
    for (let i = 0; i < 2000; i++) transaction.echo(String(i));
    const results = transaction.exec();
    const urgent: Promise<unknown>[] = [];
    while (urgent.length < 50) {
      urgent.push(client.asap().echo('urgent'));
      await setImmediate();
    }
    assert.deepEqual(new Set(await Promise.all(urgent)), new Set(['urgent']));
    assert.deepEqual(await results, await Promise.all(waiting));
    client.destroy();
  });

  it('commands from the tick in which the socket breaks get their own replies, and run at most once', async () => {
    await using resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
    await resolver.master();
    const createConnection = vi.spyOn(net, 'createConnection');
    onTestFinished(() => createConnection.mockRestore());
    const client = createTestClient(library, resolver);
    const connecting = client.connect();
    const socket = createConnection.mock.results[0]?.value as net.Socket;
    await connecting;
    await client.del('calls');
    const push = (value: string): Promise<unknown> => client.rPush('calls', value).catch(() => 'rejected');
    const first = push('first');
    socket.destroy(new Error('broken'));
    const replies = await Promise.all([first, push('second'), push('third')]);
    assert.deepEqual(replies, [1, 2, 3]);
    assert.deepEqual(await client.lRange('calls', 0, -1), ['first', 'second', 'third']);
    client.destroy();
  });
});
