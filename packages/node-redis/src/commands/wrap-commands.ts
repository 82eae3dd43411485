import { capturePromises, originalOf, selfOf, wrapBatches, type Batch } from '../internals.ts';
import { subscriptionMethods, type Client } from '../library.ts';
import {
  CommandCall,
  PipelineCall,
  subscriptionCall,
  transactionCall,
  type Args,
  type SentPipeline,
} from './calls.ts';
import type { ConnectionState } from './connection-state.ts';
import type { Resender } from './resender.ts';

export interface CommandObserver {
  onCommand(args: Args): void;
  onPipeline(replies: Promise<unknown>): void;
}

/** Routes every command of the application through `resender`. node-redis' handshake does not use these methods. */
export function wrapCommands(
  client: Client,
  resender: Resender,
  state: ConnectionState,
  observer: CommandObserver,
): void {
  const original = originalOf(client);
  const { sendCommand } = original;
  Object.assign(selfOf(client), subscriptionWrappers(original, resender), {
    sendCommand(this: Client, args: Args, options?: { readonly abortSignal?: AbortSignal }) {
      const send = (current: Args): Promise<unknown> => sendCommand.call(this, current, options);
      observer.onCommand(args);
      const reply = resender.run(new CommandCall(args, send, state.isInTransaction, options?.abortSignal));
      state.record(args, reply);
      return reply;
    },
  });
  wrapBatches(client, (kind, commands, send) => {
    for (const { args } of commands) observer.onCommand(args);
    if (kind === 'multi') return runTransaction(client, resender, state, () => send(commands));
    const sendPipeline = (current: Batch): SentPipeline => {
      const [replies, parts] = capturePromises(client, () => send(current));
      observer.onPipeline(replies);
      return { replies, parts: parts.length === current.length ? parts : undefined };
    };
    return resender.run(new PipelineCall(commands, sendPipeline, state.isInTransaction || state.isWatching));
  });
}

/** A server forgets a `WATCH` with its connection, and would run the transaction unguarded on the next one. */
function runTransaction(
  client: Client,
  resender: Resender,
  state: ConnectionState,
  send: () => Promise<unknown>,
): Promise<unknown> {
  const isWatchLost = state.takeWatch();
  const sendIfWatched = (): Promise<unknown> => {
    if (isWatchLost?.()) client.setDirtyWatch('Client reconnected after WATCH');
    return send();
  };
  return resender.run(transactionCall(sendIfWatched, isWatchLost !== undefined));
}

function subscriptionWrappers(original: Client, resender: Resender): object {
  const entries = subscriptionMethods.flatMap((name) => {
    const method = Reflect.get(original, name.toUpperCase()) as (...args: unknown[]) => Promise<unknown>;
    function wrapper(this: Client, ...args: unknown[]): Promise<unknown> {
      return resender.run(subscriptionCall(() => method.apply(this, args)));
    }
    return [name, name.toUpperCase()].map((key) => [key, wrapper] as const);
  });
  return Object.fromEntries(entries);
}
