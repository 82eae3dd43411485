import { CACHE_MANAGER, type Cache } from '@nestjs/cache-manager';
import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import type { Resolver } from '@switchmaster/core';
import { InjectResolver } from '@switchmaster/nestjs';
import type { Keyv } from 'keyv';
import { Subject } from 'rxjs';
import { TestCluster } from '../cluster/test-cluster.ts';
import { EmailsProcessor } from '../features/emails/emails.processor.ts';
import { EmailsService } from '../features/emails/emails.service.ts';
import { SettingsService } from '../features/settings/settings.service.ts';
import { LaneMetrics } from '../metrics/lane-metrics.ts';
import type { LaneRequest, LaneState, Sample } from '../page/messages.ts';
import { CacheSets } from './cache-sets.ts';
import { createLanes } from './lanes.ts';
import { type LaneInterval, LaneRunner } from './lane-runner.ts';

const sampleMs = 250;
/** An interval this long contains a stall of more than half a second. */
const stalledIntervalMs = 750;

interface LoadOptions {
  /** The URL of the application. */
  readonly url: string;
  readonly baselines: boolean;
  readonly ratePerSecond: number;
}

/** The results of all lanes in one interval. A disabled lane is included, because its writes are still verified. */
export interface Interval extends Omit<Sample, 'lanes'> {
  readonly type: 'interval';
  readonly lanes: readonly LaneInterval[];
}

/** Runs the lanes (clients under constant load) and reports their results. */
@Injectable()
export class LoadGenerator implements OnModuleDestroy {
  readonly runners: readonly LaneRunner[];
  readonly intervals: Subject<Interval> = new Subject();
  /** A lane was enabled or disabled, or its rate changed. */
  readonly changes: Subject<void> = new Subject();
  readonly #cacheSets: CacheSets;
  #timer: NodeJS.Timeout | undefined;
  #sampledAt = 0;
  /** The URL of the application itself. */
  #url = '';

  constructor(
    @Inject(TestCluster) { cluster }: TestCluster,
    @InjectResolver() resolver: Resolver,
    @Inject(SettingsService) settings: SettingsService,
    @Inject(EmailsService) emails: EmailsService,
    @Inject(EmailsProcessor) emailsProcessor: EmailsProcessor,
    @Inject(LaneMetrics) metrics: LaneMetrics,
    @Inject(CACHE_MANAGER) cache: Cache,
  ) {
    this.#cacheSets = new CacheSets(cache.stores[0] as Keyv);
    this.runners = createLanes({
      resolver,
      settings,
      emails,
      emailsProcessor,
      cacheSets: this.#cacheSets,
      cluster,
      baseUrl: () => this.#url,
    }).map(([info, workload]) => new LaneRunner(info, workload, metrics));
  }

  get lanes(): LaneState[] {
    return this.runners.map((runner) => runner.state());
  }

  /**
   * Starts the switchmaster lanes and, optionally, the baselines. Call it once the application is listening.
   */
  async start({ url, baselines, ratePerSecond }: LoadOptions): Promise<void> {
    this.#url = url;
    for (const runner of this.runners) runner.ratePerSecond = ratePerSecond;
    const selected = this.runners.filter(({ info }) => info.ours || baselines);
    await Promise.all(selected.map((runner) => runner.start()));
    // Loading a client library stalls the lanes that are already running, so measure from here on.
    for (const runner of selected) runner.endStartup();
    this.#sampledAt = performance.now();
    this.#timer = setInterval(() => this.#sample(), sampleMs);
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
    for (const runner of this.runners) runner.stop();
  }

  /** Applies a change. It does not wait for a client to connect, which takes indefinitely without a master. */
  change(runner: LaneRunner, { enabled, ratePerSecond }: LaneRequest): LaneState {
    if (ratePerSecond !== undefined) runner.ratePerSecond = ratePerSecond;
    if (enabled === false) runner.stop();
    if (enabled === true) void runner.start();
    this.changes.next();
    return runner.state();
  }

  recordFault(): void {
    for (const runner of this.runners) runner.recordFault();
  }

  /** Sets whether the cache lane counts a `set()` that is not stored. */
  expectStoredSets(isExpected: boolean): void {
    this.#cacheSets.mustBeStored = isExpected;
  }

  #sample(): void {
    const now = performance.now();
    const intervalMs = Math.ceil(now - this.#sampledAt);
    this.intervals.next({
      type: 'interval',
      at: Date.now(),
      intervalMs,
      stalled: intervalMs > stalledIntervalMs,
      lanes: this.runners.map((runner) => runner.sample()),
    });
    this.#sampledAt = now;
  }
}
