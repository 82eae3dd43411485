import { after } from '../../clock.ts';
import { fullPoll } from '../../resolver/poll-clock.ts';
import type { Resolver } from '../../resolver/types.ts';
import { parseReplication, type History } from '../../topology/replication.ts';
import type { FailoverPhases } from '../../topology/topology.ts';
import type { Upstream } from '../upstream.ts';

/**
 * A master writes its replies and its replication stream in the same event-loop iteration. So a command that it has not
 * answered this long after the promotion was not replicated before it. A blocked command has been silent for longer already.
 */
const silenceMs = { usual: 100, blocked: 25 } as const;

/** How long a decision may wait for the new master's offset. */
const offsetTimeoutMs = 2000;

const lastFailovers = new WeakMap<Resolver, { phases: FailoverPhases }>();

/** The phases of the resolver's latest failover, from the first call on. */
export function lastFailover(resolver: Resolver): { readonly phases: FailoverPhases } {
  const known = lastFailovers.get(resolver);
  if (known) return known;
  const last = { phases: {} };
  lastFailovers.set(resolver, last);
  resolver.on('switch', ({ phases }) => (last.phases = phases));
  return last;
}

/** Whether the old master was up, and the leader's events let the resolver hold traffic. */
export function wasPlanned({ downAt, heldAt, selectedAt }: FailoverPhases): boolean {
  return downAt === undefined && heldAt !== undefined && selectedAt !== undefined;
}

/**
 * Waits for the last replies on a connection that gets no more commands. Resolves to `true` if the server falls silent
 * first. `nextChange` resolves when something has happened on the connection.
 */
export async function drain(old: Upstream, nextChange: () => Promise<void>): Promise<boolean> {
  const { reader } = old;
  const progress = (): string => `${reader.answered} ${reader.inFlight.peek()?.reply && old.lastReadAt}`;
  while (!old.isIdle && !old.isClosed) {
    const before = progress();
    const isStill = (): boolean => progress() === before && !old.isClosed;
    const silence = (old.isBlocked ? silenceMs.blocked : silenceMs.usual) + 2 * old.slowestMs;
    const timer = timeout(silence);
    while (isStill() && !timer.hasExpired) await Promise.race([nextChange(), timer.expired]);
    timer.cancel();
    if (isStill()) await fullPoll();
    if (isStill()) return true;
  }
  return false;
}

/** How much of the old master's replication stream the new master had at its promotion, if the user may run `INFO`. */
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
