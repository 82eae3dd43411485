import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { eventually, selfSignedCertificate, startCluster } from '@switchmaster/testing';
import { expect, onTestFinished, test } from 'vitest';
import type { Proxy } from '../src/index.ts';
import { portOf, startProxy } from './support.ts';

async function dial(proxy: Proxy): Promise<Socket> {
  const socket = connect(portOf(proxy.address)).on('error', () => {});
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  return socket;
}

test('a connection that ends or stays silent before the TLS handshake is closed', async () => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1 });
  const { key, cert } = selfSignedCertificate();
  await using proxy = await startProxy(cluster, { tls: { key, cert } });
  const [silent, probe] = [await dial(proxy), await dial(proxy)];
  expect(await once(probe.resume().end(), 'close')).toEqual([false]);
  await Promise.all([once(silent.resume(), 'close'), proxy.close({ graceMs: 0 })]);
});

test.each(['behind a durable write', 'in a planned failover'])(
  'unread replies %s count against maxHeldBytes',
  async (title) => {
    const isDurable = title.includes('durable');
    await using cluster = await startCluster({ replicas: 1, sentinels: 1, downAfterMs: 60_000 });
    const master = await cluster.settled();
    await master.command('SETRANGE', 'large', 2 ** 20, 'x');
    await using proxy = await startProxy(cluster, {
      maxHeldBytes: 2 ** 21,
      durable: isDurable ? {} : undefined,
    });
    const socket = (await dial(proxy)).pause();
    // Redis sends nothing until it has built all replies, and the proxy does not wait for a silent old master.
    const failOverAfterFirstReply = async (): Promise<void> => {
      await eventually(() => expect(socket.readableLength).toBeGreaterThan(0));
      expect(proxy.stats).toMatchObject({ commands: 41, refused: 0 });
      await cluster.failover();
    };
    socket.write(`SET a 1\r\n${'GET large\r\n'.repeat(40)}`);
    if (!isDurable) await failOverAfterFirstReply();
    await eventually(() => expect(proxy.stats).toMatchObject({ refused: 1, heldBytes: 0 }));
  },
);

test('a client that reads late gets all replies before QUIT', async () => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  await (await cluster.master()).command('HSET', 'large', 'field', 'x'.repeat(20_000_000));
  await using proxy = await startProxy(cluster);
  const socket = (await dial(proxy)).pause();
  socket.write('HSCAN large 0\r\nQUIT\r\n');
  await eventually(() => expect(socket.readableLength).toBeGreaterThan(0));
  // Outlast the second after which the proxy destroys the socket of a refused client.
  const lingerEnd = performance.now() + 1500;
  await eventually(() => expect(performance.now()).toBeGreaterThan(lingerEnd));
  expect((await text(socket)).slice(-8)).toBe('x\r\n+OK\r\n');
});

test('close() with an unlimited grace period waits for a reply', async () => {
  await using cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
  await using proxy = await startProxy(cluster);
  const socket = await dial(proxy);
  const master = await cluster.master();
  await master.command('CLIENT', 'PAUSE', 500, 'WRITE');
  socket.write('SET a 1\r\n');
  await eventually(() => expect(proxy.stats.commands).toBe(1));
  const [reply] = await Promise.all([text(socket), proxy.close({ graceMs: Infinity })]);
  expect(reply).toBe('+OK\r\n');
});
