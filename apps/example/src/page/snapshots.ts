import { Inject, Injectable } from '@nestjs/common';
import { AccountService } from '../account/account-service.ts';
import { faultCatalog } from '../cluster/fault-catalog.ts';
import { TopologyMonitor } from '../cluster/topology-monitor.ts';
import type { Snapshot } from './messages.ts';
import { PageEvents } from './page-events.ts';

/** Builds the full state that a page receives when it connects. */
@Injectable()
export class Snapshots {
  readonly #topology: TopologyMonitor;
  readonly #accounts: AccountService;
  readonly #events: PageEvents;

  constructor(
    @Inject(TopologyMonitor) topology: TopologyMonitor,
    @Inject(AccountService) accounts: AccountService,
    @Inject(PageEvents) events: PageEvents,
  ) {
    this.#topology = topology;
    this.#accounts = accounts;
    this.#events = events;
  }

  take(): Snapshot {
    return {
      type: 'snapshot',
      faults: faultCatalog,
      topology: this.#topology.topology,
      ...this.#accounts.account,
      ...this.#events.recent,
    };
  }
}
