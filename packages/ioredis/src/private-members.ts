import { warn } from '@switchmaster/core/internal';
import type { Client, RedisClass } from './internals.ts';

/**
 * The private members of ioredis that the adapter uses. Most are needed only after a lost connection, so they are checked
 * when a client is created. Those of a connection are checked when it opens or closes.
 *
 * These cannot be checked, and no command depends on them:
 * - `firstError`, which ioredis reads from the connector. Without it, a failed attempt emits no `error`.
 * - A command's `pipelineIndex`. Without it, the rest of an interrupted pipeline keeps ioredis' own error.
 * - `_runningAutoPipelines`. Without it, the limit of a hold does not apply to auto-pipelining.
 * - `Redis.defaultOptions` and iovalkey's `_initialFamily`, which only serve to compare options.
 */
export const privateMembers = {
  prototype: ['parseOptions', 'setStatus', 'flushQueue', '_readyCheck'],
  client: ['offlineQueue', 'commandQueue'],
  queue: ['toArray', 'peekAt', 'removeOne'],
  command: ['args', 'getKeys', 'inTransaction', 'promise', 'resolve', 'reject', 'toWritable'],
  closedClient: ['prevCondition'],
  interruptedClient: ['prevCommandQueue'],
  connectedClient: ['stream', 'condition'],
  condition: ['select', 'auth', 'subscriber'],
  conditionSince6: ['protocol', 'handshake'],
  queueEntry: ['command', 'stream', 'select'],
} as const;

type Samples = { readonly [Owner in keyof typeof privateMembers]?: object | null | undefined };

const warned = new Set<string>();
const samplesByPrototype = new WeakMap<object, Samples>();

/** Whether a value is a client class that can be patched. Warns about one whose private methods have changed. */
export function isRedisClass(value: unknown): value is RedisClass {
  const prototype = typeof value === 'function' ? (value.prototype as object | undefined) : undefined;
  if (!prototype) return false;
  // Exclude `Cluster`, which has the same public methods but also has `nodes()`.
  const isClient =
    ['sendCommand', 'monitor', 'duplicate'].every((name) => name in prototype) && !('nodes' in prototype);
  return (isClient || 'parseOptions' in prototype) && hasAll({ prototype });
}

/** Whether a test has replaced the client. An unsupported version of ioredis would still have one of these members. */
export function isMock(client: Client): boolean {
  return !['connector', ...privateMembers.client].some((name) => name in client);
}

/** Whether a constructed client has the private members that the patches need. Warns if not. */
export function isCompatible(client: Client): boolean {
  return hasAll({ prototype: client, client, queue: client.commandQueue }) && hasAll(samplesOf(client));
}

/** Warns about missing members of a client that has just sent its handshake. */
export function checkConnection(client: Client): void {
  const { status, condition, commandQueue } = client;
  if (status !== 'connect' && status !== 'ready') return;
  const isVersion6 = condition && privateMembers.conditionSince6.some((name) => name in condition);
  const [queueEntry] = commandQueue.toArray();
  hasAll({
    connectedClient: client,
    condition,
    conditionSince6: isVersion6 ? condition : undefined,
    queueEntry,
  });
}

/** Warns about missing members of a client whose connection is closing. ioredis sets them in the same tick. */
export function checkClosingClient(client: Client): void {
  if (client.status !== 'ready') return;
  const check = (): boolean =>
    hasAll({ closedClient: client, interruptedClient: client.commandQueue.length > 0 ? client : undefined });
  void Promise.resolve().then(check);
}

/** Uses the library's own prototype, so that no method of the application's subclass runs. */
function samplesOf(object: object): Samples {
  const parent = Object.getPrototypeOf(object) as object;
  if ('flushQueue' in parent) return samplesOf(parent);
  return samplesByPrototype.getOrInsertComputed(object, () => createSamples(object));
}

/** The class of a command is not reachable from a client, so a stub without a socket creates one. */
function createSamples(prototype: object): Samples {
  try {
    let command: object | undefined;
    const stub = Object.create(prototype) as { echo(text: string): unknown };
    Object.assign(stub, { options: {}, sendCommand: (sent: object) => (command = sent) }).echo('');
    return { command };
  } catch {
    // A version that needs more than the stub offers may still be compatible, so it keeps the patches.
    warnOnce('The private members of this version of ioredis could not be checked.');
    return {};
  }
}

function hasAll(samples: Samples): boolean {
  const missing = Object.entries(samples).flatMap(([owner, sample]) =>
    privateMembers[owner as keyof Samples].filter((name) => sample && !(name in sample)),
  );
  if (missing.length > 0) warnOnce(`This version of ioredis lacks ${[...new Set(missing)].join(', ')}.`);
  return missing.length === 0;
}

function warnOnce(problem: string): void {
  if (warned.has(problem)) return;
  warned.add(problem);
  const effect =
    'The preload hook may not apply, and commands may hang or run incorrectly after a lost connection.';
  warn(
    'SWITCHMASTER_UNSUPPORTED_VERSION',
    `${problem} ${effect} Update @switchmaster/ioredis, or use ioredis 6.2.`,
  );
}
