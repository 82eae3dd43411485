import { sameAddress } from '../address.ts';
import { majorityOf, voters, type SentinelViews } from '../topology/state/consensus.ts';
import { deferToSentinels, wait, type Decision, type GuardSettings } from './types.ts';
import type { Outage, SentinelReport } from './outage.ts';

/** Older replies are ignored, because the event loop may have stalled since they arrived. */
const maxReplyAgeMs = 700;
/** How long to wait for the sentinels' first replies. */
const firstRepliesMs = 100;

export function isFresh({ queriedAt }: { readonly queriedAt: number }, now: number): boolean {
  return now - queriedAt <= maxReplyAgeMs;
}

/** The recent reports of sentinels that still report this node as the master and are not in TILT mode. */
export function freshReports(
  { sentinels, master }: Outage,
  now: number,
): (readonly [string, SentinelReport])[] {
  return [...sentinels].filter(
    ([, { reply }]) =>
      isFresh(reply, now) &&
      !reply.isTilted &&
      reply.master !== undefined &&
      sameAddress(reply.master, master),
  );
}

/** The votes that an election needs: a majority of all known sentinels, and at least the quorum. */
export function votesNeeded(outage: Outage, sentinels: SentinelViews): number {
  const replies = [...outage.sentinels.values()].map(({ reply }) => reply);
  const known = Math.max(voters(sentinels).length, ...replies.map((reply) => reply.known));
  return Math.max(majorityOf(known), ...replies.map((reply) => reply.quorum));
}

/**
 * Returns a decision to wait or to defer to the sentinels, or `undefined` once it is certain that the master is down.
 */
export function unmetPrecondition(
  outage: Outage,
  needed: number,
  { graceMs, silentMs }: GuardSettings,
  now: number,
): Decision | undefined {
  const reports = freshReports(outage, now).map(([, report]) => report);
  const { refused } = outage;
  if (refused && now - refused.until <= maxReplyAgeMs) {
    const downSpans = [refused, ...reports.flatMap(({ linkDown }) => linkDown ?? [])];
    if (downSpans.length <= needed)
      return now < outage.since + firstRepliesMs
        ? wait('grace', refused.since + graceMs)
        : deferToSentinels('few-sentinels');
    const pastGrace = downSpans.filter(({ since, until }) => until - since >= graceMs);
    if (pastGrace.includes(refused) && pastGrace.length > needed) return replicaStillLinked(outage, 0, now);
    const since = downSpans.map((linkDown) => linkDown.since).sort((a, b) => a - b)[needed] ?? now;
    return wait('grace', Math.max(since, refused.since) + graceMs);
  }
  if (silentMs === undefined) return deferToSentinels('silent');
  const silences = reports.map(({ reply }) => reply.silentMs).sort((a, b) => b - a);
  const agreed = silences[needed - 1];
  if (agreed === undefined) return deferToSentinels('few-sentinels');
  return agreed < silentMs
    ? wait('silent', now + silentMs - agreed)
    : replicaStillLinked(outage, silentMs, now);
}

/** A master that is still sending data to a replica is not down. */
function replicaStillLinked({ replicas }: Outage, silentMs: number, now: number): Decision | undefined {
  const isLinked = replicas
    .values()
    .some(
      (reply) => isFresh(reply, now) && reply.hasLink && (silentMs === 0 || reply.masterIdleMs < silentMs),
    );
  return isLinked ? deferToSentinels('replica-linked') : undefined;
}
