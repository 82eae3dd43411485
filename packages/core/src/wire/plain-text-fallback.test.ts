import { expect, test, vi } from 'vitest';
import type { Endpoint } from './dial.ts';
import { connectWithFallback } from './plain-text-fallback.ts';

test('a node gets TLS if another node has used TLS while its plain-text PING was in flight', async () => {
  const shared: Partial<Endpoint> = { tls: {}, plainText: { isExpected: true, usesTls: new Map() } };
  const destroy = vi.fn<(port: number) => void>();
  const open = (port: number, requestAll: () => Promise<string[]>) =>
    connectWithFallback({ ...shared, address: { host: '127.0.0.1', port } } as Endpoint, ({ tls }) =>
      Promise.resolve({
        tls,
        requestAll,
        destroy: () => destroy(port),
        login: { rejectionError: () => new Error('rejected') },
      }),
    );

  const connection = await open(1, async () => {
    await open(2, () => Promise.reject(new Error('This port requires TLS.')));
    return ['PONG'];
  });

  expect(connection.tls).toBe(shared.tls);
  expect(destroy).toHaveBeenCalledWith(1);
});
