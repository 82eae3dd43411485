import { formatAddress, type NodeAddress, pauseIn, type SentinelPause, withPause } from '@switchmaster/core';
import {
  hasFlag,
  isReached,
  masterOf,
  type NodeFacts,
  type SentinelFacts,
  type Survey,
  watching,
} from '../doctor/survey.ts';
import { duration } from '../doctor/words.ts';
import { toNumber } from '../replies.ts';
import { originalDownAfter, patientMs } from '../switchover/leftovers.ts';
import { otherNames } from '../switchover/other-names.ts';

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

export function pauseOf(survey: Survey): Pause | undefined {
  const paused = watching(survey).flatMap((sentinel) => {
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
export function sayPause({ lengthMs }: Pick<Pause, 'lengthMs'>): string {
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
export function planPause(survey: Survey, minutes: number): PausePlan {
  const heard = watching(survey);
  const changes = heard.map((sentinel) => {
    const from = downAfterAt(sentinel);
    const before = originalDownAfter(from);
    const to = withPause(before, minutes);
    // A guard recognises a pause by its length. So a renewed pause of the same length gets a minute more.
    return { at: sentinel.address, from, to: to === from ? withPause(before, minutes + 1) : to };
  });
  const reasons = [
    ...heard.filter(({ master }) => hasFlag(master, 'failover_in_progress')).map(busy),
    ...changes.flatMap(({ at, from, to }) =>
      to === undefined || from === patientMs ? [unfit(at, from)] : [],
    ),
    ...aboutOthers(survey),
  ];
  if (reasons.length > 0) return { kind: 'stop', reasons };
  return {
    kind: 'go',
    changes: changes.map((change) => ({ ...change, to: change.to ?? change.from })),
    warning: warn(masterOf(survey)),
  };
}

function warn(master: NodeFacts | undefined): string | undefined {
  const isKept = master?.config.get('appendonly') !== 'no' || master.config.get('save') !== '';
  if (isKept) return undefined;
  const where = formatAddress(master.address);
  return `${where} keeps nothing on disk: if it restarts, it comes back empty, and its replicas delete their data. Run "switchmaster switchover" before you restart it.`;
}

function busy({ address }: SentinelFacts): string {
  return `sentinel ${formatAddress(address)} is failing over`;
}

function unfit(at: NodeAddress, from: number): string {
  const where = `down-after-milliseconds of sentinel ${formatAddress(at)} is ${from}`;
  return from === patientMs
    ? `${where}, which a switchover has left: "switchmaster repair" puts it right`
    : `${where}, and a pause can only keep a multiple of 10 that is less than 100000`;
}

/** The sentinels that miss the pause, and could still fail over. */
function aboutOthers(survey: Survey): string[] {
  const unheard = survey.sentinels.filter((sentinel) => !isReached(sentinel));
  const quorum = Math.min(...watching(survey).map(({ master }) => toNumber(master.get('quorum')) ?? 1));
  const out = unheard.map(({ address }) => formatAddress(address)).join(', ');
  return [
    ...(unheard.length >= quorum
      ? [`${out} cannot be told, and could replace the master by themselves`]
      : []),
    ...otherNames(survey).map(
      ({ name }) =>
        `the sentinels watch the same master under the name '${name}', too, and would replace it there`,
    ),
  ];
}

function pauseAt(sentinel: SentinelFacts): SentinelPause | undefined {
  return pauseIn(downAfterAt(sentinel));
}

function downAfterAt({ master }: SentinelFacts): number {
  return toNumber(master.get('down-after-milliseconds')) ?? 0;
}
