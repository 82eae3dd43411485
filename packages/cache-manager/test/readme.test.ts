import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { parseExamples, runExample, type Example } from '@switchmaster/test-support/readme';
import { startCluster, type Cluster } from '@switchmaster/testing';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';

const pages = ['../README.md', '../../../docs/cache.md'].map((page) => new URL(page, import.meta.url));
const examples = (await Promise.all(pages.map((page) => readFile(page, 'utf8')))).flatMap(parseExamples);

type Request = IncomingMessage & { session: { visits?: number } };
type Middleware = (request: IncomingMessage, response: ServerResponse, next: () => void) => void;

describe('README examples', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    // The store loads its adapter on demand, and compiling those sources can outlast the timeout of the first read.
    await import('@switchmaster/node-redis');
    cluster = await startCluster({ replicas: 0, sentinels: 1 });
  });
  afterAll(() => cluster.stop());

  test('are found', () => expect(examples.length).toBeGreaterThan(1));

  test.each(examples.filter(({ heading }) => heading !== 'Sessions'))('$heading', async (example) => {
    const { sentinels } = cluster;
    const { output } = await runExample(example, { from: import.meta.url, sentinels });
    expect(output.filter((line) => example.expectedOutput.includes(line))).toEqual(example.expectedOutput);
  });

  test('Sessions', async () => {
    vi.stubEnv('SESSION_SECRET', 'secret');
    onTestFinished(() => void vi.unstubAllEnvs());
    const { exports } = await runExample(examples.find(({ heading }) => heading === 'Sessions') as Example, {
      from: import.meta.url,
      alsoFrom: [new URL('../../node-redis/package.json', import.meta.url).href],
      sentinels: cluster.sentinels,
      append: 'export const close = () => client.destroy();',
    });
    onTestFinished(exports['close'] as () => void);
    await using server = createServer((request, response) =>
      (exports['sessions'] as Middleware)(request, response, () => {
        const { session } = request as Request;
        session.visits = (session.visits ?? 0) + 1;
        response.end(String(session.visits));
      }),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const first = await fetch(url);
    expect(await first.text()).toBe('1');
    const cookie = first.headers.get('set-cookie')?.split(';')[0] ?? '';
    expect(await (await fetch(url, { headers: { cookie } })).text()).toBe('2');
  });
});
