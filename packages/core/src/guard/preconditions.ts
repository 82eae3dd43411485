import { sameAddress } from '../address.ts';
import { majorityOf, voters, type SentinelViews } from '../topology/consensus.ts';
import { leave, wait, type Decision, type GuardSettings } from './types.ts';
import type { Outage, SentinelReport } from './outage.ts';

/** Older answers do not count: this process may have stood still since. */
const maxReplyAgeMs = 700;
/** How long to wait for the first answers of the sentinels. */
const firstRepliesMs = 100;

export function isFresh({ askedAt }: { readonly askedAt: number }, now: number): boolean {
  return now - askedAt <= maxReplyAgeMs;
}

/** The fresh answers of sentinels that watch this master and are not in TILT. */
export function freshReports(
  { sentinels, master }: Outage,
  now: number,
): (readonly [string, SentinelReport])[] {
  return [...sentinels].filter(
    ([, { answer }]) =>
      isFresh(answer, now) &&
      !answer.isTilted &&
      answer.master !== undefined &&
      sameAddress(answer.master, master),
  );
}

/** The votes that an election needs: a majority of all sentinels ever seen, and at least the quorum. */
export function votesNeeded(outage: Outage, sentinels: SentinelViews): number {
  const answers = [...outage.sentinels.values()].map(({ answer }) => answer);
  const known = Math.max(voters(sentinels).length, ...answers.map((answer) => answer.known));
  return Math.max(majorityOf(known), ...answers.map((answer) => answer.quorum));
}

/** Why the master does not count as gone yet; `undefined` if it does. */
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
        : leave('few-sentinels');
    const pastGrace = downSpans.filter(({ since, until }) => until - since >= graceMs);
    if (pastGrace.includes(refused) && pastGrace.length > needed) return replicaStillLinked(outage, 0, now);
    const since = downSpans.map((linkDown) => linkDown.since).sort((a, b) => a - b)[needed] ?? now;
    return wait('grace', Math.max(since, refused.since) + graceMs);
  }
  if (silentMs === undefined) return leave('silent');
  const silences = reports.map(({ answer }) => answer.silentMs).sort((a, b) => b - a);
  const agreed = silences[needed - 1];
  if (agreed === undefined) return leave('few-sentinels');
  return agreed < silentMs
    ? wait('silent', now + silentMs - agreed)
    : replicaStillLinked(outage, silentMs, now);
}

/** A master that one of its replicas has just heard is not gone. */
function replicaStillLinked({ replicas }: Outage, silentMs: number, now: number): Decision | undefined {
  const isLinked = [...replicas.values()].some(
    (answer) => isFresh(answer, now) && answer.hasLink && (silentMs === 0 || answer.masterIdleMs < silentMs),
  );
  return isLinked ? leave('replica-linked') : undefined;
}
