import type { Socket } from 'node:net';
import { sameAddress, type NodeAddress } from '../address.ts';
import { after } from '../clock.ts';
import type { SwitchmasterError } from '../errors.ts';
import { isReplaced } from '../nodes/client-sockets.ts';
import { maxTimeToPromotionMs } from '../sentinel-timing.ts';
import type { Follower, HeldCommands } from '../topology/state/follower.ts';
import { addressOf } from '../wire/socket-address.ts';

/** The client that owns a `RoleConnection`. No method is called before `open()` or after `close()`. */
export interface ConnectionOwner {
  /**
   * The latency of the slowest recent command, in milliseconds. Commands in flight at a promotion are lost or rejected,
   * so a client with slow commands is held as soon as a failover starts. Default: 0.
   */
  readonly slowestMs?: number;
  /** See {@link Follower.waiting}. */
  readonly waiting?: HeldCommands | undefined;
  /** Stop sending commands. Keep reading the replies to those in flight. */
  hold?(): void;
  /** Resume sending on the same connection. */
  release?(): void;
  /** With `failFast`, receives the reason why no sentinel reports a node. `open()` keeps waiting until one does. */
  onWaiting?(reason: SwitchmasterError): void;
  /** Receives the error of each connection attempt after which `open()` tries again. */
  onRetry?(error: SwitchmasterError): void;
  /** Traffic moves to another node. Destroy the connection, if there is one, and open a new one at once. */
  reconnect(to: NodeAddress | undefined): void;
}

/** How long a reader waits for its last replies before it moves to another node. */
const minDrainMs = 25;
const maxDrainMs = 1000;

/** Forwards a resolver's failover notifications to the owner of a connection. */
export class ConnectionFollower implements Follower {
  socket: Socket | undefined;
  isHeld = false;
  readonly #owner: ConnectionOwner;
  #cancelTimer: (() => void) | undefined;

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
    this.#cancelTimer = after(maxTimeToPromotionMs, () => this.release());
  }

  hold(): void {
    this.clearTimer();
    if (this.isHeld) return;
    this.isHeld = true;
    this.#owner.hold?.();
  }

  release(): void {
    this.clearTimer();
    if (!this.isHeld) return;
    this.isHeld = false;
    this.#owner.release?.();
  }

  /** Moves away from a node that is still up, after giving in-flight commands time to finish. */
  drainAndMove(to: NodeAddress): void {
    const { slowestMs = 0 } = this.#owner;
    this.hold();
    this.#cancelTimer = after(Math.min(minDrainMs + 2 * slowestMs, maxDrainMs), () => this.move(to));
  }

  move(to: NodeAddress | undefined): void {
    // A connection that was opened late in the failover may already be connected to the new master.
    if (isSameNode(this.address, to) && !isReplaced(this.socket)) return this.release();
    this.clearTimer();
    this.isHeld = false;
    this.#owner.reconnect(to);
  }

  clearTimer(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }
}

export function isSameNode(a: NodeAddress | undefined, b: NodeAddress | undefined): boolean {
  return a !== undefined && b !== undefined && sameAddress(a, b);
}
