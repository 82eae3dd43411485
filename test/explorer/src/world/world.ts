import type { Options } from '../programs/scenario.ts';
import type { Servers, Use } from '../servers/servers.ts';
import { clock, settle } from '../time.ts';
import { SteppedConnection } from './stepped-connection.ts';
import { Facts } from './facts.ts';
import { Node, type NodeOptions } from './node.ts';
import { failoverWindowMs, ScriptedResolver, type Move } from './resolver.ts';

export type Action = () => Promise<void> | void;

/** How far the replica is behind with the option `slowReplica`. */
export const replicaLagMs = 50;

/** After the first event of a failover, the engine records replication offsets around its writes. */
function expectPromotionUntil(time: number): void {
  const lag: unknown = Reflect.get(globalThis, Symbol.for('switchmaster.event-loop-lag'));
  if (lag) Reflect.set(lag, 'alertUntil', time);
}

/** It does so after an event-loop stall too. */
function setLastStall(time: number): void {
  const stalls: unknown = Reflect.get(globalThis, Symbol.for('switchmaster.stalls'));
  if (stalls) Reflect.set(stalls, 'lastAt', time);
}

/** A deployment in which nothing happens by itself. */
export class World {
  readonly servers: Servers;
  readonly options: Options;
  readonly resolver: ScriptedResolver;
  readonly facts: Facts = new Facts();
  readonly nodes: Node[] = [];
  readonly limitsReplies: boolean;
  /** Set if the steps are printed. */
  readonly trace: ((text: string) => void) | undefined;
  /** The node whose data survives. */
  master: Node;
  /** The replica that serves reads, once a client has connected to it. */
  replica: Node | undefined;
  step = 0;
  /** While set, the event loop stays in its poll phase, which began at this time: no timer or immediate runs. */
  stalledAt: number | undefined;
  /** Whether the replicas confirm writes. */
  hasAcks: boolean;
  /** How many nodes have been the master. */
  masters = 0;
  /** The step of the leader's first event, if the promotion can still follow in time. */
  #warnedAt: number | undefined;

  constructor(servers: Servers, options: Options, use: Use, print?: (line: string) => void) {
    clock.restart();
    this.servers = servers;
    this.options = options;
    this.hasAcks = !options.noAcks;
    this.limitsReplies = use !== 'reference';
    this.trace = print && ((text) => print(`${`${this.step}`.padStart(3)} ${text}`));
    this.master = this.#addMaster(use);
    this.resolver = new ScriptedResolver(this.master, (role) => this.open(role));
    expectPromotionUntil(options.warned ? Infinity : -Infinity);
    setLastStall(options.hasStalled ? Infinity : -Infinity);
    this.resolver.partBytes = options.partBytes;
    if (options.lateRoleCheck) this.resolver.roleCheckDueAt = -Infinity;
  }

  /** Whether the client has a socket, or waits for one. */
  get isConnected(): boolean {
    const hasSocket = this.nodes.some(({ connections }) => connections.some(({ destroyed }) => !destroyed));
    return hasSocket || this.resolver.isInUse;
  }

  open(role?: string): SteppedConnection {
    const node = role === 'replica' ? this.#readReplica() : this.resolver.announced;
    const connection = new SteppedConnection(this, node);
    if (node !== this.master && !node.isReplica) connection.interrupt('replaced');
    return connection;
  }

  async perform(action: Action): Promise<void> {
    this.step++;
    const result = action();
    if (result) await result;
    if (this.resolver.isClosed && !this.resolver.isHeld) this.#disconnectFormerMasters();
    await settle();
  }

