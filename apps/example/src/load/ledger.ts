/** A finished write. */
export interface LedgerEntry {
  readonly key: string;
  readonly value: string;
  /** When it was acknowledged or rejected, in milliseconds since 1970. */
  readonly at: number;
  /** `false`: the write was rejected. It may have been run. */
  readonly acknowledged: boolean;
}

/** A lane's finished writes that have to be looked up on the master, in the order of their ends. */
export class Ledger {
  readonly #entries: LedgerEntry[] = [];
  #acknowledged = 0;

  get size(): number {
    return this.#entries.length;
  }

  /** How many writes in the ledger were acknowledged. */
  get acknowledged(): number {
    return this.#acknowledged;
  }

  add(entry: LedgerEntry): void {
    this.#entries.push(entry);
    if (entry.acknowledged) this.#acknowledged += 1;
  }

  /** The oldest writes that had ended by `upTo`. They stay until they are dropped. */
  oldest(count: number, upTo: number): readonly LedgerEntry[] {
    return this.#entries.slice(0, count).filter(({ at }) => at <= upTo);
  }

  /** Forgets the oldest writes. */
  drop(count: number): void {
    const dropped = this.#entries.splice(0, count);
    this.#acknowledged -= dropped.filter(({ acknowledged }) => acknowledged).length;
  }
}
