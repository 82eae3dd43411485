import { deferToSentinels, wait, type Decision } from './types.ts';
import type { Outage } from './outage.ts';
import type { LeaderCandidate } from './leader-choice.ts';

/**
 * A vote takes one round trip. After this long, the votes are outdated, for example because of an event-loop
 * stall.
 */
const voteTimeoutMs = 300;
/** How long a different winner has to start its failover before the guard holds a new election. */
const nextVoteMs = 2000;

/**
 * Decides the next step of the leader election. `SENTINEL FAILOVER` skips Sentinel's own election, so two sentinels
 * could each promote a replica. The guard therefore collects the votes first, with `SENTINEL IS-MASTER-DOWN-BY-ADDR`,
 * as sentinels do. A sentinel votes once per epoch, and starts no failover of its own for some time after voting.
 */
export function nextElectionStep(
  outage: Outage,
  { key, id }: LeaderCandidate,
  needed: number,
  now: number,
): Decision {
  const { ballot } = outage;
  const elect = (epoch: number): Decision =>
    epoch < Number.MAX_SAFE_INTEGER ? { do: 'elect', sentinel: key, id, epoch } : deferToSentinels('epoch');
  if (ballot?.id !== id) return elect(latestEpoch(outage) + 1);
  const votes = [...ballot.votes.values()];
  const won = votes.filter((vote) => vote?.id === id && vote.epoch >= ballot.epoch).length;
  const isOpen = now <= ballot.at + voteTimeoutMs;
  if (won >= needed && isOpen) return { do: 'order', sentinel: key };
  if (isOpen && won + ballot.voterCount - votes.length >= needed)
    return wait('election', ballot.at + voteTimeoutMs);
  // A sentinel refuses to vote in an epoch below its current epoch, which cannot be queried and is shared by all
  // masters that it monitors. The guard therefore retries with higher epochs, doubling the increment each time.
  if (votes.some((vote) => (vote?.epoch ?? 0) < ballot.epoch))
    return elect(ballot.epoch + 2 * (ballot.epoch - ballot.before));
  return now < ballot.at + nextVoteMs
    ? wait('election', ballot.at + nextVoteMs)
    : elect(latestEpoch(outage) + 1);
}

function latestEpoch({ sentinels, ballot }: Outage): number {
  const votes = [...(ballot?.votes.values() ?? [])].map((vote) => vote?.epoch ?? 0);
  const reported = [...sentinels.values()].flatMap(({ reply }) => [
    reply.configEpoch,
    reply.vote?.epoch ?? 0,
  ]);
  return Math.max(0, ballot?.epoch ?? 0, ...votes, ...reported);
}
