/* oxlint-disable typescript/no-deprecated -- Tests a deprecated export. */
import { expect, it } from 'vitest';
import { DurableWrites, type DurableClient } from './durable-writes.ts';

const durability = { replicas: 1, timeoutMs: 500 };

/** A client whose `WAIT` returns `reply()`, optionally after a reconnect. */
function clientOf(reply: () => number, reconnects = false): DurableClient {
  const client = {
    connection: 1,
    wait: () =>
      Promise.resolve().then(() => {
        if (reconnects) client.connection++;
        return reply();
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
    'ran SET, .* 0 of 1 replicas confirmed it within 500 ms.*`durable`',
  ],
  ['WAIT ran on another connection', clientOf(() => 1, true), 'ran SET, .* the connection was lost'],
  [
    'WAIT was refused',
    clientOf(() => {
      throw refused;
    }),
    'ran SET, .* 0 of 1 replicas',
  ],
])('a write is acknowledged only if replicas have it: %s', async (_, client, expected) => {
  const writes = new DurableWrites(client, durability, () => {});
  const batch = writes.given('set');
  const outcome = batch?.confirmed('set', Promise.resolve('OK')).catch(String);
  await writes.confirm();
  expect(await outcome).toMatch(new RegExp(expected));
});

it('the writes of one iteration share a WAIT, which follows EXEC in a transaction', () => {
  const started: string[] = [];
  const commands = ['get', 'set', 'incr', 'multi', 'set', 'exec'];
  const writes = new DurableWrites(
    clientOf(() => 1),
    durability,
    () => started.push('batch'),
  );
  const batches = commands.map((name) => writes.given(name));
  expect(batches.map(Boolean)).toEqual([false, true, true, false, false, true]);
  expect([new Set(batches).size, started]).toEqual([2, ['batch']]);
});
