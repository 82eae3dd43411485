import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { formatAddress, type Resolver, type SwitchEvent } from '@switchmaster/core';
import { InjectResolver } from '@switchmaster/nestjs';
import { targetsMaster } from '../account/incident.ts';
import type { SentinelEventMessage } from '../page/messages.ts';
import { PageEvents } from '../page/page-events.ts';
import {
  addObservation,
  type Failover,
  noFailover,
  type Observation,
  withoutFalseAlarm,
} from './failover-phases.ts';
import { parseObservation } from './sentinel-events.ts';
import { SentinelFeed } from './sentinel-feed.ts';
import { TestCluster } from './test-cluster.ts';

/** Publishes failover phases and raw sentinel events to the page. */
@Injectable()
export class FailoverMonitor implements OnModuleInit, OnModuleDestroy {
  readonly #testCluster: TestCluster;
  readonly #resolver: Resolver;
  readonly #events: PageEvents;
  #feeds: readonly SentinelFeed[] = [];
  #cleanups: readonly (() => void)[] = [];
  #failover: Failover = noFailover;
  /** The old master of the latest failover. */
  #oldMaster: string | undefined;

  constructor(
    @Inject(TestCluster) testCluster: TestCluster,
    @InjectResolver() resolver: Resolver,
    @Inject(PageEvents) events: PageEvents,
  ) {
    this.#testCluster = testCluster;
    this.#resolver = resolver;
    this.#events = events;
  }

  onModuleInit(): void {
    this.#feeds = this.#testCluster.cluster.sentinelHandles.map(
      (sentinel) => new SentinelFeed(sentinel, (event) => this.#onSentinelEvent(event)),
    );
    this.#cleanups = [
      this.#resolver.on('hold', ({ at, candidate }) => {
        if (candidate) this.#observe({ at, phase: 'hold', node: formatAddress(candidate) });
      }),
      this.#resolver.on('switch', (event) => this.#onSwitch(event)),
      this.#resolver.on('release', ({ at, master }) =>
        this.#observe({ at, phase: 'released', node: formatAddress(master) }),
      ),
      this.#events.subscribe((message) => {
        if (message.type === 'fault' && message.state === 'begun' && targetsMaster(message.fault))
          this.#failover = withoutFalseAlarm(this.#failover);
        if (message.type !== 'topology') return;
        const { at, nodes } = message.topology;
        const old = nodes.find(({ address }) => address === this.#oldMaster);
        if (old?.role === 'replica') this.#observe({ at, phase: 'demoted', node: old.address });
      }),
    ];
  }

  async onModuleDestroy(): Promise<void> {
    for (const cleanup of this.#cleanups) cleanup();
    await Promise.all(this.#feeds.map((feed) => feed.close()));
  }

  #onSentinelEvent(event: SentinelEventMessage): void {
    this.#events.publish(event);
    const { master } = this.#resolver.topology;
    const observation = parseObservation(event, master ? formatAddress(master) : null);
    if (observation) this.#observe(observation);
  }

  #onSwitch({ from, to, at, phases: { heldAt, promotedAt, announcedAt, movedAt } }: SwitchEvent): void {
    if (!from) return;
    const node = formatAddress(to);
    // A hold that began before the candidate was known has not been published yet.
    if (heldAt !== undefined) this.#observe({ at: heldAt, phase: 'hold', node });
    if (promotedAt !== undefined) this.#observe({ at: promotedAt, phase: 'promoted', node });
    // The resolver may read the announcement before the feeds do.
    if (announcedAt !== undefined) this.#observe({ at: announcedAt, phase: 'announced', node });
    this.#observe({ at: movedAt ?? at, phase: 'moved', node });
    this.#oldMaster = formatAddress(from);
  }

  #observe(observation: Observation): void {
    if (observation.phase === 'demoted' && observation.node !== this.#oldMaster) return;
    const [failover, message] = addObservation(this.#failover, observation);
    this.#failover = failover;
    if (message) this.#events.publish(message);
  }
}
