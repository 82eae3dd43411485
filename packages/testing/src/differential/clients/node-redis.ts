import { createHash } from 'node:crypto';
import type { DifferentialClient, Args } from '../types.ts';

interface Chain {
  addCommand(commandArgs: Args): unknown;
  exec(): Promise<readonly unknown[]>;
  execAsPipeline(): Promise<readonly unknown[]>;
}

/** The members of node-redis 5 and 6 that the differential tests use. */
export interface NodeRedisLike {
  readonly isOpen: boolean;
  readonly options?: object | undefined;
  connect(): Promise<unknown>;
  sendCommand(commandArgs: string[]): Promise<unknown>;
  watch(key: string): Promise<unknown>;
  unwatch(): Promise<unknown>;
  select(db: number): Promise<unknown>;
  multi(): unknown;
  subscribe(channel: string, onMessage: (message: string) => void): Promise<unknown>;
  duplicate(): unknown;
  on(event: 'error', listener: () => void): unknown;
  close(): Promise<unknown>;
  destroy(): void;
}

/** Connects a node-redis client from `createClient()`, and wraps it for the differential tests. */
export async function ofNodeRedis(client: NodeRedisLike): Promise<DifferentialClient> {
  client.on('error', () => {});
  await client.connect();
  // node-redis applies `keyPrefix` only in the methods of commands, not in `sendCommand()` and `addCommand()`.
  const hasKeyPrefix = Boolean(Reflect.get(client.options ?? {}, 'keyPrefix'));
  const send = (args: Args): Promise<unknown> =>
    hasKeyPrefix ? (callMethod(client, args) as Promise<unknown>) : client.sendCommand([...args]);
  const chain = (commands: readonly Args[]): Chain => {
    const multi = client.multi() as Chain;
    for (const args of commands) {
      if (hasKeyPrefix) callMethod(multi, args);
      else multi.addCommand([...args]);
    }
    return multi;
  };
  // node-redis tracks `WATCH` and `SELECT` only if their methods are called.
  const command = async ([name, ...args]: Args): Promise<unknown> => {
    const [first = ''] = args;
    if (name === 'WATCH') return await client.watch(first);
    if (name === 'UNWATCH') return await client.unwatch();
    if (name === 'SELECT') return await client.select(Number(first));
    return await send([name ?? '', ...args]);
  };
  return {
    command: (...commandArgs) => command(commandArgs),
    pipeline: (commands) => chain(commands).execAsPipeline(),
    multi: async (commands) => {
      try {
        return await chain(commands).exec();
      } catch (error) {
        if ((error as Error).constructor.name === 'WatchError') return null;
        throw error;
      }
    },
    scan: (name, key, count) => {
      const iterate = (client as unknown as Record<string, (...args: unknown[]) => AsyncIterable<unknown[]>>)[
        `${{ SCAN: 'scan', SSCAN: 'sScan', HSCAN: 'hScan', ZSCAN: 'zScan' }[name]}Iterator`
      ];
      const args = name === 'SCAN' ? [{ MATCH: key, COUNT: 2000 }] : [key, { COUNT: count }];
      return elements(iterate?.apply(client, args) ?? []);
    },
    script: async (lua, keys, args) => {
      const rest = [String(keys.length), ...keys, ...args];
      try {
        return await send(['EVALSHA', createHash('sha1').update(lua).digest('hex'), ...rest]);
      } catch (error) {
        if (!(error as Error).message.startsWith('NOSCRIPT')) throw error;
        return await send(['EVAL', lua, ...rest]);
      }
    },
    subscribe: async (channel, onMessage) => void (await client.subscribe(channel, onMessage)),
    duplicate: () => ofNodeRedis(client.duplicate() as NodeRedisLike),
    close: async () => void (await client.close()),
    destroy: () => {
      // Version 5 throws if the client is already closed.
      if (client.isOpen) client.destroy();
    },
  };
}

/**
 * Calls node-redis' method for a command. The special cases are the commands whose methods take
 * non-positional arguments.
 */
function callMethod(target: object, [name = '', ...args]: Args): unknown {
  const call = (...values: readonly unknown[]): unknown =>
    Reflect.apply(Reflect.get(target, name) as () => unknown, target, values);
  if (name === 'EVAL' || name === 'EVALSHA') {
    const [script, keyCount, ...rest] = args;
    return call(script, { keys: rest.slice(0, Number(keyCount)), arguments: rest.slice(Number(keyCount)) });
  }
  if (name !== 'XADD') return call(...args);
  const [key, strategy, threshold, id, field = '', value] = args;
  return call(key, id, { [field]: value }, { TRIM: { strategy, threshold: Number(threshold) } });
}

/** Flattens the pages of a scan. For hashes and sorted sets, yields only the field or member name. */
async function* elements(pages: AsyncIterable<unknown[]> | Iterable<unknown[]>): AsyncIterable<unknown> {
  for await (const page of pages) {
    for (const one of page) {
      const { field, value } = { ...(one as { field?: unknown; value?: unknown }) };
      yield typeof one === 'string' ? one : (field ?? value);
    }
  }
}
