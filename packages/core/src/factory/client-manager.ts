import { sameAddress, type NodeAddress } from '../address.ts';
import { nodeConnectionOptions } from '../adapter/node-options.ts';
import { after, keepProcessAlive } from '../clock.ts';
import { applyDueHolds } from '../resolver/due-holds.ts';
import type { Resolver } from '../resolver/resolver.ts';
import type { TopologySnapshot } from '../topology/snapshot.ts';
import type { ClientFactoryOptions } from './types.ts';
import { ClientHandle } from './client-handle.ts';

/** A client that can be had without waiting. */
export type ReadyClient<Client> = ClientHandle<Client> & { readonly ready: { readonly client: Client } };

/** How long the factory waits before it tries again to make a client. */
const againMs = 50;

/** Makes and ends the clients, of which one at a time is in use. */
export class ClientManager<Client> {
  readonly #resolver: Resolver;
  readonly #options: ClientFactoryOptions<Client>;
  readonly #open = new Set<ClientHandle<Client>>();
  /** Why the last client could not be made. */
  failure: unknown;
  #current: ClientHandle<Client> | undefined;
  #cancelRetry: (() => void) | undefined;

  constructor(resolver: Resolver, options: ClientFactoryOptions<Client>) {
    this.#resolver = resolver;
    this.#options = options;
  }

  get current(): ClientHandle<Client> | undefined {
    return this.#current;
  }

  /** The client that can be had without waiting. */
  get ready(): ReadyClient<Client> | undefined {
    applyDueHolds();
    const current = this.#current;
    if (!current?.ready || !isOpen(this.#resolver.topology, current.address)) return undefined;
    return current as ReadyClient<Client>;
  }

  /** The client of this master. Clients of other masters are closed. */
  for(address: NodeAddress): ClientHandle<Client> {
    if (this.#current && !sameAddress(this.#current.address, address)) void this.retire();
    return (this.#current ??= this.#make(address));
  }

  /** Replaces the client by one of another master, if there is a client. */
  move(to: NodeAddress): void {
    const isWanted = this.#current !== undefined || this.#cancelRetry !== undefined;
    for (const made of this.#open) made.isMoved = true;
    void this.retire();
    if (isWanted) this.#current = this.#make(to);
  }

  /** Replaces the client by another one of the same master. It is closed when its last call has ended. */
  renew(): void {
    const old = this.#current;
    if (!old) return;
    old.leave();
    this.#current = this.#make(old.address);
    void old.idle().then(() => this.#end(old));
  }

  /** Resolves when all clients are closed. */
  async retire(): Promise<void> {
    this.#current = undefined;
    this.#cancelRetry?.();
    await Promise.all([...this.#open].map((made) => this.#end(made)));
  }

  async #end(made: ClientHandle<Client>): Promise<void> {
    if (!this.#open.delete(made)) return;
    made.leave();
    try {
      await this.#options.close(await made.client);
    } catch {
      // A client that could not be made, or cannot be closed, is gone all the same.
    }
  }

  #make(address: NodeAddress): ClientHandle<Client> {
    const { create, classifyError, maxPending = Infinity } = this.#options;
    const resolver = this.#resolver;
    const client = Promise.resolve(address).then((announced) =>
      create(resolver.mapAddress(announced), () => nodeConnectionOptions(resolver)),
    );
    const made = new ClientHandle(address, client, maxPending);
    this.#open.add(made);
    const failed = (error: unknown): void => {
      this.failure = error;
      this.#open.delete(made);
      if (this.#current === made) {
        this.#current = undefined;
        if (classifyError?.(error)) this.#makeAgain(address);
      }
      this.#resolver.suspect(address, error);
    };
    client.then((ready) => (made.ready = { client: ready }), failed);
    return made;
  }

  /** A subscriber makes no calls, and needs a client all the same. */
  #makeAgain(address: NodeAddress): void {
    this.#cancelRetry?.();
    const releaseProcess = keepProcessAlive();
    const cancel = after(againMs, () => {
      this.#cancelRetry?.();
      this.#current ??= this.#make(address);
    });
    this.#cancelRetry = () => {
      cancel();
      releaseProcess();
      this.#cancelRetry = undefined;
    };
  }
}

/** Whether the address is the master's, and traffic flows. */
function isOpen({ phase, master, verified }: TopologySnapshot, address: NodeAddress): boolean {
  const flows = verified && (phase === 'following' || phase === 'provisional');
  return flows && master !== undefined && sameAddress(master, address);
}
