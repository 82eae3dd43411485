import type { Deployment } from './deployment.ts';
import type { Failover } from './failover.ts';
import { affecting } from '../base/fault-log.ts';
import { client, type Stream } from '../base/network.ts';
import { replyOfNode } from './node-replies.ts';
import { encode } from '../base/resp.ts';
import { Server, type Connection } from './server.ts';

export const nodePort = 6379;

/** A guard may miss a process that runs for less than its polling interval. */
const unseenMs = 80;
/** A sentinel's tick, and the time that its report takes. */
const markMs = 200;

export interface Promotion {
  readonly node: RedisNode;
  readonly at: number;
  /** `undefined` if no sentinel has ordered it. */
  readonly failover: Failover | undefined;
  /** How far the replica has been behind the failover's master. `Infinity` if it had no link to it. */
  readonly lagMs: number;
  /** Whether the node already had a replica of its own. */
  readonly hadReplica: boolean;
}

/** One execution of `RPUSH`, or of a read. */
export interface Run {
  readonly tag: string;
  readonly node: RedisNode;
  readonly at: number;
  readonly reply: string;
  /** The client read its reply no earlier than this. */
  readAt: number;
  readonly lineage: readonly Promotion[];
  /** The nodes that most running sentinels had marked as down. */
  readonly down: readonly RedisNode[];
  /** The nodes to which most sentinels had no connection. */
  readonly disconnected: readonly RedisNode[];
  /** See {@link Deployment.newestMasters}. */
  readonly named: readonly string[];
  /** Whether the command had waited in the socket of a frozen node. */
  readonly wasUnread: boolean;
  /** Until this time, the network has dropped the packets of the client's connection. */
  readonly blockedUntil: number;
}

/** The connection from a replica to its master. */
interface Link {
  readonly master: RedisNode;
  readonly replica: RedisNode;
  readonly data: Stream;
  readonly acknowledgements: Stream;
  isOnline: boolean;
  acknowledged: number;
  heardAt: number;
  slowestMs: number;
  /** Whether the master has crashed. What had not arrived by then is gone. */
  isBroken?: boolean;
}

/** A Redis server whose data is one list. It keeps that data at a restart. */
export class RedisNode extends Server {
  readonly priority: number;
  runId: string;
  startedAt = -3_600_000;
  /** The master of a replica; `undefined` for a master. */
  of: string | undefined;
  list: string[] = [];
  /** The promotions through which the data has come. */
  lineage: readonly Promotion[] = [];
  offset = 1000;
  replicationId = 'first';
  /** The former replication ID, and the offset of the first byte that does not belong to it. */
  former = { id: '0', offset: -1 };
  /** The number of write commands. */
  writes = 0;
  /** Delays what this node receives from its master. */
  lagMs: number;
  /** When each sentinel last had this node marked as down. */
  readonly markedDownAt: Map<string, number> = new Map<string, number>();
  /** The links of this node's replicas. */
  readonly links: Set<Link> = new Set<Link>();
  /** When replicas came online. */
  readonly joinedAt: number[] = [];
  readonly runs: Run[] = [];
  readonly reads: Run[] = [];
  /** Called once, while the reply to the next write is in flight. */
  readonly afterWrite: (() => void)[] = [];
  /** The periods in which the process was down. `to` is `Infinity` until the restart. */
  readonly downtimes: { readonly from: number; to: number }[] = [];
  #link: Link | undefined;

