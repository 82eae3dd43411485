import type { NodeAddress } from '../address.ts';
import type { SentinelViews } from '../topology/consensus.ts';
import type { GuardEvent, GuardReason } from '../topology/guard-event.ts';
import type { Endpoint } from '../wire/dial.ts';
import type { Command } from '../wire/auth-errors.ts';
import type { Reply } from '../wire/resp/reply.ts';

/** What a guard needs of the resolver. */
export interface GuardContext {
  readonly name: string;
  readonly settings: GuardSettings;
  /** The sentinels as they are known now. */
  sentinels(): SentinelViews;
  /** Sends commands to a sentinel that is connected. */
  request(sentinel: string, commands: readonly Command[]): Promise<Reply[]>;
  endpoint(address: NodeAddress): Endpoint;
  emit(event: GuardEvent): void;
  fail(error: unknown): void;
}

/** Sentinels are named by the keys of their addresses. */
export type Decision =
  /** Decide again at a known time. */
  | { readonly do: 'wait'; readonly why: GuardReason; readonly until: number }
  /** Ask all sentinels to vote for `sentinel`. */
  | { readonly do: 'elect'; readonly sentinel: string; readonly id: string; readonly epoch: number }
  /** Tell the elected sentinel to fail over. */
  | { readonly do: 'order'; readonly sentinel: string }
  /** Leave the failover to the sentinels while the reason lasts. */
  | { readonly do: 'leave'; readonly why: GuardReason };

export const wait = (why: GuardReason, until: number): Decision => ({ do: 'wait', why, until });
export const leave = (why: GuardReason): Decision => ({ do: 'leave', why });

/** When to have the sentinels replace a master that is gone; see docs/guard.md. */
export interface GuardOptions {
  /**
   * How long a master whose process is gone has to come back, in milliseconds: longer than its supervisor needs to
   * restart it. Default 200.
   */
  readonly graceMs?: number | undefined;
  /**
   * How long a master may be silent without refusing connections, in milliseconds: it hangs, or its host is
   * gone. `false`: leave that to `down-after-milliseconds`. Default 15000.
   */
  readonly silentMs?: number | false | undefined;
  /** Only tell, by the event `guard`, what would be done. Default `false`. */
  readonly dryRun?: boolean | undefined;
}

export interface GuardSettings {
  readonly graceMs: number;
  /** `undefined`: silence is left to the sentinels. */
  readonly silentMs: number | undefined;
  readonly dryRun: boolean;
}
