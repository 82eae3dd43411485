import { setTimeout as sleep } from 'node:timers/promises';
import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import type { Resolver } from '@switchmaster/core';
import { InjectResolver } from '@switchmaster/nestjs';
import type { Topology } from '../page/messages.ts';
import { PageEvents } from '../page/page-events.ts';
import { faultCatalog } from './fault-catalog.ts';
import { planFault } from './fault-plan.ts';
import { type Role, queryRole } from './roles.ts';
import { TestCluster } from './test-cluster.ts';
import { isSameView, viewOf } from './topology-view.ts';

const pollIntervalMs = 250;

/** Polls the cluster and publishes its topology to the page whenever it changes. */
@Injectable()
export class TopologyMonitor implements OnModuleInit, OnModuleDestroy {
  readonly #testCluster: TestCluster;
  readonly #resolver: Resolver;
  readonly #events: PageEvents;
  readonly #abort = new AbortController();
  readonly #roles = new Map<string, Role>();
  #loops: Promise<unknown> = Promise.resolve();
  #unsubscribe = (): void => {};
  #settled = false;
  #generation = 0;
  #published: Topology | undefined;

  constructor(
    @Inject(TestCluster) testCluster: TestCluster,
    @InjectResolver() resolver: Resolver,
    @Inject(PageEvents) events: PageEvents,
  ) {
    this.#testCluster = testCluster;
    this.#resolver = resolver;
    this.#events = events;
  }

  get topology(): Topology {
    const resolver = this.#resolver.topology;
    const { nodes, sentinels } = this.#testCluster;
    const view = viewOf(
      { resolver, nodes, sentinels, roles: this.#roles, settled: this.#settled },
      Date.now(),
    );
    const obstacles = faultCatalog.map(({ name }) => [name, planFault(name, view).obstacle]);
    return { ...view, obstacles: Object.fromEntries(obstacles) as Topology['obstacles'] };
  }

  async onModuleInit(): Promise<void> {
    this.#unsubscribe = this.#resolver.on('topology', () => this.#publishIfChanged());
    await this.#pollRoles();
    this.#loops = Promise.all([
      this.#repeat(() => this.#pollRoles()),
      this.#repeat(() => this.#pollSettled()),
    ]);
  }

  async onModuleDestroy(): Promise<void> {
    this.#abort.abort();
    this.#unsubscribe();
    await this.#loops;
  }

  /** Called when a fault starts or ends. Also invalidates a settled check that is in progress. */
  markUnsettled(): void {
    this.#generation += 1;
    this.#settled = false;
    this.#publishIfChanged();
  }

  async #repeat(poll: () => Promise<void>): Promise<void> {
    const { signal } = this.#abort;
    while (!signal.aborted) {
      await poll();
      await sleep(pollIntervalMs, undefined, { signal }).catch(() => {});
    }
  }

  async #pollRoles(): Promise<void> {
    const { nodes } = this.#testCluster.cluster;
    await Promise.all(nodes.map(async (node) => this.#roles.set(node.address, await queryRole(node))));
    this.#publishIfChanged();
  }

  async #pollSettled(): Promise<void> {
    const generation = this.#generation;
    const settled = await this.#testCluster.isSettled();
    this.#settled = settled && generation === this.#generation;
    this.#publishIfChanged();
  }

  #publishIfChanged(): void {
    const { topology } = this;
    if (this.#published && isSameView(this.#published, topology)) return;
    this.#published = topology;
    this.#events.publish({ type: 'topology', topology });
  }
}
