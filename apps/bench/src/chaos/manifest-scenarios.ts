import assert from 'node:assert/strict';
import { type ManifestSet, ordinals } from './manifest-set.ts';

/** Deletes the master's pod. Throws unless its hook has replaced the master without a full synchronization. */
export async function drain(set: ManifestSet): Promise<void> {
  // A ping then falls into every failover, instead of one in ten.
  await set.send(0, 'redis', 'CONFIG SET repl-ping-replica-period 1');
  await set.stopPod(0, 'terminate');
  await set.master();
  for (const n of [1, 2]) assert.match(await set.send(n, 'redis', 'INFO stats'), /sync_full:0/);
}

/** Like {@link drain}, but the first failover times out, so that the hook must start another. */
export async function drainWithAbortedFailover(set: ManifestSet): Promise<void> {
  // The leader then sends a command that the replica does not know.
  await set.send(1, 'sentinel', 'SENTINEL SET mymaster failover-timeout 4000 rename-command SLAVEOF UNKNOWN');
  const allowNextFailover = async (): Promise<void> => {
    await set.waitFor(1, 'sentinel', 'SENTINEL MASTER mymaster', /wait_promotion/);
    await set.send(1, 'sentinel', 'SENTINEL SET mymaster rename-command SLAVEOF SLAVEOF');
    // The pause must end by itself, although the failover does not.
    await set.send(0, 'redis', 'SET after-the-pause 1');
    assert.match(await set.send(1, 'sentinel', 'SENTINEL MASTER mymaster'), /wait_promotion/);
  };
  await Promise.all([drain(set), allowNextFailover()]);
}

/** Replaces each pod as soon as the previous one is ready, while a full synchronization takes 15 s. */
export async function rollingUpdate(set: ManifestSet): Promise<void> {
  await set.send(0, 'redis', 'CONFIG SET repl-diskless-sync-delay 15');
  for (const n of ordinals.toReversed()) {
    await set.stopPod(n, 'terminate');
    await set.startPod(n);
    assert.match(await set.send(n, 'redis', 'ROLE'), /connected/);
  }
}

/** The master crashes, and redis-2 takes over. Then all pods stop and start, with redis-0's sentinel out of date. */
export async function crashAndColdStart(set: ManifestSet): Promise<void> {
  await set.send(1, 'redis', 'CONFIG SET replica-priority 0');
  // A split vote is repeated after twice this time.
  for (const n of [1, 2]) await set.send(n, 'sentinel', 'SENTINEL SET mymaster failover-timeout 5000');
  await set.send(0, 'redis', 'SHUTDOWN NOSAVE NOW').catch(() => {});
  await set.stopPod(0, 'vanish');
  for (const n of [1, 2]) {
    await set.waitFor(n, 'redis', 'INFO replication', /master_link_status:down/);
    // The pod must remain an endpoint of the sentinel Service.
    await set.probe(n, 'readiness');
  }
  await set.waitFor(2, 'redis', 'SET after-the-crash kept', /OK/);
  await Promise.all([1, 2].map((n) => set.stopPod(n, 'vanish')));
  await set.startAll();
  for (const n of ordinals) {
    await set.waitFor(n, 'sentinel', 'SENTINEL GET-MASTER-ADDR-BY-NAME mymaster', /redis-2/);
    assert.equal(await set.send(n, 'redis', 'GET after-the-crash'), 'kept');
  }
}
