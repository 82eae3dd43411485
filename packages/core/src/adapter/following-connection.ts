import type { Socket } from 'node:net';
import { sameAddress, type NodeAddress } from '../address.ts';
import { after, every } from '../clock.ts';
import { isSwitchmasterError, type SwitchmasterError } from '../errors.ts';
import type { Follower, HeldCommands } from '../topology/follower.ts';
import type { ReplicaSelector } from '../nodes/replica-selector.ts';
import type { ConnectRole } from '../nodes/dial-context.ts';
import type { ConnectOptions, Resolver } from '../resolver/resolver.ts';
import { GiveUpError } from '../waiters.ts';
import { addressOf } from '../wire/socket-address.ts';
import { ReplicaSelection } from './replica-selection.ts';

/** The client that a connection belongs to. Nothing is called before {@link FollowingConnection.open}, nor after `close()`. */
export interface ConnectionOwner {
  /**
   * How long the slowest of its recent commands took, in milliseconds. What is under way at a promotion is lost or
   * rejected, so slow commands are held as soon as a failover begins. Default: 0.
   */
  readonly slowestMs?: number;
  /** See {@link Follower.waiting}. */
  readonly waiting?: HeldCommands | undefined;
  /** Put no new commands on the wire, let replies in flight arrive. */
  hold?(): void;
  /** Go on, on the same connection. */
  release?(): void;
  /** Told why no sentinel names a node, with `failFast`: {@link FollowingConnection.open} goes on until one does. */
  onWaiting?(why: SwitchmasterError): void;
  /** There is a better node to be on: destroy the connection, if there is one, and dial again at once. */
  reconnect(to: NodeAddress | undefined): void;
}

/** Options of {@link FollowingConnection}. */
export interface FollowingConnectionOptions {
  readonly role: ConnectRole;
  /** How long {@link FollowingConnection.open} may take, in milliseconds; 0 or `undefined`: for ever. */
  readonly timeoutMs?: number | undefined;
  /**
   * For clients that count their attempts: {@link FollowingConnection.open} ends as soon as the node that the sentinels name
   * refuses the connection or the credentials, or says another role. `timeoutMs` counts while that node is silent. Default
   * `false`: it ends after `timeoutMs`, and at once where the options are wrong.
   */
  readonly failFast?: boolean | undefined;
  /** Which replica to read from. Default: the resolver's `prefer`. */
  readonly prefer?: ReplicaSelector | undefined;
}

/** How often a reader that found nothing better looks again. */
const lookAgainMs = 5000;

/** How often `open()` looks whether waiting is pointless. */
const pointlessMs = 500;

/** From the begin of a failover to the promotion it takes three ticks of a sentinel, of 100 ms at most. */
export const promotedMs = 400;

/** How long a node that a reader leaves may take for its last answers. */
const leastAnswerMs = 25;
const mostAnswerMs = 1000;

/**
 * One connection of a client, from the wait for a node of the right role to its end: what adapters have in common.
 *
 * @example
 * const connection = new FollowingConnection(resolver, { role: 'master' }, {
 *   hold: () => socket.cork(),
 *   release: () => socket.uncork(),
 *   reconnect: () => socket.destroy(),
 * });
 * const socket = await connection.open();
 * socket.once('close', () => connection.close());
 */
export class FollowingConnection {
  readonly #resolver: Resolver;
  readonly #role: ConnectRole;
  readonly #timeoutMs: number | undefined;
  readonly #attempt: ConnectOptions['attempt'];
  readonly #traffic: Traffic;
  readonly #choice: ReplicaSelection;
  /** Set only while the connection is dialled: there may be many open ones. */
  #cancel: AbortController | undefined = new AbortController();
  readonly #undo: () => void;
  #closed = false;

  constructor(resolver: Resolver, options: FollowingConnectionOptions, owner: ConnectionOwner) {
    const { role, timeoutMs, prefer, failFast = false } = options;
    this.#resolver = resolver;
    this.#role = role;
    this.#timeoutMs = timeoutMs;
    this.#attempt = failFast ? { timeoutMs, onWaiting: (why) => owner.onWaiting?.(why) } : undefined;
    this.#traffic = new Traffic(owner);
    this.#choice = new ReplicaSelection(resolver, prefer);
    this.#undo = this.#follow();
  }

  /** Where it leads. `undefined` before it is open. */
  get address(): NodeAddress | undefined {
    return this.#traffic.address;
  }

  /** Whether traffic is held. */
  get isHeld(): boolean {
    return this.#traffic.held;
  }