  constructor(world: Deployment, name: string, priority = 100, lagMs = 0) {
    super(world, name, nodePort);
    this.priority = priority;
    this.lagMs = lagMs;
    this.runId = `${world.random.between(0, 99)}${name}`;
    world.clock.after(world.random.between(0, 1000), () => {
      world.clock.every(1000, () => this.receive(() => this.#acknowledge()));
      world.clock.every(10_000, () => this.receive(() => this.links.size > 0 && this.propagate(14)));
    });
  }

  get isMaster(): boolean {
    return this.of === undefined;
  }

  get hasLink(): boolean {
    return this.#link?.isOnline === true;
  }

  get online(): Link[] {
    return [...this.links].filter(({ isOnline }) => isOnline);
  }

  protected execute(connection: Connection, command: readonly string[]): string {
    return replyOfNode(this, connection, command);
  }

  /** A write of another application, to another key. */
  write(): void {
    if (!this.isMaster || this.state !== 'up') return;
    this.writes++;
    this.propagate(35);
  }

  append(connection: Connection, tag: string): string {
    this.writes++;
    connection.writeOffset = this.propagate(35, tag);
    const reply = `:${this.list.length}`;
    this.runs.push(this.#run(connection, tag, reply));
    for (const act of this.afterWrite.splice(0)) this.world.clock.after(0, act);
    return `${reply}\r\n`;
  }

  /** Replies with the length of the list, and with the time, by which the judge recognizes this execution. */
  read(connection: Connection, tag: string): string {
    const reply = `+${this.list.length} ${this.now}`;
    this.reads.push(this.#run(connection, tag, reply));
    return `${reply}\r\n`;
  }

  #run(connection: Connection, tag: string, reply: string): Run {
    const { nodes, network } = this.world;
    const blockedUntil = network.isOpen(client, this.name) ? connection.blockedUntil() : this.now;
    const run: Run = {
      tag,
      node: this,
      at: this.now,
      reply,
      readAt: this.now,
      lineage: this.lineage,
      down: nodes.filter((node) => node.#isMarkedDown()),
      disconnected: nodes.filter((node) => node.#isDisconnected()),
      named: this.world.newestMasters(),
      wasUnread: this.since === this.now,
      blockedUntil,
    };
    connection.unread.push(run);
    return run;
  }

  #isMarkedDown(): boolean {
    const recent = [...this.markedDownAt.values()].filter((at) => this.now - at < markMs);
    const running = this.world.sentinels.filter(({ state }) => state === 'up');
    // A sentinel that was reset does not learn of a node that is down.
    const unaware = running.filter(({ nodes }) => !nodes.has(this.name));
    return recent.length > 0 && 2 * (recent.length + unaware.length) > running.length;
  }

  #isDisconnected(): boolean {
    const { sentinels } = this.world;
    return 2 * sentinels.filter(({ nodes }) => !nodes.get(this.name)?.hasLink).length > sentinels.length;
  }

  /** Adds to the replication stream of a master, and returns the offset. */
  propagate(bytes: number, tag?: string, wantsOffset = false): number {
    if (this.isMaster) this.#apply(bytes, tag, wantsOffset);
    return this.offset;
  }

  /** `WAIT` */
  wait(connection: Connection, replicas: number, timeoutMs: number): string {
    if (this.#confirmations(connection) >= replicas) return encode(this.#confirmations(connection));
    connection.wait = { replicas, until: this.now + timeoutMs };
    this.world.clock.after(0, () => this.receive(() => this.propagate(37, undefined, true)));
    this.world.clock.at(connection.wait.until, () => this.receive(() => this.#endWaits()));
    return '';
  }

  /** `REPLICAOF`, and the `CLIENT KILL` that sentinels send with it. */
  replicate(master: string | undefined, failover?: Failover): void {
    this.receive(() => {
      const of = master === this.name ? undefined : master;
      this.world.trace?.log(this.name, `REPLICAOF ${of ?? 'NO ONE'} at offset ${this.offset}`);
      this.killClients();
      if (of === this.of) return;
      if (of === undefined) return this.#promote(failover);
      if (this.isMaster && this.world.newestMasters().includes(this.name))
        this.world.demotions.push({ name: this.name, of, at: this.now });
      // Without a master, the deployment is down until the next promotion.
      if (this.world.promotions.at(-1)?.node === this) {
        this.world.network.faults.begin('demoted', affecting(this.name));
        this.world.onDemotion?.(of);
      }
      this.of = of;
      this.#connect();
    });
  }

  /** `FAILOVER TO`: pauses until the replica has caught up, and swaps the roles. Only blocked clients are disconnected. */
  handOver(replica: RedisNode): void {
    this.pause(replica.lagMs + this.world.network.maxLatencyMs(replica.name));
    this.receive(() => {
      for (const connection of this.connections) if (connection.wait) this.close(connection);
      this.world.demotions.push({ name: this.name, of: replica.name, at: this.now });
      replica.#promote(undefined);
      this.of = replica.name;
      this.#connect();
    });
  }

  startAsReplicaOf(master: RedisNode): void {
    this.of = master.name;
    this.#synchronize(this.#openLink(master));
  }

  override killClients(isReset = false): void {
    super.killClients(isReset);
    for (const sentinel of this.world.sentinels) sentinel.nodes.get(this.name)?.loseLink();
  }

  override crash(): void {
    if (this.state === 'down') return;
    super.crash();
    const last = this.downtimes.at(-1);
    if (last && this.now - last.to < unseenMs) last.to = Infinity;
    else this.downtimes.push({ from: this.now, to: Infinity });
    this.#closeLink();
    for (const link of this.links) {
      link.isBroken = true;
      if (!this.reaches(link.replica)) link.replica.#connect();
    }
    this.#dropReplicas();
  }

  /** `asMaster`: the configuration file is from a time when the node was the master. */
  restart(asMaster = false): void {
    const downtime = this.downtimes.at(-1);
    if (downtime?.to !== Infinity) return;
    downtime.to = this.startedAt = this.now;
    this.enter('up');
    this.runId += '+';
    if (this.isMaster) this.#changeId();
    else if (asMaster) this.#promote(undefined);
    else this.#connect();
  }

  /** The pod is replaced, and comes back under its name with a new IP address. */
  relocate(): void {
    this.crash();
    this.ip += '+';
    this.restart();
  }

  #promote(failover: Failover | undefined): void {
    const link = this.#link;
    const lagMs = link?.acknowledged && link.master.name === failover?.master ? link.slowestMs : Infinity;
    const promotion = { node: this, at: this.now, failover, lagMs, hadReplica: this.links.size > 0 };
    if (failover) this.world.observer?.promoted?.(failover);
    this.world.promotions.push(promotion);
    this.world.network.faults.end('demoted');
    this.lineage = [...this.lineage, promotion];
    this.of = undefined;
    this.#closeLink();
    this.#changeId();
  }

  #changeId(): void {
    this.former = { id: this.replicationId, offset: this.offset + 1 };
    this.replicationId = `${this.name}${Math.floor(this.now)}`;
    this.#dropReplicas();
  }

  #dropReplicas(): void {
    for (const link of this.links) this.#toReplica(link, () => link.replica.#connect(), true);
    this.links.clear();
  }

  #toReplica(link: Link, run: () => void, isEnd = false): void {
    const { replica } = link;
    const delayMs = link.data.push(
      () => (isEnd || !link.isBroken) && replica.receive(() => replica.#link === link && run()),
      replica.lagMs,
    );
    link.slowestMs = Math.max(link.slowestMs, delayMs);
  }

  #closeLink(): void {
    this.#link?.master.links.delete(this.#link);
    this.#link = undefined;
  }

  #openLink(master: RedisNode): Link {
    const { network } = this.world;
    const [data, acknowledgements] = [
      network.stream(master.name, this.name),
      network.stream(this.name, master.name),
    ];
    this.#closeLink();
    this.#link = {
      master,
      replica: this,
      data,
      acknowledgements,
      isOnline: false,
      acknowledged: 0,
      heardAt: this.now,
      slowestMs: 0,
    };
    return this.#link;
  }

