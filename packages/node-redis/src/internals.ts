import { SwitchmasterError } from '@switchmaster/core';
import type { Client } from './library.ts';

/*
 * Every private member of node-redis that this package uses. The `assert…` functions check them when an object is created.
 */

/**
 * node-redis returns clients, pools and sentinel objects as "views": objects that inherit from a shared
 * `_self`. Methods such as `withTypeMapping()` create more views. A method that is set on `_self` applies to
 * all of them.
 */
export function selfOf<T extends object>(view: T): T {
  return (view as { readonly _self: T })['_self'];
}

/** The methods and getters that node-redis defines, without our overrides. */
export function originalOf<T extends object>(view: T): T {
  return Object.getPrototypeOf(selfOf(view)) as T;
}

interface ClientInternals {
  /** Added in node-redis 5.9, which uses them to switch sockets during server maintenance. */
  _pause?(): void;
  _unpause?(): void;
  _getQueue?(): { readonly pendingCount?: number; flushAll(error: Error): void };
}

export function canPause(client: Client): boolean {
  return findMissing(client, ['_pause', '_unpause']) === undefined;
}

/** A paused client keeps its commands in its queue. */
export function setPaused(client: Client, isPaused: boolean): void {
  (client as ClientInternals)[isPaused ? '_pause' : '_unpause']?.();
}

/** The number of queued and in-flight commands. Versions before 5.12 do not report it. */
export function pendingCountOf(client: Client): number | undefined {
  return (client as ClientInternals)['_getQueue']?.().pendingCount;
}

export function rejectQueued(client: Client, error: Error): void {
  (client as ClientInternals)['_getQueue']?.().flushAll(error);
}

export type Batch = readonly { readonly args: readonly unknown[] }[];

/** Intercepts transactions and pipelines, which do not go through `sendCommand()`. */
export function wrapBatches(
  client: Client,
  wrapper: (kind: 'multi' | 'pipeline', commands: Batch, send: () => Promise<unknown>) => Promise<unknown>,
): void {
  const wrap = (kind: 'multi' | 'pipeline', name: string): void => {
    const original = Reflect.get(originalOf(client), name) as (...args: unknown[]) => Promise<unknown>;
    Reflect.set(selfOf(client), name, function (this: Client, commands: Batch, ...rest: unknown[]) {
      return wrapper(kind, commands, () => original.call(this, commands, ...rest));
    });
  };
  wrap('multi', '_executeMulti');
  wrap('pipeline', '_executePipeline');
}

let hasWarned = false;

/** @throws SwitchmasterError `INVALID_OPTION`. */
export function assertClientInternals(client: Client): void {
  assertMembers('createClient()', client, ['_self', '_executeMulti', '_executePipeline']);
  const missing = findMissing(client, ['_pause', '_unpause', '_getQueue']);
  if (missing === undefined || hasWarned) return;
  hasWarned = true;
  process.emitWarning(
    `This version of node-redis has no \`${missing}()\`, so timeouts and abort signals may not apply to commands that ` +
      'wait during a failover. Use node-redis 5.12 or 6.',
    'SwitchmasterWarning',
  );
}

export type Command<T> = (client: Client) => Promise<T>;

type Execute = <T>(isReadOnly: boolean | undefined, command: Command<T>) => Promise<T>;

/** Runs a command through `_execute()`, as node-redis does on a sentinel object or a leased client. */
export function execute<T>(target: object, isReadOnly: boolean | undefined, command: Command<T>): Promise<T> {
  return (target as { _execute: Execute })['_execute'](isReadOnly, command);
}

export function replaceExecute(sentinel: object, replacement: Execute): void {
  Object.assign(selfOf(sentinel), { _execute: replacement });
}

export function isExecuteReplaced(sentinel: object): boolean {
  return Object.hasOwn(selfOf(sentinel), '_execute');
}

/**
 * The interface that node-redis' `RedisSentinelClient` (a leased client) expects of its first constructor
 * argument.
 */
export interface LeaseBackend<Handle> {
  readonly isOpen: boolean;
  readonly isReady: boolean;
  readonly keyPrefix: unknown;
  execute<T>(command: Command<T>, handle: Handle): Promise<T>;
  releaseClientLease(handle: Handle): Promise<void>;
}

export type LeaseClass = new <Handle>(
  backend: LeaseBackend<Handle>,
  handle: Handle,
  commandOptions: object | undefined,
) => object;

/**
 * Returns the class `RedisSentinelClient`, which node-redis 5 does not export. The original `use()` creates
 * an instance without connecting, so the class is taken from that instance.
 */
export function leaseClassOf(sentinel: object): Promise<LeaseClass> {
  const original = originalOf(sentinel) as {
    readonly use: (this: object, run: (lease: object) => unknown) => Promise<LeaseClass>;
  };
  return original.use.call(sentinel, (lease) => lease.constructor);
}

/** Creates an unpatched sentinel object with the same modules, functions and scripts, as `RedisSentinel.factory()` does. */
export function newSentinelLike<T extends object>(sentinel: T, options: object): T {
  const Sentinel = sentinel.constructor as new (options: object) => T;
  return Object.create(new Sentinel(options)) as T;
}

/** The class `RedisSentinel`. Every `createSentinel()` goes through its `factory()`. */
export interface SentinelClass {
  factory(this: void, config: object): (options: never) => object;
}

export function isSentinelClass(value: unknown): value is SentinelClass {
  return typeof value === 'function' && typeof Reflect.get(value, 'factory') === 'function';
}

/** The file of `@redis/client` whose default export is `RedisSentinel`. */
export const sentinelFile: RegExp = /[\\/]lib[\\/]sentinel[\\/]index\.js$/;

/** @throws SwitchmasterError `INVALID_OPTION`. */
export function assertSentinelInternals(sentinel: object): void {
  assertMembers('createSentinel()', sentinel, ['_self', '_execute']);
}

function assertMembers(creator: string, object: object, names: readonly string[]): void {
  const missing = findMissing(object, names);
  if (missing === undefined) return;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    `This version of node-redis is not supported: the result of its ${creator} has no \`${missing}\`. ` +
      'Update @switchmaster/node-redis, or install node-redis 6.4.',
  );
}

function findMissing(object: object, names: readonly string[]): string | undefined {
  return names.find((name) => Reflect.get(object, name) === undefined);
}
