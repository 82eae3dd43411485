import { isSwitchmasterError } from '@switchmaster/core';
import { ClientRedis, ServerRedis } from '@nestjs/microservices';
import { withTimeout } from '../timeout.ts';
import { destroy, close, type Closable } from '../ioredis/lifecycle.ts';

/** How long Nest waits for a client's last answers when it closes. */
const quitTimeoutMs = 1000;

export class SentinelClient extends ClientRedis {
  override createClient(): ReturnType<ClientRedis['createClient']> {
    return patchWhenCreated(super.createClient());
  }

  /** Requests fail with the error of this function. Nest's own is "Connection is closed.", whatever the reason. */
  override async connect(): Promise<unknown> {
    try {
      return (await super.connect()) as unknown;
    } catch (error) {
      throw lastErrorOf(this.pubClient) ?? lastErrorOf(this.subClient) ?? error;
    }
  }

  /**
   * Stays subscribed to each pattern's reply channel. Nest would unsubscribe after the last request. Without a
   * connection, ioredis sends that `UNSUBSCRIBE` only after reconnecting, when another request may need the channel.
   * That request would get no reply.
   */
  protected override unsubscribeFromChannel(channel: string): void {
    const count = this.subscriptionsCount.get(channel) ?? 0;
    this.subscriptionsCount.set(channel, Math.max(0, count - 1));
  }
}

export class SentinelServer extends ServerRedis {
  override createRedisClient(): ReturnType<ServerRedis['createRedisClient']> {
    return patchWhenCreated(super.createRedisClient());
  }
}

interface TransportClient extends Closable {
  connect(): Promise<void>;
  on(event: 'error' | 'ready', listener: (error?: unknown) => void): unknown;
  sendCommand(command: Command, ...rest: unknown[]): unknown;
}

interface Command {
  readonly promise?: Promise<unknown>;
}

/** Why clients have no connection. ioredis tells its listeners, and rejects commands with "Connection is closed.". */
const lastErrors = new WeakMap<object, unknown>();

/** Nest has no client before the first connection, nor after the last. */
function lastErrorOf(client: unknown): unknown {
  return lastErrors.get(client as object);
}

/** Nest 12 makes clients asynchronously, Nest 11 does not. */
function patchWhenCreated<Created>(created: Created): Created {
  if (created instanceof Promise)
    return created.then((client: TransportClient) => patchClient(client)) as Created;
  patchClient(created as TransportClient);
  return created;
}

/** ioredis would wait for the sentinels to learn the name. In an application, an unknown name is usually misspelt. */
function unknownName(client: TransportClient): Promise<never> {
  return new Promise((_, reject) => {
    client.on('error', (error) => {
      if (isSwitchmasterError(error) && ['NAME_UNKNOWN', 'INVALID_OPTION'].includes(error.code))
        reject(error);
    });
  });
}

/**
 * Nest does not handle the promises of the messages that it publishes: a rejected one would end the process. And it
 * waits for `quit()`, which a dead server never answers.
 */
function patchClient(client: TransportClient): TransportClient {
  const [sendCommand, quit] = [client.sendCommand.bind(client), client.quit.bind(client)];
  const connect = client.connect.bind(client);
  client.on('error', (error) => lastErrors.set(client, error));
  client.on('ready', () => lastErrors.delete(client));
  return Object.assign(client, {
    connect: () =>
      Promise.race([connect(), unknownName(client)]).catch((error: unknown) => {
        throw lastErrorOf(client) ?? error;
      }),
    sendCommand: (command: Command, ...rest: unknown[]) => {
      command.promise?.catch(() => {});
      return sendCommand(command, ...rest);
    },
    quit: async () => {
      const timeoutError = (): Error => new Error('no answer to QUIT');
      await withTimeout(close(client, quit), quitTimeoutMs, timeoutError).catch(() => destroy(client));
      return 'OK';
    },
  });
}
