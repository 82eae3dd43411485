import { setTimeout as sleep } from 'node:timers/promises';
import { type NodeAddress, sameAddress } from '@switchmaster/core';
import type { ConnectionOptions } from '../connection-options.ts';
import { openDeployment } from '../deployment.ts';
import { type ClientListReader, readClientList, skipClientList } from '../doctor/client-list.ts';
import { collectSnapshot } from '../doctor/collect.ts';
import { type Headline, headlineOf } from '../doctor/headline.ts';
import { wasSeenRecently } from '../doctor/master-state.ts';
import { isUnresponsive, masterOf, type Snapshot, sortSnapshot } from '../doctor/snapshot.ts';
import { clockMs } from './event.ts';
import type { Feed } from './feed.ts';
import { mayHavePausedWrites } from './paused-writes.ts';
import type { HeadlineEvent } from './state.ts';

const idleIntervalMs = 5000;
const activeIntervalMs = 1000;

const unknownHeadline: Headline = {
  text: 'It is unknown whether writes work. No sentinel reports a master.',
  writable: undefined,
  outage: undefined,
};

export interface Health {
  readonly headline: Headline;
  readonly snapshot: Snapshot;
  /** The nodes that respond neither to this process nor to the sentinels. */
  readonly downNodes: readonly NodeAddress[];
}

/** Queries all servers, as `doctor` does. `CLIENT LIST` would block a busy server, so it is only sent to confirm a pause. */
export async function checkHealth(options: ConnectionOptions, signal: AbortSignal): Promise<Health> {
  using deployment = await openDeployment(options, signal);
  const collect = (clientListReader: ClientListReader): Promise<Snapshot> =>
    collectSnapshot(deployment, signal, { clientListReader });
  const first = await collect(skipClientList);
  const snapshot = sortSnapshot(
    mayHavePausedWrites(first) ? await collect(clientListOfMaster(first)) : first,
  );
  const down = snapshot.nodes.filter((node) => isUnresponsive(node) && !wasSeenRecently(snapshot, node));
  return { headline: headlineOf(snapshot), snapshot, downNodes: down.map(({ address }) => address) };
}

function clientListOfMaster(snapshot: Snapshot): ClientListReader {
  const master = masterOf(snapshot)?.address;
  return (servers, member, signal) =>
    (master && sameAddress(member.address, master) ? readClientList : skipClientList)(
      servers,
      member,
      signal,
    );
}

/** Repeats the health check until `signal` fires, more often while something is wrong. */
export async function pollHealth(
  options: ConnectionOptions,
  feed: Feed,
  emit: (event: HeadlineEvent) => void,
  signal: AbortSignal,
): Promise<void> {
  const emitHeadline = ({ text, outage, writable }: Headline): void =>
    emit({
      type: 'headline',
      at: clockMs(),
      name: options.name,
      text,
      outage: outage !== undefined,
      writable: writable ?? null,
    });
  let hasHeadline = false;
  while (!signal.aborted) {
    // A failed check is not reported here, because the feed's resolver emits the same connection errors.
    const health = await checkHealth(options, signal).catch(() => undefined);
    if (signal.aborted) return;
    if (health) {
      emitHeadline(health.headline);
      feed.markDown(health.downNodes);
      hasHeadline = true;
    } else if (hasHeadline) {
      emitHeadline(unknownHeadline);
    }
    const isHealthy = health?.headline.outage === undefined && isStable(feed);
    const deadline = performance.now() + (isHealthy ? idleIntervalMs : activeIntervalMs);
    while (performance.now() < deadline && !signal.aborted) {
      if (isHealthy && !isStable(feed)) break;
      await sleep(200, undefined, { signal, ref: false }).catch(() => {});
    }
  }
}

function isStable({ topology: { master, verified, phase } }: Feed): boolean {
  return master !== undefined && verified && phase === 'following';
}
