import type { Socket } from 'node:net';
import type { NodeAddress } from '../address.ts';
import { after, every } from '../clock.ts';
import type { SwitchmasterError } from '../errors.ts';
import type { ReplicaSelector } from '../nodes/replica-selector.ts';
import type { ConnectRole } from '../nodes/dial-context.ts';
import { runIdOf } from '../nodes/run-id.ts';
import { releaseUnused } from '../nodes/unused-sockets.ts';
import { internalsOf } from '../resolver/internals.ts';
import type { ConnectOptions, Resolver } from '../resolver/resolver.ts';
import { GiveUpError } from '../waiters.ts';
import { peerOf } from '../wire/dial.ts';
import { addressOf } from '../wire/socket-address.ts';
import { ConnectionFollower, isSameNode, type ConnectionOwner } from './connection-follower.ts';
import { PreferredReplicas } from './preferred-replicas.ts';

export type { ConnectionOwner };

/** Options of {@link RoleConnection}. */
export interface RoleConnectionOptions {
  readonly role: ConnectRole;
  /** The timeout of {@link RoleConnection.open}, in milliseconds. Default: 0, no timeout. */
  readonly timeoutMs?: number | undefined;
  /**
   * For clients that have their own retry logic. {@link RoleConnection.open} fails as soon as the node that the
   * sentinels report refuses the connection, rejects the credentials or has the wrong role, and `timeoutMs` applies
   * while that node does not reply. Default `false`: it retries until `timeoutMs`, and fails early only if the options
   * are wrong.
   */
  readonly failFast?: boolean | undefined;
  /** Chooses the replica to read from. Default: the resolver's `prefer`. */
  readonly prefer?: ReplicaSelector | undefined;
  /** See {@link ConnectOptions.anonymous}. */
  readonly anonymous?: boolean | undefined;
  /** See {@link ConnectOptions.readOnly}. */
  readonly readOnly?: boolean | undefined;
  /** @internal See `ConnectOptions.retrying`. */
  readonly retrying?: AbortSignal | undefined;
}

/** How often a reader checks for a better node, in addition to every topology change. */
const replicaCheckIntervalMs = 5000;

/** How often `open()` checks for an error that waiting cannot fix. */
const fatalCheckIntervalMs = 500;

/** Opens one connection to a node with the given role, and notifies its owner of failovers. */
export class RoleConnection {
  readonly #resolver: Resolver;
  readonly #role: ConnectRole;
  readonly #timeoutMs: number | undefined;
  readonly #attempt: ConnectOptions['attempt'];
  readonly #owner: ConnectionOwner;
  readonly #anonymous: boolean | undefined;
  readonly #readOnly: boolean | undefined;
  readonly #retrying: AbortSignal | undefined;
  readonly #follower: ConnectionFollower;
  readonly #replicas: PreferredReplicas;
  /** Dropped after the dial to save memory, because a process may have many connections. */
  #dialing: AbortController | undefined = new AbortController();
  readonly #unfollow: () => void;
  #closed = false;

  constructor(resolver: Resolver, options: RoleConnectionOptions, owner: ConnectionOwner) {
    const { role, timeoutMs, prefer, failFast = false } = options;
    this.#resolver = resolver;
    this.#role = role;
    this.#timeoutMs = timeoutMs;
    this.#attempt = failFast ? { timeoutMs, onWaiting: (reason) => owner.onWaiting?.(reason) } : undefined;
    this.#owner = owner;
    this.#anonymous = options.anonymous;
    this.#readOnly = options.readOnly;
    this.#retrying = options.retrying;
    this.#follower = new ConnectionFollower(owner);
    this.#replicas = new PreferredReplicas(resolver, prefer);
    this.#unfollow = this.#follow();
  }

  /** The node's announced address. `undefined` until the connection is open. */
  get address(): NodeAddress | undefined {
    return this.#follower.address;
  }

  /** Whether traffic is held. */
  get isHeld(): boolean {
    return this.#follower.isHeld;
  }

