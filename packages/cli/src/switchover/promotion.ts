import { ReplyError } from '@switchmaster/core';
import { hasFlag } from '../doctor/snapshot.ts';
import { escapeGlob } from '../quote.ts';
import { toRow } from '../replies.ts';
import type { ReconnectingConnection } from '../reconnecting-connection.ts';
import { catchUp, failoverMs, extendPause } from './pause.ts';
import { queryRole } from './role.ts';
import type { SwitchoverContext } from './context.ts';
import { FatalError, pollUntil } from './poll.ts';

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
  if (requested.status === 'rejected') throw requested.reason;
  return requested.value;
}

/**
 * Sends `SENTINEL FAILOVER`. The sentinel starts the failover immediately or, with `COORDINATED`, after the other
 * sentinels have elected it.
 */
export async function requestFailover(
  leader: ReconnectingConnection,
  { plan, progress }: SwitchoverContext,
  coordinated: boolean = plan.coordinated,
): Promise<string> {
  progress.leaders.push(leader);
  try {
    await leader.request('SENTINEL', 'FAILOVER', plan.name, ...(coordinated ? ['COORDINATED'] : []));
    return `sentinel ${leader.label} started a ${coordinated ? 'coordinated ' : ''}failover`;
  } catch (error) {
    // The sentinel rejected the command. If it is running a failover, someone else started it, so a rollback must not
    // abort it.
    if (error instanceof ReplyError) progress.leaders.pop();
    throw error;
  }
}

export async function awaitPromotion(context: SwitchoverContext): Promise<string> {
  const { candidate, leader, plan, progress, pauseDeadline } = context;
  let checkedLeaderAt = performance.now();
  const isPromoted = async (): Promise<true | undefined> => {
    if ((await queryRole(candidate)).kind === 'master') return true;
    if (performance.now() - checkedLeaderAt < 200) return undefined;
    checkedLeaderAt = performance.now();
    if (await leadsFailover(leader, plan.name)) return undefined;
    throw new FatalError(`sentinel ${leader.label} aborted the failover`);
  };
  await pollUntil(isPromoted, { deadline: pauseDeadline, intervalMs: 5, what: 'the promotion' });
  progress.promotedAt = performance.now();
  return `${candidate.label} is now a master`;
}

/** The result of an abort that came too late. */
export interface Promoted {
  readonly outcome: 'promoted';
  readonly detail: string;
}

/**
 * Aborts the failover with `SENTINEL RESET`. Otherwise the sentinel might still promote the candidate minutes
 * later.
 */
export async function abortFailover(context: SwitchoverContext): Promise<string | Promoted> {
  const { candidate, plan, progress } = context;
  if (progress.promotedAt === undefined && (await isMaster(candidate))) return promotedAfterAll(context);
  for (const leader of progress.leaders) {
    if (!(await leadsFailover(leader, plan.name))) continue;
    await leader.request('SENTINEL', 'RESET', escapeGlob(plan.name));
  }
  if (plan.coordinated && progress.leaders.length > 0) {
    await abortOnMaster(context);
    if (progress.promotedAt === undefined && (await isMaster(candidate))) return promotedAfterAll(context);
  }
  const leaders = progress.leaders.map(({ label }) => label).join(', ');
  return leaders === '' ? 'no failover was started' : `no failover is in progress on ${leaders}`;
}

function promotedAfterAll({ candidate, progress }: SwitchoverContext): Promoted {
  progress.promotedAt = performance.now();
  return { outcome: 'promoted', detail: `${candidate.label} was promoted in the meantime` };
}

/** A master keeps trying a coordinated failover even after the sentinel has aborted it. */
async function abortOnMaster({ master }: SwitchoverContext): Promise<void> {
  await master.request('FAILOVER', 'ABORT').catch((error: unknown) => {
    // Ignore "No failover in progress".
    if (!(error instanceof ReplyError && /no failover/i.test(error.message))) throw error;
  });
}

/** Undoes the promotion. */
export async function rollback({ candidate, plan, progress }: SwitchoverContext): Promise<string> {
  const { host, port } = plan.master;
  await candidate.request('REPLICAOF', host, port);
  delete progress.promotedAt;
  return `${candidate.label} is a replica again`;
}

async function isMaster(connection: ReconnectingConnection): Promise<boolean> {
  try {
    return (await queryRole(connection)).kind === 'master';
  } catch {
    return false;
  }
}

export async function leadsFailover(sentinel: ReconnectingConnection, name: string): Promise<boolean> {
  return hasFlag(toRow(await sentinel.request('SENTINEL', 'MASTER', name)), 'failover_in_progress');
}
