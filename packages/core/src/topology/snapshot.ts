import type { NodeAddress } from '../address.ts';
import type { SentinelView } from './consensus.ts';
import { replicasOf } from './replicas.ts';
import type { Replica } from './sentinel-messages.ts';
import type { Topology } from './topology.ts';

/**
 * - `discovering`: no master is known yet.
 * - `following`: the master is known, and a majority agrees or no failover is under way.
 * - `holding`: traffic is held.
 * - `provisional`: followers moved at the promotion, and the majority has yet to agree.
 * - `closed`: the resolver was closed.
 */
export type Phase = 'discovering' | 'following' | 'holding' | 'provisional' | 'closed';

/** One sentinel, as this process sees it. */
export interface SentinelStatus extends NodeAddress {
  readonly state: 'connecting' | 'connected' | 'lost';
  /** Named by the user (never forgotten), or learnt from other sentinels. */
  readonly origin: 'configured' | 'learnt';
  /** The master this sentinel last named. */
  readonly master: NodeAddress | undefined;
  /** The config epoch of that master. */
  readonly configEpoch: number | undefined;
}

/** What a resolver knows at one moment; frozen. */
export interface TopologySnapshot {
  readonly name: string;
  readonly phase: Phase;
  /** The master that followers are on, or `undefined` before the first discovery. */
  readonly master: NodeAddress | undefined;
  /** Whether the master said `master` when it was last asked. */
  readonly verified: boolean;
  /** The replica that a failover under way is about to promote. */
  readonly candidate: NodeAddress | undefined;
  readonly replicas: readonly Replica[];
  /**
   * How many replicas the sentinels could promote now. A write that `WAIT` confirms on this many replicas survives a
   * failover. A replica stops counting once a majority of the sentinels reports it as down. Connected replicas with
   * `replica-priority 0` are included, because `WAIT` counts them too.
   */
  readonly promotableReplicas?: number;
  /**
   * Nodes that readers should leave: those that are gone, or have long been without their master, and the master
   * itself.
   */
  readonly unfit?: readonly NodeAddress[];
  /** After a failover: the master refuses writes for lack of replicas, and a replica is about to connect. */
  readonly lacksReplicas?: boolean;
  readonly sentinels: readonly SentinelStatus[];
  /** The config epoch under which the master was accepted. */
  readonly configEpoch: number;
  /** A majority of the known sentinels is out of sight: the master may already be the wrong one. */
  readonly minority: boolean;
}

export function snapshot(name: string, t: Topology): TopologySnapshot {
  return Object.freeze({
    name,
    phase: phaseOf(t),
    master: t.master && freeze(t.master),
    verified: t.verified,
    candidate: t.failover && freeze(t.failover.candidate),
    replicas: Object.freeze(replicasOf(t)),
    promotableReplicas: t.promotableReplicas,
    unfit: t.unfit,
    lacksReplicas: t.lacksReplicas,
    sentinels: Object.freeze(t.settings.standalone ? [] : [...t.sentinels.values()].map(statusOf)),
    configEpoch: t.configEpoch,
    minority: t.minority,
  });
}

const snapshotInputs = [
  'master',
  'verified',
  'failover',
  'hold',
  'provisional',
  'sentinels',
  'configEpoch',
  'minority',
  'unfit',
  'lacksReplicas',
  'promotableReplicas',
] as const satisfies readonly (keyof Topology)[];

/** Whether the inputs of a snapshot are unchanged. */
export function hasSameInputs(a: Topology, b: Topology): boolean {
  return snapshotInputs.every((key) => a[key] === b[key]) && (a.roles === b.roles || hasSameRoles(a, b));
}

/** Whether all watched nodes give the same answers as before. */
function hasSameRoles({ roles: before }: Topology, { roles: after }: Topology): boolean {
  return (
    before.size === after.size && [...after].every(([key, { since }]) => before.get(key)?.since === since)
  );
}

function phaseOf(t: Topology): Phase {
  if (t.master === undefined) return 'discovering';
  if (t.hold) return 'holding';
  return t.provisional ? 'provisional' : 'following';
}

function statusOf(view: SentinelView): SentinelStatus {
  return Object.freeze({
    ...view.address,
    state: view.state,
    origin: view.configured ? 'configured' : 'learnt',
    master: view.report?.master && freeze(view.report.master),
    configEpoch: view.report?.configEpoch,
  });
}

function freeze({ host, port }: NodeAddress): NodeAddress {
  return Object.freeze({ host, port });
}

/** Whether nothing changed that is worth an event; offsets grow with every write. */
export function isSameTopology(a: TopologySnapshot, b: TopologySnapshot): boolean {
  return fingerprint(a) === fingerprint(b);
}

/** Each snapshot is compared with the one before and the one after it. */
const fingerprints = new WeakMap<TopologySnapshot, string>();

function fingerprint(topology: TopologySnapshot): string {
  const result = fingerprints.get(topology) ?? JSON.stringify(topology, withoutOffsets);
  fingerprints.set(topology, result);
  return result;
}

const volatile = new Set(['offset', 'lagBytes', 'masterLinkDownMs']);

function withoutOffsets(key: string, value: unknown): unknown {
  return volatile.has(key) ? undefined : value;
}
