import type { Address } from '../../wire/address.ts';
import { connectRedis, type RedisClient } from '../../wire/redis-client.ts';
import type { DifferentialClient, Args } from '../types.ts';

/**
 * A minimal client for testing proxies: one connection, and no resending. After a disconnect it reconnects to the same
 * database. Commands fail until then, so that the program knows that its `WATCH` was lost too.
 */
export async function ofAddress(address: Address): Promise<DifferentialClient> {
  const connectOptions = { host: address.host, port: address.port, timeoutMs: 35_000 };
  let connection = await connectRedis(connectOptions);
  let database: string | undefined;
  let hasEnded = false;
  let next: Promise<void> | undefined;
  const reconnect = async (): Promise<void> => {
    const fresh = await connectRedis(connectOptions);
    if (database) await fresh.command('SELECT', database);
    connection = fresh;
    if (hasEnded) fresh.close();
  };
  const open = async (): Promise<RedisClient> => {
    if (connection.open) return connection;
    if (hasEnded) throw new Error('The client was closed');
    await (next ??= reconnect().finally(() => (next = undefined)));
    throw new Error('The connection was closed');
  };
  const command = async (args: Args): Promise<unknown> => {
    const reply = await (connection.open ? connection : await open()).command(...args);
    if (args[0] === 'SELECT') [, database] = args;
    return reply;
  };
  const transaction = async (
    commands: readonly Args[],
    end: string,
    pause: () => Promise<void>,
  ): Promise<unknown> => {
    const session = await open();
    await session.command('MULTI');
    try {
      for (const args of commands) {
        await session.command(...args);
        await pause();
      }
      return await session.command(end);
    } catch (error) {
      await session.command('DISCARD').catch(() => {});
      throw error;
    }
  };
  return {
    command: (...args) => command(args),
    pipeline: (commands) => Promise.all(commands.map(command)),
    multi: async (commands) => {
      const session = await open();
      const replies = [['MULTI'], ...commands, ['EXEC']].map((args) => session.command(...args));
      return (await Promise.all(replies)).at(-1) as readonly unknown[] | null;
    },
    inline: transaction,
    duplicate: () => ofAddress(address),
    close: async () => {
      await Promise.allSettled([connection.command('QUIT')]);
      hasEnded = true;
      connection.close();
    },
    destroy: () => {
      hasEnded = true;
      connection.close();
    },
  };
}
