import { SwitchmasterError } from '@switchmaster/core';
import { commandInfo, nodeConnectionOptions, withRemainingTimeout } from '@switchmaster/core/internal';
import { GlideClient, type Decoder, type GlideClientConfiguration } from '@valkey/valkey-glide';
import { Calls, type CallKind } from './calls.ts';
import { closedError } from './errors.ts';
import { usesIam, type GlideOptions } from './options.ts';

type Method = (this: Facade, ...args: unknown[]) => unknown;

const callsOf: unique symbol = Symbol('switchmaster.calls');
const sourceOf: unique symbol = Symbol('switchmaster.source');

interface Facade {
  readonly [callsOf]: Calls;
}

/**
 * Returns a stand-in for a GLIDE client synchronously, because GLIDE creates clients asynchronously. It has all methods
 * and passes `instanceof GlideClient`.
 */
export function createFacade(calls: Calls): GlideClient {
  return Object.create(methods, { [callsOf]: { value: calls } }) as GlideClient;
}

const customCommand = forward('customCommand');

const ownMethods = {
  customCommand(this: Facade, command: readonly unknown[], ...rest: unknown[]): unknown {
    const reply = customCommand.call(this, command, ...rest) as Promise<unknown>;
    if (!/^(?:auth|hello)$/i.test(String(command[0]))) return reply;
    return reply.then((result) => this[callsOf].connection.restoreSecret().then(() => result));
  },
  close(this: Facade, message?: string): void {
    this[callsOf].close(message);
  },
  tryGetPubSubMessage(this: Facade, decoder?: Decoder) {
    if (this[callsOf].isClosed) throw closedError();
    return this[callsOf].connection.client?.tryGetPubSubMessage(decoder) ?? null;
  },
  /**
   * Updates the password for the server. The underlying GLIDE client keeps the secret of the loopback listener as its
   * password.
   */
  async updateConnectionPassword(this: Facade & GlideClient, password: string | null, immediateAuth = false) {
    const { connection, replicaRoute, isClosed } = this[callsOf];
    if (isClosed) throw closedError();
    // A client without credentials of its own has the resolver's user.
    const { username } = connection.credentials ?? (await nodeConnectionOptions(connection.resolver));
    if (immediateAuth) await this.customCommand(['AUTH', ...(username ? [username] : []), password ?? '']);
    connection.credentials = password ? { username, password } : undefined;
    if (replicaRoute) replicaRoute.connection.credentials = connection.credentials;
    return 'OK';
  },
};

/** That connection waits for a reply before it sends the listener's secret, so it would time out. */
function scopedConnection(): Promise<never> {
  const message =
    'scopedConnection() is not supported, because its connection cannot authenticate to the adapter. For WATCH or blocking commands, create another client with createGlideClient(resolver).';
  return Promise.reject(new SwitchmasterError('INVALID_OPTION', message));
}

const methods: object = Object.assign(
  Object.create(GlideClient.prototype) as object,
  forwardedMethods(),
  ownMethods,
  'scopedConnection' in GlideClient.prototype && { scopedConnection },
);

type Config = GlideOptions & { readonly [sourceOf]?: Calls['source'] };

/** GLIDE has no `duplicate()`, so libraries such as BullMQ call `client.constructor.createClient(client.config)`. */
Object.defineProperties(methods, {
  constructor: {
    value: new Proxy(GlideClient, {
      get: (Class, key): unknown => (key === 'createClient' ? createClient : Reflect.get(Class, key)),
    }),
  },
  config: { get: config },
});

async function createClient({ [sourceOf]: source, ...options }: Config): Promise<GlideClient> {
  if (source === undefined || 'addresses' in options)
    return await GlideClient.createClient(options as GlideClientConfiguration);
  return createFacade(new Calls(source, options));
}

/** The client's options, with its current password. */
function config(this: Partial<Facade>): Config | undefined {
  const calls = this[callsOf];
  if (!calls) return undefined;
  const { username, password } = calls.connection.credentials ?? {};
  const own = { ...calls.options, [sourceOf]: calls.source };
  if (password === undefined || usesIam(own)) return own;
  return { ...own, credentials: { password, ...(username && { username }) } };
}

function forwardedMethods(): Record<string, Method> {
  const forwarded: Record<string, Method> = {};
  for (
    let type = GlideClient.prototype as object;
    type !== Object.prototype;
    type = Object.getPrototypeOf(type) as object
  ) {
    for (const name of Object.getOwnPropertyNames(type)) {
      if (name !== 'constructor' && name !== 'getStatistics') forwarded[name] = forward(name);
    }
  }
  return forwarded;
}

function forward(name: string): Method {
  const kindOf = kindRule(name);
  return function method(...args) {
    return this[callsOf].run(kindOf(args), name, args);
  };
}

function kindRule(method: string): (args: readonly unknown[]) => CallKind {
  if (method === 'getPubSubMessage') return () => 'local';
  if (method === 'customCommand')
    return ([command]) =>
      blocks(command as string[]) ? 'blocking' : readOrCommand(String((command as string[])[0]));
  if (method === 'exec') return (args) => (hasOption(args, 'timeout') ? 'untimed' : 'command');
  if (method.startsWith('xread')) return (args) => (hasOption(args, 'block') ? 'blocking' : 'command');
  if (/subscribe/i.test(method)) return () => 'untimed';
  const kind = commandInfo(method).isBlocking ? 'blocking' : readOrCommand(method.replace(/With.*/, ''));
  return () => kind;
}

function readOrCommand(name: string): CallKind {
  return commandInfo(name).effect === 'read' ? 'read' : 'command';
}

function blocks(command: readonly string[]): boolean {
  return commandInfo(String(command[0])).isBlocking && withRemainingTimeout(command, 0) !== undefined;
}

function hasOption(args: readonly unknown[], name: string): boolean {
  return args.length > 1 && (args.at(-1) as Record<string, unknown> | undefined)?.[name] !== undefined;
}
