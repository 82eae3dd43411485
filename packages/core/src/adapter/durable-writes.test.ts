import { expect, it } from 'vitest';
import { DurableWrites, type DurableClient } from './durable-writes.ts';

const durability = { replicas: 1, timeoutMs: 500 };

/** A client whose `WAIT` has this answer, maybe after a reconnect. */
function clientOf(answer: () => number, reconnects = false): DurableClient {
  const client = {
    connection: 1,
    wait: () =>
      Promise.resolve().then(() => {
        if (reconnects) client.connection++;
        return answer();
      }),
  };
  return client;
}

const refused = new Error('NOPERM');

it.each([
  ['replicas have it', clientOf(() => 1), 'OK'],
  [
    'too few replicas have it',
    clientOf(() => 0),
    'SET was run, .* 0 of 1 replicas confirmed it within 500 ms',
  ],
  ['WAIT went elsewhere', clientOf(() => 1, true), 'SET was run, .* the connection was lost'],
  [
    'WAIT was refused',
    clientOf(() => {
      throw refused;
    }),
    'SET was run, .* 0 of 1 replicas',
  ],
])('a write is acknowledged only if replicas have it: %s', async (_, client, expected) => {
  const writes = new DurableWrites(client, durability, () => {});
  const turn = writes.track('set');
  const outcome = turn?.confirmed('set', Promise.resolve('OK')).catch(String);
  await writes.confirm();
  expect(await outcome).toMatch(new RegExp(expected));
});

it('all writes of a turn share one WAIT, and a transaction has it behind EXEC', () => {
  const begun: string[] = [];
  const given = ['get', 'set', 'incr', 'multi', 'set', 'exec'];
  const writes = new DurableWrites(
    clientOf(() => 1),
    durability,
    () => begun.push('turn'),
  );
  const turns = given.map((name) => writes.track(name));
  expect(turns.map(Boolean)).toEqual([false, true, true, false, false, true]);
  expect([new Set(turns).size, begun]).toEqual([2, ['turn']]);
});
