// Entry point of a publisher or a subscriber. Each client uses its name as the channel, and messages are numbers.

import { clientSpec } from '../clients/index.ts';
import { startOurProxy } from '../clients/proxies.ts';
import type { Client, Deployment } from '../clients/types.ts';
import { serveCalls } from '../util/remote.ts';

export class PubSubHost {
  readonly #publishers = new Map<string, Client>();
  readonly #received: Record<string, string[]> = {};
  #published = 0;
  #timer: NodeJS.Timeout | undefined;

  /** Each process has its own proxy, because the clients of one proxy all move at the same moment. */
  async connect(name: string, deployment: Deployment, isPublisher: boolean): Promise<void> {
    const { startProxy, connect } = clientSpec(name);
    const proxy = startProxy && (await startOurProxy(deployment));
    process.on('exit', () => void proxy?.[Symbol.asyncDispose]());
    const client = await connect({ ...deployment, address: proxy?.address ?? deployment.address });
    if (isPublisher) this.#publishers.set(name, client);
    else await client.subscribe?.(name, (message) => (this.#received[name] ??= []).push(message));
  }

  start(): void {
    this.#timer = setInterval(() => {
      const message = String(this.#published++);
      // A rejected message counts as missed, unless it arrives.
      for (const [name, client] of this.#publishers) client.publish?.(name, message).catch(() => {});
    }, 10);
  }

  /** Returns the number of messages that each client has published. */
  stop(): number {
    clearInterval(this.#timer);
    return this.#published;
  }

  received(name: string): string[] {
    return this.#received[name] ?? [];
  }
}

serveCalls(() => new PubSubHost());
