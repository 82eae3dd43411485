import { setTimeout as sleep } from 'node:timers/promises';
import { formatAddress } from '@switchmaster/core';
import { headlineOf } from '../../diagnosis/headline.ts';
import { toNumber } from '../../servers/replies.ts';
import { unsynchronizedReplicas } from '../../servers/replica-rows.ts';
import { masterOf, replicasOf, type Snapshot } from '../../snapshot/snapshot.ts';
import { list } from '../../terminal/format.ts';
import type { Output } from '../../terminal/output.ts';

/** A replica that was just reconfigured connects within a second, and the master counts its replicas every second. */
const graceMs = 3000;
/** How long to wait for a full synchronization. */
const syncTimeoutMs = 60_000;

/** Polls until the master accepts writes. Returns why it does not, or why that is unknown. */
export async function verifyWrites(
  takeSnapshot: () => Promise<Snapshot>,
  output: Pick<Output, 'note'>,
  signal: AbortSignal,
): Promise<string | undefined> {
  const startedAt = performance.now();
  let lastSyncAt: number | undefined;
  for (;;) {
    const polledAt = performance.now();
    const snapshot = await takeSnapshot();
    const failure = writeFailure(snapshot);
    if (failure === undefined) return undefined;
    const syncing = awaitedReplicas(snapshot);
    if (syncing.length > 0) {
      if (lastSyncAt === undefined)
        output.note(`Waiting: a full synchronization of ${list(syncing)} is running.`);
      lastSyncAt = performance.now();
    }
    if (polledAt > Math.min((lastSyncAt ?? startedAt) + graceMs, startedAt + syncTimeoutMs)) return failure;
    await sleep(200, undefined, { signal });
  }
}

/** Decides from the master's state, as the doctor does. A test write would need permissions that `repair` does not have. */
export function writeFailure(snapshot: Snapshot): string | undefined {
  const { writable, text } = headlineOf(snapshot);
  return writable === true ? unknownMinimum(snapshot) : `${text} Run "switchmaster doctor" for details.`;
}

/** `INFO` shows that `min-replicas-to-write` is set, but not its value. It is taken as met only if no replica is missing. */
function unknownMinimum(snapshot: Snapshot): string | undefined {
  const master = masterOf(snapshot);
  const inSync = toNumber(master?.info.get('min_slaves_good_slaves'));
  const known = replicasOf(snapshot).length;
  if (!master || master.config.has('min-replicas-to-write') || inSync === undefined || inSync >= known)
    return undefined;
  return `It is unknown whether writes work. Master ${formatAddress(master.address)} has ${inSync} of ${known} replicas in sync, and its min-replicas-to-write cannot be read. Allow CONFIG GET, or bring the replicas back.`;
}

/** The replicas whose full synchronization may let writes resume. */
function awaitedReplicas(snapshot: Snapshot): string[] {
  const { writable, outage } = headlineOf(snapshot);
  const master = masterOf(snapshot);
  const mayLackReplicas = writable === true || outage?.lacksReplicas === true;
  return master && mayLackReplicas ? unsynchronizedReplicas(master.info) : [];
}
