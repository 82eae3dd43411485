import type { Resolver } from '@switchmaster/core';
import type { Backend, Observable, Sample } from './backend.ts';
import type { NamedStores } from './cache-stores.ts';
import { cacheMetrics, readCaches } from './caches.ts';
import { countEvents } from './events.ts';
import { trackFailovers, type FailoverStats } from './failover-stats.ts';
import { gauges, readGauge } from './gauges.ts';

interface Registration {
  readonly resolver: Resolver;
  readonly stores: NamedStores;
}

/** The key is global, so that several copies of this package share a reporter. */
const reporterKey: unique symbol = Symbol.for('switchmaster.reporter') as never;

/** Returns the one reporter of a registry or a meter. */
export function reporterOf<Target extends object>(
  target: Target & { [reporterKey]?: Reporter },
  createBackend: (target: Target) => Backend,
): Reporter {
  const owner: { [reporterKey]?: Reporter } = target;
  return (owner[reporterKey] ??= new Reporter(createBackend(target)));
}

/** Reports all metrics of its resolvers to one backend. */
export class Reporter {
  readonly #backend: Backend;
  readonly #registrations = new Set<Registration>();
  /** Each resolver's events are counted once, however often it is registered. */
  readonly #unsubscribe = new Map<Resolver, () => void>();
  /** By master name, so that a resolver that is registered after a failover does not reset its results. */
  readonly #stats = new Map<string, FailoverStats>();

  constructor(backend: Backend) {
    this.#backend = backend;
  }

  /** Reports until the resolver closes or the returned function is called. */
  add(resolver: Resolver, stores: NamedStores): () => void {
    const registration = { resolver, stores };
    this.#registrations.add(registration);
    // Each call creates the metrics, because `registry.clear()` may have removed them since the previous one.
    this.#observeGauges();
    if (stores.length > 0) this.#observeCaches();
    this.#unsubscribe.get(resolver)?.();
    this.#unsubscribe.set(resolver, this.#subscribe(resolver));
    if (resolver.topology.phase === 'closed') this.#remove(resolver);
    return () => {
      this.#registrations.delete(registration);
      if (!this.#registrations.values().some((other) => other.resolver === resolver)) this.#remove(resolver);
    };
  }

  #subscribe(resolver: Resolver): () => void {
    const cleanups = [
      countEvents(resolver, this.#backend),
      trackFailovers(resolver, this.#statsOf(resolver)),
      resolver.on('topology', ({ phase }) => {
        if (phase === 'closed') this.#remove(resolver);
      }),
    ];
    return () => cleanups.forEach((cleanup) => cleanup());
  }

  #remove(resolver: Resolver): void {
    this.#unsubscribe.get(resolver)?.();
    this.#unsubscribe.delete(resolver);
    for (const one of this.#registrations) if (one.resolver === resolver) this.#registrations.delete(one);
  }

  #statsOf({ name }: Resolver): FailoverStats {
    return this.#stats.getOrInsertComputed(name, () => ({ staleSeconds: 0, lostBytes: 0 }));
  }

  #observeGauges(): void {
    for (const gauge of gauges)
      this.#observe({ ...gauge, type: 'gauge' }, ({ resolver }) =>
        readGauge(gauge, resolver.topology, this.#statsOf(resolver)),
      );
  }

  #observeCaches(): void {
    for (const metric of cacheMetrics)
      this.#observe(metric, ({ resolver, stores }) => readCaches(metric, resolver.name, stores));
  }

  /** Of two samples with the same labels, that of the later registration counts. */
  #observe(definition: Observable, read: (registration: Registration) => readonly Sample[]): void {
    this.#backend.observe(definition, () => {
      const samples = [...this.#registrations].flatMap(read);
      return [...new Map(samples.map((sample) => [JSON.stringify(sample.labels), sample])).values()];
    });
  }
}
