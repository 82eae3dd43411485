import { withRemainingTimeout } from '@switchmaster/core/adapter';
import { commandInfo } from '@switchmaster/core/internal';
import { ClosingError, GlideClient, type Decoder } from '@valkey/valkey-glide';
import { closedMessage, type CallKind, type Calls } from './calls.ts';

type Method = (this: Facade, ...args: unknown[]) => unknown;

const callsOf: unique symbol = Symbol('switchmaster.calls');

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
    if (this[callsOf].isClosed) throw new ClosingError(closedMessage);
    return this[callsOf].connection.client?.tryGetPubSubMessage(decoder) ?? null;
  },
  /**
   * Updates the password for the server. The underlying GLIDE client keeps the secret of the loopback listener as its
   * password.
   */
  async updateConnectionPassword(this: Facade & GlideClient, password: string | null, immediateAuth = false) {
    const { connection, isClosed } = this[callsOf];
    if (isClosed) throw new ClosingError(closedMessage);
    const username = connection.credentials?.username;
    if (immediateAuth) await this.customCommand(['AUTH', ...(username ? [username] : []), password ?? '']);
    connection.credentials = password ? { username, password } : undefined;
    return 'OK';
  },
};

const methods: object = Object.assign(
  Object.create(GlideClient.prototype) as object,
  forwardedMethods(),
  ownMethods,
);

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
