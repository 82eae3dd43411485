import type { NodeAddress } from '../address.ts';
import type { SentinelViews } from '../topology/state/consensus.ts';
import type { GuardEvent, GuardReason } from '../topology/reporting/guard-event.ts';
import type { Endpoint } from '../wire/dial.ts';
import type { Command } from '../wire/command.ts';
import type { Reply } from '../wire/resp/reply.ts';

/** What the guard needs from the resolver. */
export interface GuardContext {
  readonly name: string;
  readonly settings: GuardSettings;
  /** The current state of every known sentinel. */
  sentinels(): SentinelViews;
  /** Sends commands on the resolver's connection to a sentinel. */
  request(sentinel: string, commands: readonly Command[]): Promise<Reply[]>;
  endpoint(address: NodeAddress): Endpoint;
  emit(event: GuardEvent): void;
  fail(error: unknown): void;
}

/** The guard's next step. `sentinel` is the `addressKey()` of a sentinel. */
export type Decision =
  /** Decide again at `until`. */
  | { readonly do: 'wait'; readonly why: GuardReason; readonly until: number }
  /** Ask all sentinels to vote for `sentinel`. */
  | { readonly do: 'elect'; readonly sentinel: string; readonly id: string; readonly epoch: number }
  /** Send `SENTINEL FAILOVER` to the elected sentinel. */
  | { readonly do: 'order'; readonly sentinel: string }
  /** Do nothing, and leave the failover to Sentinel for as long as the reason applies. */
  | { readonly do: 'leave'; readonly why: GuardReason };

export const wait = (why: GuardReason, until: number): Decision => ({ do: 'wait', why, until });
export const deferToSentinels = (why: GuardReason): Decision => ({ do: 'leave', why });

/** Options of the guard, which starts a failover without waiting for `down-after-milliseconds`. See docs/reference/guard.md. */
export interface GuardOptions {
  /**
   * How long to wait for a crashed master to restart, in milliseconds. Default: 200. Set it above the restart time
   * if a restart is better than a failover.
   */
  readonly graceMs?: number | undefined;
  /**
   * How long to wait for a master that hangs or whose host is unreachable, in milliseconds. `false` leaves that
   * case to Sentinel's `down-after-milliseconds`. Default: 15000.
   */
  readonly silentMs?: number | false | undefined;
  /** Emits `guard` events, but never starts a failover. Default: `false`. */
  readonly dryRun?: boolean | undefined;
}

export interface GuardSettings {
  readonly graceMs: number;
  /** `undefined` leaves an unresponsive master to Sentinel. */
  readonly silentMs: number | undefined;
  readonly dryRun: boolean;
}
