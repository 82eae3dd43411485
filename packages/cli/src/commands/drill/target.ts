import { createResolver, formatAddress, type NodeAddress, type Resolver } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import type { Servers } from '@switchmaster/core/internal/cli';
import type { ConnectionOptions } from '../../options/connection.ts';
import { UsageError } from '../../terminal/errors.ts';
import { currentDownAfter } from '../../temporary-settings/down-after.ts';
import { findPause, formatPause } from '../../temporary-settings/pause/state.ts';
import { querySentinels } from '../../temporary-settings/pause/timer.ts';

const maxPauseMs = 1000;

/** The deployment that a fault acts on. */
export interface DrillTarget extends AsyncDisposable {
  readonly name: string;
  readonly servers: Servers;
  readonly resolver: Resolver;
  /** The master when the drill began. */
  readonly master: NodeAddress;
  readonly connectionName: string;
  /** The length of `--fault pause`. */
  readonly pauseMs: number;
  /** The shortest `down-after-milliseconds` of the sentinels. */
  readonly downAfterMs: number;
}

/** What each step of a drill needs. */
export interface DrillContext {
  readonly target: DrillTarget;
  /** How long each step may wait. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly log: (line: string) => void;
}

/** The user has confirmed a fault on one master, and the drill observes only that one. */
export function assertSameMaster({ resolver, master }: DrillTarget): void {
  const current = resolver.topology.master;
  if (current && !sameAddress(current, master))
    throw new Error(
      `no fault was injected, because the master has changed to ${formatAddress(current)}. Try again`,
    );
}

export async function openTarget(
  deployment: ConnectionOptions,
  servers: Servers,
  options: Pick<DrillTarget, 'connectionName'> & { readonly pauseMs: number | undefined },
): Promise<DrillTarget> {
  const resolver = createResolver(deployment);
  const close = (): Promise<void> => resolver.close();
  try {
    const [found] = await Promise.allSettled([resolver.master({ signal: AbortSignal.timeout(10_000) })]);
    const { sentinels } = await querySentinels(servers, resolver.topology.sentinels);
    // Checked first, because a pause is the likely reason for a missing master.
    const pause = findPause(sentinels);
    if (pause) throw new UsageError(formatPause(pause));
    if (found.status === 'rejected') throw found.reason;
    const master = found.value;
    const downAfterMs = Math.min(...sentinels.map((sentinel) => currentDownAfter(sentinel.master)));
    const { name } = servers;
    const { connectionName, pauseMs = Math.min(maxPauseMs, Math.ceil(downAfterMs / 2)) } = options;
    return {
      name,
      servers,
      resolver,
      master,
      connectionName,
      pauseMs,
      downAfterMs,
      [Symbol.asyncDispose]: close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}
