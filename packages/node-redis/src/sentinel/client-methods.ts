import { isConnectedBrand } from '@switchmaster/core/internal';
import { execute } from '../internals.ts';
import { invoke, type Client } from '../library.ts';
import type { Backend } from './backend.ts';
import { clientFor, forwardMissingMembers, type View } from './forwarding.ts';
import { isFailoverOption, isSentinelOnlyOption } from './options.ts';
import type { Extension, Sentinel } from './patch.ts';

/** Adds all methods of an ordinary client to the result of our `createSentinel()` and to its leased clients. */
export const clientMethods: Extension = {
  sentinel(self, backend) {
    Object.assign(self, lifecycleMethods(backend), {
      duplicate: duplicateMethod(self, backend),
      getPubSubListeners: (...args: unknown[]) => invoke(subscriberOf(backend), 'getPubSubListeners', args),
    });
    Object.defineProperty(self, 'isPubSubActive', {
      get: () => Reflect.get(subscriberOf(backend), 'isPubSubActive') as unknown,
    });
    Object.defineProperty(self, isConnectedBrand, { get: () => backend.isConnected });
    addClientMethods(self, () => backend.connections.master.client);
    Object.assign(self, idMethods(backend));
  },
  lease: (self, { connection }) => addClientMethods(self, () => connection.client),
};

function subscriberOf({ connections }: Backend): Client {
  return (connections.currentSubscriber ?? connections.master).client;
}

function lifecycleMethods(backend: Backend): object {
  const quit = (): Promise<string> => backend.close().then(() => 'OK');
  return {
    quit,
    QUIT: quit,
    disconnect: async () => backend.destroy(),
    ref: () => backend.connections.setRef(true),
    unref: () => backend.connections.setRef(false),
  };
}

/** Records that the application knows the ID of the main connection. */
function idMethods(backend: Backend): object {
  function clientId(this: View): Promise<unknown> {
    backend.connections.isIdKnown = true;
    return execute(
      this,
      false,
      (client) => invoke(clientFor(this, client), 'clientId', []) as Promise<unknown>,
    );
  }
  return {
    clientId,
    CLIENT_ID: clientId,
    sendCommand(this: View, ...all: unknown[]): Promise<unknown> {
      const [args] = withoutReadOnlyFlag(all) as [unknown[]?];
      if (args?.length === 2 && /^client$/i.test(String(args[0])) && /^id$/i.test(String(args[1])))
        backend.connections.isIdKnown = true;
      return commandMethods.sendCommand.apply(this, all);
    },
  };
}

/** The options that mean the same for a sentinel object and a client. */
const sharedOptions = new Set([
  'commandOptions',
  'keyPrefix',
  'RESP',
  'clientSideCache',
  'durable',
  'readReplicas',
]);

/**
 * Builds `duplicate()`. It returns an ordinary client instead of a sentinel object if the overrides are
 * client options, such as `database` or the connection's `name`.
 */
function duplicateMethod(self: Sentinel, backend: Backend): (this: View, overrides?: object) => unknown {
  const { duplicate } = self as Sentinel & { readonly duplicate: (overrides: object) => unknown };
  return function (overrides = {}) {
    const names = Object.keys(overrides);
    const isSentinel =
      names.some(isSentinelOnlyOption) ||
      names.every((one) => sharedOptions.has(one) || isFailoverOption(one));
    if (isSentinel) return duplicate.call(this, overrides);
    return clientFor(this, backend.connections.master.client).duplicate(overrides);
  };
}

function addClientMethods(self: object, client: () => Client): void {
  Object.assign(self, commandMethods, { multi: multiMethod(client), MULTI: multiMethod(client) });
  forwardMissingMembers(self, client);
}

/** The methods in which a sentinel object differs from a client, or that it lacks and that return a view. */
const commandMethods = {
  /**
   * In node-redis 5, the original method ignores `options`, and `withTypeMapping()` also affects the parent
   * object.
   */
  withCommandOptions(this: View, options: object): View {
    return Object.create(this, { commandOptions: { value: { ...this.commandOptions, ...options } } }) as View;
  },
  withTypeMapping(this: View, typeMapping: object): View {
    return this.withCommandOptions({ typeMapping });
  },
  withAbortSignal(this: View, abortSignal: AbortSignal): View {
    return this.withCommandOptions({ abortSignal });
  },
  asap(this: View): View {
    return this.withCommandOptions({ asap: true });
  },
  sendCommand(this: View, ...all: unknown[]): Promise<unknown> {
    const [args, options] = withoutReadOnlyFlag(all) as [unknown[], object?];
    const merged = { ...this.commandOptions, ...options };
    return execute(this, all[0] === true, (client) => client.sendCommand(args, merged));
  },
};

/**
 * Builds `multi()`. It returns an ordinary client's transaction, extended to accept the sentinel object's
 * `addCommand(isReadonly, args)` and to wait for a master in `exec()`.
 */
function multiMethod(client: () => Client): (this: View) => object {
  return function () {
    const multi = clientFor(this, client()).multi() as Record<
      string,
      (...args: unknown[]) => Promise<unknown>
    >;
    const original = Object.getPrototypeOf(multi) as typeof multi;
    const whenReady = (name: string, args: unknown[]): Promise<unknown> =>
      execute(this, false, async () => await original[name]?.apply(multi, args));
    const exec = (...args: unknown[]): Promise<unknown> => whenReady('exec', args);
    return Object.assign(multi, {
      addCommand: (...args: unknown[]) => original['addCommand']?.apply(multi, withoutReadOnlyFlag(args)),
      exec,
      EXEC: exec,
      execAsPipeline: () => whenReady('execAsPipeline', []),
    });
  };
}

/** A sentinel object takes `(isReadonly, args)` where a client takes `(args)`. */
function withoutReadOnlyFlag(args: unknown[]): unknown[] {
  return Array.isArray(args[0]) ? args : args.slice(1);
}
