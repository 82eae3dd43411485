import type { ReadableReplica, ReplicaSelector } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';

/** A replica in the form that ioredis uses. */
interface Slave {
  readonly ip: string;
  readonly port: number | string;
}

/** ioredis' option that chooses the replica to read from. */
export type PreferredSlaves =
  | ((slaves: (Slave & { readonly port: string; readonly flags: string })[]) => Slave | null | undefined)
  | Preferred
  | readonly Preferred[];

interface Preferred extends Slave {
  /** Replicas with lower values are preferred. Default: 1. */
  readonly prio?: number | undefined;
}

/** Translates `preferredSlaves` of ioredis. If none of the listed replicas is available, any other is used. */
export function selectorOf(preferred: PreferredSlaves): ReplicaSelector {
  if (typeof preferred === 'function')
    return (replicas) => matching(preferred(replicas.map(slaveOf)), replicas);
  const inOrder = [preferred].flat().toSorted((a, b) => (a.prio ?? 1) - (b.prio ?? 1));
  return (replicas) => inOrder.flatMap((slave) => matching(slave, replicas));
}

function slaveOf({ host, port }: ReadableReplica): Slave & { port: string; flags: string } {
  return { ip: host, port: String(port), flags: 'slave' };
}

function matching(
  slave: Slave | null | undefined,
  replicas: readonly ReadableReplica[],
): readonly ReadableReplica[] {
  if (typeof slave?.ip !== 'string') return [];
  const address = { host: slave.ip, port: Number(slave.port) };
  return replicas.filter((replica) => sameAddress(replica, address));
}
