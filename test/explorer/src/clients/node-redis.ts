import { SwitchmasterError } from '@switchmaster/core';
import { createClient } from '@switchmaster/node-redis';
import { MultiErrorReply, WatchError } from 'redis';
import type { Call } from '../transcript.ts';
import { commonOptions, type ClientFactory } from './client.ts';
import { errorText } from './errors.ts';
import { LibraryClient, type Library } from './library.ts';

export const create: ClientFactory = ({ resolver, options }, transcript) => {
  const redis = createClient(resolver.asResolver, {
    ...commonOptions(options),
    RESP: options.resp3 ? 3 : 2,
    repeat: options.inFlight === 'resend',
    commandOptions: { timeout: options.timeoutMs ?? 0 },
  });
  redis.on('error', (error: Error) => transcript.error(errorText(error)));
  const onMessage = (payload: string, channel: string): void =>
    transcript.message('message', channel, payload);
  const onPattern = (payload: string, channel: string): void =>
    transcript.message('pmessage', channel, payload);
  // node-redis tracks the state of its connection only if these are called by name.
  const methods: Readonly<Record<string, (args: string[]) => Promise<unknown>>> = {
    SELECT: ([database]) => redis.select(Number(database)),
    // After a lost connection, node-redis authenticates with its options, so an application has to update them.
    AUTH: async (args) => {
      await redis.sendCommand(['AUTH', ...args]);
      const credentials = async (): Promise<object> => ({ username: args.at(-2), password: args.at(-1) });
      const credentialsProvider = { type: 'async-credentials-provider', credentials };
      Object.assign(redis.options ?? {}, { credentialsProvider });
    },
    WATCH: (keys) => redis.watch(keys),
    UNWATCH: () => redis.unwatch(),
    // oxlint-disable-next-line typescript/no-deprecated -- Unlike close(), it sends QUIT.
    QUIT: () => redis.quit(),
    SUBSCRIBE: (channels) => redis.subscribe(channels, onMessage),
    PSUBSCRIBE: (patterns) => redis.pSubscribe(patterns, onPattern),
    UNSUBSCRIBE: ([channel]) => redis.unsubscribe(channel),
  };
  const batchOf = (calls: readonly Call[]) => {
    const batch = redis.multi();
    for (const { args } of calls) batch.addCommand([...args]);
    return batch;
  };
  const library = {
    isReady: false as boolean,
    call: async ({ command, args }) =>
      await (methods[command.name]?.(args.slice(1)).then(() => 'OK') ?? redis.sendCommand(args)),
    transaction: async (calls) => await batchOf(calls).exec().catch(transactionResult),
    pipeline: async (calls) => await batchOf(calls).execAsPipeline().catch(pipelineResult),
    close: async () => await redis.close(),
    destroy: () => void (redis.isOpen && redis.destroy()),
  } satisfies Library;
  redis.connect().then(
    () => (library.isReady = true),
    () => {},
  );
  return new LibraryClient(library, transcript, options.pipelines);
};

function transactionResult(error: unknown): unknown {
  if (error instanceof WatchError) return null;
  return error instanceof MultiErrorReply ? error.replies : error;
}

/** A pipeline reports only its first error, which says nothing about the other commands. */
function pipelineResult(error: Error): unknown {
  if (error instanceof MultiErrorReply) return error.replies;
  const text = errorText(error);
  return text.startsWith('UNKNOWN ')
    ? error
    : new SwitchmasterError('IN_DOUBT', `The pipeline failed: ${text}`);
}
