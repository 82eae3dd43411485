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
 * Asks the leader for the failover, and lengthens the pause at the same moment. A process that died between the two
 * would leave a failover without a pause, or a pause without a failover.
 */
export async function failOver(context: SwitchoverContext, signal: AbortSignal): Promise<string> {
  await catchUp(context, signal);
  const leftMs = context.pauseDeadline - performance.now();
  if (leftMs < failoverMs) {
    throw new Error(
      `${Math.round(leftMs)} ms are left of --max-pause-ms, and a failover needs ${failoverMs}`,
    );
  }
  const [paused, asked] = await Promise.allSettled([
    extendPause(context),
    requestFailover(context.leader, context),
  ]);
  if (paused.status === 'rejected') throw paused.reason;
  if (asked.status === 'rejected') throw asked.reason;
  return asked.value;
}

/** A sentinel begins at once, or with `COORDINATED` when others have elected it. */
export async function requestFailover(
  leader: ReconnectingConnection,
  { plan, progress }: SwitchoverContext,
  coordinated: boolean = plan.coordinated,
): Promise<string> {
  progress.leaders.push(leader);
  try {
    await leader.request('SENTINEL', 'FAILOVER', plan.name, ...(coordinated ? ['COORDINATED'] : []));
    return `sentinel ${leader.label} leads${coordinated ? ', and the master is to hand over' : ''}`;
  } catch (error) {
    // The sentinel has refused. A failover that runs there is somebody else's, and must not be called off.
    if (error instanceof ReplyError) progress.leaders.pop();
    throw error;
  }
}

/** The candidate says `master`. */
export async function awaitPromotion(context: SwitchoverContext): Promise<string> {
  const { candidate, leader, plan, progress, pauseDeadline } = context;
  let asked = performance.now();
  const isPromoted = async (): Promise<true | undefined> => {
    if ((await queryRole(candidate)).kind === 'master') return true;
    if (performance.now() - asked < 200) return undefined;
    asked = performance.now();
    if (await leadsFailover(leader, plan.name)) return undefined;
    throw new FatalError(`sentinel ${leader.label} has called the failover off`);
  };
  await pollUntil(isPromoted, { deadline: pauseDeadline, intervalMs: 5, what: 'the promotion' });
  progress.promotedAt = performance.now();
  return `${candidate.label} says master`;
}

/** The promotion happened before it could be called off. */
export interface Promoted {
  readonly outcome: 'promoted';
  readonly detail: string;
}

/** `SENTINEL RESET` ends a failover; left alone it might promote the candidate minutes later. */
export async function abortFailover(context: SwitchoverContext): Promise<string | Promoted> {
  const { candidate, plan, progress } = context;
  if (progress.promotedAt === undefined && (await isMaster(candidate))) return promotedAfterAll(context);
  for (const leader of progress.leaders) {
    if (!(await leadsFailover(leader, plan.name))) continue;
    await leader.request('SENTINEL', 'RESET', escapeGlob(plan.name));
  }
  if (plan.coordinated && progress.leaders.length > 0) {
    await keepMaster(context);
    if (progress.promotedAt === undefined && (await isMaster(candidate))) return promotedAfterAll(context);
  }
  const asked = progress.leaders.map(({ label }) => label).join(', ');
  return asked === '' ? 'no failover has begun' : `no failover is under way at ${asked}`;
}

function promotedAfterAll({ candidate, progress }: SwitchoverContext): Promoted {
  progress.promotedAt = performance.now();
  return { outcome: 'promoted', detail: `${candidate.label} says master by now` };
}

/** A master that has been asked to hand over goes on trying, whatever becomes of the sentinel. */
async function keepMaster({ master }: SwitchoverContext): Promise<void> {
  await master.request('FAILOVER', 'ABORT').catch((error: unknown) => {
    // The master is not handing over.
    if (!(error instanceof ReplyError && /no failover/i.test(error.message))) throw error;
  });
}

/** The candidate follows the old master again. */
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
