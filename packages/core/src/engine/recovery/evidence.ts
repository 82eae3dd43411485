import { after } from '../../clock.ts';
import { fullPoll } from '../../resolver/poll-clock.ts';
import type { Resolver } from '../../resolver/types.ts';
import { parseReplication, type History } from '../../topology/replication.ts';
import type { FailoverPhases } from '../../topology/topology.ts';
import type { Upstream } from '../upstream.ts';

/**
 * How long to wait for a reply from the old master after a promotion. The wait is shorter for a blocking command, which
 * has already been waiting.
 */
const silenceMs = { usual: 100, blocked: 25 } as const;

/** How long the old master has to close a half-closed connection. */
const closeTimeoutMs = 500;

/** How long recovery waits for the replication offset of the new master. */
const offsetTimeoutMs = 2000;

const lastFailovers = new WeakMap<Resolver, { phases: FailoverPhases }>();

/** Returns the phases of the resolver's latest failover. Tracking starts with the first call for a resolver. */
export function lastFailover(resolver: Resolver): { readonly phases: FailoverPhases } {
  const known = lastFailovers.get(resolver);
  if (known) return known;
  const last = { phases: {} };
  lastFailovers.set(resolver, last);
  resolver.on('switch', ({ from, phases }) => from && (last.phases = phases));
  return last;
}

/**
 * Waits for the remaining replies on a connection that is being replaced. Resolves to `true` if the server stops
 * replying while commands are still in flight. `nextChange` resolves at the next activity on the connection.
 */
export async function drain(old: Upstream, nextChange: () => Promise<void>): Promise<boolean> {
  const { reader } = old;
  const progress = (): string => {
    // Push messages can arrive indefinitely while a client's command is blocked, so they do not count then.
    const next = reader.inFlight.peek();
    return `${reader.answered} ${(next?.reply ?? next?.onReply) && old.lastReadAt}`;
  };
  while (!old.isIdle && !old.isClosed) {
    const before = progress();
    const hasNoProgress = (): boolean => progress() === before && !old.isClosed;
    const silence = (old.isBlocked ? silenceMs.blocked : silenceMs.usual) + 2 * old.slowestMs;
    const timer = timeout(silence);
    while (hasNoProgress() && !timer.hasExpired) await Promise.race([nextChange(), timer.expired]);
    timer.cancel();
    if (hasNoProgress()) await fullPoll();
    if (hasNoProgress()) return true;
  }
  return false;
}

/**
 * Checks that the old master has sent no reply that is delayed in the network: half-closes the connection, and expects
 * the server's end of stream with no data before it. Redis writes replies and the replication stream in the same
 * event-loop iteration, so the unanswered commands were then not replicated before the promotion.
 */
export async function confirmSilence(old: Upstream, nextChange: () => Promise<void>): Promise<boolean> {
  const { socket, lastReadAt } = old;
  socket?.end();
  const timer = timeout(closeTimeoutMs + 2 * old.slowestMs);
  while (!old.isClosed && !timer.hasExpired) await Promise.race([nextChange(), timer.expired]);
  timer.cancel();
  if (!old.isClosed) await fullPoll();
  return socket?.readableEnded === true && old.lastReadAt === lastReadAt;
}

/**
 * Queries the offset in the old master's replication stream at which the new master was promoted. Resolves to
 * `undefined` on a timeout, or without permission to run `INFO`.
 */
export async function promotionOffset(next: Promise<Upstream | undefined>): Promise<History | undefined> {
  const timer = timeout(offsetTimeoutMs);
  const info = next.then((upstream) => upstream?.request([['INFO', 'replication']])).catch(() => undefined);
  const [text] = (await Promise.race([info, timer.expired])) ?? [];
  timer.cancel();
  return text === undefined ? undefined : parseReplication(text).before;
}

interface Timeout {
  hasExpired: boolean;
  readonly expired: Promise<undefined>;
  cancel(): void;
}

function timeout(delayMs: number): Timeout {
  let expire = (): void => {};
  const expired = new Promise<undefined>((resolve) => (expire = () => resolve(undefined)));
  const timer: Timeout = {
    hasExpired: false,
    expired,
    cancel: after(delayMs, () => ((timer.hasExpired = true), expire())),
  };
  return timer;
}
