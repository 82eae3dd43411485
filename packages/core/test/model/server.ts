import type { NodeAddress } from '../../src/address.ts';
import type { Deployment } from './deployment.ts';

/** The process of a node or a sentinel. */
export abstract class Server {
  readonly world: Deployment;
  readonly name: string;
  readonly address: NodeAddress;
  state: 'up' | 'frozen' | 'down' = 'up';
  /** When `state` last changed. */
  since = 0;
  /** When the server last stopped replying. */
  silentSince = 0;
  /** Added to the latency of each message between this server and the client. */
  distanceMs = 0;
  readonly #unread: (() => void)[] = [];

  constructor(world: Deployment, name: string, port: number, host: string = name) {
    this.world = world;
    this.name = name;
    this.address = Object.freeze({ host, port });
  }

  get now(): number {
    return this.world.clock.now;
  }

  reaches(other: Server): boolean {
    return this.world.network.isOpen(this.name, other.name);
  }

  /** A frozen process reads its sockets when it is thawed. */
  receive(read: () => void): void {
    if (this.state === 'up') read();
    else if (this.state === 'frozen') this.#unread.push(read);
  }

  crash(): void {
    if (this.state !== 'down') this.enter('down');
  }

  freeze(): void {
    if (this.state === 'up') this.enter('frozen');
  }

  thaw(): void {
    if (this.state === 'frozen') this.enter('up');
  }

  abstract restart(): void;

  revive(): void {
    this.thaw();
    this.restart();
  }

  protected enter(state: Server['state']): void {
    if (this.state === 'up') this.silentSince = this.now;
    this.state = state;
    this.since = this.now;
    for (const read of this.#unread.splice(0)) this.receive(read);
  }
}
