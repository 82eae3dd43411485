import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { TopologyMonitor } from '../cluster/topology-monitor.ts';
import { LoadGenerator } from '../load/load-generator.ts';
import type { Verdict } from '../page/messages.ts';
import { PageEvents, type Update } from '../page/page-events.ts';
import { updateVerdict } from './verdict.ts';

/**
 * Keeps the result of the last fault, and publishes it whenever it changes. A page cannot derive it, because
 * it may have been opened after the fault.
 */
@Injectable()
export class VerdictMonitor implements OnModuleInit, OnModuleDestroy {
  readonly #load: LoadGenerator;
  readonly #topology: TopologyMonitor;
  readonly #events: PageEvents;
  #verdict: Verdict = { state: 'idle' };
  #unsubscribe = (): void => {};

  constructor(
    @Inject(LoadGenerator) load: LoadGenerator,
    @Inject(TopologyMonitor) topology: TopologyMonitor,
    @Inject(PageEvents) events: PageEvents,
  ) {
    this.#load = load;
    this.#topology = topology;
    this.#events = events;
  }

  get verdict(): Verdict {
    return this.#verdict;
  }

  onModuleInit(): void {
    this.#unsubscribe = this.#events.subscribe((update) => this.#apply(update));
  }

  onModuleDestroy(): void {
    this.#unsubscribe();
  }

  #apply(update: Update): void {
    const current = { lanes: this.#load.lanes, topology: this.#topology.topology };
    const verdict = updateVerdict(this.#verdict, update, current);
    if (verdict === this.#verdict) return;
    this.#verdict = verdict;
    this.#events.publish({ type: 'verdict', verdict });
  }
}
