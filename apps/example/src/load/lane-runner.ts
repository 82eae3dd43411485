import type { LaneInfo } from '../lanes/lane.ts';
import type { LaneName, LaneSample, LaneState } from '../page/messages.ts';
import { WriteLog } from './write-log.ts';
import { Pacer } from './pacer.ts';
import { p99 } from './p99.ts';
import { type CounterName, LaneCounters, type LaneTotals } from './lane-counters.ts';
import type { MasterConnection, RunningWorkload, Workload } from './workload.ts';

/** An operation without a reply for this long counts as hung. */
const hungAfterMs = 5000;
/** The lane pauses at this many unverified writes, which bounds memory use while the cluster is unsettled. */
const maxUnverified = 200_000;
const verifyBatchSize = 500;

/** One run of a lane, from its start to its stop. */
interface Run {
  /** `undefined` while the client connects. */
  work?: RunningWorkload;
  connectedAt?: number;
}

/** The results of a lane in one interval. */
export interface LaneInterval extends Omit<LaneSample, 'lost'> {
  /** For each write that was found to be lost in this interval, the time at which it had been acknowledged. */
  readonly lostAt: readonly number[];
}

/** Receives the results of a lane. */
export interface LaneRecorder {
  operation(lane: LaneName, outcome: 'acknowledged' | 'failed', ms: number): void;
  lost(lane: LaneName, count: number): void;
}

/** Runs one lane (a client under constant load) at its configured rate, and counts the results. */
export class LaneRunner {
  readonly info: LaneInfo;
  readonly writeLog: WriteLog = new WriteLog();
  readonly #workload: Workload;
  readonly #recorder: LaneRecorder;
  readonly #pacer: Pacer;
  readonly #pending = new Set<{ readonly ms: number }>();
  readonly #counters: LaneCounters;
  #sampled = emptySample();
  #ratePerSecond: number;
  #run: Run | undefined;
  #startFailure: string | null = null;
  #lastVerifiedAt: number | null = null;

  constructor(info: LaneInfo, workload: Workload, recorder: LaneRecorder) {
    this.info = info;
    this.#workload = workload;
    this.#recorder = recorder;
    this.#counters = new LaneCounters(workload.kind);
    this.#ratePerSecond = workload.ratePerSecond;
    this.#pacer = new Pacer({
      ratePerSecond: () => this.#ratePerSecond,
      startOperation: () => this.#startOperation(),
    });
  }

  get enabled(): boolean {
    return this.#run !== undefined;
  }

  set ratePerSecond(rate: number) {
    this.#ratePerSecond = rate;
  }

  /** Resolves when the client has connected, or has given up. In that case, the state has the reason. */
  async start(): Promise<void> {
    if (this.#run) return;
    const run: Run = {};
    this.#run = run;
    this.#startFailure = null;
    try {
      const work = await this.#workload.start({
        writeLog: this.writeLog,
        count: (counter) => this.#count(counter),
      });
      // The lane may have been stopped while the client connected.
      if (this.#run !== run) return work.close();
      run.work = work;
      run.connectedAt = Date.now();
      this.#counters.recordStart();
      this.#pacer.start();
    } catch (error) {
      if (this.#run !== run) return;
      this.#run = undefined;
      this.#startFailure = error instanceof Error ? error.message : String(error);
    }
  }

  stop(): void {
    this.#pacer.stop();
    this.#counters.recordStop(this.#countHung());
    this.#pending.clear();
    this.#run?.work?.close();
    this.#run = undefined;
  }

  /** Discards the downtime and the sample of the application's startup. */
  endStartup(): void {
    this.#counters.resetGaps();
    this.#sampled = emptySample();
  }

  /** Starts a new `sinceFault` period. */
  recordFault(): void {
    this.#counters.recordFault();
  }

  /** Verifies the writes that completed by `upTo`, oldest first, and removes them from the log. */
  async verify(upTo: number, master: MasterConnection, signal: AbortSignal): Promise<void> {
    while (this.#workload.verify && !signal.aborted) {
      const writes = this.writeLog.oldest(verifyBatchSize, upTo);
      if (writes.length === 0) return;
      const survived = await this.#workload.verify(writes, master);
      this.writeLog.drop(writes.length);
      const lost = new Set(writes.filter(({ acknowledged }, i) => acknowledged && !survived[i]));
      for (const write of writes) this.#counters.recordVerified(write, lost.has(write));
      const lastVerified = writes.findLast((write) => write.acknowledged && !lost.has(write));
      this.#lastVerifiedAt = lastVerified?.at ?? this.#lastVerifiedAt;
      this.#recordLost([...lost].map(({ at }) => at));
    }
  }

  state(): LaneState {
    const { kind, maxPending } = this.#workload;
    const { enabled } = this;
    return {
      ...this.info,
      kind,
      maxPending,
      enabled,
      runningSince: this.#run?.connectedAt ?? null,
      startFailure: this.#startFailure,
      ratePerSecond: this.#ratePerSecond,
      unverifiedSince: this.writeLog.since,
      lastVerifiedAt: this.#lastVerifiedAt,
      ...this.#totals(),
    };
  }

  /** The results since the last call. */
  sample(): LaneInterval {
    const { latenciesMs, ...counts } = this.#sampled;
    this.#sampled = emptySample();
    const state = { lane: this.info.name, enabled: this.enabled, ratePerSecond: this.#ratePerSecond };
    return { ...state, ...counts, p99Ms: p99(latenciesMs) };
  }

  #totals(): LaneTotals {
    this.#updateGap();
    return this.#counters.totals({ hung: this.#countHung(), unverified: this.writeLog.acknowledged });
  }

  #countHung(): number {
    const overdue = performance.now() - hungAfterMs;
    return [...this.#pending].filter(({ ms }) => ms < overdue).length;
  }

  #updateGap(): void {
    const [oldest] = this.#pending;
    if (this.#run?.work) this.#counters.updateGap(oldest?.ms);
  }

  #startOperation(): boolean {
    const run = this.#run;
    if (!run?.work || this.#pending.size >= this.#workload.maxPending) return false;
    if (this.writeLog.size >= maxUnverified) return false;
    const operation = { ms: performance.now() };
    this.#pending.add(operation);
    // An operation interrupted by `stop()` does not count.
    const end = (record: (ms: number) => void): void => {
      this.#updateGap();
      this.#pending.delete(operation);
      if (this.#run === run) record(performance.now() - operation.ms);
    };
    run.work.operate().then(
      () => end((ms) => this.#acknowledge(ms)),
      (error: unknown) => end((ms) => this.#fail(error, ms)),
    );
    return true;
  }

  #acknowledge(ms: number): void {
    this.#counters.acknowledge();
    this.#recorder.operation(this.info.name, 'acknowledged', ms);
    this.#sampled.acknowledged += 1;
    this.#sampled.latenciesMs.push(ms);
  }

  #fail(error: unknown, ms: number): void {
    this.#counters.fail(error);
    this.#recorder.operation(this.info.name, 'failed', ms);
    this.#sampled.failed += 1;
  }

  #count(counter: CounterName): void {
    this.#counters.count(counter);
    if (counter === 'lost') this.#recordLost([Date.now()]);
  }

  #recordLost(times: readonly number[]): void {
    this.#recorder.lost(this.info.name, times.length);
    this.#sampled.lostAt.push(...times);
  }
}

function emptySample(): { acknowledged: number; failed: number; lostAt: number[]; latenciesMs: number[] } {
  return { acknowledged: 0, failed: 0, lostAt: [], latenciesMs: [] };
}
