import { sameAddress } from '../address.ts';
import { majorityOf, voters, type SentinelViews } from '../judgement/consensus.ts';
import { leave, wait, type Decision } from './decision.ts';
import type { GuardSettings } from './options.ts';
import type { Outage, Testimony } from './outage.ts';

/** Older answers do not count: this process may have stood still since. */
const answerValidMs = 700;
/** How long to wait for the first answers of the sentinels. */
const firstAnswersMs = 100;

export function isFresh({ askedAt }: { readonly askedAt: number }, now: number): boolean {
  return now - askedAt <= answerValidMs;
}

/** The fresh answers of sentinels that watch this master and are not in TILT. */
export function testimonies({ sentinels, master }: Outage, now: number): (readonly [string, Testimony])[] {
  return [...sentinels].filter(
    ([, { answer }]) =>
      isFresh(answer, now) &&
      !answer.isTilted &&
      answer.master !== undefined &&
      sameAddress(answer.master, master),
  );
}

/** The votes that an election needs: a majority of all sentinels ever seen, and at least the quorum. */
export function neededFor(outage: Outage, sentinels: SentinelViews): number {
  const answers = [...outage.sentinels.values()].map(({ answer }) => answer);
  const known = Math.max(voters(sentinels).length, ...answers.map((answer) => answer.known));
  return Math.max(majorityOf(known), ...answers.map((answer) => answer.quorum));
}

/** Why the master does not count as gone yet; `undefined` if it does. */
export function missingProof(
  outage: Outage,
  needed: number,
  { graceMs, silentMs }: GuardSettings,
  now: number,
): Decision | undefined {
  const seen = testimonies(outage, now).map(([, testimony]) => testimony);
  const { refused } = outage;
  if (refused && now - refused.until <= answerValidMs) {
    const cuts = [refused, ...seen.flatMap(({ cut }) => cut ?? [])];
    if (cuts.length <= needed)
      return now < outage.since + firstAnswersMs
        ? wait('grace', refused.since + graceMs)
        : leave('few-sentinels');
    const lasting = cuts.filter(({ since, until }) => until - since >= graceMs);
    if (lasting.includes(refused) && lasting.length > needed) return stillHeard(outage, 0, now);
    const since = cuts.map((cut) => cut.since).sort((a, b) => a - b)[needed] ?? now;
    return wait('grace', Math.max(since, refused.since) + graceMs);
  }
  if (silentMs === undefined) return leave('silent');
  const silences = seen.map(({ answer }) => answer.silentMs).sort((a, b) => b - a);
  const agreed = silences[needed - 1];
  if (agreed === undefined) return leave('few-sentinels');
  return agreed < silentMs ? wait('silent', now + silentMs - agreed) : stillHeard(outage, silentMs, now);
}

/** A master that one of its replicas has just heard is not gone. */
function stillHeard({ replicas }: Outage, silentMs: number, now: number): Decision | undefined {
  const hears = [...replicas.values()].some(
    (answer) => isFresh(answer, now) && answer.hasLink && (silentMs === 0 || answer.unheardMs < silentMs),
  );
  return hears ? leave('replica-linked') : undefined;
}
