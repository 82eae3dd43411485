import type { Args } from '../resp.ts';
import type { Entry, Node } from './node.ts';

/** The errors of a master that is healthy again later. */
export const transientRefusal: RegExp = /\b(OOM|NOREPLICAS|BUSY|LOADING) /;

/** The argument that identifies a write of the program. */
export function tagOf(args: Args): string | undefined {
  const last = args.at(-1);
  return last !== undefined && /^t\d+$/.test(last) ? last : undefined;
}

export function tagsIn(entries: readonly Entry[]): string[] {
  return entries.flatMap(({ effects }) => effects.flatMap(({ args }) => tagOf(args) ?? []));
}

interface Delivery {
  readonly node: Node;
  readonly step: number;
}

/** What has really happened in a schedule. The judge allows an error or a loss only if one of these explains it. */
export class Facts {
  /** The steps at which the master's connections broke, or at which a failover may have lost data. */
  readonly losses: number[] = [];
  /** The first step at which a connection was lost, or the master was replaced. */
  disturbedAt: number = Infinity;
  /** The entries that a failover lost although they were written before the promotion. */
  readonly lostEntries: Entry[] = [];
  /** The entries that a promoted replica lacked, and that came back when its promotion was undone. */
  readonly restoredEntries: Entry[] = [];
  /** The codes of the transient refusals that a master has replied with. */
  readonly refusals: Set<string> = new Set();
  /** Whether a master has replied to `WAIT` with 0 or an error. */
  hasFailedWait = false;
  hasRefusedScript = false;
  /** Whether a server has refused the `SELECT` in a library's handshake. */
  hasRefusedHandshake = false;
  /** Whether a server has refused a subscription after a lost connection. */
  hasRefusedResubscribe = false;
  /** For each tag, when and to which node it was first sent. */
  readonly firstDeliveries: Map<string, Delivery> = new Map();
  /** The tags that were sent to a master while traffic was held. */
  readonly sentDuringHold: string[] = [];

  written(args: Args, delivery: Delivery, isHeld: boolean): void {
    const tag = tagOf(args);
    if (tag === undefined) return;
    if (!this.firstDeliveries.has(tag)) this.firstDeliveries.set(tag, delivery);
    if (isHeld) this.sentDuringHold.push(tag);
  }

  /** `next` is the following command of the same connection, if it has arrived. */
  replied(name: string | undefined, text: string, next: Args | null | undefined): void {
    const refusal = text.includes('-') ? transientRefusal.exec(text)?.[1] : undefined;
    if (refusal) this.refusals.add(refusal);
    this.hasFailedWait ||= name === 'WAIT' && /^(-|:0)/.test(text);
    this.hasRefusedScript ||= name === 'SCRIPT' && text.startsWith('-');
    this.hasRefusedHandshake ||= name === 'SELECT' && text.startsWith('-') && next?.[1] === 'SETINFO';
    this.hasRefusedResubscribe ||=
      /^P?SUBSCRIBE/.test(name ?? '') && refusal !== undefined && this.losses.length > 0;
  }
}