  /**
   * A socket to a node that has the right role at the moment when the caller gets it.
   *
   * @throws SwitchmasterError as {@link Resolver.connect}; after `timeoutMs` with the code that says why there is none.
   */
  async open(): Promise<Socket> {
    if (this.#attempt) return await this.#join(this.#attempt);
    // With this reason the resolver's error says why there is no master.
    const late = (): void => this.cancel(new DOMException('connectTimeout has passed', 'TimeoutError'));
    const cancelDeadline = this.#timeoutMs ? after(this.#timeoutMs, late) : undefined;
    const stopLooking = every(pointlessMs, () => void this.#endIfPointless());
    try {
      return await this.#join();
    } finally {
      cancelDeadline?.();
      stopLooking();
    }
  }

  /** Ends the wait of {@link open}. */
  cancel(reason?: Error): void {
    this.#cancel?.abort(reason);
  }

  /** Ends the wait of {@link open}, which says why there is no connection. */
  giveUp(): void {
    this.cancel(new GiveUpError());
  }

  /** To be called when the connection broke, or its node refused a write: the resolver asks the servers again. */
  suspect(error: Error | undefined): void {
    const { address } = this;
    if (address) this.#resolver.suspect(address, error);
  }

  /** Ends the following. The owner closes the socket. */
  close(): void {
    this.#closed = true;
    this.#traffic.close();
    this.cancel();
    this.#undo();
  }

  async #join(attempt?: ConnectOptions['attempt']): Promise<Socket> {
    for (;;) {
      const socket = await this.#connect(attempt);
      if (this.#isCurrent(socket)) {
        this.#cancel = undefined;
        return (this.#traffic.socket = socket);
      }
      socket.destroy();
    }
  }

  async #connect(attempt?: ConnectOptions['attempt']): Promise<Socket> {
    const { signal } = (this.#cancel ??= new AbortController());
    signal.throwIfAborted();
    return await this.#resolver.connect({ role: this.#role, prefer: this.#choice.prefer, signal, attempt });
  }

  async #endIfPointless(): Promise<void> {
    if (this.#resolver.topology.verified) return;
    const signal = AbortSignal.abort(new GiveUpError());
    const why: unknown = await this.#resolver.master({ signal }).catch((error: unknown) => error);
    if (isSwitchmasterError(why) && (this.#isMistake(why) || this.#isAway(why))) this.giveUp();
  }

  /** The options name another kind of server in place of a sentinel or, without Sentinel, of a node. */
  #isMistake({ code }: SwitchmasterError): boolean {
    const { phase, sentinels } = this.#resolver.topology;
    const isOtherKind = code === 'PROTOCOL_ERROR' || (code === 'ROLE_MISMATCH' && sentinels.length === 0);
    return phase === 'discovering' && isOtherKind;
  }

  /**
   * The only server, without Sentinel, cannot be reached. A client with a limit for each attempt also counts them. A
   * server that loads its data is there: that error has no cause.
   */
  #isAway({ code, cause }: SwitchmasterError): boolean {
    const { sentinels, replicas } = this.#resolver.topology;
    const isAlone = sentinels.length === 0 && replicas.length === 0;
    return isAlone && Boolean(this.#timeoutMs) && code === 'MASTER_UNREACHABLE' && cause !== undefined;
  }

  /** A hold or a move may have come between the resolver's answer and our reading it. */
  #isCurrent(socket: Socket): boolean {
    if (this.isHeld || socket.destroyed) return false;
    return this.#role === 'replica' || this.#isMaster(addressOf(socket));
  }

  #isMaster(address: NodeAddress | undefined): boolean {
    return isSameNode(address, this.#resolver.topology.master);
  }

  #follow(): () => void {
    // `open()` will say that the resolver is closed.
    if (this.#resolver.topology.phase === 'closed') return () => {};
    if (this.#role === 'replica') return this.#followReplicas();
    return this.#resolver.follow(this.#traffic);
  }

  #followReplicas(): () => void {
    const look = (): void => void this.#lookForBetter();
    const unlisten = this.#resolver.on('topology', look);
    const stopLooking = every(lookAgainMs, look);
    return () => {
      unlisten();
      stopLooking();
    };
  }

  /** Moves only to a node that has just answered. A node that is still fit is left only for a preferred newcomer. */
  async #lookForBetter(): Promise<void> {
    const { address } = this;
    const isUnfit = this.#resolver.topology.unfit?.some((one) => isSameNode(one, address)) === true;
    const { newReplicas } = this.#choice;
    if ((!isUnfit && newReplicas.length === 0) || this.#cancel || this.isHeld) return;
    const found = await this.#connect().catch(() => undefined);
    this.#cancel = undefined;
    found?.destroy();
    const better = found && addressOf(found);
    if (!better || isSameNode(better, address) || this.#closed) return;
    if (isUnfit || newReplicas.some((one) => isSameNode(one, better))) this.#traffic.drainAndMove(better);
  }
}

/** A failover, as a connection to the master sees it. Methods, not closures: there may be many connections. */
class Traffic implements Follower {
  socket: Socket | undefined;
  held = false;
  readonly #owner: ConnectionOwner;
  #cancelEarlyHold: (() => void) | undefined;

  constructor(owner: ConnectionOwner) {
    this.#owner = owner;
  }

  get address(): NodeAddress | undefined {
    return this.socket && addressOf(this.socket);
  }

  get waiting(): HeldCommands | undefined {
    return this.#owner.waiting;
  }

  prepare(finishWithinMs: number): void {
    const { slowestMs = 0 } = this.#owner;
    if (slowestMs <= finishWithinMs || !this.socket || this.socket.destroyed) return;
    this.hold();
    this.#cancelEarlyHold = after(promotedMs, () => this.release());
  }

  hold(): void {
    this.close();
    if (this.held) return;
    this.held = true;
    this.#owner.hold?.();
  }

  release(): void {
    this.close();
    if (!this.held) return;
    this.held = false;
    this.#owner.release?.();
  }

  /** The node still answers, so the commands under way are not lost. */
  drainAndMove(to: NodeAddress): void {
    const { slowestMs = 0 } = this.#owner;
    this.hold();
    this.#cancelEarlyHold = after(Math.min(leastAnswerMs + 2 * slowestMs, mostAnswerMs), () => this.move(to));
  }

  move(to: NodeAddress): void {
    // The connection was dialled so late that it leads to the new master already.
    if (isSameNode(this.address, to)) return this.release();
    this.close();
    this.held = false;
    this.leave(to);
  }

  leave(to: NodeAddress | undefined): void {
    this.#owner.reconnect(to);
  }

  close(): void {
    this.#cancelEarlyHold?.();
    this.#cancelEarlyHold = undefined;
  }
}

function isSameNode(a: NodeAddress | undefined, b: NodeAddress | undefined): boolean {
  return a !== undefined && b !== undefined && sameAddress(a, b);
}
