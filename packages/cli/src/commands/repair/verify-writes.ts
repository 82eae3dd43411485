import { setTimeout as sleep } from 'node:timers/promises';
import { headlineOf } from '../../diagnosis/headline.ts';
import { unsynchronizedReplicas } from '../../servers/replica-rows.ts';
import { masterOf, type Snapshot } from '../../snapshot/snapshot.ts';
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
  return writable === true ? undefined : `${text} Run "switchmaster doctor" for details.`;
}

/** The replicas whose full synchronization may let writes resume. */
function awaitedReplicas(snapshot: Snapshot): string[] {
  const { outage } = headlineOf(snapshot);
  const master = masterOf(snapshot);
  const mayLackReplicas = outage === undefined || outage.lacksReplicas === true;
  return master && mayLackReplicas ? unsynchronizedReplicas(master.info) : [];
}
