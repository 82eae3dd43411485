import { formatAddress } from '@switchmaster/core';
import { cannotAppend, cannotSave, hasDiskError } from '../snapshot/disk-errors.ts';
import { addressesOf, type NodeSnapshot, replicasOf, type Snapshot } from '../snapshot/snapshot.ts';
import { list, plural } from '../terminal/format.ts';
import { type Advice, type Command, runAt } from './advice.ts';
import type { Finding, Severity } from './rule.ts';

/*
 * Since Redis 7, a replica with a disk error crashes at the next write that it receives ("Replica was unable to write
 * command to disk"). So the replicas must recover before the master does.
 */

const logHint = 'The server log shows the cause, usually a full disk or a read-only directory.';
const retryHint = 'The server retries every second.';

export function checkMasterDisk(master: NodeSnapshot, snapshot: Snapshot): Finding[] {
  if (!hasDiskError(master)) return [];
  const address = formatAddress(master.address);
  const failure = cannotAppend(master) ? 'write its append-only file' : 'save its RDB snapshot';
  return [
    {
      severity: 'problem',
      what: `Master ${address} cannot ${failure} (MISCONF).`,
      why: 'Until the disk error is fixed, the master rejects every write, and the sentinels treat it as down.',
      todo: masterAdvice(master, failingReplicas(snapshot)),
      about: [address],
    },
  ];
}

/** The master retries by itself, so even its disk must wait for the replicas. */
function masterAdvice(master: NodeSnapshot, replicas: readonly NodeSnapshot[]): Advice | string {
  const names = list(addressesOf(replicas));
  const fix =
    replicas.length > 0
      ? `Fix ${names} first, because the master's next write would crash ${plural(replicas, 'it', 'them')}. Once every replica replies to PING with PONG, fix the master's disk error`
      : 'Fix the disk error';
  if (!cannotSave(master)) return `${fix}. ${logHint} ${retryHint}`;
  return {
    text: `${fix}, then save a snapshot. ${logHint}`,
    question: replicas.length > 0 ? 'Does every replica reply with PONG?' : undefined,
    commands: runAt([master], ['BGSAVE']),
  };
}

export function checkReplicaDisks(snapshot: Snapshot, severity: Severity): Finding[] {
  const replicas = failingReplicas(snapshot);
  if (replicas.length === 0) return [];
  return [
    {
      severity,
      what: `${plural(replicas, 'Replica', 'Replicas')} ${list(addressesOf(replicas))} cannot write to disk (MISCONF).`,
      why: "Since Redis 7, such a replica crashes at the master's next write, and the sentinels do not promote it.",
      todo: replicaAdvice(replicas),
      about: addressesOf(replicas),
    },
  ];
}

/**
 * `SAVE` would block a replica that the master may need for writes, and it fails at once while the server retries by itself.
 * Without `SCHEDULE`, `BGSAVE` would fail during a rewrite of the append-only file.
 * `PING` gets `MISCONF` for exactly as long as a write would crash the replica.
 */
function replicaAdvice(replicas: readonly NodeSnapshot[]): Advice {
  const unsaved = replicas.filter(cannotSave);
  const fix =
    unsaved.length > 0
      ? `Fix the disk error, then save a snapshot. ${logHint} A save that is already in progress counts too.`
      : `Fix the disk error. ${logHint} ${retryHint}`;
  return {
    text: `${fix} The last command waits until the error is gone. If it does not end, check the log again.`,
    commands: [
      ...runAt(unsaved, ['BGSAVE', 'SCHEDULE']),
      ...runAt(replicas, ['PING']).map((ping): Command => ({ ...ping, until: 'PONG' })),
    ],
    preconditions: [],
  };
}

function failingReplicas(snapshot: Snapshot): NodeSnapshot[] {
  return replicasOf(snapshot).filter(hasDiskError);
}
