import { after, now } from '../clock.ts';
import { flagsOf } from '../topology/replies/sentinel-messages.ts';
import { toNumber } from '../wire/resp/fields.ts';
import { asMap, ReplyError } from '../wire/resp/reply.ts';
import { minDownAfterMs } from './blockers.ts';
import type { GuardContext } from './types.ts';

/** Longer than a sentinel needs to connect to a new master, even on a busy machine. */
const raiseByMs = 2000;
const roundToMs = 10;
/** How often to check whether a sentinel has connected to the new master. */
const pollMs = 200;
/** When to give up restoring. The raised value is harmless, and the next guard restores it. */
const restoreTimeoutMs = 30_000;

/**
 * Returns the temporarily raised `down-after-milliseconds`. The original value can be computed from it, so that another
 * guard can restore it if this one crashes: 600 becomes 2601. The final digit 1 distinguishes a raised value from the
 * round numbers that users configure.
 */
export function encodeRaisedDownAfter(downAfterMs: number): number {
  return raiseByMs + Math.ceil(downAfterMs / roundToMs) * roundToMs + 1;
}

/** The original `down-after-milliseconds`, or `undefined` if the value was not raised by a guard. */
export function decodeRaisedDownAfter(downAfterMs: number): number | undefined {
  const before = downAfterMs - raiseByMs - 1;
  return before > 0 && before <= minDownAfterMs && before % roundToMs === 0 ? before : undefined;
}

/**
 * Temporarily raises a low `down-after-milliseconds` during a failover. Otherwise the sentinels would mark the new
 * master as down before they connect to it. If `SENTINEL SET` is denied, the value stays low and the guard starts no
 * failover.
 */
export class DownAfterOverride {
  readonly #context: GuardContext;
  /** Sentinels that rejected `SENTINEL SET`. */
  readonly #denied = new Set<string>();
  /** Sentinels whose value may need restoring, each with a deadline. */
  readonly #pendingRestores = new Map<string, number>();
  #cancel: () => void = () => {};

  constructor(context: GuardContext) {
    this.#context = context;
  }

  /** Called with each sentinel's `down-after-milliseconds` during an outage. */
  raise(sentinel: string, downAfterMs: number): void {
    if (downAfterMs >= minDownAfterMs || downAfterMs <= 0 || this.#denied.has(sentinel)) return;
    this.#set(sentinel, encodeRaisedDownAfter(downAfterMs)).catch(() => {});
  }

  /** Restores a value raised by any guard, as soon as the sentinel is connected to a master again. */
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
    // With a read-only configuration file, the command fails but still takes effect.
    if (reply instanceof ReplyError && !/failed to save config/i.test(reply.message))
      this.#denied.add(sentinel);
  }
}
