import type { NodeAddress } from '../../../packages/core/src/address.ts';
import type { Deployment } from './deployment.ts';
import type { Failover } from './failover.ts';
import { affecting } from '../base/fault-log.ts';
import { client } from '../base/network.ts';

/** A server's end of a connection from the client process. */
export interface Connection {
  /** `reveals`: the client learns of this failover when it reads the text. */
  readonly send: (text: string, reveals?: Failover) => void;
  /** A reset discards the replies that have not arrived. */
  readonly end: (isReset: boolean) => void;
  readonly commands: string[][];
  isResp3: boolean;
  channels?: readonly string[];
  /** When the network last stopped dropping its packets. */
  readonly blockedUntil: () => number;
  /** The writes that have run since the client last read from it. */
  readonly unread: { readAt: number }[];
  /** The offset after its last write. */
  writeOffset: number;
  /** The `WAIT` that blocks it. */
  wait?: { readonly replicas: number; readonly until: number } | undefined;
}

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
  /** Whether it has frozen before it could send its last replies. */
  isHung = false;
  /** What the client has sent to the server while it was frozen. */
  receivedWhileFrozen = '';
  ip: string;
  readonly connections: Set<Connection> = new Set<Connection>();
  /** The failover that this server leads. */
  declare readonly failover: Failover | undefined;
  readonly #unread: (() => void)[] = [];

  constructor(world: Deployment, name: string, port: number, host: string = name) {
    this.world = world;
    this.name = name;
    this.ip = host;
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

  receiveCommands(connection: Connection, text: string): void {
    if (this.state === 'frozen') this.receivedWhileFrozen += text;
    this.receive(() => this.#read(connection, text));
  }

  /** Runs the commands in `text`. Core writes whole commands, and no argument here contains a line break. */
  #read(connection: Connection, text: string): void {
    if (!this.connections.has(connection)) return;
    const lines = text.split('\r\n');
    for (let at = 0; at < lines.length - 1; at++) {
      const command: string[] = [];
      for (let left = Number(lines[at]?.slice(1)); left > 0; left--) command.push(lines[(at += 2)] ?? '');
      connection.commands.push(command);
    }
    this.serve(connection);
  }

  protected serve(connection: Connection, firstReply = ''): void {
    let text = firstReply;
    let reveals: Failover | undefined;
    for (let next; !connection.wait && (next = connection.commands.shift());) {
      text += this.execute(connection, next);
      if (next[1] === 'MASTER' && !this.world.setup.deniesSentinelMaster) reveals = this.failover;
    }
    if (text) connection.send(text, reveals);
  }

  /** Returns the encoded reply, which is empty if the command blocks. */
  protected abstract execute(connection: Connection, command: readonly string[]): string;

  close(connection: Connection, isReset = false): void {
    if (this.connections.delete(connection)) connection.end(isReset);
  }

  killClients(isReset = false): void {
    for (const connection of this.connections) this.close(connection, isReset);
  }

  /** Closes the connections of the client process, as a fault. */
  breakConnections(): void {
    this.world.network.faults.note(affecting(client, this.name));
    this.killClients(this.world.random.oneIn(2));
  }

  crash(): void {
    if (this.state !== 'down') this.enter('down');
    this.killClients(this.world.random.oneIn(2));
  }

  freeze(): void {
    if (this.state === 'up') this.enter('frozen');
  }

  /** A fork or a slow command, which is no fault. */
  pause(ms: number): void {
    this.enter('frozen', false);
    this.world.clock.after(ms, () => this.thaw());
  }

  thaw(): void {
    if (this.state === 'frozen') this.enter('up');
  }

  abstract restart(): void;

  revive(): void {
    this.thaw();
    this.restart();
  }

  protected enter(state: Server['state'], isFault: boolean = state !== 'up'): void {
    const { faults } = this.world.network;
    if (this.state === 'up') this.silentSince = this.now;
    faults.end(`server ${this.name}`);
    if (isFault) faults.begin(`server ${this.name} ${state}`, affecting(this.name));
    this.state = state;
    this.isHung = false;
    this.since = this.now;
    for (const read of this.#unread.splice(0)) this.receive(read);
  }
}
