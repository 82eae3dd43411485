import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import { expect, test, vi } from 'vitest';
import { cacheWorkload } from './cache-workload.ts';
import { WriteLog } from './write-log.ts';

const sets = { add: async (): Promise<void> => {}, verify: async (): Promise<boolean[]> => [] };

/** A fake endpoint that returns version 2 for every update, and `version` for every read. */
async function endpoint(version: number): Promise<AsyncDisposable & { readonly url: string }> {
  const server = createServer(({ method }, response) => {
    response.setHeader('x-cache', 'HIT');
    response.end(JSON.stringify({ id: '0', version: method === 'PUT' ? 2 : version }));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const dispose = async (): Promise<void> => {
    server.close();
    server.closeAllConnections();
    await once(server, 'close');
  };
  const { port } = server.address() as AddressInfo;
  return { url: `http://127.0.0.1:${port}`, [Symbol.asyncDispose]: dispose };
}

test.each([
  { served: 1, what: 'an outdated version', counts: ['hits', 'lost'] },
  { served: 2, what: 'the current version', counts: ['hits'] },
  { served: 3, what: 'a newer version', counts: ['hits'] },
])('a read that returns $what counts as $counts', async ({ served, counts }) => {
  await using server = await endpoint(served);
  const count = vi.fn<(what: string) => void>();
  const work = await cacheWorkload(() => server.url, sets).start({ writeLog: new WriteLog(), count });
  await work.operate();
  work.close();
  expect(count.mock.calls.flat()).toEqual(counts);
});
