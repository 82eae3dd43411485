/** Counts operations, so that a connection can wait for them before it closes. */
export class PendingOperations {
  #count = 0;
  #wasUsed = false;
  #onIdle: (() => void) | undefined;

  get wasUsed(): boolean {
    return this.#wasUsed;
  }

  get isIdle(): boolean {
    return this.#count === 0;
  }

  begin(): this {
    this.#count++;
    this.#wasUsed = true;
    return this;
  }

  end(): void {
    if (--this.#count === 0) this.#onIdle?.();
  }

  async untilIdle(): Promise<void> {
    if (this.#count === 0) return;
    await new Promise<void>((resolve) => {
      this.#onIdle = resolve;
    });
  }
}
