import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { Subscription } from 'rxjs';
import { TopologyMonitor } from '../cluster/topology-monitor.ts';
import { LoadGenerator } from '../load/load-generator.ts';
import type { Account, Sample, Verdict } from '../page/messages.ts';
import { PageEvents, type Update } from '../page/page-events.ts';
import { isPlannedFailover } from './incident.ts';
import { Timeline } from './timeline.ts';
import { startsIncident, updateVerdict, type VerdictEvent } from './verdict.ts';

/**
 * Keeps the one account from which a page draws its result card, its table and its chart. A page cannot derive
 * it, because it may have been opened after the fault.
 */
@Injectable()
export class AccountService implements OnModuleInit, OnModuleDestroy {
  readonly #load: LoadGenerator;
  readonly #topology: TopologyMonitor;
  readonly #events: PageEvents;
  readonly #timeline = new Timeline();
  readonly #subscriptions = new Subscription();
  #verdict: Verdict = { state: 'idle' };

  constructor(
    @Inject(LoadGenerator) load: LoadGenerator,
    @Inject(TopologyMonitor) topology: TopologyMonitor,
    @Inject(PageEvents) events: PageEvents,
  ) {
    this.#load = load;
    this.#topology = topology;
    this.#events = events;
  }

  get account(): Account {
    return {
      at: Date.now(),
      lanes: this.#load.lanes,
      verdict: this.#verdict,
      samples: this.#timeline.samples,
    };
  }

  onModuleInit(): void {
    this.#subscriptions.add(this.#events.subscribe((update) => this.#onUpdate(update)));
    this.#subscriptions.add(this.#load.changes.subscribe(() => this.#publish([])));
    this.#subscriptions.add(
      this.#load.intervals.subscribe((interval) => {
        this.#apply(interval);
        this.#publish(this.#timeline.add(interval));
      }),
    );
  }

  onModuleDestroy(): void {
    this.#subscriptions.unsubscribe();
  }

  #onUpdate(update: Update): void {
    if (update.type === 'account' || update.type === 'sentinel-event') return;
    const before = this.#verdict;
    this.#apply(update);
    if (!isDeepStrictEqual(before, this.#verdict)) this.#publish([]);
  }

  #apply(event: VerdictEvent): void {
    if (startsIncident(this.#verdict, event)) this.#load.recordFault();
    const current = { at: Date.now(), lanes: this.#load.lanes, topology: this.#topology.topology };
    const verdict = updateVerdict(this.#verdict, event, current);
    this.#verdict = verdict;
    this.#load.expectStoredSets(verdict.state !== 'idle' && isPlannedFailover(verdict.incident));
  }

  #publish(samples: readonly Sample[]): void {
    this.#events.publish({ type: 'account', ...this.account, samples });
  }
}
