import type { Address } from '../wire/address.ts';
import { type FakeReply, Status } from './reply.ts';
import { FakeServer, type FakeServerOptions } from './fake-server.ts';
import { ReplyError } from '../wire/resp.ts';

/** The states of a replica's link, as `ROLE` names them. */
export type ReplicaLink = 'none' | 'connect' | 'connecting' | 'handshake' | 'sync' | 'connected' | 'unknown';

/** Options of a fake node. */
export interface FakeNodeOptions extends FakeServerOptions {
  /** Default: `master`. */
  readonly role?: 'master' | 'replica' | undefined;
  /** The master of a replica. Default: 127.0.0.1:6379. */
  readonly master?: Address | undefined;
}

/**
 * A fake Redis node whose role the test controls. Its only data commands are `GET` and `SET`, which fails with
 * `READONLY` on a replica. Get one from {@link startFakeNode}.
 */
export class FakeNode extends FakeServer {
  /** The role that it reports. */
  role: 'master' | 'replica';
  /** The master, if it is a replica. */
  master: Address;
  /** The state of a replica's link to the master. */
  link: ReplicaLink = 'connected';
  /** Its replication offset. */
  offset = 0;
  /** Its `availability-zone`, as Valkey 8.1 and later have it. */
  zone: string | undefined;
  /** The replicas of a master. */
  replicas: readonly Address[] = [];
  /** The data of `SET` and `GET`. */
  readonly data: Map<string, string> = new Map();

  /** @internal Use {@link startFakeNode}. */
  constructor(options: FakeNodeOptions) {
    super(options);
    this.role = options.role ?? 'master';
    this.master = options.master ?? { host: '127.0.0.1', port: 6379 };
  }

  /** Becomes a master and disconnects all clients, as in a promotion by Sentinel. */
  promote(): void {
    this.role = 'master';
    this.dropConnections();
  }

  /** Becomes a replica and disconnects all clients, as in a demotion by Sentinel. */
  demote(master: Address): void {
    this.role = 'replica';
    this.master = master;
    this.dropConnections();
  }

  protected override get hello(): Readonly<Record<string, string>> {
    const zone = this.zone === undefined ? {} : { availability_zone: this.zone };
    return { mode: 'standalone', role: this.role, ...zone };
  }

  protected override execute(args: readonly string[]): FakeReply | undefined {
    const [command = '', key = '', value = ''] = args;
    switch (command.toUpperCase()) {
      case 'ROLE':
        return this.#role();
      case 'INFO':
        return this.#info();
      case 'SELECT':
        return new Status('OK');
      case 'GET':
        return this.data.get(key) ?? null;
      case 'SET':
        if (this.role === 'replica')
          return new ReplyError("READONLY You can't write against a read only replica.");
        this.data.set(key, value);
        return new Status('OK');
      default:
        return undefined;
    }
  }

  #role(): FakeReply {
    if (this.role === 'replica') return ['slave', this.master.host, this.master.port, this.link, this.offset];
    const replicas = this.replicas.map(({ host, port }) => [host, String(port), String(this.offset)]);
    return ['master', this.offset, replicas];
  }

  #info(): string {
    const role = this.role === 'master' ? this.#masterInfo() : this.#replicaInfo();
    const lines = ['# Server', 'redis_version:7.0.15', 'redis_mode:standalone', '', '# Replication', ...role];
    return [...lines, `master_repl_offset:${this.offset}`, ''].join('\r\n');
  }

  #masterInfo(): string[] {
    const replicas = this.replicas.map(
      ({ host, port }, i) => `slave${i}:ip=${host},port=${port},state=online,offset=${this.offset},lag=0`,
    );
    return ['role:master', `connected_slaves:${replicas.length}`, ...replicas];
  }

  #replicaInfo(): string[] {
    return [
      'role:slave',
      `master_host:${this.master.host}`,
      `master_port:${this.master.port}`,
      `master_link_status:${this.link === 'connected' ? 'up' : 'down'}`,
      `slave_repl_offset:${this.offset}`,
      'slave_priority:100',
    ];
  }
}

/**
 * Starts a fake node.
 *
 * @example
 * ```ts
 * await using node = await startFakeNode({ role: 'replica' });
 * node.promote();
 * node.hang('role');
 * ```
 */
export async function startFakeNode(options: FakeNodeOptions = {}): Promise<FakeNode> {
  return await new FakeNode(options).listen();
}
