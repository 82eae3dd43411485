import type { GuardReason } from '../judgement/guard-event.ts';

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
