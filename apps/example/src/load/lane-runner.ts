import type { LaneTitle } from '../lanes/lane.ts';
import type { LaneName, LaneSample, LaneState } from '../page/messages.ts';
import { summarise } from './latencies.ts';
import { Ledger } from './ledger.ts';
import { Pacer } from './pacer.ts';
import { type Countable, Tally, type TwoTotals } from './tally.ts';
import type { Work, WorkOrder } from './work.ts';

/** After this time without an answer, an operation hangs. */
const hungAfterMs = 5000;
/**
 * With this many writes to look up, no operation begins, so that the ledger stays bounded while the cluster does not
 * settle.
 */
const maxUnverified = 200_000;

/** One run of a lane, from its start to its stop. */
interface Run {
  /** `undefined` while the client connects. */
  work?: Work;
}

/** Receives the results of a lane. */
export interface LaneRecorder {
  operation(lane: LaneName, outcome: 'acknowledged' | 'failed', ms: number): void;
  lost(lane: LaneName, count: number): void;
}

/** Keeps one lane working at its rate, and counts the results. */
export class LaneRunner {
  readonly title: LaneTitle;
  readonly ledger: Ledger = new Ledger();
  readonly #order: WorkOrder;
  readonly #recorder: LaneRecorder;
  readonly #pacer: Pacer;
  readonly #begunAt = new Set<{ readonly ms: number }>();
  readonly #tally = new Tally();
  #sampled = { acknowledged: 0, failed: 0, latenciesMs: [] as number[] };
  #ratePerSecond: number;
  #run: Run | undefined;

  constructor(title: LaneTitle, order: WorkOrder, recorder: LaneRecorder) {
    this.title = title;
    this.#order = order;
    this.#recorder = recorder;
    this.#ratePerSecond = order.ratePerSecond;
    this.#pacer = new Pacer({ ratePerSecond: () => this.#ratePerSecond, begin: () => this.#begin() });
  }

  get enabled(): boolean {
    return this.#run !== undefined;
  }

  set ratePerSecond(rate: number) {
    this.#ratePerSecond = rate;
  }

  /** Resolves when the client is connected. */
  async start(): Promise<void> {
    if (this.#run) return;
    const run: Run = {};
    this.#run = run;
    this.#tally.beginGap();
    try {
      const work = await this.#order.begin({ ledger: this.ledger, count: (what) => this.#count(what) });
      // The lane may have been stopped meanwhile.
      if (this.#run !== run) return work.close();
      run.work = work;
      this.#pacer.start();
    } catch (error) {
      if (this.#run === run) this.#run = undefined;
      throw error;
    }
  }

  stop(): void {
    this.#pacer.stop();
    this.#begunAt.clear();
    this.#run?.work?.close();
    this.#run = undefined;
  }

  /** Resets the counts since the latest fault. */
  noteFault(): void {
    this.#tally.noteFault();
  }

  /** Counts acknowledged writes that the master lacks. */
  noteLost(acknowledgedAt: readonly number[]): void {
    this.#tally.noteLost(acknowledgedAt);
    this.#recorder.lost(this.title.name, acknowledgedAt.length);
  }

  state(): LaneState {
    const { kind, maxPending } = this.#order;
    const { enabled } = this;
    return {
      ...this.title,
      kind,
      maxPending,
      enabled,
      ratePerSecond: this.#ratePerSecond,
      ...this.#totals(),
    };
  }

  /** The results since the last call. */
  sample(held: boolean): LaneSample {
    const { latenciesMs, ...counts } = this.#sampled;
    this.#sampled = { acknowledged: 0, failed: 0, latenciesMs: [] };
    return {
      lane: this.title.name,
      ...counts,
      pending: this.#begunAt.size,
      latency: summarise(latenciesMs),
      held: held && this.title.ours,
      ...this.#totals(),
    };
  }

  #totals(): TwoTotals {
    if (this.enabled) this.#tally.noteGap();
    const overdue = performance.now() - hungAfterMs;
    const hung = [...this.#begunAt].filter(({ ms }) => ms < overdue).length;
    return this.#tally.totals({ hung, unverified: this.ledger.acknowledged }, this.#order.kind);
  }

  #begin(): boolean {
    const run = this.#run;
    if (!run?.work || this.#begunAt.size >= this.#order.maxPending) return false;
    if (this.ledger.size >= maxUnverified) return false;
    const begunAt = { ms: performance.now() };
    this.#begunAt.add(begunAt);
    // An operation that the stop has cut short is no failure.
    const end = (note: (ms: number) => void): void => {
      this.#begunAt.delete(begunAt);
      if (this.#run === run) note(performance.now() - begunAt.ms);
    };
    run.work.operate().then(
      () => end((ms) => this.#acknowledge(ms)),
      (error: unknown) => end((ms) => this.#fail(error, ms)),
    );
    return true;
  }

  #acknowledge(ms: number): void {
    this.#tally.acknowledge();
    this.#recorder.operation(this.title.name, 'acknowledged', ms);
    this.#sampled.acknowledged += 1;
    this.#sampled.latenciesMs.push(ms);
  }

  #fail(error: unknown, ms: number): void {
    this.#tally.fail(error);
    this.#recorder.operation(this.title.name, 'failed', ms);
    this.#sampled.failed += 1;
  }

  #count(what: Countable): void {
    this.#tally.count(what);
    if (what === 'lost') this.#recorder.lost(this.title.name, 1);
  }
}
