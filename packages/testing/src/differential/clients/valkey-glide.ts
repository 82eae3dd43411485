import type { ScanCommand, DifferentialClient, Args } from '../types.ts';

interface Batch {
  customCommand(args: string[]): unknown;
}

interface Script {
  release(): void;
}

type Page = readonly [cursor: unknown, elements: readonly unknown[]];

/** The methods of a Valkey GLIDE client that the tests call. */
export interface GlideLike {
  customCommand(args: string[]): Promise<unknown>;
  exec(batch: never, raiseOnError: boolean): Promise<unknown>;
  scan(cursor: string, options: { match: string; count: number }): Promise<Page>;
  hscan(key: string, cursor: string, options: { count: number }): Promise<Page>;
  sscan(key: string, cursor: string, options: { count: number }): Promise<Page>;
  zscan(key: string, cursor: string, options: { count: number }): Promise<Page>;
  invokeScript(script: never, options: { keys: string[]; args: string[] }): Promise<unknown>;
  subscribe(channels: Set<string>, timeoutMs: number): Promise<unknown>;
  getPubSubMessage(): Promise<{ readonly message: unknown }>;
  close(): void;
}

/** The exports of `@valkey/valkey-glide` that the tests use. */
export interface GlideLibrary {
  readonly Batch: new (isAtomic: boolean) => Batch;
  readonly Script: new (code: string) => Script;
}

/** Wraps a Valkey GLIDE client for the differential tests and the conformance suite. */
export function ofGlide(client: GlideLike, library: GlideLibrary): DifferentialClient {
  const pending = new Set<Promise<unknown>>();
  const track = <T>(reply: Promise<T>): Promise<T> => {
    const forget = (): void => void pending.delete(reply);
    pending.add(reply);
    reply.then(forget, forget);
    return reply;
  };
  const run = (commands: readonly Args[], isAtomic: boolean): Promise<readonly unknown[] | null> => {
    const batch = new library.Batch(isAtomic);
    for (const args of commands) batch.customCommand([...args]);
    return track(client.exec(batch as never, true)) as Promise<readonly unknown[] | null>;
  };
  return {
    command: (...args) => track(client.customCommand([...args])),
    pipeline: async (commands) => (await run(commands, false)) ?? [],
    multi: (commands) => run(commands, true),
    scan: (command, key, count) => scan(client, command, key, count),
    script: async (lua, keys, args) => {
      const script = new library.Script(lua);
      try {
        return await track(client.invokeScript(script as never, { keys: [...keys], args: [...args] }));
      } finally {
        script.release();
      }
    },
    subscribe: async (channel, onMessage) => {
      await client.subscribe(new Set([channel]), 10_000);
      const read = async (): Promise<void> => {
        for (;;) onMessage(String((await client.getPubSubMessage()).message));
      };
      // The loop rejects when the client closes.
      read().catch(() => {});
    },
    // GLIDE's `close()` rejects the commands in flight, so wait for them first.
    close: async () => {
      await Promise.allSettled(pending);
      client.close();
    },
    destroy: () => client.close(),
  };
}

/** GLIDE has no scan iterators, so follow the cursor by hand. */
async function* scan(
  client: GlideLike,
  command: ScanCommand,
  key: string,
  count: number,
): AsyncIterable<unknown> {
  const page = (cursor: string): Promise<Page> => {
    if (command === 'SCAN') return client.scan(cursor, { match: key, count: 2000 });
    if (command === 'SSCAN') return client.sscan(key, cursor, { count });
    return command === 'HSCAN' ? client.hscan(key, cursor, { count }) : client.zscan(key, cursor, { count });
  };
  let cursor = '0';
  do {
    const [next, elements] = await page(cursor);
    yield* elements;
    cursor = String(next);
  } while (cursor !== '0');
}
