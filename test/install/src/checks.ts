import { ok } from 'node:assert/strict';

/** Runs named checks and prints their results. A failure sets the exit code, and does not stop later checks. */
export class Checks {
  readonly #filters: readonly string[];
  readonly #skipsMatches: boolean;
  readonly #names: string[] = [];

  /** With filters, only the checks whose name contains one of them run. After `--except`, only the others do. */
  constructor(args: readonly string[]) {
    this.#skipsMatches = args[0] === '--except';
    this.#filters = this.#skipsMatches ? args.slice(1) : args;
  }

  readonly run = async (name: string, work: () => Promise<void>): Promise<void> => {
    this.#names.push(name);
    const isMatch = this.#filters.some((text) => name.includes(text));
    if (this.#filters.length > 0 && isMatch === this.#skipsMatches) return;
    const startedAt = performance.now();
    try {
      await work();
      console.log(`ok     ${name}, ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
    } catch (error) {
      process.exitCode = 1;
      console.log(`FAILED ${name}: ${(error as Error).message}`);
    }
  };

  assertFiltersMatched(): void {
    for (const text of this.#filters) {
      ok(
        this.#names.some((name) => name.includes(text)),
        `No check has '${text}' in its name.`,
      );
    }
  }
}
