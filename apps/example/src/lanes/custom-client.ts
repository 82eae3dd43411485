import { createInterface } from 'node:readline';
import { createFailoverStream, type Resolver } from '@switchmaster/core';
import type { WriteClient } from './lane.ts';

interface PendingCommand {
  resolve(reply: string): void;
  reject(error: Error): void;
}

/**
 * A minimal Redis client that needs only `@switchmaster/core`. It has no failover logic: it uses
 * `createFailoverStream()` where another client would use `net.connect()`.
 */
export async function openCustomClient(resolver: Resolver): Promise<WriteClient> {
  // `reconnect` keeps the stream open through a crash. Writes that were in flight then get an error reply.
  const stream = createFailoverStream(resolver, { reconnect: true });
  const pending: PendingCommand[] = [];
  let failure = new Error('The connection is closed.');

  // This client only sends SET, whose reply is one line: `+OK` or `-ERROR message`.
  createInterface({ input: stream, crlfDelay: Infinity })
    .on('line', (line) => {
      const command = pending.shift();
      if (line.startsWith('-')) command?.reject(new Error(line.slice(1)));
      else command?.resolve(line.slice(1));
    })
    .on('error', (error: Error) => (failure = error));
  stream.on('close', () => {
    for (const command of pending.splice(0)) command.reject(failure);
  });

  return {
    set: (key, value) =>
      new Promise((resolve, reject) => {
        if (stream.destroyed) return reject(failure);
        pending.push({ resolve, reject });
        stream.write(encodeCommand('SET', key, value));
      }),
    close: () => void stream.destroy(),
  };
}

/** Encodes a command as a RESP array of bulk strings. */
function encodeCommand(...args: readonly string[]): string {
  return `*${args.length}\r\n${args.map((arg) => `$${Buffer.byteLength(arg)}\r\n${arg}\r\n`).join('')}`;
}
