import { isSwitchmasterError } from '@switchmaster/core';
import type { LoggerService } from '@nestjs/common';
import { ClientRedis, ServerRedis, type ReadPacket, type WritePacket } from '@nestjs/microservices';
import { RateLimitedLogger } from '../connection/rate-limited-logger.ts';
import { withTimeout } from '../timeout.ts';
import { destroy, close, type Closable } from '../ioredis/lifecycle.ts';
import { PublishGate, type Publisher } from './publish-gate.ts';
import { ReplyChannels } from './reply-channels.ts';

/** How long closing waits for pending commands. A planned failover can hold them for over a second. */
const quitTimeoutMs = 2000;

/** The client of `sentinelTransport()`. */
export class SentinelClient extends ClientRedis {
  readonly #channels = new ReplyChannels();

  constructor(options: ConstructorParameters<typeof ClientRedis>[0]) {
    super(options);
    limitConnectionLogs(this.logger);
  }
  override createClient(): ReturnType<ClientRedis['createClient']> {
    return patchWhenCreated(super.createClient());
  }

  /** Rejects with the actual cause. Nest would report "Connection is closed." for every failure. */
  override async connect(): Promise<unknown> {
    try {
      return (await super.connect()) as unknown;
    } catch (error) {
      const cause = lastErrorOf(this.pubClient) ?? lastErrorOf(this.subClient) ?? error;
      if ('connection' in this) this.#discardClients();
      throw cause;
    }
  }

  /** Nest 10 caches a failed first connection forever, so make the next request start over. */
  #discardClients(): void {
    for (const client of [this.pubClient, this.subClient] as (Closable | null)[]) client?.disconnect();
    Object.assign(this, { pubClient: null, subClient: null });
  }

  /** Counts the requests of each channel. Nest 10 does not count those that still wait for their subscription. */
  protected override publish(packet: ReadPacket, callback: (packet: WritePacket) => unknown): () => void {
    const channel = this.getReplyPattern(this.normalizePattern(packet.pattern as string));
    let cleanup: (() => void) | undefined;
    let hasEnded = false;
    this.#channels.begin(channel, () => {
      if (!hasEnded) cleanup = super.publish(packet, callback);
    });
    return () => {
      hasEnded = true;
      cleanup?.();
      this.#channels.end(channel);
      if ((this.subClient as Closable | null)?.status === 'ready')
        this.#channels.trim((idle) => this.#unsubscribe(idle));
    };
  }

  async #unsubscribe(channel: string): Promise<void> {
    await (this.subClient as TransportClient).call('unsubscribe', channel).catch(() => {});
    this.subscriptionsCount.delete(channel);
  }

  /**
   * Stays subscribed to the reply channel. Nest unsubscribes after the last request, but during an outage
   * ioredis sends that `UNSUBSCRIBE` only after reconnecting, and a newer request would then miss its reply.
   */
  protected override unsubscribeFromChannel(channel: string): void {
    const count = this.subscriptionsCount.get(channel) ?? 0;
    this.subscriptionsCount.set(channel, Math.max(0, count - 1));
  }
}

/** The server of `sentinelTransport()`. */
export class SentinelServer extends ServerRedis {
  constructor(options: ConstructorParameters<typeof ServerRedis>[0]) {
    super(options);
    limitConnectionLogs(this.logger);
  }
  override createRedisClient(): ReturnType<ServerRedis['createRedisClient']> {
    return patchWhenCreated(super.createRedisClient());
  }
}

interface TransportClient extends Closable, Omit<Publisher, 'on' | 'stream'> {
  connect(): Promise<void>;
  on(event: 'error' | 'ready', listener: (error?: unknown) => void): unknown;
  sendCommand(command: Command, ...rest: unknown[]): unknown;
}

interface Command {
  readonly name: string;
  readonly args: readonly unknown[];
  readonly promise?: Promise<unknown>;
}

/** The last connection error of each client. ioredis emits it, but rejects commands with a generic error. */
const lastErrors = new WeakMap<object, unknown>();

/** `client` is `null` or `undefined` before the first connection and after closing. */
function lastErrorOf(client: unknown): unknown {
  return lastErrors.get(client as object);
}

/** The errors that clients have emitted, as opposed to errors of message handlers. */
const connectionErrors = new WeakSet<Error>();

/** Nest logs every reconnect attempt of every client. Other messages are not limited. */
function limitConnectionLogs(logger: LoggerService): void {
  const original = {
    log: logger.log.bind(logger),
    warn: logger.warn.bind(logger),
    error: logger.error.bind(logger),
  };
  const limiter = new RateLimitedLogger(original);
  logger.error = (error: unknown, ...rest: unknown[]): void => {
    if (!(error instanceof Error && connectionErrors.has(error))) original.error(error, ...rest);
    else limiter.limited('error', 'code' in error ? String(error.code) : error.message, error.message);
  };
  logger.log = (message: unknown, ...rest: unknown[]): void => {
    if (typeof message === 'string' && message.startsWith('Reconnecting'))
      limiter.limited('log', message, message);
    else original.log(message, ...rest);
  };
}

/** Nest 12 creates clients asynchronously; earlier versions do not. */
function patchWhenCreated<Created>(created: Created): Created {
  if (created instanceof Promise)
    return created.then((client: TransportClient) => patchClient(client)) as Created;
  patchClient(created as TransportClient);
  return created;
}

/**
 * Works around two problems in Nest: it ignores the promises of some commands, so a rejection would crash the process,
 * and it awaits `quit()`, which never resolves if the server is down.
 */
function patchClient(client: TransportClient): TransportClient {
  const [sendCommand, quit] = [client.sendCommand.bind(client), client.quit.bind(client)];
  const connect = client.connect.bind(client);
  const gate = new PublishGate(client);
  let failConnect: ((error: Error) => void) | undefined;
  client.on('error', (error) => {
    lastErrors.set(client, error);
    // ioredis would retry forever, even with a misspelled master name.
    if (isSwitchmasterError(error) && error.permanent) failConnect?.(error);
    if (error instanceof Error) connectionErrors.add(error);
  });
  client.on('ready', () => lastErrors.delete(client));
  return Object.assign(client, {
    connect: () =>
      new Promise<void>((resolve, reject) => {
        failConnect = reject;
        connect().then(resolve, reject);
      }).catch((error: unknown) => {
        throw lastErrorOf(client) ?? error;
      }),
    sendCommand: (command: Command, ...rest: unknown[]) => {
      command.promise?.catch(() => {});
      if (command.name !== 'publish' || !command.promise) return sendCommand(command, ...rest);
      // The name in upper case bypasses the gate.
      const resend = (): void => void client.call('PUBLISH', ...(command.args as string[])).catch(() => {});
      gate.publish(String(command.args[0]), command.promise, () => sendCommand(command, ...rest), resend);
      return command.promise;
    },
    quit: async () => {
      gate.flush();
      const timeoutError = (): Error => new Error('Redis did not reply to QUIT.');
      await withTimeout(close(client, quit), quitTimeoutMs, timeoutError).catch(() => destroy(client));
      return 'OK';
    },
  });
}
