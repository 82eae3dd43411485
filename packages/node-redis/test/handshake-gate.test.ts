import { setImmediate } from 'node:timers/promises';
import type { FailoverStream } from '@switchmaster/core';
import { expect, test } from 'vitest';
import { HandshakeGate } from '../src/socket/handshake-gate.ts';

function encode(line: string): string {
  const args = line.split(' ');
  return `*${args.length}\r\n${args.map((arg) => `$${arg.length}\r\n${arg}\r\n`).join('')}`;
}

test.each([
  [[['SELECT 1'], ['GET a', 'GET b']]],
  [[['SELECT 1'], ['subscribe a'], ['PING']]],
  [[['SELECT 1'], ['GET a', 'SELECT 2', 'GET b']]],
  [[['subscribe a'], ['PING', 'subscribe b', 'PING']]],
])('waits once for each step of the handshake, and not for later commands: %j', async (batches) => {
  const written: string[] = [];
  const stream = {
    writable: true,
    pending: 0,
    cork() {},
    uncork() {},
    write: (chunk: string) => written.push(chunk),
  };
  const gate = new HandshakeGate(stream as unknown as FailoverStream);
  for (const line of batches.flat()) gate.write(encode(line));
  for (const batch of batches) {
    expect(written.splice(0)).toEqual(batch.map(encode));
    gate.onReplies();
    await setImmediate();
  }
});
