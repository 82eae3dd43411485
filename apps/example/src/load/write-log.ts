/** A finished write. */
export interface LoggedWrite {
  readonly key: string;
  readonly value: string;
  /** Unix time in milliseconds at which the write was started. */
  readonly startedAt: number;
  /** Unix time in milliseconds at which the write was acknowledged or rejected. */
  readonly at: number;
  /** `false` if the write was rejected. It may still have been executed. */
  readonly acknowledged: boolean;
}

/** One client's completed writes that have not yet been verified, in order of completion. */
export class WriteLog {
  readonly #entries: LoggedWrite[] = [];
  #acknowledged = 0;

  get size(): number {
    return this.#entries.length;
  }

  /** The number of acknowledged writes in the log. */
  get acknowledged(): number {
    return this.#acknowledged;
  }

  /** When the oldest write was completed, or `null` if the log is empty. */
  get since(): number | null {
    return this.#entries[0]?.at ?? null;
  }

  add(entry: LoggedWrite): void {
    this.#entries.push(entry);
    if (entry.acknowledged) this.#acknowledged += 1;
  }

  /** The oldest writes that completed by `upTo`. They stay in the log until `drop()` is called. */
  oldest(count: number, upTo: number): readonly LoggedWrite[] {
    return this.#entries.slice(0, count).filter(({ at }) => at <= upTo);
  }

  drop(count: number): void {
    const dropped = this.#entries.splice(0, count);
    this.#acknowledged -= dropped.filter(({ acknowledged }) => acknowledged).length;
  }
}
