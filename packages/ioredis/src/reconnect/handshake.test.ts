import { expect, test } from 'vitest';
import type { Client, Command } from '../internals.ts';
import { afterHandshake } from './handshake.ts';

test.each([
  ['client SETNAME worker', false],
  ['select 1', false],
  ['client ID', true],
  ['multi', true],
  ['publish settings changed', true],
])('during the handshake of ioredis 5, "%s" waits behind the queued commands: %s', (line, isQueued) => {
  const [name, ...args] = line.split(' ');
  const client = { status: 'connect', condition: {}, options: { enableOfflineQueue: true } } as Client;
  const status = afterHandshake(client, { name, args } as Command, () => client.status);
  expect(status).toBe(isQueued ? 'connecting' : 'connect');
});
