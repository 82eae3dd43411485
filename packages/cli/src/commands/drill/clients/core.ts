import { createFailoverStream, createResolver } from '@switchmaster/core';
import { encodeCommand } from '@switchmaster/core/internal/cli';
import type { Connect } from './client.ts';

/** A minimal client on the failover stream. It takes no options, and supports only replies of a single line. */
export const connect: Connect = async ({ deployment, connectionName }) => {
  const resolver = createResolver(deployment);
  try {
    await resolver.master({ signal: AbortSignal.timeout(10_000) });
  } catch (error) {
    await resolver.close();
    throw error;
  }
  const stream = createFailoverStream(resolver, { reconnect: true });
  const pending: ((error: Error | undefined) => void)[] = [];
  const closedError = (): Error =>
    stream.errored ?? new Error('the connection closed before the reply arrived');
  const send = (...command: readonly string[]): Promise<void> =>
    new Promise((resolve, reject) => {
      if (stream.destroyed) return reject(closedError());
      pending.push((error) => (error ? reject(error) : resolve()));
      stream.write(encodeCommand(command));
    });

  let rest = '';
  stream.setEncoding('utf8').on('data', (text: string) => {
    const lines = (rest + text).split('\r\n');
    rest = lines.pop() ?? '';
    for (const line of lines) pending.shift()?.(line.startsWith('-') ? new Error(line.slice(1)) : undefined);
  });
  // The commands report the stream's error.
  stream.on('error', () => {});
  stream.on('close', () => {
    for (const settle of pending.splice(0)) settle(closedError());
  });
  // An ACL may forbid this command.
  send('CLIENT', 'SETNAME', connectionName).catch(() => {});

  return {
    set: (key, value, ttlSeconds) => send('SET', key, value, 'EX', `${ttlSeconds}`),
    async close() {
      stream.destroy();
      await resolver.close();
    },
  };
};
