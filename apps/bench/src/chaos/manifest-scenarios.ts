import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { login, type ManifestSet, ordinals, shippedManifest } from './manifest-set.ts';

/** Long enough for the sentinels to replace a missing master, if a replica is running. */
const failoverMs = 12_000;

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

/** Replaces each pod as soon as the previous one is ready. */
export async function rollingUpdate(set: ManifestSet): Promise<void> {
  for (const n of ordinals.toReversed()) {
    await set.stopPod(n, 'terminate');
    await set.startPod(n);
    assert.match(await set.send(n, 'redis', 'ROLE'), /connected/);
  }
}

/** The last manifest whose pods ran as root, without a password. */
export function manifestWithoutPassword(): string {
  const options = { cwd: import.meta.dirname, encoding: 'utf8' } as const;
  return execFileSync('git', ['show', '1cfa6d26:docs/kubernetes/redis.yaml'], options);
}

/** Updates pods of {@link manifestWithoutPassword} with docs/kubernetes/add-password.sh. */
export async function addPassword(set: ManifestSet): Promise<void> {
  const steps = readFileSync(new URL('../../../../docs/kubernetes/add-password.sh', import.meta.url), 'utf8');
  const secret = Buffer.from(login.password).toString('base64');
  const kubectl = `kubectl() { case $1 in get) echo ${secret} ;; *) to=$3; shift 7; redis-cli -h $to.redis "$@" ;; esac; }`;
  await writeAndReplicate(set);
  assert.match(await set.exec(0, 'redis', `${kubectl}\n${steps}`), /^(OK\n){12}$/);
  set.apply(shippedManifest);
  await rollingUpdate(set);
  await expectWrite(set);
  for (const n of ordinals) {
    for (const port of [6379, 26_379])
      assert.match(await set.exec(n, 'redis', `unset REDISCLI_AUTH; redis-cli -p ${port} PING`), /NOAUTH/);
    assert.equal(await set.exec(n, 'redis', 'find .. -path "../*/*" ! -user 999'), '');
    await set.waitFor(n, 'sentinel', 'SENTINEL CKQUORUM mymaster', /OK 3/);
  }
}

/** A rolling update in which a full synchronization takes 15 s. */
export async function updateWithSlowSync(set: ManifestSet): Promise<void> {
  await set.send(0, 'redis', 'CONFIG SET repl-diskless-sync-delay 15');
  await rollingUpdate(set);
}

/** A rolling update that begins with redis-1 as the master, where an earlier update can leave it. It fails over twice. */
export async function updateAfterFailover(set: ManifestSet): Promise<void> {
  await set.send(2, 'redis', 'CONFIG SET replica-priority 200');
  await set.waitFor(1, 'sentinel', 'SENTINEL REPLICAS mymaster', /slave-priority,200/);
  await set.exec(0, 'redis', 'sh ../stop.sh');
  await set.waitFor(1, 'redis', 'INFO replication', /(state=online.*){2}/);
  await rollingUpdate(set);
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

/** The pods stop one by one, so redis-2 is out of date. At the next start, the master's pod is late. */
export async function coldStartWithLateMaster(set: ManifestSet): Promise<void> {
  await set.stopPod(2, 'terminate');
  await writeAndReplicate(set);
  await set.stopPod(1, 'terminate');
  await set.stopPod(0, 'vanish');
  await Promise.all([set.startPod(1), set.startPod(2), sleep(failoverMs).then(() => set.startPod(0))]);
  // A failover would keep the data by chance, if it chose redis-1.
  assert.match(await set.send(0, 'redis', 'ROLE'), /master/);
  await expectWrite(set);
}

/** All pods stop, and the master loses its volume. An operator then starts the replica with the latest data. */
export async function coldStartWithEmptyMaster(set: ManifestSet): Promise<void> {
  // A failover that finds no replica is repeated after twice this time.
  for (const n of [1, 2]) await set.send(n, 'sentinel', 'SENTINEL SET mymaster failover-timeout 5000');
  await set.stopPod(2, 'terminate');
  await writeAndReplicate(set);
  await set.stopPod(0, 'vanish');
  await set.stopPod(1, 'terminate');
  set.deleteVolume(0);
  await Promise.all([set.startAll(), sleep(failoverMs).then(() => set.exec(1, 'redis', 'touch start-now'))]);
  await expectWrite(set);
}

async function writeAndReplicate(set: ManifestSet): Promise<void> {
  await set.send(0, 'redis', 'SET before-the-stop kept');
  await set.waitFor(1, 'redis', 'GET before-the-stop', /kept/);
}

async function expectWrite(set: ManifestSet): Promise<void> {
  for (const n of ordinals) assert.equal(await set.send(n, 'redis', 'GET before-the-stop'), 'kept');
}
