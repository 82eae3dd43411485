import { generate, type Selection } from '../programs/generate.ts';
import type { Scenario } from '../programs/scenario.ts';
import { realNow } from '../time.ts';
import type { Explorer, Result } from './explorer.ts';
import { describe, printSteps } from './report.ts';
import { shrink } from './shrink.ts';

export interface SearchOptions extends Selection {
  /** The seed of the first program. Each further program has the next one. */
  readonly seed: number;
  readonly seconds: number;
  readonly schedules: number;
  /** How many schedules of a program begin their first fault at the same step. */
  readonly rounds: number;
  /** Stop at the first finding. */
  readonly bail: boolean;
  readonly shrink: boolean;
  /** Print findings without their steps. */
  readonly brief: boolean;
}

/** After this many programs, the known replies of the servers are dropped to bound the memory. */
const programsPerCache = 3000;

/** Explores one program after another, and reports the first finding of each client and rule. */
export class Search {
  readonly #explorer: Explorer;
  readonly #options: SearchOptions;
  readonly #startedAt = realNow();
  /** For each client and rule, the number of programs that broke it. */
  readonly #findings = new Map<string, number>();
  readonly #schedulesByClient = new Map<string, number>();
  #schedules = 0;
  #programs = 0;

  constructor(explorer: Explorer, options: SearchOptions) {
    this.#explorer = explorer;
    this.#options = options;
  }

  get hasFindings(): boolean {
    return this.#findings.size > 0;
  }

  get summary(): string {
    const seconds = this.#seconds;
    const { seed } = this.#options;
    const seeds = this.#programs > 0 ? ` of seeds ${seed} to ${seed + this.#programs - 1}` : '';
    const clients = [...this.#schedulesByClient].map(([client, count]) => `${client} ${count}`).sort();
    return [
      ...[...this.#findings].map(([rule, count]) => `${rule} (${count} programs)`).sort(),
      `${this.#schedules} schedules (${clients.join(', ')})${seeds} ` +
        `in ${seconds.toFixed(1)} s, ${Math.round(this.#schedules / seconds)} per second: ${this.#findings.size} findings`,
    ].join('\n');
  }

  async runRandom(): Promise<void> {
    while (!this.#isOver) {
      await this.#explore(generate(this.#options.seed + this.#programs++, this.#options));
      if (this.#programs % programsPerCache === 0) this.#explorer.forget();
    }
  }

  async runEach(scenarios: readonly Scenario[]): Promise<void> {
    for (const scenario of scenarios) if (!this.#isOver) await this.#explore(scenario);
  }

  get #seconds(): number {
    return (realNow() - this.#startedAt) / 1000;
  }

  get #isOver(): boolean {
    const { seconds, schedules, bail } = this.#options;
    return this.#schedules >= schedules || this.#seconds >= seconds || (bail && this.hasFindings);
  }

  async #explore(scenario: Scenario): Promise<void> {
    const { client } = scenario;
    const broken = new Set<string>();
    for await (const result of this.#explorer.explore(scenario, this.#options.rounds)) {
      this.#schedules++;
      this.#schedulesByClient.set(client, (this.#schedulesByClient.get(client) ?? 0) + 1);
      const key = result.verdict && `${client}: ${result.verdict.rule}`;
      if (key && !broken.has(key)) await this.#report(key, result);
      if (key) broken.add(key);
      if (this.#isOver) return;
    }
  }

  async #report(key: string, finding: Result): Promise<void> {
    const count = this.#findings.get(key) ?? 0;
    this.#findings.set(key, count + 1);
    if (count > 0) return;
    console.log(`After ${this.#schedules} schedules and ${this.#seconds.toFixed(1)} s: ${key}`);
    const small = this.#options.shrink ? await shrink(this.#explorer, finding) : finding;
    if (this.#options.brief) return console.log(describe(small));
    const again = await printSteps(this.#explorer, small.schedule);
    if (!again.verdict) console.log(`${describe(small)}\n  It depends on the schedules before it.`);
  }
}
