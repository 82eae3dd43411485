import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { DialQueue, type DialKind } from './dial-queue.ts';

it('runs a few dials at a time, and prefers clients with a waiting command', async () => {
  const { queue, clients, started, finish } = enqueue(12, () => 'client');
  await setImmediate();
  expect(started).toHaveLength(8);
  queue.prioritize(clients[11] ?? {});
  queue.remove(clients[8] ?? {});
  await finish(0, 1, 2, 3);
  expect(started.slice(8)).toEqual([11, 9, 10]);
});

it('starts no other dial until all subscribers have connected', async () => {
  const { started, finish } = enqueue(4, (index) => (['client', 'new'] as const)[index] ?? 'subscriber');
  await setImmediate();
  expect(started).toEqual([2, 3]);
  await finish(3);
  expect(started).toEqual([2, 3]);
  await finish(2);
  expect(started).toEqual([2, 3, 0, 1]);
});

it('starts all new clients at once', async () => {
  const { started } = enqueue(100, () => 'new');
  await setImmediate();
  expect(started).toHaveLength(100);
});

function enqueue(count: number, kindOf: (index: number) => DialKind) {
  const queue = new DialQueue();
  const started: number[] = [];
  const clients = Array.from({ length: count }, () => ({ finish: (): void => {} }));
  for (const [index, client] of clients.entries()) {
    const dial = (): Promise<void> => {
      started.push(index);
      return new Promise((resolve) => (client.finish = resolve));
    };
    void queue.run(client, dial, kindOf(index));
  }
  const finish = async (...indexes: number[]): Promise<void> => {
    for (const index of indexes) clients[index]?.finish();
    await setImmediate();
    await setImmediate();
  };
  return { queue, clients, started, finish };
}
