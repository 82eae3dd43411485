// When a command that had no result at a fault must get its reply, and run once.

import type { Attempt } from '../world/facts.ts';
import type { World } from '../world/world.ts';

/** The check of a reply needs up to two I/O polls, which precede all other steps. */
const checkSteps = 2;

/** Whether the client had read and checked every reply up to that of `attempt`, and of its `WAIT`, before anything failed. */
export function wasChecked({ facts }: World, attempt: Attempt): boolean {
  const failedAt = Math.min(facts.firstFaultAt, facts.disturbedAt);
  const isChecked = ({ name, reply, readAt = Infinity }: Attempt): boolean =>
    readAt + checkSteps < failedAt && (name !== 'WAIT' || reply?.text !== ':0\r\n');
  return facts.attempts.every((one) => one.step > attempt.step || isChecked(one));
}

/**
 * A write that the old master ran before a lossless promotion must be proven by the offset that follows it. It may be in
 * doubt only if the client queried that offset as early as it could, and the old master had advanced it or did not reply.
 */
export function mustBeProven(world: World, attempt: Attempt, settledAt: number): boolean {
  const promotedAt = offsetOfPlannedPromotion(world, attempt, settledAt);
  if (promotedAt === undefined) return false;
  const onLink = world.facts.attempts.filter(({ link }) => link === attempt.link);
  if (onLink.some(({ name, reply }) => isOffsetQuery(name) && reply?.text.startsWith('-'))) return false;
  const query = onLink.slice(onLink.indexOf(attempt)).find(({ name }) => isOffsetQuery(name));
  const dueAt = queryDueAt(world, attempt);
  if (!query || query.step > dueAt) return acceptsQuery(world, onLink, dueAt);
  return (query.readAt ?? Infinity) <= settledAt && offsetIn(query) <= promotedAt;
}

/** `undefined` if the write ran after the promotion, its reply was not read, or there was another failure. */
function offsetOfPlannedPromotion(
  { facts, master, masters }: World,
  { link, reply, readAt = Infinity }: Attempt,
  settledAt: number,
): number | undefined {
  const [first, ...others] = link.interruptions;
  const failures = [...facts.losses, facts.shutdownAt, ...others.map(({ step }) => step)];
  const isPlanned = first?.kind === 'replaced' && masters === 2 && master.former === link.node;
  const isAnswered = reply !== undefined && reply.step < (first?.step ?? 0) && readAt <= settledAt;
  return isPlanned && isAnswered && failures.every((step) => step > settledAt) ? master.inherited : undefined;
}

/** A client that expects a failover or a stall sends the query with the write. Any other must send it when it is held. */
function queryDueAt({ facts, options }: World, { step, link, readAt = step }: Attempt): number {
  if (options.warned ?? options.hasStalled) return step;
  const promotedAt = link.interruptions[0]?.step ?? 0;
  const movedAt = facts.moves.find((one) => one >= promotedAt) ?? Infinity;
  return Math.max(readAt, facts.holds.findLast((one) => one <= movedAt) ?? movedAt);
}

/** No query can follow on a connection that is blocked, in a transaction, subscribed with RESP2, or closing. */
function acceptsQuery({ options }: World, onLink: readonly Attempt[], step: number): boolean {
  const sent = onLink.filter((one) => one.step <= step);
  const isBlocked = sent.some(({ name, readAt = Infinity }) => /^(BLMOVE|WAIT)$/.test(name) && readAt > step);
  const isInTransaction = sent.findLast(({ name }) => /^(MULTI|EXEC|DISCARD)$/.test(name))?.name === 'MULTI';
  const isSubscribed = !options.resp3 && sent.some(({ name }) => name.endsWith('SUBSCRIBE'));
  const isClosing = sent.some(({ name, link }) => name === 'QUIT' || link.writableEnded);
  return !isBlocked && !isInTransaction && !isSubscribed && !isClosing;
}

function isOffsetQuery(name: string): boolean {
  return name === 'INFO' || name === 'ROLE';
}

/** `NaN` unless a master has replied. */
function offsetIn({ reply }: Attempt): number {
  return Number(
    /(?:role:master[^]*master_repl_offset:|^\*3\r\n\$6\r\nmaster\r\n:)(\d+)/.exec(reply?.text ?? '')?.[1],
  );
}
