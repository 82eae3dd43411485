import { setTimeout as sleep } from 'node:timers/promises';
import { formatAddress } from '@switchmaster/core';
import { ReplyError } from '@switchmaster/core/internal/cli';
import { query } from '../../servers/member.ts';
import { parseInfo, toRow, toRows } from '../../servers/replies.ts';
import type { Sentinel } from '../../servers/sentinels/discovery.ts';
import { type PolledSentinels, pollSentinels } from '../../servers/sentinels/poll.ts';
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

/** Has the sentinels that replied. Only these may lead the failover, because each selects from its own list. */
export interface Readiness extends PolledSentinels {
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
  const polled = await pollConnectedSentinels(target);
  const replies = polled.sentinels.map(toListing);
  const obstacle = findObstacle(replies);
  if (obstacle) return obstacle;
  const replicas = promotableReplicas(replies);
  const links = await Promise.all(replicas.map((replica) => queryLink(target, replica)));
  const unlinked = replicas.find((_, i) => links[i] === 'down');
  if (unlinked)
    return wait(
      `the sentinels can promote ${formatAddress(unlinked)}, but it is unreachable or not synchronized`,
    );
  if (replies.some(({ isComplete }) => !isComplete)) return await checkUnlisted(target, polled, replies);
  return { ...polled, denied: links.includes('denied') ? ['INFO on the nodes'] : [] };
}

/** Only the master can show the state of a replica that the sentinels do not list. */
async function checkUnlisted(
  target: DrillTarget,
  polled: PolledSentinels,
  replies: readonly Listing[],
): Promise<Readiness | Obstacle> {
  using master = await target.servers.connect('node', target.master);
  const info = await query(master, 'INFO', 'replication');
  const isCountKnown = replies.some((one) => one.master.has('num-slaves'));
  const denied = isCountKnown ? [] : ['SENTINEL MASTER on the sentinels'];
  if (info instanceof ReplyError) return { ...polled, denied: [...denied, 'INFO on the nodes'] };
  return findObstacleAtMaster(parseInfo(info), replies) ?? { ...polled, denied };
}

interface Listing extends SentinelReplies {
  /** False if either query is denied, or the list omits a replica with `replica-announced no`. */
  readonly isComplete: boolean;
}

/** Leaves out the sentinels that fail, and throws if all of them do. */
async function pollConnectedSentinels({ resolver, servers }: DrillTarget): Promise<PolledSentinels> {
  const known = resolver.topology.sentinels;
  const skipped = known.filter(({ state }) => state !== 'connected');
  const polled = await pollSentinels(servers, known, skipped);
  const sentinels = polled.sentinels.filter(({ error }) => !error);
  if (sentinels.length === 0 && polled.sentinels[0]?.error) throw polled.sentinels[0].error;
  return { ...polled, sentinels };
}

function toListing({ address, replies }: Sentinel): Listing {
  const master = toRow(replies.master);
  const replicas = toRows(replies.replicas);
  const isComplete =
    Array.isArray(replies.replicas) && replicas.length >= Number(master.get('num-slaves') ?? Infinity);
  return { address, master, replicas, isComplete };
}
