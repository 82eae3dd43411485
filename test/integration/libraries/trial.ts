import { setTimeout as sleep } from 'node:timers/promises';
import { batchSize, ignore, type Setup, type Start, type Workload } from './workload.ts';

/** What went wrong for a library's user. */
export interface Outcome {
  /** Items that were accepted, and have no result. */
  readonly lost: string[];
  /** Items whose call never settled, or that were never started because the library did not resume. */
  readonly stuck: string[];
  readonly wrong: string[];
  readonly repeated: string[];
  readonly rejected: string[];
  readonly unhandled: string[];
}

/** Items `across` are running when the fault begins, and items `during` start then. */
const phases = ['before', 'across', 'during', 'after'] as const;
type Phase = (typeof phases)[number];

const itemsOf = (phase: Phase): string[] => Array.from({ length: batchSize }, (_, n) => `${phase}-${n}`);
const pollMs = 200;

/** Takes one library through a situation, with a batch of items in each phase. */
export class Trial {
  readonly unhandled: string[] = [];
  readonly #wrong: string[] = [];
  readonly #working = new Set<string>();
  readonly #accepted = new Set<string>();
  readonly #rejected = new Map<string, unknown>();
  readonly #counts = new Map<string, number>();
  readonly #mayBeLost: readonly string[];
  readonly #workload: Promise<Workload>;
  #probes = 0;
  #endWork = ignore;
  readonly #workEnded = new Promise<void>((resolve) => (this.#endWork = resolve));

  constructor(start: Start, setup: Omit<Setup, 'work' | 'wrong'>, mayLose: boolean) {
    this.#mayBeLost = mayLose ? [...itemsOf('across'), ...itemsOf('during')] : [];
    const work = async (item: string): Promise<void> => {
      this.#working.add(item);
      if (itemsOf('across').includes(item)) await this.#workEnded;
    };
    this.#workload = Promise.resolve(start({ ...setup, work, wrong: (what) => this.#wrong.push(what) }));
  }

  get outcome(): Outcome {
    const items = phases.flatMap(itemsOf);
    return {
      lost: items.filter((item) => this.#isLost(item)),
      stuck: items.filter((item) => this.#isStuck(item)),
      wrong: [...new Set(this.#wrong)],
      repeated: items.filter((item) => (this.#counts.get(item) ?? 0) > 1),
      rejected: [...this.#rejected].map(([item, error]) => `${item}: ${String(error)}`),
      unhandled: this.unhandled,
    };
  }

  async prepare(): Promise<void> {
    await this.#probe();
    await this.#start('before');
    await this.#complete(itemsOf('before'));
    await this.#start('across');
    while (!itemsOf('across').every((item) => this.#working.has(item))) await sleep(pollMs);
  }

  async proceed(): Promise<void> {
    this.#endWork();
    await this.#start('during');
  }

  /** Never resolves if an item is lost or stuck. */
  async finish(): Promise<void> {
    await this.#probe();
    await this.#start('after');
    await this.#complete(phases.flatMap(itemsOf));
  }

  async #start(phase: Phase): Promise<void> {
    const workload = await this.#workload;
    for (const item of itemsOf(phase))
      workload.run(item).then(
        () => this.#accepted.add(item),
        (error: unknown) => this.#rejected.set(item, error),
      );
  }

  /** Starts further items until one has a result, which shows that all of the library's connections work. */
  async #probe(): Promise<void> {
    const workload = await this.#workload;
    const probes: string[] = [];
    do {
      const item = `probe-${this.#probes++}`;
      workload.run(item).then(() => probes.push(item), ignore);
      await sleep(pollMs);
      await this.#count(probes);
    } while (!probes.some((item) => this.#counts.get(item)));
  }

  /** Each round counts all results again, because one can disappear, or be repeated. */
  async #complete(items: readonly string[]): Promise<void> {
    do {
      await sleep(pollMs);
      await this.#count(items.filter((item) => this.#accepted.has(item)));
    } while (items.some((item) => this.#isLost(item) || this.#isStuck(item)));
  }

  async #count(items: readonly string[]): Promise<void> {
    const workload = await this.#workload;
    await Promise.allSettled(items.map(async (item) => this.#counts.set(item, await workload.count(item))));
  }

  #isLost(item: string): boolean {
    return this.#accepted.has(item) && !this.#counts.get(item) && !this.#mayBeLost.includes(item);
  }

  #isStuck(item: string): boolean {
    return !this.#accepted.has(item) && !this.#rejected.has(item);
  }
}
