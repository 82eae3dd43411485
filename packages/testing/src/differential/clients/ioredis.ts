import type { ScanCommand, DifferentialClient, Args } from '../types.ts';

type Replies = readonly (readonly [error: Error | null, reply: unknown])[] | null;

interface Chain {
  call(...command: string[]): unknown;
  exec(): Promise<Replies>;
}

/** The methods of ioredis 5 and 6 and of iovalkey that the differential tests call. */
export interface IoredisLike {
  call(name: string, ...args: string[]): Promise<unknown>;
  pipeline(): unknown;
  multi(options?: { pipeline: false }): unknown;
  defineCommand(name: string, definition: { lua: string }): void;
  subscribe(channel: string): Promise<unknown>;
  on(event: 'error', listener: () => void): unknown;
  on(event: 'message', listener: (channel: string, message: string) => void): unknown;
  duplicate(): unknown;
  quit(): Promise<unknown>;
  disconnect(): void;
}

/**
 * Wraps an ioredis or iovalkey client for the differential tests. Resolves when the client is ready, because plain
 * ioredis 5 would otherwise send its ready check (`INFO`) inside the first transaction.
 */
export async function ofIoredis(redis: IoredisLike): Promise<DifferentialClient> {
  redis.on('error', () => {});
  await redis.call('ping');
  // ioredis recognises commands such as `SELECT` only in lower case.
  const call = ([name = '', ...args]: Args): Promise<unknown> => redis.call(name.toLowerCase(), ...args);
  const run = async (chain: unknown, commands: readonly Args[]): Promise<readonly unknown[] | null> => {
    for (const command of commands) (chain as Chain).call(...command);
    const replies = await (chain as Chain).exec();
    // The outcome of such a command is unknown, so the error must not be compared like a reply.
    const inDoubt = replies?.find(([error]) => error && 'code' in error && error.code === 'IN_DOUBT')?.[0];
    if (inDoubt) throw inDoubt;
    return replies?.map(([error, reply]) => error ?? reply) ?? null;
  };
  return {
    command: (...command) => call(command),
    pipeline: async (commands) => (await run(redis.pipeline(), commands)) ?? [],
    multi: (commands) => run(redis.multi(), commands),
    inline: async (commands, end, pause) => {
      await redis.multi({ pipeline: false });
      try {
        for (const command of commands) {
          await call(command);
          await pause();
        }
        return await call([end === 'EXEC' ? 'EXEC' : 'DISCARD']);
      } catch (error) {
        await call(['DISCARD']).catch(() => {});
        throw error;
      }
    },
    scan: (command, key, count) => scan(redis, command, key, count),
    script: (lua, keys, args) => {
      redis.defineCommand('testScript', { lua });
      const { testScript } = redis as unknown as Record<
        'testScript',
        (...command: unknown[]) => Promise<unknown>
      >;
      return testScript.call(redis, keys.length, ...keys, ...args);
    },
    subscribe: async (channel, onMessage) => {
      redis.on('message', (_, message) => onMessage(message));
      await redis.subscribe(channel);
    },
    duplicate: async () => ofIoredis(redis.duplicate() as IoredisLike),
    close: async () => void (await redis.quit()),
    destroy: () => redis.disconnect(),
  };
}

async function* scan(
  redis: IoredisLike,
  command: ScanCommand,
  key: string,
  count: number,
): AsyncIterable<unknown> {
  const streams = redis as unknown as Record<string, (...args: unknown[]) => AsyncIterable<unknown[]>>;
  const method = `${command.toLowerCase()}Stream`;
  const pages =
    command === 'SCAN' ? streams[method]?.({ match: key, count: 2000 }) : streams[method]?.(key, { count });
  for await (const page of pages ?? []) yield* page;
}
