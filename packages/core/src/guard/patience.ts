import { after, now } from '../clock.ts';
import { flagsOf } from '../judgement/sentinel-messages.ts';
import { toNumber } from '../wire/resp/fields.ts';
import { asMap, ReplyError } from '../wire/resp/reply.ts';
import { leastDownAfterMs } from './abstention.ts';
import type { GuardContext } from './context.ts';

/** Longer than a sentinel needs to dial a new master, even on a busy machine. */
const patientMs = 2000;
const roundToMs = 10;
/** How often to look whether a sentinel has heard the new master. */
const lookMs = 200;
/** When to stop trying to restore. The raised value does no harm, and the next guard restores it. */
const latestMs = 30_000;

/**
 * The raised `down-after-milliseconds`. The number encodes the old value, since the guard may die before it restores
 * that value: 2601 stands for 600. Nobody else would choose such a number.
 */
export function withPatience(downAfterMs: number): number {
  return patientMs + Math.ceil(downAfterMs / roundToMs) * roundToMs + 1;
}

/** The old `down-after-milliseconds`; `undefined` if no guard has raised it. */
export function patienceIn(downAfterMs: number): number | undefined {
  const before = downAfterMs - patientMs - 1;
  return before > 0 && before <= leastDownAfterMs && before % roundToMs === 0 ? before : undefined;
}

/**
 * Raises a short `down-after-milliseconds` during a failover. Otherwise the sentinels would take the new master for
 * dead before they dial it. A guard without the right to raise the value orders no failover.
 */
export class Patience {
  readonly #context: GuardContext;
  /** Sentinels that refuse `SENTINEL SET`. */
  readonly #strict = new Set<string>();
  /** Sentinels that may have to be set back, and until when to try. */
  readonly #open = new Map<string, number>();
  #cancel: () => void = () => {};

  constructor(context: GuardContext) {
    this.#context = context;
  }

  /** Called with each sentinel's `down-after-milliseconds` while the master is lost. */
  ask(sentinel: string, downAfterMs: number): void {
    if (downAfterMs >= leastDownAfterMs || downAfterMs <= 0 || this.#strict.has(sentinel)) return;
    this.#set(sentinel, withPatience(downAfterMs)).catch(() => {});
  }

  /** Restores the value that any guard has raised, as soon as the master answers the sentinel. */
  restore(sentinels: Iterable<string>): void {
    for (const sentinel of sentinels) this.#open.set(sentinel, now() + latestMs);
    this.#look();
  }

  close(): void {
    this.#open.clear();
    this.#cancel();
  }

  #look(): void {
    this.#cancel();
    for (const [sentinel, until] of this.#open) {
      if (now() > until) this.#open.delete(sentinel);
      else this.#restoreAt(sentinel).catch(() => {});
    }
    if (this.#open.size > 0) this.#cancel = after(lookMs, () => this.#look());
  }

  async #restoreAt(sentinel: string): Promise<void> {
    const [reply = null] = await this.#context.request(sentinel, [
      ['SENTINEL', 'MASTER', this.#context.name],
    ]);
    const master = asMap(reply);
    const before = patienceIn(toNumber(master.get('down-after-milliseconds')));
    if (before !== undefined) {
      const flags = flagsOf(master);
      const isBusy = ['disconnected', 's_down', 'failover_in_progress'].some((flag) => flags.has(flag));
      if (isBusy || toNumber(master.get('last-ok-ping-reply')) > before) return;
      await this.#set(sentinel, before);
    }
    this.#open.delete(sentinel);
  }

  async #set(sentinel: string, downAfterMs: number): Promise<void> {
    const { name } = this.#context;
    const command = ['SENTINEL', 'SET', name, 'down-after-milliseconds', downAfterMs];
    const [reply] = await this.#context.request(sentinel, [command]);
    if (reply instanceof ReplyError) this.#strict.add(sentinel);
  }
}