  /** Connects to the master, and tries again until it has synchronized. */
  #connect(): void {
    const { clock, network, setup, timings } = this.world;
    const master = this.world.node(this.of ?? '');
    const link = this.#openLink(master);
    const step = (delayMs: number, run: () => void): void =>
      clock.after(delayMs, () => {
        if (this.#link !== link) return;
        const isServed = master.state === 'up' && this.reaches(master) && (master.isMaster || master.hasLink);
        if (isServed && this.state === 'up') run();
        else clock.after(timings.pingMs, () => this.#link === link && this.#connect());
      });
    step(8 * network.latencyMs(this.name, master.name), () => {
      const { id, offset } = master.former;
      const isPartial =
        this.replicationId === master.replicationId || (this.replicationId === id && this.offset < offset);
      master.links.add(link);
      step(isPartial ? 0 : (setup.fullSyncMs ?? 50), () => {
        if (!isPartial) this.former = { id: '0', offset: -1 };
        else if (this.replicationId === id) this.former = { id, offset: this.offset + 1 };
        master.joinedAt.push(this.now);
        this.#synchronize(link);
      });
    });
  }

  #synchronize(link: Link): void {
    const { name, list, lineage, offset, replicationId, links } = link.master;
    this.world.trace?.log(this.name, `is an online replica of ${name}`);
    Object.assign(this, { list: [...list], lineage, offset, replicationId });
    Object.assign(link, { isOnline: true, acknowledged: offset, heardAt: this.now });
    for (const tag of list) this.world.replicated.add(tag);
    links.add(link);
    link.master.#endWaits();
    this.#dropReplicas();
  }

  #apply(bytes: number, tag: string | undefined, wantsOffset: boolean): void {
    this.offset += bytes;
    if (tag) this.list.push(tag);
    if (tag && this.of) this.world.replicated.add(tag);
    if (wantsOffset) this.#acknowledge();
    for (const link of this.links)
      if (link.isOnline) this.#toReplica(link, () => link.replica.#apply(bytes, tag, wantsOffset));
  }

  #acknowledge(): void {
    const [link, offset] = [this.#link, this.offset];
    if (!link?.isOnline) return;
    link.acknowledgements.push(() =>
      link.master.receive(() => {
        Object.assign(link, { acknowledged: offset, heardAt: this.now });
        link.master.#endWaits();
      }),
    );
  }

  #confirmations({ writeOffset }: Connection): number {
    return this.online.filter(({ acknowledged }) => acknowledged >= writeOffset).length;
  }

  #endWaits(): void {
    for (const connection of this.connections) {
      const { wait } = connection;
      if (!wait || (this.#confirmations(connection) < wait.replicas && this.now < wait.until)) continue;
      connection.wait = undefined;
      this.serve(connection, encode(this.#confirmations(connection)));
    }
  }
}
