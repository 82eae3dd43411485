import type { NodeAddress } from '../address.ts';
import { currentCredentials } from '../auth/credentials.ts';
import type { Query } from '../auth/permissions.ts';
import { now } from '../clock.ts';
import type { ParsedResolverOptions } from '../options/deployment.ts';
import type { NodeConnectionOptions } from '../options/server.ts';
import type { ClientRoute } from '../standalone/types.ts';
import { isRejectingWrites, readOnlyMaster } from '../topology/holds/few-replicas.ts';
import { roleCheckDueAt } from '../topology/polling/role-check.ts';
import { version } from '../version.ts';
import { restriction } from '../wire/handshake-errors.ts';
import { ReplyError } from '../wire/resp/reply.ts';
import type { ResolverInternals } from './internals.ts';
import type { MasterMonitor } from './master-monitor.ts';

/** The internals of a resolver from `createResolver()`. Its fields are private, so that logging it prints no password. */
export class MonitorInternals implements ResolverInternals {
  readonly version: string = version;
  readonly isSingleNode: boolean;
  readonly #monitor: MasterMonitor;
  readonly #options: ParsedResolverOptions;
  readonly #closing: AbortSignal;
  /** Set once the resolver is closed. A shared monitor goes on, but its holds no longer reach this resolver's clients. */
  #lastSafeUntil: number | undefined;

  constructor(monitor: MasterMonitor, options: ParsedResolverOptions, closing: AbortSignal) {
    this.isSingleNode = options.singleNode;
    this.#monitor = monitor;
    this.#options = options;
    this.#closing = closing;
  }

  async nodeOptions(address?: NodeAddress): Promise<NodeConnectionOptions> {
    const { node, credentialsTimeoutMs } = this.#options;
    const credentials = await currentCredentials(node.credentials, credentialsTimeoutMs, this.#closing);
    const master = address ?? this.#monitor.snapshot.master;
    if (!master) return { ...credentials, tls: node.tls };
    const { hostName: servername } = this.#monitor.nodes.endpoint(master);
    const tls = node.tls && servername ? { servername, ...node.tls } : node.tls;
    return { ...credentials, tls };
  }

  routeClient(master: NodeAddress): ClientRoute | undefined {
    return this.#monitor.source.routeClient?.(master);
  }

  safeUntil(readAt: number = now()): number {
    return this.#lastSafeUntil ?? this.#monitor.writes.checkReply(readAt);
  }

  confirmUntil(): number {
    return this.#isClosed ? -Infinity : this.#monitor.writes.confirmUntil();
  }

  confirmedThrough(node: NodeAddress): number {
    return this.#monitor.writes.confirmedThrough(node);
  }

  isHandoverPending(): boolean {
    return !this.#isClosed && this.#monitor.writes.isHandoverPending;
  }

  allowsReads(): boolean {
    return !this.#isClosed && readOnlyMaster(this.#monitor.topology) !== undefined;
  }

  rejectsWrites(): boolean {
    return !this.#isClosed && isRejectingWrites(this.#monitor.topology);
  }

  roleCheckDueAt(): number {
    return this.#isClosed ? Infinity : roleCheckDueAt(this.#monitor.topology, this.#options.roleIntervalMs);
  }

  reportDenied(query: Query, error: string, address?: NodeAddress): void {
    const node = address ?? this.#monitor.snapshot.master;
    if (!node || this.#isClosed) return;
    const endpoint = this.#monitor.nodes.endpoint(node);
    this.#monitor.observe({
      type: 'restriction',
      restriction: restriction(endpoint, query, new ReplyError(error)),
    });
  }

  close(): void {
    this.#lastSafeUntil = this.safeUntil(-Infinity);
  }

  get #isClosed(): boolean {
    return this.#lastSafeUntil !== undefined;
  }
}
