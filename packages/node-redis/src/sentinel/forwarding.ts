import { EventEmitter } from 'node:events';
import { execute } from '../internals.ts';
import { invoke, type Client } from '../library.ts';

/*
 * Gives a sentinel object or a leased client the members that only an ordinary client has. They are found at run time,
 * because they depend on the version of node-redis and on the application's modules and scripts.
 */

/** A sentinel object, a leased client, or an object derived from either by a method such as `withCommandOptions()`. */
export interface View {
  readonly commandOptions: object | undefined;
  withCommandOptions(options: object): View;
}

/** The methods of a client that return no promise, apart from those of `EventEmitter` and the scan iterators. */
const synchronousMethods: ReadonlySet<string> = new Set([
  'createPool',
  'destroy',
  'duplicate',
  'getPubSubListeners',
  'legacy',
  'ref',
  'setDirtyWatch',
  'unref',
]);

/** Cached per class, because a client has more than a thousand members and every `use()` creates a new leased client. */
const missingByClass = new WeakMap<object, readonly string[]>();

export function forwardMissingMembers(self: object, client: () => Client): void {
  const names = missingByClass.get(self.constructor) ?? publicMembers(client());
  const missing = names.filter((name) => !(name in self));
  missingByClass.set(self.constructor, missing);
  for (const name of missing) Object.defineProperty(self, name, forwardMember(name, client));
}

/** The client, with the command options of `view`. */
export function clientFor({ commandOptions = {} }: View, client: Client): Client {
  return client.withCommandOptions(commandOptions);
}

/** A command goes through `execute()`, where it waits in order during an outage. Everything else goes to the client at once. */
function forwardMember(name: string, client: () => Client): PropertyDescriptor {
  if (typeof Reflect.get(client(), name) !== 'function')
    return { configurable: true, get: () => Reflect.get(client(), name) as unknown };
  function value(this: View, ...args: unknown[]): unknown {
    const call = (target: Client): Promise<unknown> =>
      invoke(clientFor(this, target), name, args) as Promise<unknown>;
    return isCommand(name) ? execute(this, false, call) : call(client());
  }
  return { configurable: true, writable: true, value };
}

function isCommand(name: string): boolean {
  return !synchronousMethods.has(name) && !(name in EventEmitter.prototype) && !name.endsWith('Iterator');
}

function publicMembers(object: object): readonly string[] {
  // Inside Jest, the `Object.prototype` of an `EventEmitter` is not the global one.
  if (Object.getPrototypeOf(object) === null) return [];
  const own = Object.getOwnPropertyNames(object).filter((name) => !name.startsWith('_'));
  return [...own, ...publicMembers(Object.getPrototypeOf(object) as object)];
}
