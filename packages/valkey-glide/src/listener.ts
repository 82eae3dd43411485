import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import type { Credentials, FailoverStream } from '@switchmaster/core';
import { Relay } from './relay.ts';

export interface ListenerOwner {
  createStream(): FailoverStream;
  /** The client's own credentials. If there are none, the connection is authenticated as the resolver's user. */
  credentials(): Credentials | undefined;
  /**
   * `false` with IAM: the client then authenticates directly with the server, and does not get the resolver's
   * permissions.
   */
  readonly requiresSecret: boolean;
}

/** GLIDE begins with `HELLO 3 AUTH user password` or `AUTH user password`. */
const greeting =
  /^\*\d\r\n(\$5\r\nHELLO\r\n\$1\r\n3\r\n)?\$4\r\nAUTH\r\n(?:\$\d+\r\n.*\r\n)??\$\d+\r\n(.*)\r\n(?=\*|$)/;
const maxGreetingBytes = 16_384;
const greetingTimeoutMs = 10_000;

/**
 * A loopback listener that connects GLIDE to a failover stream, because GLIDE opens its sockets in native code. Any
 * local process can reach the port, so a connection must present the secret before it can use the resolver's
 * credentials and certificate.
 */
export class PrivateListener {
  readonly secret: string = randomBytes(32).toString('hex');
  /** How many commands GLIDE has written, on all its connections. */
  commands = 0;
  readonly #server = createServer({ noDelay: true }, (socket) => this.#accept(socket)).unref();
  readonly #owner: ListenerOwner;
  /** A connection has no relay until it has presented the secret. */
  readonly #connections = new Map<Socket, Relay | undefined>();

  constructor(owner: ListenerOwner) {
    this.#owner = owner;
  }

  /** Resolves to the port. */
  async listen(): Promise<number> {
    // `exclusive` keeps the workers of a Node.js cluster from sharing one port.
    if (!this.#server.listening)
      await once(this.#server.listen({ host: '127.0.0.1', port: 0, exclusive: true }), 'listening');
    return (this.#server.address() as AddressInfo).port;
  }

  /** Commands in flight get `graceMs` to complete. */
  close(graceMs: number): void {
    this.#server.close();
    for (const [socket, relay] of this.#connections) {
      if (relay) relay.close(graceMs);
      else socket.destroy();
    }
  }

  #accept(socket: Socket): void {
    this.#connections.set(socket, undefined);
    socket.on('error', () => {}).on('close', () => this.#connections.delete(socket));
    if (!this.#owner.requiresSecret) {
      this.#connect(socket);
      return;
    }
    let received = '';
    const authenticate = (chunk: Buffer): void => {
      received += chunk.toString('latin1');
      const [command, hello, password = ''] = greeting.exec(received) ?? [];
      if (command === undefined || !this.#accepts(password)) {
        if (received.length > maxGreetingBytes) socket.destroy();
        return;
      }
      socket.off('data', authenticate).setTimeout(0);
      const relay = this.#connect(socket);
      const own = greetingFor(hello !== undefined, this.#owner.credentials());
      if (own === undefined) socket.write('+OK\r\n');
      relay.forward(
        Buffer.concat([Buffer.from(own ?? ''), Buffer.from(received.slice(command.length), 'latin1')]),
      );
    };
    socket
      .unref()
      .on('data', authenticate)
      .setTimeout(greetingTimeoutMs, () => socket.destroy());
  }

  #accepts(password: string): boolean {
    return timingSafeEqual(hash(password), hash(this.secret));
  }

  #connect(socket: Socket): Relay {
    const relay = new Relay(socket.ref(), this.#owner.createStream(), (count) => (this.commands += count));
    this.#connections.set(socket, relay);
    return relay;
  }
}

function hash(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}

function greetingFor(isResp3: boolean, { username, password }: Credentials = {}): string | undefined {
  const auth = password ? ['AUTH', ...(isResp3 || username ? [username || 'default'] : []), password] : [];
  const args = isResp3 ? ['HELLO', '3', ...auth] : auth;
  if (args.length === 0) return undefined;
  return `*${args.length}\r\n${args.map((arg) => `$${Buffer.byteLength(arg)}\r\n${arg}\r\n`).join('')}`;
}
