import { after, now } from '../clock.ts';
import { flagsOf } from '../topology/sentinel-messages.ts';
import { toNumber } from '../wire/resp/fields.ts';
import { asMap, ReplyError } from '../wire/resp/reply.ts';
import { minDownAfterMs } from './blockers.ts';
import type { GuardContext } from './types.ts';

/** Longer than a sentinel needs to dial a new master, even on a busy machine. */
const raiseByMs = 2000;
const roundToMs = 10;
/** How often to look whether a sentinel has heard the new master. */
const pollMs = 200;
/** When to stop trying to restore. The raised value does no harm, and the next guard restores it. */
const restoreTimeoutMs = 30_000;

/**
 * The raised `down-after-milliseconds`. The number encodes the old value, since the guard may die before it restores
 * that value: 2601 stands for 600. Nobody else would choose such a number.
 */
export function encodeRaisedDownAfter(downAfterMs: number): number {
  return raiseByMs + Math.ceil(downAfterMs / roundToMs) * roundToMs + 1;
}

/** The old `down-after-milliseconds`; `undefined` if no guard has raised it. */
export function decodeRaisedDownAfter(downAfterMs: number): number | undefined {
  const before = downAfterMs - raiseByMs - 1;
  return before > 0 && before <= minDownAfterMs && before % roundToMs === 0 ? before : undefined;
}

/**
 * Raises a short `down-after-milliseconds` during a failover. Otherwise the sentinels would take the new master for
 * dead before they dial it. A guard without the right to raise the value orders no failover.
 */
export class DownAfterOverride {
  readonly #context: GuardContext;
  /** Sentinels that refuse `SENTINEL SET`. */
  readonly #denied = new Set<string>();
  /** Sentinels that may have to be set back, and until when to try. */
  readonly #pendingRestores = new Map<string, number>();
  #cancel: () => void = () => {};

  constructor(context: GuardContext) {
    this.#context = context;
  }

  /** Called with each sentinel's `down-after-milliseconds` while the master is lost. */
  raise(sentinel: string, downAfterMs: number): void {
    if (downAfterMs >= minDownAfterMs || downAfterMs <= 0 || this.#denied.has(sentinel)) return;
    this.#set(sentinel, encodeRaisedDownAfter(downAfterMs)).catch(() => {});
  }

  /** Restores the value that any guard has raised, as soon as the master answers the sentinel. */
  restore(sentinels: Iterable<string>): void {
    for (const sentinel of sentinels) this.#pendingRestores.set(sentinel, now() + restoreTimeoutMs);
    this.#poll();
  }

  close(): void {
    this.#pendingRestores.clear();
    this.#cancel();
  }

  #poll(): void {
    this.#cancel();
    for (const [sentinel, until] of this.#pendingRestores) {
      if (now() > until) this.#pendingRestores.delete(sentinel);
      else this.#restoreAt(sentinel).catch(() => {});
    }
    if (this.#pendingRestores.size > 0) this.#cancel = after(pollMs, () => this.#poll());
  }

  async #restoreAt(sentinel: string): Promise<void> {
    const [reply = null] = await this.#context.request(sentinel, [
      ['SENTINEL', 'MASTER', this.#context.name],
    ]);
    const master = asMap(reply);
    const before = decodeRaisedDownAfter(toNumber(master.get('down-after-milliseconds')));
    if (before !== undefined) {
      const flags = flagsOf(master);
      const isBusy = ['disconnected', 's_down', 'failover_in_progress'].some((flag) => flags.has(flag));
      if (isBusy || toNumber(master.get('last-ok-ping-reply')) > before) return;
      await this.#set(sentinel, before);
    }
    this.#pendingRestores.delete(sentinel);
  }

  async #set(sentinel: string, downAfterMs: number): Promise<void> {
    const { name } = this.#context;
    const command = ['SENTINEL', 'SET', name, 'down-after-milliseconds', downAfterMs];
    const [reply] = await this.#context.request(sentinel, [command]);
    if (reply instanceof ReplyError) this.#denied.add(sentinel);
  }
}
