import type { Args } from '../resp.ts';
import type { Entry, Relay } from './node.ts';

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

/** A command as the client has written it to one connection. */
export interface Attempt {
  /** In uppercase. */
  readonly name: string;
  readonly args: Args;
  readonly link: Relay;
  readonly step: number;
  readonly now: number;
  /** Whether the resolver was holding traffic. */
  readonly wasHeld: boolean;
  /** What the server has replied, whether or not the client has read it. */
  reply?: { readonly text: string; readonly step: number };
  /** The step at which the client read the end of the reply. */
  readAt?: number;
}

/** The limit of the engine and of the node-redis adapter is 16 resends, and both may apply to one command. */
const maxClosesInARow = 36;

/** What has really happened in a schedule. The judge allows an error or a loss only if one of these explains it. */
export class Facts {
  readonly attempts: Attempt[] = [];
  /** The steps at which the master's connections broke, or at which a failover may have lost data. */
  readonly losses: number[] = [];
  /** The steps at which the resolver held traffic for a promotion, and moved it. */
  readonly holds: number[] = [];
  readonly moves: number[] = [];
  /** The steps at which the resolver reported a failover that may have lost data. */
  readonly lossyMoves: number[] = [];
  /** The first step at which a connection was lost, or the master was replaced. */
  disturbedAt: number = Infinity;
  /** The step of the first phase of a fault. */
  firstFaultAt: number = Infinity;
  /** The time of the last phase, once that has begun. */
  faultsEndedAt: number = Infinity;
  /** The step at which the application closed its client or its resolver. */
  shutdownAt: number = Infinity;
  /** The entries that a failover lost although they were written before the promotion. */
  readonly lostEntries: Entry[] = [];
  /** The entries that were lost in each failover whose first event had come in time. */
  readonly announcedLosses: { readonly warnedAt: number; readonly entries: readonly Entry[] }[] = [];
  /** The entries that a promoted replica lacked, and that came back when its promotion was undone. */
  readonly restoredEntries: Entry[] = [];
  /** The codes of the transient refusals that a master has replied with. */
  readonly refusals: Set<string> = new Set();
  #closesInARow = 0;

  /** Whether one command has made the server close more connections than any client's limit allows. */
  get isResendingForever(): boolean {
    return this.#closesInARow > maxClosesInARow;
  }

  /** Records that the server has closed a connection instead of replying. */
  closedByCommand(): void {
    this.#closesInARow++;
  }

  /** Records that the application has got a result. */
  progressed(): void {
    this.#closesInARow = 0;
  }

  /** The attempts of the commands in `name` that got a reply which matches `reply`. */
  answered(name: RegExp, reply: RegExp): Attempt[] {
    return this.attempts.filter((one) => name.test(one.name) && reply.test(one.reply?.text ?? ''));
  }

  replied(attempt: Attempt, text: string, step: number): void {
    attempt.reply = { text, step };
    const refusal = text.includes('-') ? transientRefusal.exec(text)?.[1] : undefined;
    if (refusal && !attempt.link.node.isReplica) this.refusals.add(refusal);
  }
}
