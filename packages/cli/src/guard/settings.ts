import type { NodeAddress, Resolver, Servers } from '@switchmaster/core';
import { decodePause } from '@switchmaster/core/internal';
import { ReconnectingConnection } from '../reconnecting-connection.ts';
import type { Change } from '../pause/state.ts';
import { toNumber, toRow } from '../replies.ts';

/** The settings of one sentinel. */
interface SentinelReport {
  readonly at: NodeAddress;
  readonly quorum: number;
  readonly known: number;
  readonly downAfterMs: number;
}

/** The settings of all sentinels together. */
export interface SentinelSettings {
  /** How many sentinels have to agree on a failover. */
  readonly quorum: number;
  /** The highest number of sentinels that any sentinel knows. */
  readonly known: number;
  /** The shortest `down-after-milliseconds`. */
  readonly downAfterMs: number;
  readonly isPaused: boolean;
}

/** A pause, and when the guard first saw it. Sentinels do not record its start. */
export interface TrackedPause {
  readonly lengthMs: number;
  readonly since: number;
}

/** Asks every sentinel in sight. `undefined` if none answers, which the resolver reports. */
export async function querySettings(
  servers: Servers,
  { name, topology }: Resolver,
): Promise<{ readonly settings: SentinelSettings; readonly paused: readonly Change[] } | undefined> {
  const asked = topology.sentinels.map(({ host, port }) =>
    querySentinel(servers, { host, port }, name).catch(() => undefined),
  );
  const seen = (await Promise.all(asked)).filter((one) => one !== undefined);
  if (seen.length === 0) return undefined;
  const paused = seen.flatMap(({ at, downAfterMs: from }): Change[] => {
    const pause = decodePause(from);
    return pause ? [{ at, from, to: pause.downAfterMs }] : [];
  });
  const settings = {
    quorum: Math.max(...seen.map(({ quorum }) => quorum)),
    known: Math.max(...seen.map(({ known }) => known)),
    downAfterMs: Math.min(...seen.map(({ downAfterMs }) => downAfterMs)),
    isPaused: paused.length > 0,
  };
  return { settings, paused };
}

/** The same pause as before, or one that begins now. */
export function trackPause(
  before: TrackedPause | undefined,
  paused: readonly Change[],
  now: number,
): TrackedPause | undefined {
  const lengthMs = Math.max(0, ...paused.map(({ from }) => decodePause(from)?.lengthMs ?? 0));
  if (lengthMs === 0) return undefined;
  return before?.lengthMs === lengthMs ? before : { lengthMs, since: now };
}

async function querySentinel(servers: Servers, at: NodeAddress, name: string): Promise<SentinelReport> {
  using connection = new ReconnectingConnection(servers, 'sentinel', at);
  const row = toRow(await connection.request('SENTINEL', 'MASTER', name));
  const number = (field: string): number => toNumber(row.get(field)) ?? 0;
  return {
    at,
    quorum: number('quorum'),
    known: number('num-other-sentinels') + 1,
    downAfterMs: number('down-after-milliseconds'),
  };
}
