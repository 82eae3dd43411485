import { ReplyError, formatAddress } from '@switchmaster/core';
import type { SwitchoverContext } from './context.ts';
import { FatalError, pollUntil } from './poll.ts';
import { isRowOf } from '../doctor/snapshot.ts';
import { toRows } from '../replies.ts';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { rewriteConfig } from './demotion.ts';
import type { PriorityOverride } from './plan.ts';

/** Sets the priorities, and waits until every sentinel has read them. */
export async function prefer(context: SwitchoverContext, signal: AbortSignal): Promise<string> {
  const { priorityOverrides, sentinels, plan, limits, downAfterOverride } = context;
  for (const { connection, preference } of priorityOverrides)
    await setPriority(connection, preference.priority);
  if (downAfterOverride) await setDownAfter(context, downAfterOverride.patience.downAfterMs);
  if (priorityOverrides.length === 0) return `the sentinels choose ${context.candidate.label} as it is`;
  const deadline = performance.now() + limits.preferMs;
  await Promise.all(
    sentinels.map((sentinel) =>
      pollUntil(async () => (await seesAll(sentinel, plan.name, plan.preferences)) || undefined, {
        deadline,
        intervalMs: 50,
        what: `the priorities at sentinel ${sentinel.label}`,
        signal,
      }),
    ),
  );
  return priorityOverrides
    .map(({ preference: { address, before, priority } }) => {
      return `replica-priority of ${formatAddress(address)}: ${before}, now ${priority}`;
    })
    .join('; ');
}

/** Restores the priorities. Sentinels had the replicas save the temporary ones, so the files are written again. */
export async function restore(context: SwitchoverContext): Promise<string> {
  const { priorityOverrides, downAfterOverride, progress } = context;
  const failures: string[] = [];
  const attempt = async (what: string, change: () => Promise<void>): Promise<void> => {
    await change().catch((error: unknown) => failures.push(`${what}: ${(error as Error).message}`));
  };
  for (const { connection, preference } of priorityOverrides) {
    await attempt(`CONFIG SET replica-priority ${preference.before} at ${connection.label}`, async () => {
      await setPriority(connection, preference.before);
      if (progress.promotedAt !== undefined) await rewriteConfig(connection);
    });
  }
  if (downAfterOverride) {
    const { before } = downAfterOverride.patience;
    const what = `SENTINEL SET ${context.plan.name} down-after-milliseconds ${before} at ${downAfterOverride.connection.label}`;
    await attempt(what, () => setDownAfter(context, before));
  }
  if (failures.length > 0) throw new Error(`not set back: ${failures.join('; ')}`);
  return priorityOverrides.length === 0 ? 'no priority was changed' : 'the priorities are what they were';
}

async function setPriority(connection: ReconnectingConnection, priority: number): Promise<void> {
  try {
    await connection.request('CONFIG', 'SET', 'replica-priority', priority);
  } catch (error) {
    if (error instanceof ReplyError)
      throw new FatalError(`${connection.label} refuses CONFIG SET: ${error.message}`);
    throw error;
  }
}

async function seesAll(
  sentinel: ReconnectingConnection,
  name: string,
  preferences: readonly PriorityOverride[],
): Promise<boolean> {
  const rows = toRows(await sentinel.request('SENTINEL', 'REPLICAS', name));
  return preferences.every(({ address, priority }) => {
    return rows.find((row) => isRowOf(row, address))?.get('slave-priority') === String(priority);
  });
}

/** Sets `down-after-milliseconds` at the sentinel that would demote the old master if this process died. */
export async function setDownAfter(
  { downAfterOverride, plan }: SwitchoverContext,
  downAfterMs: number,
): Promise<void> {
  try {
    await downAfterOverride?.connection.request(
      'SENTINEL',
      'SET',
      plan.name,
      'down-after-milliseconds',
      downAfterMs,
    );
  } catch (error) {
    if (error instanceof ReplyError)
      throw new FatalError(
        `sentinel ${downAfterOverride?.connection.label} refuses SENTINEL SET: ${error.message}`,
      );
    throw error;
  }
}
