import { addressKey, type NodeAddress } from '../address.ts';
import type { ServerProcess, SocketFilter } from '../nodes/client-sockets.ts';
import type { PollResult } from '../nodes/node-monitor.ts';

/*
 * A managed failover or a load balancer gives the master's address to another process, and may leave the connections to the
 * former one open. A new process alone proves nothing, because the former one may still work. So it counts only after a
 * demotion or an outage.
 */

/** Exceeds the default poll interval with its jitter, so that no close within that interval is taken for a timeout. */
const minServerTimeoutMs = 1500;
/** A server measures idle time in whole seconds, and a check can be late. */
const serverTimeoutSpreadMs = 1500;

type Fault = 'outage' | 'demotion';

/** How the master at an address has returned from a fault. */
export interface Takeover {
  /** `replaced`: by another process. `moved`: the same process has another IP address. */
  readonly kind: 'replaced' | 'moved';
  /** Whether a client that connects by itself may still have a connection to the former process or address. */
  readonly needsMove: boolean;
  /** Whether a socket leads to the former process or, if that has only moved, to its former address. */
  readonly isFormer: SocketFilter;
}

interface Known {
  /** The process that has last reported the role `master`. */
  readonly instance: ServerProcess;
  readonly fault: Fault | undefined;
  readonly poll: PollResult | undefined;
  /** How long the monitor's connection had been idle when the master last closed it, unless one has lasted longer since. */
  readonly closedAfterMs: number | undefined;
}

/** Follows the monitors' polls of the addresses that have had a master. */
export class Takeovers {
  readonly #known = new Map<string, Known>();

  record(address: NodeAddress, poll: PollResult): Takeover | undefined {
    const key = addressKey(address);
    const known = this.#known.get(key);
    const { role } = poll;
    if (role.kind === 'master' && role.instance) {
      const { instance } = role;
      const closedAfterMs = idleBeforeClose(known, poll) ?? possibleTimeoutMs(known, poll);
      this.#known.set(key, { instance, fault: undefined, poll, closedAfterMs });
      return known?.fault && takeoverOf(known.instance, instance, known.fault);
    }
    const fault = {
      master: known?.fault,
      replica: 'demotion',
      unreachable: known?.fault ?? 'outage',
    } as const;
    if (known) this.#known.set(key, { ...known, fault: fault[role.kind], poll });
    return undefined;
  }

  /**
   * Whether the master at this IP address has restarted, or has closed its monitor's connection. A close that looks like the
   * server's `timeout` does not count. Call this before {@link record}.
   */
  hasClosedConnections(address: NodeAddress, poll: PollResult): boolean {
    const { role } = poll;
    const known = this.lastMaster(address);
    if (role.kind !== 'master' || !role.instance || role.instance.peer !== known?.instance.peer) return false;
    if (role.instance.runId !== known?.instance.runId) return true;
    const idleMs = idleBeforeClose(known, poll);
    return idleMs !== undefined && !isServerTimeout(idleMs, known?.closedAfterMs);
  }

  /** Call this when the monitor leaves the master's former IP address. */
  forgetPoll(address: NodeAddress): void {
    const known = this.lastMaster(address);
    if (known)
      this.#known.set(addressKey(address), { ...known, fault: known.fault ?? 'outage', poll: undefined });
  }

  lastMaster(address: NodeAddress): Known | undefined {
    return this.#known.get(addressKey(address));
  }
}

/** Returns nothing if the connection is still open. After a fault, the monitor may have closed it itself. */
function idleBeforeClose(
  known: Known | undefined,
  { askedAt, isNewConnection }: PollResult,
): number | undefined {
  const wasClosed = isNewConnection && known?.fault === undefined;
  return wasClosed && known?.poll ? askedAt - known.poll.askedAt : undefined;
}

/** Keeps `closedAfterMs` until a connection survives a longer idle time, which proves that it is not the server's `timeout`. */
function possibleTimeoutMs(
  known: Known | undefined,
  { askedAt, isNewConnection }: PollResult,
): number | undefined {
  if (known?.closedAfterMs === undefined) return undefined;
  const idleMs = !isNewConnection && known.poll ? askedAt - known.poll.askedAt : 0;
  return idleMs > known.closedAfterMs + serverTimeoutSpreadMs ? undefined : known.closedAfterMs;
}

/** A server's `timeout` closes the monitor's connection after the same idle time again, and leaves busy clients connected. */
function isServerTimeout(idleMs: number, previousMs = 0): boolean {
  return (
    Math.min(idleMs, previousMs) > minServerTimeoutMs && Math.abs(idleMs - previousMs) < serverTimeoutSpreadMs
  );
}

function takeoverOf(former: ServerProcess, next: ServerProcess, fault: Fault): Takeover | undefined {
  const hasNewPeer = former.peer !== next.peer;
  const needsMove = hasNewPeer || fault === 'demotion';
  const hasFormerPeer: SocketFilter = (one) => one?.peer === former.peer;
  // Without run IDs, a demoted node that is a master again cannot be told from its successor.
  if (former.runId === undefined || next.runId === undefined)
    return needsMove ? { kind: 'replaced', needsMove, isFormer: hasFormerPeer } : undefined;
  if (former.runId === next.runId)
    return hasNewPeer ? { kind: 'moved', needsMove, isFormer: hasFormerPeer } : undefined;
  const isFormer: SocketFilter = (one) =>
    one?.runId === undefined ? hasFormerPeer(one) : one.runId === former.runId;
  return { kind: 'replaced', needsMove, isFormer };
}
