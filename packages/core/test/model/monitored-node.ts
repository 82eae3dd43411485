import type { ListedReplica } from '../../src/guard/queries.ts';
import type { ReportedRunId } from '../../src/topology/replies/sentinel-messages.ts';
import type { RedisNode } from './redis-node.ts';
import type { Sentinel } from './sentinel.ts';

/** A node as one sentinel knows it from pings and `INFO`. */
export class MonitoredNode {
  readonly node: RedisNode;
  hasLink: boolean;
  lastOkAt: number;
  downSince: number | undefined;
  readonly #sentinel: Sentinel;
  #dialledAt: number;
  /** When the pending ping was sent. */
  #pingedAt: number | undefined;
  #infoSentAt: number;
  #info: Pick<RedisNode, 'of' | 'offset' | 'hasLink'> & { readonly at: number };
  #roleSince: number;
  #runId: string;

  constructor(sentinel: Sentinel, node: RedisNode) {
    const { now, world, master } = sentinel;
    this.#sentinel = sentinel;
    this.node = node;
    this.#runId = node.instance.runId;
    this.hasLink = node.state !== 'down';
    this.lastOkAt = this.#dialledAt = this.#roleSince = now;
    this.#infoSentAt = now - world.random.between(0, world.timings.infoMs);
    const of = node.name === master ? undefined : master;
    this.#info = { at: this.#infoSentAt, of, offset: node.offset, hasLink: true };
  }

  get isDown(): boolean {
    return this.downSince !== undefined;
  }

  /** Whether the sentinel is connected to the node, and has the reply to its last ping. */
  get isResponsive(): boolean {
    return this.hasLink && !this.isDown && this.#pingedAt === undefined;
  }

  /** The node's row in `SENTINEL REPLICAS`. */
  listed(): ListedReplica {
    const { now } = this.#sentinel;
    const { address, runId, priority } = this.node;
    const { at, offset, hasLink } = this.#info;
    const isUp = this.hasLink && !this.isDown && now - this.lastOkAt < 5000;
    return { address, runId, priority, offset, infoAgeMs: now - at, linkDownMs: hasLink ? 0 : 1000, isUp };
  }

  get runId(): ReportedRunId {
    return { ...this.node.address, runId: this.#runId, infoAgeMs: this.#sentinel.now - this.#info.at };
  }

  loseLink(): void {
    this.hasLink = false;
  }

  /** Reconnects, pings and sends `INFO`, each when it is due. */
  poll(isFailoverNear: boolean): void {
    const { now, world, master } = this.#sentinel;
    const { pingMs, infoMs, eagerInfoMs } = world.timings;
    const isOpen = this.#sentinel.reaches(this.node);
    if (!this.hasLink && now - this.#dialledAt >= pingMs) {
      this.#dialledAt = now;
      this.hasLink = isOpen && this.node.state !== 'down';
    }
    const isResponsive = this.hasLink && isOpen && this.node.state === 'up';
    if (now - this.lastOkAt >= pingMs) {
      this.#pingedAt = isResponsive ? undefined : (this.#pingedAt ?? now);
      if (isResponsive) this.lastOkAt = now;
    }
    this.#checkDown();
    const isEager = this.node.name !== master && (isFailoverNear || !this.#info.hasLink);
    const isDue = now - this.#info.at > (isEager ? eagerInfoMs : infoMs);
    if (!isResponsive || !isDue || now - this.#infoSentAt < eagerInfoMs) return;
    this.#infoSentAt = now;
    world.network.later(() => this.node.receive(() => this.#sentinel.receive(() => this.#readInfo())));
  }

  #checkDown(): void {
    const { now, world, master } = this.#sentinel;
    const { downAfterMs, infoMs } = world.timings;
    const isDemoted = this.node.name === master && this.#info.of !== undefined;
    const silentMs = now - (this.#pingedAt ?? (this.hasLink ? now : this.lastOkAt));
    const isDown = silentMs > downAfterMs || (isDemoted && now - this.#roleSince > downAfterMs + 2 * infoMs);
    if (isDown === this.isDown) return;
    this.downSince = isDown ? now : undefined;
    this.#sentinel.announce(isDown ? '+sdown' : '-sdown', this.node.name);
  }

  #readInfo(): void {
    const { now, world, master, failover, nodes, isTilted } = this.#sentinel;
    const { name, of, offset, hasLink } = this.node;
    // A reset or a switch has closed the connection.
    if (nodes.get(name) !== this) return;
    this.#runId = this.node.instance.runId;
    if (of !== this.#info.of) this.#roleSince = now;
    this.#info = { ...(of === undefined ? this.#info : { offset, hasLink }), at: now, of };
    if (name === master) {
      for (const node of world.nodes) if (node.of === name) this.#sentinel.watch(node.name);
    }
    if (name === master || isTilted) return;
    if (of === undefined && failover?.candidate === name) failover.sawPromotion();
    else if (of !== master && !failover) this.#reconfigure();
  }

  /** Makes a second master, or the replica of another master, a replica of the sentinel's master. */
  #reconfigure(): void {
    const { now, world, watchedMaster: master } = this.#sentinel;
    if (this.isDown || master.isDown || master.#info.of !== undefined) return;
    const [afterMs, channel] = this.node.isMaster
      ? [4 * world.timings.helloMs, '+convert-to-slave']
      : [world.timings.failoverTimeoutMs, '+fix-slave-config'];
    if (now - this.#roleSince <= afterMs) return;
    this.node.replicate(master.node.name);
    this.#sentinel.announce(channel, this.node.name);
  }
}
