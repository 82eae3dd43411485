import { Redis } from 'ioredis';
import { Redis as Redis5 } from 'ioredis5';
import { Redis as Valkey } from 'iovalkey';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Client } from '../internals.ts';
import { patchClient } from '../patch.ts';
import type { CheckingClient } from './ready-check.ts';

describe.each<[name: string, Library: new (options: { lazyConnect: true }) => object]>([
  ['ioredis 6', Redis],
  ['ioredis 5', Redis5],
  ['iovalkey', Valkey],
])('%s: while the server loads its data', (_, Library) => {
  test.each<[title: string, change: (client: Client) => unknown, checks: number]>([
    ['the ready check is repeated', () => {}, 2],
    [
      'the ready check is not repeated after its connection has closed',
      ({ stream }) => Object.assign(stream, { writable: false }),
      1,
    ],
    [
      'the ready check is not repeated on the next connection',
      (client) => Object.assign(client, { stream: { writable: true } }),
      1,
    ],
  ])('%s', (_title, change, checks) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const info = vi.fn<(reply: (error: null, text: string) => void) => Promise<void>>((reply) =>
      Promise.resolve(reply(null, 'loading:1\r\n')),
    );
    const client = patchClient(new Library({ lazyConnect: true }) as CheckingClient);
    Object.assign(client, { info, stream: { writable: true } });

    client._readyCheck(() => {});
    change(client);
    vi.runOnlyPendingTimers();

    expect(info).toHaveBeenCalledTimes(checks);
  });
});
