import { Inject, Injectable } from '@nestjs/common';
import { faultCatalog } from '../cluster/fault-catalog.ts';
import { TopologyMonitor } from '../cluster/topology-monitor.ts';
import { LoadGenerator } from '../load/load-generator.ts';
import { VerdictMonitor } from '../verdict/verdict-monitor.ts';
import type { Snapshot } from './messages.ts';
import { PageEvents } from './page-events.ts';

/** Builds the full state that a page receives when it connects. */
@Injectable()
export class Snapshots {
  readonly #load: LoadGenerator;
  readonly #topology: TopologyMonitor;
  readonly #verdict: VerdictMonitor;
  readonly #events: PageEvents;

  constructor(
    @Inject(LoadGenerator) load: LoadGenerator,
    @Inject(TopologyMonitor) topology: TopologyMonitor,
    @Inject(VerdictMonitor) verdict: VerdictMonitor,
    @Inject(PageEvents) events: PageEvents,
  ) {
    this.#load = load;
    this.#topology = topology;
    this.#verdict = verdict;
    this.#events = events;
  }

  take(): Snapshot {
    const { lanes } = this.#load;
    const { topology } = this.#topology;
    return {
      type: 'snapshot',
      at: Date.now(),
      lanes,
      faults: faultCatalog,
      topology,
      verdict: this.#verdict.verdict,
      ...this.#events.recent,
    };
  }
}
