import { formatAddress, type Resolver } from '@switchmaster/core';
import { registerMetrics } from '@switchmaster/telemetry/prometheus';
import { Counter, Gauge, Registry } from 'prom-client';
import type { SentinelSettings } from './settings.ts';

/** Metrics of the deployment and of the guard, beside those that every resolver has. */
export function collectMetrics(resolver: Resolver, settings: () => SentinelSettings | undefined): Registry {
  const registry = new Registry();
  const { name } = resolver;
  registerMetrics(resolver, registry);
  const gauge = (metric: string, help: string, value: (settings: SentinelSettings) => number): void => {
    const collect = function (this: Gauge): void {
      const now = settings();
      if (now) this.set({ master_name: name }, value(now));
    };
    const description = { name: `switchmaster_${metric}`, help, labelNames: ['master_name'] };
    registry.registerMetric(new Gauge({ ...description, registers: [], collect }));
  };
  gauge('quorum', 'How many sentinels have to agree before one fails over.', ({ quorum }) => quorum);
  gauge(
    'known_sentinels',
    'How many sentinels there are, those out of sight included.',
    ({ known }) => known,
  );
  gauge('paused', '1 while "switchmaster pause" is in force.', ({ isPaused }) => Number(isPaused));
  registerLag(resolver, registry);
  registerGuardCounters(resolver, registry);
  return registry;
}

function registerLag(resolver: Resolver, registry: Registry): void {
  const lag = new Gauge({
    name: 'switchmaster_replica_lag_bytes',
    help: 'How far a replica is behind the furthest one, as the sentinels last heard.',
    labelNames: ['master_name', 'replica_address'],
    registers: [],
    collect() {
      this.reset();
      const { name, replicas } = resolver.topology;
      for (const replica of replicas)
        this.set({ master_name: name, replica_address: formatAddress(replica) }, replica.lagBytes);
    },
  });
  registry.registerMetric(lag);
}

function registerGuardCounters(resolver: Resolver, registry: Registry): void {
  const { name } = resolver;
  const common = { labelNames: ['master_name'], registers: [registry] };
  const outages = new Counter({
    ...common,
    name: 'switchmaster_guard_outages_total',
    help: 'How often the master was lost.',
  });
  const orders = new Counter({
    ...common,
    name: 'switchmaster_guard_orders_total',
    help: 'How often a sentinel was told to fail over.',
  });
  const last = new Gauge({
    ...common,
    name: 'switchmaster_last_switch_timestamp_seconds',
    help: 'When there was another master for the last time.',
  });
  for (const counter of [outages, orders]) counter.inc({ master_name: name }, 0);
  resolver.on('guard', ({ action }) => {
    if (action === 'end') outages.inc({ master_name: name });
    if (action === 'order') orders.inc({ master_name: name });
  });
  resolver.on('switch', ({ at }) => last.set({ master_name: name }, at / 1000));
}
