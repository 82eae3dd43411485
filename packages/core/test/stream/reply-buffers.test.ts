import { once } from 'node:events';
import { startCluster } from '@switchmaster/testing';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { createFailoverStream, createResolver } from '../../src/index.ts';

const cluster = await startCluster({ replicas: 0, sentinels: 1, downAfterMs: 60_000 });
afterAll(() => cluster.stop());

const command = (...args: readonly string[]): string =>
  `*${args.length}\r\n${args.map((arg) => `$${arg.length}\r\n${arg}\r\n`).join('')}`;

// A library passes slices of these chunks to the application.
test.each([
  ['one reply', command('GET', 'a')],
  ['replies that are joined', (command('SET', 'a', '1') + command('GET', 'a')).repeat(500)],
  ['a reply with a cursor', command('SCAN', '0')],
  ['a transaction with a cursor', command('MULTI') + command('SCAN', '0') + command('EXEC')],
])("no chunk is a slice of Node.js' buffer pool: %s", async (_, commands) => {
  const resolver = createResolver({ name: cluster.name, sentinels: cluster.sentinels });
  onTestFinished(() => resolver.close());
  const stream = createFailoverStream(resolver);
  const chunks: Buffer[] = [];
  stream.on('data', (chunk: Buffer) => chunks.push(chunk));
  await once(stream, 'connect');
  stream.end(commands);
  await once(stream, 'close');
  expect(chunks).not.toEqual([]);
  expect(chunks.map(({ buffer }) => buffer.byteLength).filter((size) => size >= Buffer.poolSize)).toEqual([]);
});