  /** What can happen next without time passing: first on the servers, last in the client. */
  actions(): Action[] {
    if (clock.immediates.size > 0 && this.stalledAt === undefined) return [() => clock.runImmediates()];
    const actions: Action[] = [];
    for (const { connections } of this.nodes) {
      // A server runs the commands of an abandoned connection before those of its successor.
      const first = connections.find(({ canExecute }) => canExecute);
      if (first) actions.push(() => first.execute());
    }
    if (this.#canConfirm) actions.push(() => this.#confirm());
    this.resolver.addActions(actions);
    for (const { connections } of this.nodes)
      for (const connection of connections)
        if (connection.canDeliver) actions.push(() => connection.deliver());
    return actions;
  }

  /** Returns an action that runs the next timer, if that is due before `limit`. */
  timer(limit: number): Action | undefined {
    const job = this.stalledAt === undefined ? clock.nextTimer(limit) : undefined;
    if (!job) return undefined;
    return () => {
      this.trace?.(`${Math.max(0, Math.round(job.at - clock.now))} ms pass`);
      job.run();
    };
  }

  /** Lets the resolver receive the leader's first event. */
  warn(): void {
    if (!this.options.warned) expectPromotionUntil(clock.now + failoverWindowMs);
    this.resolver.warn();
    this.#warnedAt = this.step;
  }

  /** Lets the resolver hold traffic for a promotion. */
  hold(): void {
    if (this.resolver.confirmUntil <= clock.now + 1) this.#warnedAt = undefined;
    this.facts.holds.push(this.step);
    this.resolver.hold('failover', this.stalledAt ?? clock.now);
  }

  /** Promotes a replica that has all entries, or only the confirmed ones. The resolver does not know it yet. */
  promote(kept: 'all' | 'confirmed'): void {
    const from = this.master;
    const offset =
      kept === 'all'
        ? from.log.length
        : from.log.findLastIndex(({ confirmedAt }) => confirmedAt < Infinity) + 1;
    if (this.#warnedAt !== undefined && this.resolver.confirmUntil === Infinity)
      this.facts.announcedLosses.push({ warnedAt: this.#warnedAt, entries: from.log.slice(offset) });
    this.#warnedAt = undefined;
    this.replace(this.#addMaster(this.masters % 2 ? 'successor' : 'master', { from, offset }), offset);
  }

  /** Makes `node` the master. It has the first `offset` entries of the current one. */
  replace(node: Node, offset: number): void {
    this.facts.lostEntries.push(...this.master.log.slice(offset));
    this.facts.restoredEntries.push(...node.log.slice(offset));
    this.facts.disturbedAt = Math.min(this.facts.disturbedAt, this.step);
    this.master.interruptConnections('replaced');
    this.master = node;
    // Sentinel closes the client connections of the replicas that it reconfigures.
    this.replica?.resetConnections();
    this.replica = undefined;
  }

  /** Lets the resolver move traffic to the current master. */
  announce(move: Move): void {
    this.facts.moves.push(this.step);
    if (!move.lossless) this.facts.lossyMoves.push(this.step);
    this.resolver.move(this.master, move);
  }

  /** Records that the client may have lost a connection or acknowledged writes. */
  lose(): void {
    this.facts.losses.push(this.step);
    this.facts.disturbedAt = Math.min(this.facts.disturbedAt, this.step);
  }

  /** Without a resolver, a client learns of a failover only when its connection ends. */
  #disconnectFormerMasters(): void {
    const former = this.nodes.filter(
      (node) => !node.isReplica && (node !== this.master || node.state === 'hung'),
    );
    if (former.some(({ connections }) => connections.some(({ destroyed }) => !destroyed))) this.lose();
    for (const node of former) node.resetConnections();
  }

  get #canConfirm(): boolean {
    const { state, connections } = this.master;
    return state === 'up' && this.hasAcks && connections.some((one) => one.isWaitingForReplicas);
  }

  #confirm(): Promise<void> | void {
    const { log } = this.master;
    this.trace?.(`a replica confirms ${log.length} entries`);
    for (const entry of log) entry.confirmedAt = Math.min(entry.confirmedAt, this.step);
    return this.master.apply({ kind: 'ack' });
  }

  #addMaster(use: Use, promotion?: NodeOptions['promotion']): Node {
    return this.#add(use, {
      name: String.fromCharCode(65 + this.masters++),
      ...(promotion && { promotion }),
    });
  }

  #readReplica(): Node {
    const replication = { from: this.master, lagMs: this.options.slowReplica ? replicaLagMs : 0 };
    return (this.replica ??= this.#add('replica', { name: `r${this.master.name}`, replication }));
  }

  #add(use: Use, options: Omit<NodeOptions, 'recorder' | 'history'>): Node {
    const node = new Node({ ...options, recorder: this.servers.recorders[use], history: this.servers.root });
    this.nodes.push(node);
    return node;
  }
}
