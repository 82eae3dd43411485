import type { Args } from '../protocol/request.ts';
import { hasName, namesIn, noNames, withName, type NameSet } from './name-set.ts';

/** The channels, patterns and shard channels of a connection. */
export interface Subscriptions {
  readonly size: number;
  /** The total length of all names. */
  readonly bytes: number;
  /** In the order of {@link types}. */
  readonly names: readonly NameSet[];
}

const types = ['SUBSCRIBE', 'PSUBSCRIBE', 'SSUBSCRIBE'];

export const noSubscriptions: Subscriptions = { size: 0, bytes: 0, names: types.map(() => noNames) };

/** Applies a command such as `SUBSCRIBE` or `PUNSUBSCRIBE`. */
export function withSubscription(
  subscriptions: Subscriptions,
  [command = '', ...names]: Args,
): Subscriptions {
  const type = typeOf(command);
  const subscribes = !/un/i.test(command);
  let { size, bytes } = subscriptions;
  let set = setOf(subscriptions, type);
  for (const name of names.length > 0 || subscribes ? names : namesIn(set)) {
    const before = set;
    set = withName(set, name, subscribes);
    if (set === before) continue;
    size += subscribes ? 1 : -1;
    bytes += subscribes ? name.length : -name.length;
  }
  return size === 0 ? noSubscriptions : { size, bytes, names: subscriptions.names.with(type, set) };
}

/** How many confirmations a command gets: one per name, and at least one. */
export function confirmationsOf(subscriptions: Subscriptions, [command = '', ...names]: Args): number {
  return Math.max(1, names.length || namesIn(setOf(subscriptions, typeOf(command))).length);
}

export function hasChannel(subscriptions: Subscriptions, name: string): boolean {
  return hasName(setOf(subscriptions, 0), name);
}

/** The commands that restore the subscriptions on a new connection. */
export function subscriptionCommands(subscriptions: Subscriptions): Args[] {
  return types
    .map((command, type) => [command, ...namesIn(setOf(subscriptions, type))])
    .filter(({ length }) => length > 1);
}

function typeOf(command: string): number {
  return types.indexOf(command.toUpperCase().replace('UN', ''));
}

function setOf({ names }: Subscriptions, type: number): NameSet {
  return names[type] ?? noNames;
}
