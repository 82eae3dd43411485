import { setTimeout as sleep } from 'node:timers/promises';
import { formatAddress, type NodeAddress, ReplyError } from '@switchmaster/core';
import { query } from '../../servers/deployment.ts';
import { parseInfo, toRow, toRows } from '../../servers/replies.ts';
import {
  findObstacle,
  findObstacleAtMaster,
  type Obstacle,
  promotableReplicas,
  type SentinelReplies,
  wait,
} from './obstacles.ts';
import { queryLink } from './replica-link.ts';
import { assertSameMaster, type DrillContext, type DrillTarget } from './target.ts';

const pollMs = 250;

export interface Readiness {
  /** The sentinels that replied. Only these may lead the failover, because each selects from its own list. */
  readonly sentinels: readonly NodeAddress[];
  /** The denied commands that leave the state of the replicas unknown. */
  readonly denied: readonly string[];
}

/** Waits until every replica that the sentinels can promote has synchronized. Throws if a failover stays unsafe. */
export async function awaitReadiness({ target, timeoutMs, signal, log }: DrillContext): Promise<Readiness> {
  const deadline = performance.now() + timeoutMs;
  let lastReason: string | undefined;
  for (;;) {
    const result = await check(target).catch((error: unknown) =>
      wait(`the replicas could not be checked (${(error as Error).message})`),
    );
    signal.throwIfAborted();
    assertSameMaster(target);
    if ('sentinels' in result) return result;
    const { action, reason } = result;
    if (action === 'refuse' || performance.now() > deadline)
      throw new Error(`no failover was started, because ${reason}. Run "switchmaster doctor"`);
    if (reason !== lastReason) log(`waiting, because ${reason}`);
    lastReason = reason;
    await sleep(pollMs, undefined, { signal });
  }
}

async function check(target: DrillTarget): Promise<Readiness | Obstacle> {
  const replies = await queryConnectedSentinels(target);
  const obstacle = findObstacle(replies);
  if (obstacle) return obstacle;
  const replicas = promotableReplicas(replies);
  const links = await Promise.all(replicas.map((replica) => queryLink(target, replica)));
  const unlinked = replicas.find((_, i) => links[i] === 'down');
  if (unlinked)
    return wait(
      `the sentinels can promote ${formatAddress(unlinked)}, but it is unreachable or not synchronized`,
    );
  if (replies.some(({ isComplete }) => !isComplete)) return await checkUnlisted(target, replies);
  const sentinels = replies.map(({ address }) => address);
  return { sentinels, denied: links.includes('denied') ? ['INFO on the nodes'] : [] };
}

/** Only the master can show the state of a replica that the sentinels do not list. */
async function checkUnlisted(
  target: DrillTarget,
  replies: readonly Listing[],
): Promise<Readiness | Obstacle> {
  const sentinels = replies.map(({ address }) => address);
  using master = await target.servers.connect('node', target.master);
  const info = await query(master, 'INFO', 'replication');
  const isCountKnown = replies.some((one) => one.master.has('num-slaves'));
  const denied = isCountKnown ? [] : ['SENTINEL MASTER on the sentinels'];
  if (info instanceof ReplyError) return { sentinels, denied: [...denied, 'INFO on the nodes'] };
  return findObstacleAtMaster(parseInfo(info), replies) ?? { sentinels, denied };
}

interface Listing extends SentinelReplies {
  /** False if either query is denied, or the list omits a replica with `replica-announced no`. */
  readonly isComplete: boolean;
}

/** Leaves out the sentinels that fail, and throws if all of them do. */
async function queryConnectedSentinels(target: DrillTarget): Promise<Listing[]> {
  const connected = target.resolver.topology.sentinels.filter(({ state }) => state === 'connected');
  const results = await Promise.allSettled(connected.map((address) => querySentinel(target, address)));
  const replies = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  if (replies.length === 0 && results[0]?.status === 'rejected') throw results[0].reason;
  return replies;
}

async function querySentinel({ servers, name }: DrillTarget, address: NodeAddress): Promise<Listing> {
  using sentinel = await servers.connect('sentinel', address);
  const master = toRow(await query(sentinel, 'SENTINEL', 'MASTER', name));
  const reply = await query(sentinel, 'SENTINEL', 'REPLICAS', name);
  const isComplete = Array.isArray(reply) && reply.length >= Number(master.get('num-slaves') ?? Infinity);
  return { address, master, replicas: toRows(reply), isComplete };
}
