import { SwitchmasterError } from '@switchmaster/core';
import type { Client } from './library.ts';

/*
 * Every private member of node-redis that this package uses. The `assert…` functions check them when an object is created.
 */

/** Clients, pools and sentinel objects are views of `_self`, so a method that is set there applies to all their views. */
export function selfOf<T extends object>(view: T): T {
  return (view as { readonly _self: T })['_self'];
}

export type Command<T> = (client: Client) => Promise<T>;

type Execute = <T>(isReadOnly: boolean | undefined, command: Command<T>) => Promise<T>;

/** A sentinel object or a lease runs each of its commands through `_execute()`. */
export function execute<T>(target: object, isReadOnly: boolean | undefined, command: Command<T>): Promise<T> {
  return (target as { _execute: Execute })['_execute'](isReadOnly, command);
}

export function replaceExecute(sentinel: object, replacement: Execute): void {
  Object.assign(selfOf(sentinel), { _execute: replacement });
}

export function isExecuteReplaced(sentinel: object): boolean {
  return Object.hasOwn(selfOf(sentinel), '_execute');
}

/** What a `RedisSentinelClient` calls on the first argument of its constructor. */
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

/** Version 5 does not export the class. The original `use()` creates an instance without connecting. */
export function leaseClassOf(sentinel: object): Promise<LeaseClass> {
  const original = Object.getPrototypeOf(selfOf(sentinel)) as {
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

/** The file of `@redis/client` whose default export is that class. */
export const sentinelFile: RegExp = /[\\/]lib[\\/]sentinel[\\/]index\.js$/;

/** @throws SwitchmasterError `INVALID_OPTION`. */
export function assertSentinelInternals(sentinel: object): void {
  assertMembers('createSentinel()', sentinel, ['_self', '_execute']);
}

function assertMembers(creator: string, object: object, names: readonly string[]): void {
  const missing = names.find((name) => Reflect.get(object, name) === undefined);
  if (missing === undefined) return;
  throw new SwitchmasterError(
    'INVALID_OPTION',
    `This version of node-redis is not supported: the result of its ${creator} has no \`${missing}\`. ` +
      'Update @switchmaster/node-redis, or install node-redis 6.4.',
  );
}
