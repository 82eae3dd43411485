import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { decodePause, type SentinelPause, encodePause } from '@switchmaster/core/internal';
import {
  hasFlag,
  isQueryable,
  masterOf,
  type NodeSnapshot,
  type SentinelSnapshot,
  type Snapshot,
  monitoringSentinels,
  otherNames,
} from '../doctor/snapshot.ts';
import { duration } from '../doctor/format.ts';
import { toNumber } from '../replies.ts';
import { originalDownAfter, temporaryDownAfterMs } from '../switchover/temporary-settings.ts';

/** A `down-after-milliseconds` that one sentinel is given. */
export interface Change {
  readonly at: NodeAddress;
  readonly from: number;
  readonly to: number;
}

/** A pause that is in force, at some sentinels at least. */
export interface Pause {
  readonly lengthMs: number;
  /** The changes that end the pause. */
  readonly changes: readonly Change[];
}

export function pauseOf(snapshot: Snapshot): Pause | undefined {
  const paused = monitoringSentinels(snapshot).flatMap((sentinel) => {
    const pause = pauseAt(sentinel);
    return pause ? [{ sentinel, pause }] : [];
  });
  if (paused.length === 0) return undefined;
  return {
    lengthMs: Math.max(...paused.map(({ pause }) => pause.lengthMs)),
    changes: paused.map(({ sentinel, pause }) => ({
      ...{ at: sentinel.address, from: downAfterAt(sentinel), to: pause.downAfterMs },
    })),
  };
}

/** Every command prints this note during a pause. */
export function formatPause({ lengthMs }: Pick<Pause, 'lengthMs'>): string {
  return `The sentinels are paused: they wait ${duration(lengthMs)} before they replace a master. "switchmaster resume" ends that.`;
}

export type PausePlan =
  | {
      readonly kind: 'go';
      readonly changes: readonly Change[];
      /** The warnings for a restart of the master. */
      readonly warning: string | undefined;
    }
  | { readonly kind: 'stop'; readonly reasons: readonly string[] };

/** The changes for a pause of whole minutes. A pause in force gets the new length. */
export function planPause(snapshot: Snapshot, minutes: number): PausePlan {
  const sentinels = monitoringSentinels(snapshot);
  const changes = sentinels.map((sentinel) => {
    const from = downAfterAt(sentinel);
    const before = originalDownAfter(from);
    const to = encodePause(before, minutes);
    // A guard recognises a pause by its length. So a renewed pause of the same length gets a minute more.
    return { at: sentinel.address, from, to: to === from ? encodePause(before, minutes + 1) : to };
  });
  const reasons = [
    ...sentinels.filter(({ master }) => hasFlag(master, 'failover_in_progress')).map(busy),
    ...changes.flatMap(({ at, from, to }) =>
      to === undefined || from === temporaryDownAfterMs ? [cannotEncode(at, from)] : [],
    ),
    ...unpausableSentinels(snapshot),
  ];
  if (reasons.length > 0) return { kind: 'stop', reasons };
  return {
    kind: 'go',
    changes: changes.map((change) => ({ ...change, to: change.to ?? change.from })),
    warning: persistenceWarning(masterOf(snapshot)),
  };
}

function persistenceWarning(master: NodeSnapshot | undefined): string | undefined {
  const isKept = master?.config.get('appendonly') !== 'no' || master.config.get('save') !== '';
  if (isKept) return undefined;
  const where = formatAddress(master.address);
  return `${where} keeps nothing on disk: if it restarts, it comes back empty, and its replicas delete their data. Run "switchmaster switchover" before you restart it.`;
}

function busy({ address }: SentinelSnapshot): string {
  return `sentinel ${formatAddress(address)} is failing over`;
}

function cannotEncode(at: NodeAddress, from: number): string {
  const where = `down-after-milliseconds of sentinel ${formatAddress(at)} is ${from}`;
  return from === temporaryDownAfterMs
    ? `${where}, which a switchover has left: "switchmaster repair" puts it right`
    : `${where}, and a pause can only keep a multiple of 10 that is less than 100000`;
}

/** The sentinels that miss the pause, and could still fail over. */
function unpausableSentinels(snapshot: Snapshot): string[] {
  const unreachable = snapshot.sentinels.filter((sentinel) => !isQueryable(sentinel));
  const quorum = Math.min(
    ...monitoringSentinels(snapshot).map(({ master }) => toNumber(master.get('quorum')) ?? 1),
  );
  const out = unreachable.map(({ address }) => formatAddress(address)).join(', ');
  return [
    ...(unreachable.length >= quorum
      ? [`${out} cannot be told, and could replace the master by themselves`]
      : []),
    ...otherNames(snapshot).map(
      ({ name }) =>
        `the sentinels watch the same master under the name '${name}', too, and would replace it there`,
    ),
  ];
}

function pauseAt(sentinel: SentinelSnapshot): SentinelPause | undefined {
  return decodePause(downAfterAt(sentinel));
}

function downAfterAt({ master }: SentinelSnapshot): number {
  return toNumber(master.get('down-after-milliseconds')) ?? 0;
}
