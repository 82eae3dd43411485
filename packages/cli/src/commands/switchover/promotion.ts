import { formatAddress, type NodeAddress } from '@switchmaster/core';
import { sameAddress } from '@switchmaster/core/internal';
import { ReplyError } from '@switchmaster/core/internal/cli';
import { escapeGlob } from '../../terminal/quote.ts';
import type { ReconnectingConnection } from '../../servers/reconnecting-connection.ts';
import { catchUp, failoverMs, extendPause, takeoverDeadline } from './pause.ts';
import { isMaster, queryRole } from '../../servers/role.ts';
import type { SwitchoverContext } from './context.ts';
import { staysCutOff } from './cut-off.ts';
import { FatalError, pollUntil } from '../../servers/poll.ts';
import { leadsFailover, requestFailover } from './leader.ts';
import { isOverdue, replaceLeader } from './takeover.ts';
import { findPromoted, promotedBy } from './unplanned-promotion.ts';

/**
 * Starts the failover and extends the write pause at the same moment. If the two commands were sent one after the
 * other, a crash of this process between them would leave a failover without a pause, or a long pause without a
 * failover.
 */
export async function failOver(context: SwitchoverContext, signal: AbortSignal): Promise<string> {
  await catchUp(context, signal);
  const leftMs = context.pauseDeadline - performance.now();
  if (leftMs < failoverMs) {
    throw new Error(
      `only ${Math.round(leftMs)} ms of --max-pause-ms are left, and a failover needs ${failoverMs} ms. Try again, or raise --max-pause-ms`,
    );
  }
  const [paused, requested] = await Promise.allSettled([
    extendPause(context),
    requestFailover(context.leader, context),
  ]);
  if (paused.status === 'rejected') throw paused.reason;
  if (requested.status === 'fulfilled') return requested.value;
  if (requested.reason instanceof ReplyError) throw requested.reason;
  // The command may have arrived, so a rollback would not be final. The next step checks the leader.
  return `sentinel ${context.leader.label} did not reply, but may have started a failover`;
}

export async function awaitPromotion(context: SwitchoverContext): Promise<string> {
  const { candidate, progress, pauseDeadline } = context;
  const startedAt = performance.now();
  let checkedLeaderAt = startedAt;
  const isPromoted = async (): Promise<true | undefined> => {
    if ((await queryRole(candidate)).kind === 'master') return true;
    if (performance.now() - checkedLeaderAt < 200) return undefined;
    checkedLeaderAt = performance.now();
    const leader = progress.leaders.at(-1) ?? context.leader;
    if (await checkLeader(leader, context, startedAt)) return undefined;
    // The failover may have succeeded between the two queries.
    if ((await queryRole(candidate)).kind === 'master') return true;
    throw new FatalError(
      `sentinel ${leader.label} ended the failover, but ${candidate.label} is not a master`,
    );
  };
  await pollUntil(isPromoted, { deadline: pauseDeadline, intervalMs: 5, what: 'the promotion' });
  progress.promotedAt = performance.now();
  return `${candidate.label} is now a master`;
}

/**
 * Whether the leader is still running the failover. One that does not reply is replaced: it cannot be told to abort, so
 * a rollback would not be final.
 */
async function checkLeader(
  leader: ReconnectingConnection,
  context: SwitchoverContext,
  startedAt: number,
): Promise<boolean> {
  try {
    return await leadsFailover(leader, context.plan.name);
  } catch (error) {
    const hasReplied = error instanceof ReplyError;
    if (!hasReplied && isOverdue(startedAt)) await replaceLeader(context, takeoverDeadline(context));
    throw error;
  }
}

/** The result of an abort that came too late. */
export interface Promoted {
  readonly outcome: 'promoted';
  readonly detail: string;
}

/** Aborts the failover, unless a node has been promoted. The old master must then not accept writes again. */
export async function abortFailover(context: SwitchoverContext): Promise<string | Promoted> {
  const [abort] = await Promise.allSettled([abortUnlessPromoted(context)]);
  if (abort.status === 'rejected' && (await staysCutOff(context))) {
    context.progress.isCutOff = true;
    throw unconfirmedAbort(abort.reason as Error);
  }
  const promoted = (abort.status === 'fulfilled' ? abort.value : undefined) ?? (await findPromoted(context));
  if (promoted) return await continueWith(promoted, context);
  if (abort.status === 'rejected') throw unconfirmedAbort(abort.reason as Error);
  const leaders = context.progress.leaders.map(({ label }) => label).join(', ');
  return leaders === '' ? 'no failover was started' : `no failover is in progress on ${leaders}`;
}

function unconfirmedAbort(cause: Error): Error {
  return new Error(
    `the abort was not confirmed, so the failover can still complete and discard writes: ${cause.message}`,
    { cause },
  );
}

/**
 * Aborts with `SENTINEL RESET`. Otherwise the sentinel might still promote the candidate minutes later. Returns the
 * promoted node if it is too late.
 */
async function abortUnlessPromoted(context: SwitchoverContext): Promise<NodeAddress | undefined> {
  const { candidate, progress } = context;
  if (progress.leaders.length === 0) return undefined;
  if (progress.promotedAt === undefined && (await isMaster(candidate))) return candidate.address;
  return await resetLeaders(context);
}

/** Returns the node that a leader has promoted, if any. A second leader is reset even if the first is unreachable. */
async function resetLeaders(context: SwitchoverContext): Promise<NodeAddress | undefined> {
  const { plan, progress } = context;
  const errors: unknown[] = [];
  for (const leader of progress.leaders) {
    try {
      const promoted = await promotedBy(leader, context);
      if (promoted) return promoted;
      if (await leadsFailover(leader, plan.name))
        await leader.request('SENTINEL', 'RESET', escapeGlob(plan.name));
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors[0];
  return undefined;
}

async function continueWith(promoted: NodeAddress, context: SwitchoverContext): Promise<Promoted> {
  const { candidate, progress } = context;
  const isCandidate = sameAddress(promoted, candidate.address);
  const isOwnFailover = progress.leaders.length > 0;
  progress.promotedAt ??= performance.now();
  if (!isCandidate || !isOwnFailover) context.replaceCandidate(promoted);
  // The pause may still be a short lease. An error must not fail this step, because a rollback would follow.
  if (!isOwnFailover) await extendPause(context).catch(() => {});
  const how = isCandidate ? 'in the meantime' : `instead of ${candidate.label}`;
  return { outcome: 'promoted', detail: `${formatAddress(promoted)} was promoted ${how}` };
}

/** Undoes the promotion. Clients that move at the promotion may have written to the candidate. */
export async function rollback({ candidate, plan, progress }: SwitchoverContext): Promise<string> {
  if (progress.isCutOff)
    throw new Error('not attempted, because the sentinels may have announced the promotion');
  const { host, port } = plan.master;
  await candidate.request('REPLICAOF', host, port);
  delete progress.promotedAt;
  return `${candidate.label} is a replica again, and discards any writes that it has accepted since its promotion`;
}
