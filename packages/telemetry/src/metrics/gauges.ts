import { formatAddress, type TopologySnapshot } from '@switchmaster/core';
import type { Definition, Labels, Sample } from './backend.ts';
import type { FailoverStats } from './failover-stats.ts';

/** A gauge, and how to compute its values for one master. */
export interface Gauge extends Definition {
  /** Whether the gauge has the label `master_address`. */
  readonly hasAddress?: boolean;
  readonly values: (
    topology: TopologySnapshot,
    stats: FailoverStats,
  ) => readonly (readonly [Labels, number | undefined])[];
}

const phases = ['discovering', 'following', 'holding', 'provisional', 'closed'] as const;
const sentinelStates = ['connected', 'connecting', 'lost'] as const;

export const gauges: readonly Gauge[] = [
  {
    name: 'switchmaster_master',
    help: '1 if the resolver has a master whose role is verified, otherwise 0.',
    hasAddress: true,
    aggregator: 'max',
    valueAfterClose: NaN,
    values: ({ master, verified }) => [[{}, Number(master !== undefined && verified)]],
  },
  {
    name: 'switchmaster_phase',
    help: '1 for the current phase of the resolver, 0 for the other phases.',
    hasAddress: true,
    aggregator: 'max',
    valueAfterClose: 0,
    values: (topology) => phases.map((phase) => [{ phase }, Number(topology.phase === phase)]),
  },
  {
    name: 'switchmaster_sentinels',
    help: 'Number of sentinels by connection state.',
    hasAddress: true,
    aggregator: 'max',
    valueAfterClose: NaN,
    values: ({ sentinels }) =>
      sentinelStates.map((state) => [
        { state },
        sentinels.filter((sentinel) => sentinel.state === state).length,
      ]),
  },
  {
    name: 'switchmaster_replicas',
    help: 'Number of healthy replicas.',
    hasAddress: true,
    aggregator: 'max',
    valueAfterClose: NaN,
    values: ({ replicas }) => [[{}, replicas.filter(({ healthy }) => healthy).length]],
  },
  {
    name: 'switchmaster_config_epoch',
    help: 'Sentinel config epoch of the current master.',
    hasAddress: true,
    aggregator: 'max',
    valueAfterClose: NaN,
    values: ({ configEpoch }) => [[{}, configEpoch]],
  },
  {
    name: 'switchmaster_minority',
    help: '1 if half or more of the sentinels are unreachable, otherwise 0.',
    hasAddress: true,
    aggregator: 'max',
    valueAfterClose: 0,
    values: ({ minority }) => [[{}, Number(minority)]],
  },
  {
    name: 'switchmaster_stale_master_seconds',
    help: 'How long the previous master kept reporting the master role after it was replaced or came back.',
    aggregator: 'max',
    values: (_, { staleSeconds }) => [[{}, staleSeconds]],
  },
  {
    name: 'switchmaster_lost_bytes',
    help: 'Bytes of writes lost in the last failover. NaN if unknown.',
    aggregator: 'max',
    values: (_, { lostBytes }) => [[{}, lostBytes]],
  },
  {
    name: 'switchmaster_held_commands',
    help: 'Commands queued in connected clients at the end of the last hold. NaN if unknown.',
    aggregator: 'sum',
    values: (_, { heldCommands }) => [[{}, heldCommands]],
  },
  {
    name: 'switchmaster_held_bytes',
    help: 'Bytes queued in connected clients at the end of the last hold. NaN if unknown.',
    aggregator: 'sum',
    values: (_, { heldBytes }) => [[{}, heldBytes]],
  },
];

export function readGauge(
  { hasAddress, values }: Gauge,
  topology: TopologySnapshot,
  stats: FailoverStats,
): Sample[] {
  const { name, master } = topology;
  const address = hasAddress ? { master_address: master ? formatAddress(master) : '' } : {};
  return values(topology, stats).flatMap(([labels, value]) =>
    value === undefined ? [] : [{ labels: { master_name: name, ...address, ...labels }, value }],
  );
}