  /**
   * Returns a socket to a node that has the requested role.
   *
   * @throws SwitchmasterError Like {@link Resolver.connect}. After `timeoutMs`, the error explains why there is no
   * node.
   */
  async open(): Promise<Socket> {
    if (this.#attempt) return await this.#connectToCurrent(this.#attempt);
    // For a TimeoutError, the resolver rejects with the reason why there is no master.
    const expire = (): void => this.cancel(new DOMException('The connect timeout expired.', 'TimeoutError'));
    const cancelTimeout = this.#timeoutMs ? after(this.#timeoutMs, expire) : undefined;
    const stopChecking = every(fatalCheckIntervalMs, () => this.#giveUpIfFatal());
    try {
      return await this.#connectToCurrent();
    } finally {
      cancelTimeout?.();
      stopChecking();
    }
  }

  /** Makes a pending {@link open} reject with `reason`. */
  cancel(reason?: Error): void {
    this.#dialing?.abort(reason);
  }

  /** Makes a pending {@link open} reject with the reason why there is no connection. */
  giveUp(): void {
    this.cancel(new GiveUpError());
  }

  /** Call this when the connection breaks or the node refuses a write. See {@link Resolver.suspect}. */
  suspect(error: Error | undefined): void {
    const { address } = this;
    if (address) this.#resolver.suspect(address, error);
  }

  /** Stops all notifications. The owner must close the socket. */
  close(): void {
    this.#closed = true;
    this.#follower.clearTimer();
    this.cancel();
    this.#unfollow();
  }

  async #connectToCurrent(attempt?: ConnectOptions['attempt']): Promise<Socket> {
    for (;;) {
      const socket = await this.#connect(attempt);
      if (this.#isCurrent(socket)) {
        this.#dialing = undefined;
        return (this.#follower.socket = socket);
      }
      socket.destroy();
    }
  }

  async #connect(attempt?: ConnectOptions['attempt']): Promise<Socket> {
    const { signal } = (this.#dialing ??= new AbortController());
    // The jsdom of Jest 29 lacks `throwIfAborted()`.
    if (signal.aborted) throw signal.reason;
    const options = {
      role: this.#role,
      prefer: this.#replicas.prefer,
      anonymous: this.#anonymous,
      readOnly: this.#readOnly,
      retrying: this.#retrying,
    };
    const onRetry = (error: SwitchmasterError): void => this.#owner.onRetry?.(error);
    return await this.#resolver.connect({ ...options, signal, attempt, onRetry });
  }

  #giveUpIfFatal(): void {
    if (this.#resolver.topology.verified) return;
    const reason = this.#resolver.diagnose();
    if (reason && (this.#isWrongServerType(reason) || this.#isOnlyServerDown(reason))) this.giveUp();
  }

  /** The options list Redis nodes as sentinels, or sentinels as nodes. */
  #isWrongServerType({ code }: SwitchmasterError): boolean {
    const { phase, sentinels } = this.#resolver.topology;
    const isWrongType = code === 'PROTOCOL_ERROR' || (code === 'ROLE_MISMATCH' && sentinels.length === 0);
    return phase === 'discovering' && isWrongType;
  }

  /**
   * Without Sentinel, the only server is unreachable. A client with a connect timeout counts its attempts, so this one
   * must fail. An error without a cause means that the server is up and still loading its data.
   */
  #isOnlyServerDown({ code, cause }: SwitchmasterError): boolean {
    const { sentinels, replicas } = this.#resolver.topology;
    const isOnlyServer = sentinels.length === 0 && replicas.length === 0;
    return isOnlyServer && Boolean(this.#timeoutMs) && code === 'MASTER_UNREACHABLE' && cause !== undefined;
  }

  /** A hold or a move can happen between the resolver's result and this continuation. */
  #isCurrent(socket: Socket): boolean {
    if (socket.destroyed || (this.isHeld && !(this.#readOnly && internalsOf(this.#resolver).allowsReads())))
      return false;
    return this.#role === 'replica' || this.#isMaster(addressOf(socket));
  }

  #isMaster(address: NodeAddress | undefined): boolean {
    return isSameNode(address, this.#resolver.topology.master);
  }

  #follow(): () => void {
    // `open()` reports that the resolver is closed.
    if (this.#resolver.topology.phase === 'closed') return () => {};
    if (this.#role === 'replica') return this.#followReplicas();
    return this.#followMaster();
  }

  /** A closed resolver never ends its hold. The owner reconnects instead, and `open()` then reports the cause. */
  #followMaster(): () => void {
    const unfollow = this.#resolver.follow(this.#follower);
    const unsubscribe = this.#resolver.on('topology', ({ phase }) => {
      if (phase === 'closed' && this.isHeld && this.address) this.#follower.move(undefined);
    });
    return () => {
      unfollow();
      unsubscribe();
    };
  }

  #followReplicas(): () => void {
    const check = (): void => void this.#moveToBetterNode();
    const unsubscribe = this.#resolver.on('topology', check);
    const stopChecking = every(replicaCheckIntervalMs, check);
    return () => {
      unsubscribe();
      stopChecking();
    };
  }

  /**
   * Moves a replica connection if its node is unusable, or if `prefer` chooses a newly available replica. Connects to
   * the target first, to check that it is reachable.
   */
  async #moveToBetterNode(): Promise<void> {
    const { address } = this;
    const isUnfit = this.#resolver.topology.unfit?.some((one) => isSameNode(one, address)) === true;
    const newReplicas = this.#replicas.newReplicas(address);
    if ((!isUnfit && newReplicas.length === 0) || this.#dialing || this.isHeld) return;
    const socket = await this.#connect().catch(() => undefined);
    this.#dialing = undefined;
    const isSameServer = socket !== undefined && this.#leadsToCurrentServer(socket);
    if (socket) releaseUnused(socket);
    const better = socket && addressOf(socket);
    if (!better || isSameNode(better, address) || isSameServer || this.#closed) return;
    if (isUnfit || newReplicas.some((one) => isSameNode(one, better))) this.#follower.drainAndMove(better);
  }

  /** Without Sentinel, a promoted replica is known by its IP address to its readers, and by its host name as the master. */
  #leadsToCurrentServer(socket: Socket): boolean {
    const current = this.#follower.socket;
    if (current === undefined || this.#resolver.topology.sentinels.length > 0) return false;
    return (
      runIdOf(socket) !== undefined &&
      runIdOf(socket) === runIdOf(current) &&
      peerOf(socket) === peerOf(current)
    );
  }
}
