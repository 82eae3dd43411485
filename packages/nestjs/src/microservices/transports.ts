import { isSwitchmasterError } from '@switchmaster/core';
import { ClientRedis, ServerRedis } from '@nestjs/microservices';
import { within } from '../connection/deadline.ts';
import { destroy, end, type Endable } from '../ioredis/ending.ts';

/** How long Nest waits for a client's last answers when it closes. */
const closeMs = 1000;

export class SentinelClient extends ClientRedis {
  override createClient(): ReturnType<ClientRedis['createClient']> {
    return tamed(super.createClient());
  }

  /** Requests fail with the error of this function. Nest's own is "Connection is closed.", whatever the reason. */
  override async connect(): Promise<unknown> {
    try {
      return (await super.connect()) as unknown;
    } catch (error) {
      throw reasonOf(this.pubClient) ?? reasonOf(this.subClient) ?? error;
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
    return tamed(super.createRedisClient());
  }
}

interface Tameable extends Endable {
  connect(): Promise<void>;
  on(event: 'error' | 'ready', listener: (error?: unknown) => void): unknown;
  sendCommand(command: Command, ...rest: unknown[]): unknown;
}

interface Command {
  readonly promise?: Promise<unknown>;
}

/** Why clients have no connection. ioredis tells its listeners, and rejects commands with "Connection is closed.". */
const reasons = new WeakMap<object, unknown>();

/** Nest has no client before the first connection, nor after the last. */
function reasonOf(client: unknown): unknown {
  return reasons.get(client as object);
}

/** Nest 12 makes clients asynchronously, Nest 11 does not. */
function tamed<Made>(made: Made): Made {
  if (made instanceof Promise) return made.then((client: Tameable) => tame(client)) as Made;
  tame(made as Tameable);
  return made;
}

/** ioredis would wait for the sentinels to learn the name. In an application, an unknown name is usually misspelt. */
function unknownName(client: Tameable): Promise<never> {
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
function tame(client: Tameable): Tameable {
  const [sendCommand, quit] = [client.sendCommand.bind(client), client.quit.bind(client)];
  const connect = client.connect.bind(client);
  client.on('error', (error) => reasons.set(client, error));
  client.on('ready', () => reasons.delete(client));
  return Object.assign(client, {
    connect: () =>
      Promise.race([connect(), unknownName(client)]).catch((error: unknown) => {
        throw reasonOf(client) ?? error;
      }),
    sendCommand: (command: Command, ...rest: unknown[]) => {
      command.promise?.catch(() => {});
      return sendCommand(command, ...rest);
    },
    quit: async () => {
      const late = (): Error => new Error('no answer to QUIT');
      await within(end(client, quit), closeMs, late).catch(() => destroy(client));
      return 'OK';
    },
  });
}
