import type { Args } from '../protocol/request.ts';

/** The channels, patterns and shard channels of a connection. */
export interface Subscriptions {
  readonly size: number;
  /** The total length of all names. */
  readonly bytes: number;
  /** The names, split by their type and a hash, so that a change copies only a few of them. */
  readonly buckets: ReadonlyMap<number, ReadonlySet<string>>;
}

export const noSubscriptions: Subscriptions = { size: 0, bytes: 0, buckets: new Map() };

const types = ['SUBSCRIBE', 'PSUBSCRIBE', 'SSUBSCRIBE'];
const bucketsPerType = 128;
const hashedLength = 64;

/** Applies a command such as `SUBSCRIBE` or `PUNSUBSCRIBE`. */
export function withSubscription(
  subscriptions: Subscriptions,
  [command = '', ...names]: Args,
): Subscriptions {
  const type = typeOf(command);
  const subscribes = !/un/i.test(command);
  const copies = new Map<number, Set<string>>();
  let { size, bytes } = subscriptions;
  for (const name of names.length > 0 || subscribes ? names : namesOf(subscriptions, type)) {
    const key = bucketOf(type, name);
    const bucket = copies.get(key) ?? new Set(subscriptions.buckets.get(key));
    copies.set(key, bucket);
    if (bucket.has(name) === subscribes) continue;
    bucket[subscribes ? 'add' : 'delete'](name);
    size += subscribes ? 1 : -1;
    bytes += subscribes ? name.length : -name.length;
  }
  return size === 0
    ? noSubscriptions
    : { size, bytes, buckets: new Map([...subscriptions.buckets, ...copies]) };
}

/** How many confirmations a command gets: one per name, and at least one. */
export function confirmationsOf(subscriptions: Subscriptions, [command = '', ...names]: Args): number {
  return Math.max(1, names.length || namesOf(subscriptions, typeOf(command)).length);
}

export function hasChannel({ buckets }: Subscriptions, name: string): boolean {
  return buckets.get(bucketOf(0, name))?.has(name) === true;
}

/** The commands that restore the subscriptions on a new connection. */
export function subscriptionCommands(subscriptions: Subscriptions): Args[] {
  return types
    .map((command, type) => [command, ...namesOf(subscriptions, type)])
    .filter(({ length }) => length > 1);
}

function typeOf(command: string): number {
  return types.indexOf(command.toUpperCase().replace('UN', ''));
}

function namesOf({ buckets }: Subscriptions, type: number): string[] {
  return [...buckets].flatMap(([key, names]) =>
    Math.floor(key / bucketsPerType) === type ? [...names] : [],
  );
}

function bucketOf(type: number, name: string): number {
  let hash = 0;
  for (let at = Math.max(0, name.length - hashedLength); at < name.length; at++)
    hash = (hash * 31 + name.charCodeAt(at)) % bucketsPerType;
  return type * bucketsPerType + hash;
}
