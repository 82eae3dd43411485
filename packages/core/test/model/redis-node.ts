import type { Instance, NodeRole } from '../../src/topology/replies/node-role.ts';
import type { Deployment } from './deployment.ts';
import { Server } from './server.ts';

export const nodePort = 6379;

/** A guard may miss a process that runs for less than its polling interval. */
const unseenMs = 80;

export class RedisNode extends Server {
  readonly priority: number;
  /** Breaks ties between replicas. The run ID that changes at each restart is in `instance`. */
  readonly runId: string;
  instance: Instance & { readonly runId: string };
  /** The master of a replica; `undefined` for a master. */
  of: string | undefined;
  offset = 1000;
  /** The periods in which the process was down. `to` is `Infinity` until the restart. */
  readonly downtimes: { readonly from: number; to: number }[] = [];
  /** When the master's last write arrives. The replica cannot notice the end of the connection earlier. */
  #lastDueAt = 0;
  readonly #connections = new Set<() => void>();

  constructor(world: Deployment, name: string, of: string | undefined, priority = 100) {
    super(world, name, nodePort);
    this.of = of;
    this.priority = priority;
    this.runId = `${world.random.between(0, 99)}${name}`;
    this.instance = { runId: this.runId, peer: name, startedBy: -60_000 };
  }

  get isMaster(): boolean {
    return this.of === undefined;
  }

  get hasLink(): boolean {
    return (
      this.of !== undefined && (this.world.node(this.of).state !== 'down' || this.now <= this.#lastDueAt)
    );
  }

  get role(): NodeRole {
    const { of, offset, world, instance } = this;
    if (of !== undefined)
      return { kind: 'replica', of: world.node(of).address, linkUp: true, offset, instance };
    const replicas = world.nodes.filter((one) => one.state === 'up' && one.of === this.name).length;
    return { kind: 'master', offset, replicas, wantsReplicas: world.setup.wantsReplicas, instance };
  }

  /** A write that was already sent to a replica arrives even if the master crashes. */
  write(): void {
    if (!this.isMaster || this.state !== 'up') return;
    const { nodes, clock, network } = this.world;
    const offset = (this.offset += 1);
    for (const replica of nodes) {
      if (replica.of !== this.name || !this.reaches(replica)) continue;
      replica.#lastDueAt = Math.max(replica.#lastDueAt, this.now + network.latencyMs());
      clock.after(replica.#lastDueAt - this.now, () =>
        replica.receive(() => {
          if (replica.of === this.name) replica.offset = Math.max(replica.offset, offset);
        }),
      );
    }
  }

  /** `SLAVEOF`, and the `CLIENT KILL` that sentinels send with it. */
  replicate(of: string | undefined): void {
    this.receive(() => {
      this.of = of === this.name ? undefined : of;
      this.killClients();
      if (of === undefined) return;
      const master = this.world.node(of);
      this.world.network.later(() => {
        if (master.state === 'up' && this.reaches(master)) this.offset = master.offset;
      });
    });
  }

  killClients(): void {
    for (const killed of [...this.#connections]) killed();
  }

  /** Calls `killed` when the connection breaks. Returns a function that disconnects. */
  connect(killed: () => void): () => void {
    this.#connections.add(killed);
    return () => void this.#connections.delete(killed);
  }

  override crash(): void {
    super.crash();
    const last = this.downtimes.at(-1);
    if (last && this.now - last.to < unseenMs) last.to = Infinity;
    else this.downtimes.push({ from: this.now, to: Infinity });
    this.killClients();
    for (const sentinel of this.world.sentinels.filter((one) => this.reaches(one))) {
      this.world.network.later(() => {
        if (this.state === 'down') sentinel.receive(() => sentinel.nodes.get(this.name)?.loseLink());
      });
    }
  }

  /** `asMaster`: the configuration file is from a time when the node was the master. */
  restart(asMaster = false): void {
    const downtime = this.downtimes.at(-1);
    if (downtime?.to !== Infinity) return;
    downtime.to = this.now;
    this.enter('up');
    this.instance = { ...this.instance, runId: `${this.instance.runId}+`, startedBy: this.now + 1000 };
    if (asMaster) this.of = undefined;
  }

  /** The pod is replaced, and comes back under its name with a new IP address. */
  relocate(): void {
    this.crash();
    this.instance = { ...this.instance, peer: `${this.name} ${this.now}` };
    this.restart();
  }
}
