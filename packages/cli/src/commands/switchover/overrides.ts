import { formatAddress, isSwitchmasterError } from '@switchmaster/core';
import { ReplyError } from '@switchmaster/core/internal/cli';
import { withoutPeriod } from '../../terminal/format.ts';
import { isRowOf } from '../../snapshot/snapshot.ts';
import {
  currentDownAfter,
  overrideDownAfter,
  queryMaster,
  setDownAfter,
} from '../../temporary-settings/down-after.ts';
import { rewriteConfig } from '../../servers/reconfigure.ts';
import type { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { toRows } from '../../servers/replies.ts';
import type { SwitchoverContext } from './context.ts';
import type { PriorityOverride } from './plan.ts';
import { pollUntil } from '../../servers/poll.ts';
import { pingPeriodSetting } from '../../temporary-settings/encoding.ts';

/** Applies the temporary settings, and waits until every sentinel has seen the new priorities. */
export async function applyOverrides(context: SwitchoverContext, signal: AbortSignal): Promise<string> {
  const { priorityOverrides, sentinels, plan, limits, downAfterOverride, progress } = context;
  for (const { connection, priority } of priorityOverrides) await setPriority(connection, priority);
  if (downAfterOverride) {
    const { connection, downAfterMs } = downAfterOverride;
    progress.replacedDownAfterMs = await overrideDownAfter(connection, plan.name, downAfterMs).catch(
      rethrowAs(`sentinel ${connection.label} rejected SENTINEL SET`),
    );
  }
  if (priorityOverrides.length === 0) return `Sentinel already prefers ${context.candidate.label}`;
  const deadline = performance.now() + limits.prioritiesMs;
  await Promise.all(
    sentinels.map((sentinel) =>
      pollUntil(async () => (await hasSeenPriorities(sentinel, plan.name, plan.preferences)) || undefined, {
        deadline,
        intervalMs: 50,
        what: `sentinel ${sentinel.label} to see the new priorities`,
        signal,
      }),
    ),
  );
  return priorityOverrides
    .map(({ address, before, priority }) => {
      return `replica-priority of ${formatAddress(address)}: ${before} → ${priority}`;
    })
    .join('; ');
}

/**
 * Restores the original settings. A failover makes the replicas save the temporary priority in their config files, so
 * the files are rewritten too.
 */
export async function restoreSettings(context: SwitchoverContext): Promise<string> {
  const { priorityOverrides, downAfterOverride, progress, plan } = context;
  const failures: string[] = [];
  const attempt = async (what: string, change: () => Promise<void>): Promise<void> => {
    await change().catch((error: unknown) =>
      failures.push(`${what}: ${withoutPeriod((error as Error).message)}`),
    );
  };
  for (const { connection, before } of priorityOverrides) {
    await attempt(`replica-priority ${before} on ${connection.label}`, () =>
      restorePriority(connection, before, context),
    );
  }
  if (downAfterOverride) {
    const { connection, downAfterMs } = downAfterOverride;
    const before = progress.replacedDownAfterMs ?? downAfterOverride.before;
    await attempt(`down-after-milliseconds ${before} on sentinel ${connection.label}`, async () => {
      if (currentDownAfter(await queryMaster(connection, plan.name)) === downAfterMs)
        await setDownAfter(connection, plan.name, before);
    });
  }
  await attempt(`${pingPeriodSetting} on ${context.master.label}`, () => restorePings(context));
  if (failures.length > 0)
    throw new Error(`could not restore ${failures.join('; ')}. Run "switchmaster repair" to try again`);
  const isUnchanged =
    priorityOverrides.length === 0 && !downAfterOverride && progress.replacedPingPeriod === undefined;
  return isUnchanged ? 'nothing to restore' : 'settings restored';
}

/** The leader disconnects a replica's clients when it reconfigures it, so a lost connection is retried once. */
async function restorePriority(
  replica: ReconnectingConnection,
  priority: number,
  { progress }: SwitchoverContext,
): Promise<void> {
  const restore = async (): Promise<void> => {
    await setPriority(replica, priority);
    if (progress.promotedAt !== undefined) await rewriteConfig(replica);
  };
  await restore().catch(async (error: unknown) => {
    if (!isSwitchmasterError(error) || error.code !== 'MASTER_UNREACHABLE') throw error;
    await restore();
  });
}

/** The demotion saves the temporary period in the config file, so the file is rewritten too. */
async function restorePings({ master, progress }: SwitchoverContext): Promise<void> {
  if (progress.replacedPingPeriod === undefined) return;
  await master.request('CONFIG', 'SET', pingPeriodSetting, progress.replacedPingPeriod);
  if (progress.promotedAt !== undefined) await rewriteConfig(master);
}

async function setPriority(node: ReconnectingConnection, priority: number): Promise<void> {
  await node
    .request('CONFIG', 'SET', 'replica-priority', priority)
    .catch(rethrowAs(`${node.label} rejected CONFIG SET`));
}

/** Adds `prefix` to an error reply, which does not name the server or the command, and appends a hint. */
function rethrowAs(prefix: string): (cause: unknown) => never {
  return (cause) => {
    throw cause instanceof ReplyError
      ? new Error(
          `${prefix}: ${withoutPeriod(cause.message)}. Run "switchmaster doctor" to check the server and the ACL permissions`,
          { cause },
        )
      : cause;
  };
}

async function hasSeenPriorities(
  sentinel: ReconnectingConnection,
  name: string,
  overrides: readonly PriorityOverride[],
): Promise<boolean> {
  const rows = toRows(await sentinel.request('SENTINEL', 'REPLICAS', name));
  return overrides.every(({ address, priority }) => {
    return rows.find((row) => isRowOf(row, address))?.get('slave-priority') === String(priority);
  });
}
